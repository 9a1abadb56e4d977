import Basics
import Engine
import Inspection
import KubeAPI

/// A machine that boots or shuts down is one entry of the list, however many of its components are down.
struct PowerChange {
  private let state: Trouble.NodeState
  private let names: [String]

  /// A machine that is not up after this time has a problem.
  private static let bootTime: Span = .seconds(40)

  init(shuttingDownIn world: World) {
    state = .shuttingDown
    names = world.hosts.lazy.filter(\.isShuttingDown).map(\.name)
  }

  init(startingIn world: World) {
    state = .starting
    names = world.hosts.lazy.filter { Self.isStarting($0, in: world) }.map(\.name)
  }

  private static func isStarting(_ host: Host, in world: World) -> Bool {
    let isNewlyOn = host.poweredAt > .zero && world.now - host.poweredAt < bootTime
    guard isNewlyOn, host.isPowered, host.isInCluster, !world.isCutOff(host.id),
      !world.activeFaults.contains(where: { $0.concerns(host.name) })
    else { return false }
    let triage = Triage(world)
    let processes = host.processes.map { world.processes[$0] }.filter { !world.isAbsent($0) }
    let states = processes.compactMap(triage.state(of:))
    let hasFailed = processes.contains { $0.isHeldDown || $0.endedAt ?? .zero > host.poweredAt }
    guard !hasFailed, !states.contains(.misconfigured) else { return false }
    let isNode = host.role == .master || host.role == .worker
    return !states.isEmpty || isNode && triage.state(of: host) != nil
  }

  func fold(_ list: TroubleList) -> TroubleList {
    guard !names.isEmpty else { return list }
    var folded = TroubleList(
      outstanding: list.outstanding.compactMap(rest), lasting: list.lasting.compactMap(rest))
    folded.add(.nodes(names, state), isOutstanding: folded.outstanding != list.outstanding)
    return folded
  }

  /// What a trouble says about other machines.
  private func rest(of trouble: Trouble) -> Trouble? {
    switch trouble {
    case .component(_, let host, _), .unreportedExit(_, let host):
      return names.contains(host) ? nil : trouble
    case .nodes(let all, let state):
      let others = all.filter { !names.contains($0) }
      return others.isEmpty ? nil : .nodes(others, state)
    default: return trouble
    }
  }
}
