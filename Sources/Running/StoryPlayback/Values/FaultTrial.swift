import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Kubectl
import Scenarios

/// An action that shows the harm of a latent fault.
///
/// The player offers it in its status, once a copy has shown that the fault changes how it ends. The
/// dashboard carries it out if the user asks. Until then nothing has happened to the cluster.
package struct FaultTrial: Sendable, Equatable {
  package enum Action: Sendable, Equatable {
    case kubectl(String)
    case fail([Fault])
    case restartEtcd(host: String)

    /// None for kubectl, which sends its own.
    package var inputs: [Input] {
      switch self {
      case .kubectl: []
      case .fail(let faults): faults.map(Input.fail)
      case .restartEtcd(let host): [.kill(host: host, process: Process.Role.etcd.name)]
      }
    }
  }

  /// What a user would notice.
  private struct Outcome: Equatable {
    let requests: Int?
    let readyPods: Int
    let nodesWithNewPods: Set<String>
    let ledComponents: Set<Process.Role>
    let healthyMembers: Int
  }

  /// After "press x to".
  package let title: String
  package let action: Action
  /// That of the user's commands.
  private let namespace: String

  /// A standby takes a Lease over within this time, and a pod starts.
  private static let duration: TimeSpan = .seconds(22)

  /// Nil if the cluster has nothing to try it on.
  init?(_ kind: Fault.Silence.Trial, after input: Input, in world: World, namespace: String) {
    self.namespace = namespace
    let observation = world.observe()
    let deployments = world.userObjects(.deployment).compactMap(\.deployment)
    let largest = deployments.max { $0.status.readyReplicas < $1.status.readyReplicas }
    switch (kind, input) {
    case (.deletePod, _):
      guard let largest, let pod = world.pods(of: largest.reference).first(where: \.isActive) else {
        return nil
      }
      title = "delete a pod"
      action = .kubectl(
        "delete pod \(pod.key.name)\(pod.key.flag(besides: namespace)) --wait=false")
    case (.scaleUp, _):
      guard let key = largest?.key else { return nil }
      // With one more for each worker, a node that gets none stands out.
      let replicas = Int(largest?.spec.replicas ?? 1) + observation.nodes.count(where: \.isWorker)
      title = "scale \(key.name) up"
      action = .kubectl(
        "scale deployment \(key.name)\(key.flag(besides: namespace)) --replicas=\(replicas)")
    case (.stopLeader, .fail(let fault)):
      let others = observation.control.filter {
        $0.role == fault.target.role && $0.state == .running
      }
      title = others.count > 1 ? "stop the other \(others.count)" : "stop the leader"
      action = .fail(others.map { Fault(.process(host: $0.host, name: $0.role.name)) })
    case (.restartEtcd, .fail(let fault)):
      title = "restart it"
      action = .restartEtcd(host: fault.target.place)
    case (.stopLeader, _), (.restartEtcd, _): return nil
    }
  }

  /// Whether it ends otherwise with that input than without it.
  func showsHarm(ofInput index: Int, in timeline: Timeline) -> Bool {
    var unharmed = timeline
    unharmed.rewind(toBeforeInput: index)
    return outcome(in: timeline.world) != outcome(in: unharmed.world)
  }

  private func outcome(in start: World) -> Outcome {
    var copy = Timeline(start)
    let end = copy.now + Self.duration
    for input in action.inputs { _ = try? copy.apply(input) }
    if case .kubectl(let line) = action {
      let invocation = KubectlInvocation(line: line, context: KubectlContext(namespace: namespace))
      var driver = KubectlDriver(invocation)
      repeat {
        driver.pump(&copy)
      } while driver.invocation.exitCode == nil && copy.step(through: end)
    }
    copy.advance(to: end)
    let seen = copy.world.observe()
    let newPods = seen.pods.userPods.filter { start.object(.pod, $0.key) == nil }
    return Outcome(
      requests: ClusterFacts(copy.world).worstRequests?.percent, readyPods: seen.pods.readyCount,
      // Where a single pod goes is a matter of chance.
      nodesWithNewPods: newPods.count > 1 ? Set(newPods.map(\.node)) : [],
      ledComponents: Set(seen.control.filter { $0.isLeader && $0.state == .running }.map(\.role)),
      healthyMembers: seen.healthyMembers)
  }
}
