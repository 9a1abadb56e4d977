import KubeAPI

// The words for what a component needed, and did not have.
extension Circumstances.Dependency {
  /// For a scheduler or a controller manager that has lost its Lease.
  var ofLeader: String {
    switch self {
    case .apiServer: "its own API server is down"
    case .etcdMember: "its API server's etcd member does not answer"
    case .etcdLeader: "its API server's etcd member has no leader"
    case .oneOfEtcdMembers: "its API server sent the renewals to a silent etcd member"
    case .loadBalancer: "it cannot reach the load balancer"
    }
  }

  /// A sentence about a node that has fallen silent.
  var ofKubelet: String? {
    let use = "Its kubelet uses its own master's API server, "
    return switch self {
    case .apiServer: use + "which is down"
    case .etcdMember: use + "which gets no answer from etcd"
    case .etcdLeader: use + "whose etcd member has no leader"
    case .oneOfEtcdMembers: use + "which sends some requests to a silent etcd member"
    // The picture shows that.
    case .loadBalancer: nil
    }
  }

  /// After "the API server".
  var ofServer: String? {
    switch self {
    case .etcdMember: "gets no answer from etcd"
    case .etcdLeader: "reaches no etcd leader"
    case .apiServer, .oneOfEtcdMembers, .loadBalancer: nil
    }
  }
}
