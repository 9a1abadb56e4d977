import Engine

/// Which machines run etcd and the API servers, and what the cluster can still do.
package struct ControlPlaneLayout: Sendable {
  package struct Machine: Sendable {
    package let name: String
    package let isPowered: Bool
    package let hasMember: Bool
  }

  package let isStacked: Bool
  package let masters: [Machine]
  /// Empty if etcd is stacked.
  package let etcdMachines: [Machine]
  package let healthyMembers: Int
  package let voters: Int
  package let writes: ClusterAbility.Level

  package init(of cluster: ClusterView) {
    let world = cluster.world
    let observation = world.observe()
    func machine(_ name: String) -> Machine {
      Machine(
        name: name, isPowered: world.host(named: name)?.isPowered == true,
        hasMember: observation.members.contains { $0.name == name })
    }
    isStacked = world.spec.etcd == .stacked
    masters = world.spec.masters.map { machine($0.name) }
    etcdMachines = isStacked ? [] : observation.members.map { machine($0.name) }
    healthyMembers = observation.healthyMembers
    voters = observation.voters
    writes = ClusterAbility(of: world).writes
  }
}
