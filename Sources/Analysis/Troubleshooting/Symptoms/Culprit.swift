import Engine
import Explain
import Inspection
import KubeAPI

/// What a headline blames. Two faults can lie behind one symptom, and this tells them apart.
///
/// It is coarser than an obstacle, which changes from one try of a container to the next.
package enum Culprit: Sendable, Equatable {
  /// A machine or a component, with its own test.
  case part(Symptom)
  case placement, container, storage, routing

  /// Nil for an obstacle that any fault may bring about on its way.
  init?(_ obstacle: Obstacle, in world: World) {
    if let part = Self.parts(namedBy: obstacle, in: world).first(where: { $0.isFailing(in: world) })
    {
      self = .part(part)
      return
    }
    switch obstacle {
    case .scheduling(.unschedulable): self = .placement
    case .pod(.container(_, .notCreated)), .pod(.container(_, .notReady)): return nil
    case .pod(.container): self = .container
    case .storage, .pod(.mountFails): self = .storage
    case .network(.selectsNoPod), .network(.noNamedPort), .network(.nothingListens),
      .network(.isolated):
      self = .routing
    default: return nil
    }
  }

  /// What the summary of a goal's chain blames.
  package init?(of goal: WhyNotGoal, in world: World) {
    guard let obstacle = WhyNot(goal, in: world).rootObstacle else { return nil }
    if let named = Culprit(obstacle, in: world) {
      self = named
      return
    }
    // These chains tell how long the loss of a node takes to have its effect.
    let node: String? =
      switch goal {
      case .markedNotReady(let name): name
      case .evicted(let pod): world.object(.pod, pod)?.pod?.spec.nodeName
      default: nil
      }
    guard let node, Symptom.node(node).isFailing(in: world) else { return nil }
    self = .part(.node(node))
  }

  /// What the headline of a failing symptom blames.
  init?(behind symptom: Symptom, in world: World) {
    let found: Culprit?
    switch symptom {
    case .node: found = .part(symptom)
    // These are the parts themselves, and each can take the others down with it.
    case .writes, .process, .leader: found = nil
    case .newPods:
      let leaders = [Symptom.leader(.controllerManager), .leader(.scheduler)]
      found = leaders.first { $0.isFailing(in: world) }.map(Culprit.part)
    default:
      found = Mechanism(world).chain(for: symptom)?.rootObstacle.flatMap { Culprit($0, in: world) }
    }
    guard let found else { return nil }
    self = found
  }

  /// From the widest to the narrowest.
  private static func parts(namedBy obstacle: Obstacle, in world: World) -> [Symptom] {
    switch obstacle {
    case .components(let all): all.flatMap(parts(of:))
    case .pod(.processDown(let one)), .network(.stillAnEndpoint(let one?)): parts(of: one)
    case .pod(.unheard(let node)), .deletion(.unconfirmed(_, let node, _, _)): [.node(node)]
    case .network(.stillRouted(_, let inner?, _)): parts(namedBy: inner, in: world)
    case .network(.staleRules(let proxy)), .network(.rulesNotUpdated(let proxy)):
      world.processes.proxies.filter { world.name(of: $0) == proxy }.map {
        .process(.kubeProxy, host: world.hosts[world.processes[$0].host].name)
      }
    case .server(.noReplica(let name)):
      Process.Role.allCases.filter { $0.name == name }.map {
        $0 == .apiServer ? .writes : .leader($0)
      }
    case .controlPlane(.noLeader(let role)): [.leader(role)]
    case .controlPlane, .server: [.writes]
    default: []
    }
  }

  private static func parts(of component: Obstacle.Component) -> [Symptom] {
    let own = Symptom.process(component.role, host: component.host)
    return switch component.role {
    case .kubelet, .containerRuntime: [.node(component.host)]
    case .scheduler, .controllerManager, .cloudControllerManager: [.leader(component.role), own]
    case .etcd, .apiServer: [.writes, own]
    default: [own]
    }
  }
}

extension Symptom {
  /// As far as that shows without running a copy.
  fileprivate func isFailing(in world: World) -> Bool {
    guard self != .writes else { return WhyNot(.committed, in: world).isFailing }
    return Readings(world).reading(of: self).isFailure
  }
}
