import Basics
import ContainerModel
import KubeAPI

/// What becomes of an edit to each file that kubeadm writes on a node.
package enum KubeadmFiles {
  package enum Treatment: Sendable {
    /// A simulated program reads it. A single setting in it may still get the notice.
    case acts
    /// A program may need it to exist, but none reads it.
    case notice
  }

  private static let acting: [String] = [
    "admin.conf", "cloud-controller-manager.conf", "controller-manager.conf", "kubelet.conf",
    "scheduler.conf", "super-admin.conf", "manifests/cloud-controller-manager.yaml",
    "manifests/etcd.yaml", "manifests/kube-apiserver.yaml",
    "manifests/kube-controller-manager.yaml", "manifests/kube-scheduler.yaml",
    "pki/apiserver-etcd-client.crt", "pki/apiserver.crt", "pki/apiserver.key", "pki/ca.crt",
    "pki/etcd/ca.crt", "pki/etcd/healthcheck-client.crt", "pki/etcd/server.crt",
  ]
  private static let unread: [String] = [
    "pki/apiserver-etcd-client.key", "pki/apiserver-kubelet-client.crt",
    "pki/apiserver-kubelet-client.key", "pki/ca.key", "pki/etcd/ca.key",
    "pki/etcd/healthcheck-client.key", "pki/etcd/peer.crt", "pki/etcd/peer.key",
    "pki/etcd/server.key", "pki/front-proxy-ca.crt", "pki/front-proxy-ca.key",
    "pki/front-proxy-client.crt", "pki/front-proxy-client.key", "pki/sa.key", "pki/sa.pub",
  ]
  private static let kubeletActing: [String] = [
    "config.yaml", "kubeadm-flags.env", "pki/kubelet-client-current.pem",
  ]
  private static let kubeletUnread: [String] = ["pki/kubelet.crt", "pki/kubelet.key"]

  /// Nil for a file that is not kubeadm's.
  package static func treatment(of path: String) -> Treatment? {
    func isListed(_ own: [String], _ kubelets: [String]) -> Bool {
      own.contains { "/etc/kubernetes/" + $0 == path }
        || kubelets.contains { "/var/lib/kubelet/" + $0 == path }
    }
    if isListed(acting, kubeletActing) { return .acts }
    return isListed(unread, kubeletUnread) ? .notice : nil
  }
}

extension NodeSystem {
  /// Whether the user has changed one of kubeadm's files in a way that has no effect here.
  func isIdleEdit(of path: String, _ state: NodeState) -> Bool {
    guard let former = state.seenFiles[path], let text = files[path] else { return false }
    let certificate = NodeCertificate(text)
    // etcd goes on with its usual certificate if the file holds none.
    if path == ManagedCertificate.path(of: "etcd-server") { return certificate == nil }
    guard KubeadmFiles.treatment(of: path) == .notice else { return false }
    guard let old = NodeCertificate(former), let new = certificate else { return true }
    let hasSameSigner = old.issuer == new.issuer && old.generation == new.generation
    let isRenewal = old.subject == new.subject && hasSameSigner && new.isValid(at: time)
    return !isRenewal
  }
}
