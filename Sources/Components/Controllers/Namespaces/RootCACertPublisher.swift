import Basics
import ControllerRuntime
import KubeAPI

/// Publishes the cluster's root certificate in each namespace as `kube-root-ca.crt`
/// (`pkg/controller/certificates/rootcacertpublisher`).
public struct RootCACertPublisher: Controller {
  public let name = "root-ca-certificate-publisher-controller"
  public let workers = 1
  public let watches: [ResourceKind] = [.namespace, .configMap]
  private static let mapName = "kube-root-ca.crt"
  private let certificate: String

  public init(certificate: String) { self.certificate = certificate }

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta.object.kind {
    case .namespace: context.enqueue(delta.object.reference)
    case .configMap:
      guard let map: ConfigMap = delta.object.configMap else { return }
      if case .added = delta { return }
      guard map.metadata.name == Self.mapName else { return }
      context.enqueue(ObjectReference(.namespace, ObjectKey(name: map.metadata.namespace)))
    default: break
    }
  }

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let namespace = context.get(key.key, as: Namespace.self),
      namespace.metadata.deletionTimestamp == nil
    else { return .done }
    var wanted = ConfigMap(name: Self.mapName, namespace: key.name)
    wanted.metadata.annotations["kubernetes.io/description"] =
      "Contains a CA bundle that can be used to verify the kube-apiserver when using internal "
      + "endpoints such as the internal service IP or kubernetes.default.svc. No other usage is "
      + "guaranteed across distributions of Kubernetes clusters."
    wanted.data["ca.crt"] = certificate
    guard let map = context.get(wanted.key, as: ConfigMap.self) else {
      context.decide(key, .createsMissing("configmap", named: Self.mapName))
      context.call(.create(wanted))
      return .done
    }
    guard map.data != wanted.data else { return .done }
    var copy = map
    copy.data = wanted.data
    context.decide(key, .repairs("configmap", named: Self.mapName))
    context.call(.update(copy))
    return .done
  }

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .ofCreationInNamespace(response) }

  // It keeps no state.
  public func digest(into digest: inout Digest) {}
}
