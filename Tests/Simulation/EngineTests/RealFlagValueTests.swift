import Engine
import Testing

/// A value that the real program accepts crashes nothing.
struct RealFlagValueTests {
  private func verdict(_ setting: String, isInFile: Bool = false) -> RealFlagValue? {
    let parts = setting.split(separator: " ").map(String.init)
    let flag = ClusterSpec.ComponentFlag(component: parts[0], name: parts[1], value: parts[2])
    return flag.problem == nil ? nil : RealFlagValue(flag, isInFile: isInFile)
  }

  @Test(arguments: [
    "etcd snapshot-count 0", "etcd quota-backend-bytes -1", "etcd corrupt-check-time 0s",
    "etcd pre-vote 1",
    "kube-apiserver event-ttl 0", "kube-apiserver request-timeout 0s",
    "kube-apiserver default-unreachable-toleration-seconds -1", "kube-scheduler kube-api-qps 50.5",
    "kube-scheduler kube-api-qps -1", "kube-scheduler leader-elect False",
    "kubelet event-qps 0", "kubelet max-pods 0",
  ])
  func theProgramStarts(setting: String) { #expect(verdict(setting) != .refused) }

  @Test(arguments: [
    "etcd heartbeat-interval 0", "etcd snapshot-count -1", "etcd pre-vote yes",
    "kube-apiserver event-ttl 5",
    "kube-apiserver request-timeout -1s", "kube-scheduler leader-elect-retry-period 0s",
    "kubelet max-pods many", "kubelet max-pods 3000000000",
    "kube-scheduler kube-api-burst 3000000000", "etcd quota-backend-bytes 10000000000000000000",
    "kubelet kube-api-qps -1",
  ])
  func theProgramRefuses(setting: String) { #expect(verdict(setting) == .refused) }

  @Test func aZeroInTheKubeletsFileIsTheDefault() {
    for (_, flag) in ClusterSpec.ComponentFlag.kubeletFields
    where flag != "max-container-restart-period" {
      #expect(verdict("kubelet \(flag) 0", isInFile: true) != .refused, "\(flag)")
    }
  }
}
