import Basics
import Engine
import KubeAPI

/// Who leads a component: by its Lease, and really.
package struct LeaderFacts: Sendable {
  /// Nil until the Lease exists.
  package let stored: Observation.LeaseHolder?
  /// The copies that run and act as the leader. There is none while a dead holder's Lease runs out.
  package let active: [Process]

  /// The components that elect a leader.
  static let roles: [Process.Role] = [.controllerManager, .scheduler, .cloudControllerManager]
}

extension ClusterFacts {
  package func leader(of role: Process.Role) -> LeaderFacts {
    LeaderFacts(stored: lease(of: role), active: ClusterAbility(of: world).activeCopies(of: role))
  }

  private func lease(of role: Process.Role) -> Observation.LeaseHolder? {
    let key = ObjectKey(namespace: "kube-system", name: role.name)
    guard let spec = world.object(.lease, key)?.lease?.spec else { return nil }
    // The holder's own clock may be wrong.
    let measuredAge = world.heartbeats.leaders[role.name].map { world.now - $0 }
    let wall = world.wallClock
    return Observation.LeaseHolder(
      lease: role.name, holder: spec.holderIdentity ?? "",
      renewAge: measuredAge ?? wall - (spec.renewTime ?? wall),
      transitions: Int(spec.leaseTransitions ?? 0))
  }
}
