import Engine
import NodeOS

extension ClusterView {
  /// Whether a bare machine lacks the process's package or pod.
  package func isAbsent(_ process: Process) -> Bool { world.isAbsent(process) }

  package var isBare: Bool { world.spec.isBare }
  package var hasCloud: Bool { world.spec.hasCloud }

  /// What a bare machine has been given so far, and what would stop kubeadm.
  package func installation(on host: Int) -> (done: [String], obstacles: [String]) {
    let system = world[systemOf: host]
    let parts = [
      ("containerd", NodePath.unit("containerd")), ("kubelet", NodePath.unit("kubelet")),
      ("certificates", NodePath.pki + "/ca.crt"),
      ("static pods", NodePath.manifest(of: "kube-apiserver")),
    ]
    return (
      parts.filter { system.files.exists($0.1) }.map(\.0),
      (system.hasSwap ? ["swap is on"] : [])
        + (system.files[NodePath.forwarding] == "1\n" ? [] : ["no forwarding"])
    )
  }
}
