import Basics
import Engine
import Inspection
import KubeAPI

/// What a repair must not do, whatever it cures.
package struct HarmCheck {
  private let world: World

  package init(_ world: World) { self.world = world }

  /// How a copy is worse off than the world that it was made from, as a clause; nil if it is not.
  ///
  /// - Parameter isUndo: it takes back the user's own command, which may do anything but lose data.
  package func harm(since before: World, isUndo: Bool = false) -> String? {
    if let loss = loss(since: before) ?? lostPod(since: before) { return loss }
    guard !isUndo else { return nil }
    return newRights(since: before) ?? newBackends(since: before) ?? newFailure(since: before)
  }

  /// An edit may put a new pod in the place of one without a controller, but must not leave it out.
  private func lostPod(since before: World) -> String? {
    let lost = before.objects(.pod).first { old in
      guard old.metadata.controller == nil, old.metadata.deletionTimestamp == nil else {
        return false
      }
      // A pod on a lost node is evicted with or without the repair.
      let host = before.host(named: old.pod?.spec.nodeName ?? "")
      if let host, before.isSilenced(host.id) { return false }
      guard let new = world.object(.pod, old.key) else { return true }
      return new.metadata.deletionTimestamp != nil
    }
    return lost.map { "removes \($0.reference.phrase), which no controller would replace" }
  }

  private func loss(since before: World) -> String? {
    for old in before.kindsInUse.filter({ $0 != .event && $0 != .pod }).flatMap(before.objects) {
      let new = world.object(old.kind, old.key).flatMap {
        $0.metadata.uid == old.metadata.uid ? $0 : nil
      }
      let holdsData =
        old.kind == .persistentVolume || old.view(as: PersistentVolumeClaim.self)?.phase == "Bound"
      let isWorking =
        old.view(as: Job.self).map { $0.outcome == nil } == true
        && before.pods(of: old.reference).contains { $0.isReady }
      if new == nil, holdsData || isWorking {
        return "removes \(isWorking ? "the running " : "")\(old.reference.phrase)"
      }
      // Kubernetes' own controllers take their finalizers off when they are done.
      let foreign = old.metadata.finalizers.first {
        $0.prefix { $0 != "/" }.contains(".") && !$0.contains("kubernetes.io")
          && !$0.contains("k8s.io")
          && new?.metadata.finalizers.contains($0) != true
      }
      if let foreign { return "removes the finalizer \(foreign) of \(old.reference.phrase)" }
    }
    return nil
  }

  private func newRights(since before: World) -> String? {
    let changed = [ResourceKind.role, .clusterRole, .roleBinding, .clusterRoleBinding].flatMap(
      world.objects
    ).first {
      $0.unstructured?.fields != before.object($0.kind, $0.key)?.unstructured?.fields
    }
    return changed.map { "grants new rights through \($0.reference.phrase)" }
  }

  private func newBackends(since before: World) -> String? {
    for case let service? in world.objects(.service).lazy.map(\.service) {
      guard let old = before.object(.service, service.key)?.service else { continue }
      let known = before.livePods(in: old.key.namespace).filter(old.selects).map {
        before.workload(of: $0.boxed)
      }
      for pod in world.livePods(in: service.key.namespace) where service.selects(pod) {
        let owner = world.workload(of: pod.boxed)
        // Without pods before, it was meant for those whose labels its selector nearly had.
        let wasMeant =
          old.selects(pod) || known.isEmpty && old.spec.selector.isNear(pod.metadata.labels)
        if !known.contains(owner), !wasMeant {
          return "sends the requests to \(service.reference.phrase) to \(owner.phrase)"
        }
      }
    }
    return nil
  }

  private func newFailure(since before: World) -> String? {
    for symptom in Checklist(before).clusterSymptoms where !symptom.isCostly {
      if case .fails(let problem, _) = Readings(world).reading(of: symptom),
        !Readings(before).reading(of: symptom).isFailure
      {
        return "has a side effect: " + problem
      }
    }
    return nil
  }
}
