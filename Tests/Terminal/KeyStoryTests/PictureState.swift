import Engine
import Inspection
import KubeAPI

@testable import Story

/// What the picture draws of a world, and which steps account for a change of it.
struct PictureState {
  private enum Part: Hashable {
    case power(String), readiness(String), cordon(String), backend(String)
    case process(Process.Role, String), leadership(Process.Role, String)
    case existence(ObjectKey), place(ObjectKey), tile(ObjectKey), endpoint(ObjectKey)
  }

  private var values: [Part: String] = [:]

  init(_ world: World) {
    let seen = world.observe()
    for host in world.hosts where host.isInCluster {
      values[.power(host.name)] = host.isPowered && !host.isShuttingDown ? "on" : "off"
      for process in host.processes.map({ world.processes[$0] }) where process.exists {
        values[.process(process.role, host.name)] = "running"
      }
    }
    for node in seen.nodes {
      if node.isReady { values[.readiness(node.name)] = "Ready" }
      if node.isCordoned { values[.cordon(node.name)] = "cordoned" }
    }
    // The overview does not draw the cloud controller manager.
    for one in seen.control where one.isLeader && one.role != .cloudControllerManager {
      values[.leadership(one.role, one.host)] = "leads"
    }
    for member in seen.members where member.role == .leader && member.state == .running {
      values[.leadership(.etcd, member.name)] = "leads"
    }
    for backend in world.loadBalancer.backends where backend.isUp {
      values[.backend(world.hosts[world.processes[backend.server].host].name)] = "up"
    }
    for tile in ClusterPicture(ClusterFacts(world), seen, waits: [], after: nil).workloads.flatMap(
      \.tiles)
    {
      values[.existence(tile.key)] = tile.isTerminating ? "terminating" : "there"
      values[.place(tile.key)] = tile.node.isEmpty ? nil : tile.node
      if tile.facts.stored == .ready { values[.tile(tile.key)] = "ready" }
    }
    let slices = world.objects(.endpointSlice, in: "default").compactMap(\.endpointSlice)
    for endpoint in slices.flatMap(\.endpoints) where endpoint.ready != false {
      guard let name = endpoint.targetRef?.name else { continue }
      values[.endpoint(ObjectKey(namespace: "default", name: name))] = "in its Service"
    }
  }

  /// - Parameters:
  ///   - steps: those that have been listed since the earlier picture.
  ///   - actions: the user's last steps, and the boots since. A process takes a while to obey them.
  func untoldChanges(since earlier: PictureState, steps: [Step], actions: [Step]) -> [String] {
    // A restore replaces all that etcd holds.
    guard !actions.contains(where: { $0.caption.text.contains("from a snapshot") }) else {
      return []
    }
    return Set(values.keys).union(earlier.values.keys).compactMap { part in
      guard values[part] != earlier.values[part] else { return nil }
      let candidates = steps + actions.filter { ($0.actor == .user) == (values[part] == nil) }
      guard !candidates.contains(where: { tells($0, part, earlier) }) else { return nil }
      return "\(part): \(earlier.values[part] ?? "no") → \(values[part] ?? "no")"
    }.sorted()
  }

  private func tells(_ step: Step, _ part: Part, _ earlier: PictureState) -> Bool {
    let isGained = values[part] != nil
    let isUsers = step.actor == .user
    func names(_ machine: String) -> Bool {
      step.caption.text.contains(machine) || isUsers && step.caption.text.contains("zone")
        || step.subjects.contains(Claim.node(machine))
    }
    func ends(_ role: Process.Role, on host: String) -> Bool {
      (isUsers || step.role == role || step.role == .kubelet) && names(host)
    }
    switch part {
    case .power(let machine), .cordon(let machine): return isUsers && names(machine)
    case .readiness(let node) where isGained:
      return step.role == .kubelet && step.subjects.contains(Claim.node(node))
    case .readiness(let node): return names(node) && (!isUsers || step.kind == .removesMachine)
    case .backend(let master):
      return step.role == .loadBalancer && names(master) || !isGained && names("lb-1")
        || step.kind == .removesMachine
    case .process(let role, let host) where isGained:
      return step.kind.startedComponents.contains { $0.role == role && $0.host == host }
        || role == .loadBalancer && step.role == role
        || role == .kubeProxy && step.kind.startedComponents.contains { $0.host == host }
    case .process(let role, let host): return ends(role, on: host)
    case .leadership(let role, let host) where isGained:
      return step.role == role && step.host == host || isUsers && names(host)
    // One replica's gain is the other's loss.
    case .leadership(let role, let host): return step.role == role || ends(role, on: host)
    case .existence(let pod) where values[part] == "there":
      return [.createsPod, .writes(.create)].contains(step.kind) && step.pods.contains(pod)
    case .existence(let pod):
      return step.isWrite && step.pods.contains(pod) && step.actor.name != "endpointslice"
    case .place(let pod): return step.pods.contains(pod) && (!isGained || step.role == .scheduler)
    case .tile(let pod) where isGained: return step.role == .kubelet && step.pods.contains(pod)
    case .tile(let pod):
      return step.pods.contains(pod) || !isUsers && names(earlier.values[.place(pod)] ?? "-")
    case .endpoint(let pod):
      if case .swapsEndpoints = step.kind, !isGained { return true }
      return step.actor.name == "endpointslice" && step.pods.contains(pod)
    }
  }
}
