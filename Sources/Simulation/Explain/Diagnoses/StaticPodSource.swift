import Engine
import KubeAPI

/// Where a static pod comes from.
package struct StaticPodSource: Sendable, Equatable {
  private let pod: String
  private let node: String
  private let folder: String
  /// Nil if the kubelet has no valid manifest for it.
  private let file: String?

  /// Nil unless the pod is a mirror pod.
  package init?(mirror: Pod, in world: World) {
    guard mirror.isMirror, let host = world.host(named: mirror.spec.nodeName) else { return nil }
    self.init(mirror.key, component: mirror.component, on: host, in: world)
  }

  /// Nil unless a kubelet runs the process as a static pod.
  package init?(_ process: Process, in world: World) {
    guard process.isStaticPod else { return nil }
    let host = world.hosts[process.host]
    let key = ObjectKey(namespace: "kube-system", name: "\(process.role.name)-\(host.name)")
    self.init(key, component: process.role.name, on: host, in: world)
  }

  private init(_ key: ObjectKey, component: String?, on host: Host, in world: World) {
    pod = key.name
    node = host.name
    guard let state = world.nodes[host.id] else {
      // Nobody has looked into the machine, so its files are as kubeadm wrote them.
      folder = NodePath.manifests
      file = component.map { "\(NodePath.manifests)/\($0).yaml" }
      return
    }
    folder = state.staticPodPath
    file = state.manifests.last { $0.mirrorKey(on: host.name) == key }?.path
  }

  package var text: String {
    guard let file else {
      return "\(pod) is a static pod, and the kubelet on \(node) has no valid manifest for it"
        + (folder.isEmpty ? "." : " in \(folder).")
    }
    return "\(pod) is a static pod: the kubelet on \(node) runs it from the file \(file). "
      + "kubectl shows only its mirror pod. Deleting that changes nothing: the kubelet creates it again."
  }
}
