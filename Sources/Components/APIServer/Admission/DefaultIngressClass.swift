import Basics
import KubeAPI

/// Gives a new Ingress without a class the newest default IngressClass.
struct DefaultIngressClass: AdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .create && kind == .ingress
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    let path: String = "spec.ingressClassName"
    guard review.object.fields[path: path] == nil,
      review.object.metadata.annotations[Ingress.classAnnotation] == nil
    else { return nil }
    guard let classes: [APIObject] = server.policies(.ingressClass) else {
      return .awaitCaches
    }
    let newest: ObjectMeta? = classes.map(\.metadata)
      .filter { $0.annotations["ingressclass.kubernetes.io/is-default-class"] == "true" }
      .max { $0.creationTimestamp ?? .powerOn < $1.creationTimestamp ?? .powerOn }
    review.object = review.object.withFields { $0[path: path] = newest?.name.json }
    return nil
  }
}
