import Engine
import KubeAPI
import Kubelet
import SimulationKernel

/// The one reading of a world: what is stored, and what is really so. Above the engine, only this and
/// `ClaimCheck` ask a runtime what runs.
///
/// Each machine and each Service is read when it is first asked about, and only once. Drop it before
/// the world changes, because until then every change has to copy the storage that they share.
package struct ClusterFacts {
  private struct Machine {
    var running: [RunningPod] = []
    var byKey: [ObjectKey: [RunningPod]] = [:]
    /// The pods that its kubelet has heard of.
    var known: Set<ObjectKey> = []
    var statics: Set<ObjectKey> = []
  }

  private final class Memory {
    var machines: [HostID: Machine] = [:]
  }

  package let world: World
  let slices: EndpointSliceIndex
  let requestMemory: RequestMemory
  private let memory: Memory = Memory()

  package init(_ world: World) {
    self.world = world
    slices = EndpointSliceIndex(world)
    requestMemory = RequestMemory(world)
  }

  // MARK: Pods

  /// - Parameter summary: the pod's own.
  package func facts(of pod: Pod, _ summary: PodSummary) -> PodFacts {
    let stored = PodFacts.Stored(pod, summary)
    var real = real(of: pod)
    if world.isPlanted(.marksTrustStatus), stored == .ready { real = .running }
    let host = world.host(named: pod.spec.nodeName)
    return PodFacts(
      stored: stored, status: summary.status, real: real,
      isCutOff: host.map { world.isCutOff($0.id) } ?? false)
  }

  package func real(of pod: Pod) -> PodFacts.Real {
    let node = pod.spec.nodeName
    guard !node.isEmpty else { return .unheard }
    guard let host = world.host(named: node) else {
      return world.hosts.contains { $0.name == node } ? .off : .unknown
    }
    guard host.isPowered else { return .off }
    let machine = machine(host.id)
    // A static pod runs under another UID than its mirror pod has.
    let running = machine.byKey[pod.key]?.first {
      $0.uid == pod.metadata.uid || machine.statics.contains(pod.key)
    }
    guard let running else {
      let isKnown = pod.status.startTime != nil || machine.known.contains(pod.key)
      return isKnown ? .notRunning : .unheard
    }
    if running.isStopping { return .stopping }
    let lasting = pod.spec.containers + pod.spec.initContainers.filter(\.isSidecar)
    let isWhole = lasting.allSatisfy { running.containers.contains($0.name) }
    return isWhole ? .running : .partlyRunning
  }

  /// Whether it is marked ready, is not being deleted, and all its containers run.
  package func isWorking(_ pod: Pod) -> Bool { pod.isUp && real(of: pod).isWhole }

  /// The pods that have a running container on a machine, whatever is stored.
  package func runningPods(on host: HostID) -> [ObjectKey] { machine(host).running.map(\.key) }

  package func runs(_ pod: ObjectKey, on host: HostID) -> Bool { machine(host).byKey[pod] != nil }

  /// The pods that run on a machine although etcd does not have them: they have been deleted, or
  /// they are static and have no mirror pod.
  package func strays(on host: HostID) -> [(
    key: ObjectKey, uid: UID, isStatic: Bool, facts: PodFacts
  )] {
    let machine = machine(host)
    return machine.running.compactMap { pod in
      let isStatic = machine.statics.contains(pod.key)
      // A static pod runs under another UID than its mirror pod has.
      if let object = world.object(.pod, pod.key), isStatic || object.metadata.uid == pod.uid {
        return nil
      }
      let facts = PodFacts(
        stored: .absent, status: .other("deleted"), real: pod.isStopping ? .stopping : .running,
        isCutOff: world.isCutOff(host))
      return (pod.key, pod.uid, isStatic, facts)
    }
  }

  /// The same on all machines.
  package var phantoms: [(host: String, pod: ObjectKey)] {
    world.hosts.flatMap { host in strays(on: host.id).map { (host.name, $0.key) } }
  }

  private func machine(_ id: HostID) -> Machine {
    if let known = memory.machines[id] { return known }
    let host = world.hosts[id]
    var machine = Machine()
    if host.isPowered, let runtime = world.process(.containerRuntime, on: id) {
      machine.running = world.runtimes[runtime.index].runningPods
      machine.byKey = Dictionary(grouping: machine.running, by: \.key)
    }
    if let kubelet = world.process(.kubelet, on: id), kubelet.isRunning {
      machine.known = Set(world.kubelets[kubelet.index].knownPods)
    }
    machine.statics = Set(
      world.nodes[id]?.manifests.compactMap { $0.mirrorKey(on: host.name) } ?? [])
    memory.machines[id] = machine
    return machine
  }

  // MARK: Nodes

  package func facts(of node: Observation.Node) -> NodeFacts {
    let stored: NodeFacts.Stored =
      node.readiness == .unreported ? .unregistered : node.isReady ? .ready : .notReady
    return NodeFacts(stored: stored, real: real(of: node))
  }

  private func real(of node: Observation.Node) -> NodeFacts.Real {
    guard node.isPowered else { return .off }
    if world.isCutOff(node.host) {
      let hasPods = runningPods(on: node.host).contains { !$0.isSystemComponent }
      return hasPods ? .cutOffWithPods : .cutOff
    }
    guard let kubelet = world.process(.kubelet, on: node.host) else { return .well }
    let launch = world.nodes[node.host]?.launches[kubelet.id]
    let hasOwnCause = !node.faults.isEmpty || !kubelet.isRunning || launch?.dialError != nil
    return hasOwnCause && (node.isOverdue || world.isSilenced(node.host)) ? .silent : .well
  }
}

extension ClusterView {
  package var facts: ClusterFacts { ClusterFacts(world) }
}
