import TestSupport
import Testing

struct KubeletSettingsTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "echo KUBELET_EXTRA_ARGS=--node-lease-duration-seconds=20 > /etc/default/kubelet",
      "echo KUBELET_EXTRA_ARGS=--node-status-report-frequency=1m > /etc/default/kubelet",
      "echo 'crashLoopBackOff: {maxContainerRestartPeriod: 10m}' >> /var/lib/kubelet/config.yaml",
      "echo KUBELET_EXTRA_ARGS=--kube-api-burst=0 > /etc/default/kubelet",
    ])
  func theKubeletDoesNotStart(change: String) throws {
    let check = "systemctl restart kubelet; ! systemctl is-active kubelet"
    _ = try expectPasses("- {ssh: worker-1, run: \"\(change); \(check)\"}")
  }
}
