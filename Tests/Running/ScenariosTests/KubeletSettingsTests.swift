import ClusterDefinition
import KubeAPI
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
      "echo 'nodeStatusUpdateFrequency: 0' >> /var/lib/kubelet/config.yaml",
      "echo 'failSwapOn: never' >> /var/lib/kubelet/config.yaml",
    ])
  func theKubeletDoesNotStart(change: String) throws {
    let check = "systemctl restart kubelet; ! systemctl is-active kubelet"
    _ = try expectPasses("- {ssh: worker-1, run: \"\(change); \(check)\"}")
  }

  @Test func aQuotedCountIsNotACount() {
    let flag = ClusterSpec.ComponentFlag(component: "kubelet", name: "max-pods", value: "50")
    #expect(KubeletSettings.hasRightType(.integer(50), for: flag))
    #expect(!KubeletSettings.hasRightType(.string("50"), for: flag))
  }

  @Test(arguments: [
    ("max-pods", "maxPods (--max-pods) -1 must not be a negative number"),
    ("node-lease-duration-seconds", "nodeLeaseDurationSeconds must be greater than 0"),
  ])
  func aNegativeCountFailsValidation(name: String, words: String) {
    let flag = ClusterSpec.ComponentFlag(component: "kubelet", name: name, value: "-1")
    #expect(KubeletSettings.refusal(of: flag) == "invalid configuration: " + words)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [("False", "true", true), ("true", "false", false)])
  func theFlagForSwapOverridesTheFile(flag: String, field: String, starts: Bool) throws {
    let script = [
      "echo /swap.img none swap >> /etc/fstab", "swapon -a",
      "echo KUBELET_EXTRA_ARGS=--fail-swap-on=\(flag) > /etc/default/kubelet",
      "echo 'failSwapOn: \(field)' >> /var/lib/kubelet/config.yaml", "systemctl restart kubelet",
      (starts ? "" : "! ") + "systemctl is-active kubelet",
    ].joined(separator: "; ")
    _ = try expectPasses("- {ssh: worker-1, run: \"\(script)\"}")
  }
}
