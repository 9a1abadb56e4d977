import KubeAPI

/// One step of admission. It may change an object or refuse it.
protocol AdmissionPlugin: Sendable {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool
  /// Nil lets the request go on to the next plugin.
  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome?
}

/// The object that passes through the plugins.
struct AdmissionReview {
  enum Operation { case create, update }

  /// Not used for a pod, which many plugins change: see `PodAdmissionPlugin`.
  var object: APIObject
  fileprivate var pod: Pod?
}

/// A plugin that changes pods in place. By default it sees new pods only.
protocol PodAdmissionPlugin: AdmissionPlugin {
  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome?
}

extension PodAdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    operation == .create && kind == .pod
  }

  func admit(_ review: inout AdmissionReview, _ call: Call, _ server: APIServer) -> Outcome? {
    guard var pod: Pod = review.pod.take() ?? review.object.pod else { return nil }
    defer { review.pod = pod }
    return admit(pod: &pod, call, server)
  }
}

extension APIServer {
  /// In the order that kube-apiserver runs them.
  private static let admissionPlugins: [any AdmissionPlugin] = [
    NamespaceLifecycle(), LimitRangerAdmission(), ServiceAccountAdmission(),
    TaintNodesByCondition(), PriorityAdmission(),
    DefaultTolerationSeconds(), DefaultStorageClass(), StorageObjectInUseProtection(),
    PersistentVolumeClaimResize(), RuntimeClassAdmission(), PodTopologyLabels(),
    DefaultIngressClass(), CertificateRequestor(), CertificateSubjectRestriction(),
  ]

  /// Runs the plugins until one stops the request. Nil if all admit the object.
  mutating func admit(
    _ object: inout APIObject, _ operation: AdmissionReview.Operation, _ call: Call
  )
    -> Outcome?
  {
    let kind: ResourceKind = object.kind
    var review: AdmissionReview = AdmissionReview(object: object)
    let isAudited: Bool = isAudited(call)
    if isAudited { audit?.admissions = [] }
    for plugin in Self.admissionPlugins where plugin.handles(operation, kind) {
      let outcome: Outcome? = plugin.admit(&review, call, self)
      if isAudited { audit?.add(plugin, object, review.pod?.boxed ?? review.object, outcome) }
      if let outcome { return outcome }
    }
    object = review.pod?.boxed ?? review.object
    return nil
  }
}
