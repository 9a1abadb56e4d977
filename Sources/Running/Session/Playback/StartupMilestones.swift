import Basics
import Engine
import Inspection

/// The phases of a cold start. During a healthy start, the `N` key stops once per phase, not once
/// per node.
struct StartupMilestones: Sendable {
  /// After this time the start is considered unhealthy, and `N` stops at every change again.
  private static let deadline: Tick = .zero + .minutes(2)

  private let phases: [(isReached: Bool, text: String)]

  /// Nil once something has gone wrong.
  init?(_ observation: Observation) {
    guard observation.faults.isEmpty, observation.now < Self.deadline else { return nil }
    let nodes: [Observation.Node] = observation.nodes
    let pods: Slice<PodTable> = observation.pods.userPods
    let leader: String? = observation.members.first { $0.role == .leader }?.name
    let servers: [Observation.ControlProcess] = observation.control.filter { $0.role == .apiServer }
    let elected: [Process.Role] = [.controllerManager, .scheduler, .cloudControllerManager]
    phases = [
      (leader != nil, "\(leader ?? "") is etcd leader"),
      (servers.contains(where: \.isReady), "the API is available"),
      (
        elected.allSatisfy { role in observation.control.contains { $0.role == role && $0.isLeader }
        },
        "the scheduler and the controller managers have elected leaders"
      ),
      (nodes.allSatisfy { $0.age != nil }, "\(counted(nodes.count, "node")) registered"),
      (nodes.readyCount == nodes.count, "\(nodes.count) of \(nodes.count) nodes are Ready"),
      (!pods.isEmpty, "controllers are creating the application's pods"),
      (pods.contains { !$0.node.isEmpty }, "the scheduler is assigning pods to nodes"),
      (
        !pods.isEmpty && observation.pods.readyCount == pods.count,
        "\(pods.count) of \(pods.count) pods are ready"
      ),
    ]
  }

  func reached(since old: StartupMilestones) -> [String] {
    zip(phases, old.phases).filter { $0.isReached && !$1.isReached }.map(\.0.text)
  }
}
