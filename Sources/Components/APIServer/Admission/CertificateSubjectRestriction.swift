import KubeAPI
import KubeRegistry

/// Refuses a request for a client certificate that would bypass authorization.
struct CertificateSubjectRestriction: AdmissionPlugin {
  private static let signer: String = "kubernetes.io/kube-apiserver-client"

  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .create && !kind.isEssential && kind == .certificateSigningRequest
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    guard review.object.fields["spec"]?.string("signerName") == Self.signer,
      CertificateRequest(in: review.object).organizations.contains("system:masters")
    else { return nil }
    let reason = "use of \(Self.signer) signer with system:masters group is not allowed"
    return .refuse(.forbidden(.certificateSigningRequest, call.nameInAdmission, reason))
  }
}
