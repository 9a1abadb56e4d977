import KubeAPI

/// Sets how long a pod stays on a node that is not ready or unreachable, unless the pod says.
struct DefaultTolerationSeconds: PodAdmissionPlugin {
  func handles(_ operation: AdmissionReview.Operation, _ kind: ResourceKind) -> Bool {
    kind == .pod
  }

  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome? {
    let missing: [Toleration] = missingTolerations(pod, server.configuration)
    if !missing.isEmpty { pod.spec.tolerations += missing }
    return nil
  }

  private func missingTolerations(_ pod: Pod, _ configuration: APIServer.Configuration)
    -> [Toleration]
  {
    [
      (Taint.notReady, configuration.notReadyTolerationSeconds),
      (Taint.unreachable, configuration.unreachableTolerationSeconds),
    ].compactMap { key, seconds -> Toleration? in
      let isSaid: Bool = pod.spec.tolerations.contains {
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
