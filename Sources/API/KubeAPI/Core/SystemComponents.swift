extension ObjectKey {
  private static let componentPrefixes: [String] = [
    "kube-proxy", "coredns", "kube-dns", "etcd-", "kube-apiserver-", "kube-controller-manager-",
    "kube-scheduler-", "cloud-controller-manager-",
  ]

  /// Whether it names a pod, workload or Service that comes with the cluster.
  public var isSystemComponent: Bool {
    namespace == "kube-system" && Self.componentPrefixes.contains { name.hasPrefix($0) }
  }

  /// How much this pod counts towards a node's pod limit. Unlike in Kubernetes, system pods are
  /// exempt, so `pods: 3` in a scenario allows three of the scenario's pods.
  public var podSlots: Int64 { isSystemComponent ? 0 : 1 }
}

extension Pod {
  public static let mirrorAnnotation: String = "kubernetes.io/config.mirror"
  /// `KIND/NAME` of an imported pod's controller, if that is not simulated. Nothing replaces the pod.
  public static let unknownControllerAnnotation: String = "orrery/unknown-controller"

  /// Whether this is the mirror pod of a static pod.
  public var isMirror: Bool { metadata.annotations[Self.mirrorAnnotation] != nil }

  /// For a mirror pod, the UID of its static pod. Events and the container runtime use that one.
  public var staticUID: UID? {
    metadata.annotations[Self.mirrorAnnotation].flatMap(UID.init(text:))
  }

  package static let controlPlane: [String] = [
    "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler",
    "cloud-controller-manager",
  ]

  /// The simulated process that this pod runs: a control-plane component or kube-proxy.
  /// Nil for a pod with ordinary containers, such as CoreDNS.
  public var component: String? {
    guard key.isSystemComponent else { return nil }
    if isMirror { return Self.controlPlane.first { metadata.name == "\($0)-\(spec.nodeName)" } }
    guard spec.containers.count == 1, spec.initContainers.isEmpty else { return nil }
    let container: Container = spec.containers[0]
    let release: String = "registry.k8s.io/kube-proxy:v"
    let isProxy: Bool =
      container.image.hasPrefix(release)
      && container.image.dropFirst(release.count).allSatisfy { $0.isNumber || $0 == "." }
    return isProxy ? "kube-proxy" : nil
  }
}
