import KubeAPI
import SimulationKernel

extension World {
  /// What an API server finds when it probes its neighbors for `kubectl get componentstatuses`.
  func componentErrors(seenFrom host: HostID) -> StringMap {
    func probe(_ role: Process.Role, port: Int) -> String {
      process(role, on: host)?.isRunning == true
        ? ""
        : "Get \"https://127.0.0.1:\(port)/healthz\": dial tcp 127.0.0.1:\(port): connect: "
          + "connection refused"
    }
    let hasEtcd: Bool =
      process(.etcd, on: host)?.isRunning != false && etcdHealth.hasQuorum
    return [
      "controller-manager": probe(.controllerManager, port: 10_257),
      "etcd-0": hasEtcd ? "" : "context deadline exceeded",
      "scheduler": probe(.scheduler, port: 10_259),
    ]
  }
}
