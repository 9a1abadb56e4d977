import KubeAPI

/// Refuses new objects in a namespace that is missing or terminating.
struct NamespaceLifecycle: AdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .create && kind.isNamespaced
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    let request: APIRequest = call.request
    let key: ObjectKey = ObjectKey(name: request.namespace)
    switch server.dependency(.namespace, key, call) {
    case .unknown: return .lookUp(.namespace, key)
    case .absent: return .refuse(.notFound(.namespace, request.namespace))
    case .found(let object):
      guard object.namespace?.status.phase == "Terminating" else { return nil }
      var status: APIStatus = APIStatus.forbidden(
        request.kind, call.nameInAdmission,
        "unable to create new content in namespace \(request.namespace) because it is being "
          + "terminated")
      status.causes = [
        .init(
          reason: "NamespaceTerminating",
          message: "namespace \(request.namespace) is being terminated",
          field: "metadata.namespace")
      ]
      return .refuse(status)
    }
  }
}
