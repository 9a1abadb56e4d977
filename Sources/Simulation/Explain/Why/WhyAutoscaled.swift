import Engine
import KubeAPI
import SimulationKernel

extension Inquiry {
  /// An autoscaler polls, so its decision has no recorded cause. It is attributed to the user's
  /// last change to the load on its pods, to its target or to the autoscaler itself.
  func loadChange(seenIn entry: Trace.Entry) -> Trace.Entry? {
    let record: Note = entry.record.note
    guard let subject: ObjectReference = record.subject,
      case .scaling? = record.decision?.comparison,
      let autoscaler: HorizontalPodAutoscaler = world.object(subject.kind, subject.key)?.view(),
      let target: ObjectReference = autoscaler.target(in: world.registry),
      let selector: LabelSelector = world.object(target.kind, target.key).map(ScaleTarget.init)?
        .selector
    else { return nil }
    let pod: APIObject? = world.objects(.pod).first {
      $0.key.namespace == target.key.namespace && selector.matches($0.metadata.labels)
    }
    return evidence.newest(before: entry.id) { earlier in
      let note: Note = earlier.record.note
      guard note.kind == .input, let changed: ObjectReference = note.subject else { return false }
      if changed == subject || changed == target { return true }
      guard case .loadChanged = note.reason, let pod, changed.key.namespace == pod.key.namespace,
        let service: Service = world.object(changed.kind, changed.key)?.service
      else { return false }
      return service.spec.selector.isSubset(of: pod.metadata.labels)
    }
  }
}
