import KubeAPI

/// Records the authenticated user in a CertificateSigningRequest, overwriting the client's values.
struct CertificateRequestor: AdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .create && !kind.isEssential && kind == .certificateSigningRequest
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    review.object = review.object.withFields { $0[path: "spec.username"] = call.request.user.json }
    return nil
  }
}
