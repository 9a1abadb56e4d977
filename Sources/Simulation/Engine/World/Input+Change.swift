import Etcd
import KubeAPI

extension Input {
  /// False for an input that only looks at the cluster.
  package var isChange: Bool {
    switch self {
    case .request(let request):
      request.isMutating && !request.options.dryRun || request.isConnection
    case .etcdRequest(_, let request): request.isChange
    case .hangUp, .etcdOpen, .etcdClose, .files, .terminal(_, .close): false
    case .ssh(let login): !login.isReading
    default: true
    }
  }
}

extension EtcdRequest {
  fileprivate var isChange: Bool {
    switch self {
    case .txn(let txn): !txn.isReadOnly
    case .range, .leaseTimeToLive, .leases, .watchCreate, .watchCancel, .watchProgress, .status,
      .memberList, .hashKV, .alarmList, .snapshot:
      false
    default: true
    }
  }
}
