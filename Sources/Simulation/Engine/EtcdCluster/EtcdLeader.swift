import Etcd

extension World {
  /// Whether the member on the named host currently knows of a leader.
  public func etcdKnowsLeader(_ member: String) -> Bool {
    etcd.members.contains { $0.config.name == member && $0.leader != 0 }
  }

  /// Whether the member on the named host currently considers itself the leader.
  public func etcdLeads(_ member: String) -> Bool {
    etcd.members.contains { $0.config.name == member && $0.leader == $0.id }
  }
}
