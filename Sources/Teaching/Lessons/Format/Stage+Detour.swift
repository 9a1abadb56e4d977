import Engine
import KubeAPI

extension Scene {
  /// The stage for a question off the script, with the parts that these changes need. Nil if the
  /// scene's view cannot show them.
  package func stage(showing changes: [Input], in world: World) -> Stage? {
    guard let stage else { return nil }
    let changes = changes.filter(\.isChange)
    switch view {
    case .overview: return stage.gaining(partsFor: changes, in: world)
    case .etcd where changes.allSatisfy({ $0.isAboutEtcd(in: world) }):
      return stage.changing(adding: [.nowAndNext], dropping: [])
    default: return nil
    }
  }
}

extension Scene.Stage {
  fileprivate func gaining(partsFor changes: [Input], in world: World) -> Self {
    let needed = changes.flatMap { parts(showing: $0, in: world) }
    var stage = changing(
      adding: Set(needed).union([.nowAndNext, .requests, .nodeStatus]),
      dropping: [.ending, .token, .topologies])
    // The workers need the rows of the call.
    if stage.has(.workers), !has(.workers) { stage = stage.withholding([.checks]) }
    return stage
  }

  private func parts(showing change: Input, in world: World) -> [Part] {
    switch change {
    case .fail(let fault): parts(showing: fault.target, in: world)
    case .heal(let target): parts(showing: target, in: world)
    case .kill(let host, let name): parts(showing: .process(host: host, name: name), in: world)
    case .request(let request): parts(showing: request.kind, in: world)
    case .healAll, .etcdRequest: []
    default: [.masters, .workers]
    }
  }

  private func parts(showing kind: ResourceKind, in world: World) -> [Part] {
    if kind == .node || Self.workloadKinds.contains(kind) { return [.workers] }
    let hasCard = cards.contains { world.registry.kind(commandLineName: $0.kind) == kind }
    if hasCard { return [] }
    return kind == .service ? [.workers, .rules] : [.masters, .apiServer, .etcd]
  }

  private func parts(showing target: Fault.Target, in world: World) -> [Part] {
    switch target {
    case .host(let name): return parts(ofMachine: name, in: world)
    case .process(let host, let name):
      guard let role = Process.Role.allCases.first(where: { $0.name == name }) else {
        return parts(ofMachine: host, in: world)
      }
      let agents: [Process.Role] = [.kubelet, .containerRuntime, .kubeProxy]
      let isMastersAgent = agents.contains(role) && world.host(named: host)?.role == .master
      return parts(ofMachine: host, in: world) + [Part(role)]
        + (isMastersAgent ? [.masterAgents] : [])
    case .loop: return [.loops]
    case .container: return [.workers]
    case .disk: return parts(ofMachine: target.place, in: world) + [.etcd]
    case .link, .clock, .zone, .cloud: return [.masters, .workers]
    }
  }

  private func parts(ofMachine name: String, in world: World) -> [Part] {
    guard !machines.contains(name) else { return [] }
    return switch world.host(named: name)?.role {
    case .worker?: [.workers]
    case .etcd?: [.masters, .etcd]
    case .loadBalancer?: [.masters, .apiServer, .loadBalancer]
    default: [.masters]
    }
  }
}

extension Input {
  fileprivate func isAboutEtcd(in world: World) -> Bool {
    switch self {
    case .fail(let fault): fault.target.isAboutEtcd(in: world)
    case .heal(let target): target.isAboutEtcd(in: world)
    case .kill(_, let process): process == Process.Role.etcd.name
    case .healAll, .etcdRequest: true
    default: false
    }
  }
}

extension Fault.Target {
  fileprivate func isAboutEtcd(in world: World) -> Bool {
    switch self {
    case .host(let name): world.etcdMemberNames.contains(name)
    case .link, .disk: world.etcdMemberNames.contains(place)
    case .process, .clock, .zone, .cloud, .container, .loop: role == .etcd
    }
  }
}
