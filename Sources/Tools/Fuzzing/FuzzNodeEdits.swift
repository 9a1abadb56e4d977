import Basics
import Engine

/// What a careless administrator does in the shells of one master and one worker. Half of the runs
/// have it. Their files are saved first and put back at the end.
struct FuzzNodeEdits: Sendable {
  private let master: String?
  private let worker: String?
  private var prng: PRNG

  private static let manifests: [String] = [
    "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler",
    "cloud-controller-manager",
  ].map { "/etc/kubernetes/manifests/\($0).yaml" }
  private static let nodeFiles: [String] = [
    "/var/lib/kubelet/config.yaml", "/var/lib/kubelet/kubeadm-flags.env",
    "/etc/kubernetes/kubelet.conf", "/etc/kubernetes/pki/ca.crt",
    "/etc/cni/net.d/10-bridge.conflist",
    "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf", staticPod,
  ]
  private static let masterFiles: [String] = [
    "/etc/kubernetes/scheduler.conf", "/etc/kubernetes/pki/apiserver.crt",
    "/etc/kubernetes/pki/etcd/ca.crt",
  ]
  private static let staticPod: String = "/etc/kubernetes/manifests/still.yaml"
  private static let commands: [String] = [
    "systemctl stop kubelet", "systemctl stop containerd", "systemctl restart containerd",
    "systemctl daemon-reload; systemctl restart kubelet", "systemctl disable kubelet; reboot",
    "reboot",
    "crictl stop $(crictl ps -q | head -n 2)", "crictl rmp -f $(crictl pods -q | head -n 1)",
    "fallocate -l 85G /var/log/big", "kubeadm certs renew all",
    "journalctl -u kubelet -n 5; crictl ps -a; iptables-save; kubectl get nodes",
    "printf 'apiVersion: v1\\nkind: Pod\\nmetadata:\\n  name: still\\nspec:\\n  containers:\\n"
      + "  - name: web\\n    image: nginx\\n' > " + staticPod,
  ]
  private static let folders: String =
    "etc/kubernetes etc/cni var/lib/kubelet usr/lib/systemd/system"

  init(_ spec: ClusterSpec) {
    var prng = PRNG(seed: spec.seed, stream: 96)
    let isOn = prng.chance(Ratio(1, 2))
    master = isOn ? spec.masters[prng.index(below: spec.masters.count)].name : nil
    worker = isOn ? spec.workers[prng.index(below: spec.workers.count)].name : nil
    self.prng = prng
  }

  var hosts: [String] { [master, worker].compactMap { $0 } }

  static let backup: String =
    "mkdir /root/saved; for d in \(folders); do cp -a /$d /root/saved/$(basename $d); done"

  static let repair: String =
    "for d in \(folders); do rm -rf /$d; cp -a /root/saved/$(basename $d) /$d; done; "
    + "rm -f /var/log/big; systemctl enable kubelet; reboot"

  /// The next action to perform between two faults, if any.
  mutating func next() -> FuzzWorkloads.Action? {
    guard let host = prng.chance(Ratio(1, 2)) ? master : worker, prng.chance(Ratio(1, 2)) else {
      return nil
    }
    func pick(_ choices: [String]) -> String { choices[prng.index(below: choices.count)] }
    switch prng.index(below: 12) {
    case 0:
      return .input(
        .fail(Fault(.host(host), host == master ? .expireCertificates : .removeNetwork)))
    case 1...4: return .ssh(host, pick(Self.commands))
    default: break
    }
    let file = pick(
      host == master && prng.chance(Ratio(3, 4))
        ? Self.manifests + Self.masterFiles : Self.nodeFiles)
    let line = 1 + prng.index(below: file.hasSuffix("yaml") ? 40 : 8)
    let edit = pick([
      "sed -i \(line)d F", "sed -i '\(line)s/[a-z]/X/' F", "sed -i '\(line)s/[0-9]/9/' F",
      "sed -i '\(line)s/$/x/' F", "sed -i '\(line)s/^/ /' F", "sed -i '\(line),$d' F", "mv F /tmp/",
      "cp F F.bak", "mv F /tmp/f; sleep 3; mv /tmp/f F", "sed -i '/^    - kube-/a\\    - --v=4' F",
    ])
    let restart =
      Self.nodeFiles.contains(file) ? "; systemctl daemon-reload; systemctl restart kubelet" : ""
    return .ssh(host, edit.replacing("F", with: file) + restart)
  }
}
