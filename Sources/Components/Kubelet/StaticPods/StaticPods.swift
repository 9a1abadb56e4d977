import Basics
import ControllerRuntime
import KubeAPI

struct StaticPodState: Sendable {
  /// As the host last reported them.
  var manifests: [Pod] = []
  /// The pods that the manifests ask for.
  var wanted: [Pod] = []
  /// The mirror pods with a recent request, each with the time when it may be repeated.
  var holds: [(key: ObjectKey, until: Tick)] = []
}

// Static pods other than the control plane's. They have ordinary workers, and need no API server.
extension KubeletWork {
  var staticWorkers: [PodWorker] {
    workers.values.compactMap { $0.wrappedValue.isStatic ? $0.wrappedValue : nil }
  }

  mutating func manifestsChanged(_ manifests: [Pod], _ step: inout Step) {
    guard manifests != staticPods.manifests else { return }
    let taken = components.statuses.map(mirrorKey)
    staticPods.manifests = manifests
    staticPods.wanted = manifests.map(staticPod(from:)).filter { !taken.contains($0.key) }
    areStaticPodsStale = true
  }

  /// `applyDefaults`. Of the metadata, a manifest sets only names, labels and annotations.
  private func staticPod(from manifest: Pod) -> Pod {
    let namespace = manifest.metadata.namespace
    var pod = Pod(
      name: "\(manifest.metadata.name)-\(config.nodeName)",
      namespace: namespace.isEmpty ? "default" : namespace)
    pod.metadata.labels = manifest.metadata.labels
    pod.metadata.annotations = manifest.metadata.annotations
    pod.metadata.annotations[Pod.mirrorAnnotation] = nil
    pod.spec = manifest.spec
    pod.makeStatic(
      on: config.nodeName, hash: Hexadecimal.hash(config.nodeName + manifest.boxed.json().text()))
    pod.status.phase = .pending
    return pod
  }

  /// Runs at the end of a step, when no worker is being changed.
  mutating func reconcileStaticPods(_ step: inout Step) {
    areStaticPodsStale = false
    guard runtime.hasList else { return }
    let cause = step.effects.cause
    for worker in staticWorkers
    where !worker.isGone && !staticPods.wanted.contains(where: { $0.metadata.uid == worker.uid }) {
      let isReplaced = staticPods.wanted.contains { $0.key == worker.key }
      note(isReplaced ? .replacesStaticPod : .stopsStaticPod, about: worker.key, &step)
      removed(worker.uid, &step)
      step.effects.because(cause)
    }
    // A pod starts only after its predecessor of the same name has stopped.
    var running = staticWorkers.map(\.key)
    for var pod in staticPods.wanted where !running.contains(pod.key) {
      running.append(pod.key)
      pod.metadata.annotations["kubernetes.io/config.seen"] = step.wall.rfc3339Micro
      staticPods.holds.removeAll { $0.key == pod.key }
      note(.findsStaticPod, about: pod.key, &step)
      added(pod.boxed, isStatic: true, found: runtime.found, &step)
      runtime.found?.sandboxes.removeAll { $0.uid == pod.metadata.uid }
      step.effects.because(cause)
    }
    if pods.hasSynced { reconcileMirrorPods(&step) }
  }

  func note(_ decision: ControllerDecision, about pod: ObjectKey, _ step: inout Step) {
    step.decide(
      ObjectReference(.pod, pod), decision,
      Basis("static pods", parameters: [.staticPodPath]))
  }
}

extension Pod {
  /// Gives the pod its node, its UID, and what the kubelet adds to every pod from a file.
  mutating func makeStatic(on node: String, hash: UInt64) {
    let text = String(Hexadecimal.text(hash).prefix(32))
    metadata.uid = UID(text: text) ?? .none
    metadata.annotations.merge([Self.hashAnnotation: text, "kubernetes.io/config.source": "file"])
    spec.nodeName = node
    var toleration = Toleration()
    (toleration.operatorName, toleration.effect) = ("Exists", "NoExecute")
    if !spec.tolerations.contains(toleration) { spec.tolerations.append(toleration) }
  }

  static let hashAnnotation: String = "kubernetes.io/config.hash"

  /// The first resource of the API that the pod refers to. A static pod may refer to none
  /// (`PreventStaticPodAPIReferences`).
  public var apiReference: String? {
    if !spec.serviceAccountName.isEmpty { return "serviceaccounts" }
    let needs = VolumeNeeds(self)
    let objects =
      needs.mounts + (spec.initContainers + spec.containers).flatMap(VolumeNeeds.references)
    if objects.contains(where: { $0.kind == .secret }) { return "secrets" }
    if !objects.isEmpty { return "configmaps" }
    if spec.carried["resourceClaims"]?.elements.isEmpty == false { return "resourceclaims" }
    if !needs.tokenVolume.isEmpty { return "serviceaccounts (via projected volumes)" }
    return [
      ("csi", "csidrivers (via CSI volumes)"), ("persistentVolumeClaim", "persistentvolumeclaims"),
      ("ephemeral", "persistentvolumeclaims (via ephemeral volumes)"),
    ].first { source, _ in spec.volumes.contains { $0.carried[source] != nil } }?.1
  }
}

extension Basis.Parameter {
  static let staticPodPath: Self = Basis.Parameter("staticPodPath", "/etc/kubernetes/manifests")
}
