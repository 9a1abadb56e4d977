package enum NodePath {
  package static let etcdEnvironment: String = "/etc/etcd/etcd.env"
  package static let manifests: String = "/etc/kubernetes/manifests"
  package static let pki: String = "/etc/kubernetes/pki"
  package static let network: String = "/etc/cni/net.d"
  package static let kubeletConfig: String = "/var/lib/kubelet/config.yaml"
  package static let kubeletKubeconfig: String = "/etc/kubernetes/kubelet.conf"
  package static let kubeletCertificate: String = "/var/lib/kubelet/pki/kubelet-client-current.pem"
  package static let kubeconfig: String = "/root/.kube/config"
  package static let runtimeConfig: String = "/etc/containerd/config.toml"
  package static let forwarding: String = "/proc/sys/net/ipv4/ip_forward"
  package static let swaps: String = "/proc/swaps"

  package static func manifest(of name: String) -> String { "\(manifests)/\(name).yaml" }

  package static func unit(_ name: String) -> String { "/usr/lib/systemd/system/\(name).service" }

  /// The link that makes systemd start a service at boot.
  package static func link(enabling unit: String) -> String {
    "/etc/systemd/system/multi-user.target.wants/\(unit).service"
  }
}
