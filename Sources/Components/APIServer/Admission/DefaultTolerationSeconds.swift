import KubeAPI

/// Adds the default not-ready and unreachable tolerations to a pod that lacks them.
struct DefaultTolerationSeconds: PodAdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    kind == .pod
  }

  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome? {
    let given: [Toleration] = pod.spec.tolerations
    let missing: [Toleration] = Self.missing(
      from: given, notReady: server.configuration.notReadyTolerationSeconds,
      unreachable: server.configuration.unreachableTolerationSeconds)
    guard !missing.isEmpty else { return nil }
    pod.spec.tolerations = given.isEmpty && missing == Self.usual ? Self.usual : given + missing
    return nil
  }

  /// Most pods share this array.
  private static let usual: [Toleration] = missing(from: [], notReady: 300, unreachable: 300)

  private static func missing(from given: [Toleration], notReady: Int64, unreachable: Int64)
    -> [Toleration]
  {
    [(Taint.notReady, notReady), (Taint.unreachable, unreachable)].compactMap {
      key, seconds -> Toleration? in
      let isSaid: Bool = given.contains {
        ($0.key == key || $0.key.isEmpty) && ($0.effect == "NoExecute" || $0.effect.isEmpty)
      }
      if isSaid { return nil }
      var toleration: Toleration = Toleration()
      toleration.key = key
      toleration.operatorName = "Exists"
      toleration.effect = "NoExecute"
      toleration.tolerationSeconds = seconds
      return toleration
    }
  }
}
