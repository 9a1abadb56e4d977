import Basics
import KubeAPI

extension InvariantMonitor {
  /// Tracks a write of a volume, an attachment or a disruption budget.
  mutating func applyVolumeOrBudget(old: APIObject?, new: APIObject?, at now: Tick) {
    guard let object: APIObject = new ?? old else { return }
    switch object.kind {
    case .podDisruptionBudget: evictions.apply(budget: object.key, new?.view(), at: now)
    case .persistentVolume: attachments.apply(volume: object.key, new?.view())
    case .volumeAttachment:
      let attachment: VolumeAttachment = VolumeAttachment(object)
      guard let nodes: [String] = attachments.apply(attachment, exists: new != nil) else { return }
      count(.volumesOnOneNode)
      guard nodes.count > 1, interventions.isEmpty, !hasRivalCopies else { return }
      breach(
        .volumesOnOneNode, at: now,
        "volume \(attachment.volumeKey.name) is attached to " + nodes.joined(separator: " and "))
    default: break
    }
  }

  mutating func checkEviction(old: Pod?, new: Pod?, at now: Tick) {
    guard let old, let (budget, wasGranted) = evictions.apply(old: old, new: new, at: now) else {
      return
    }
    count(.evictionsWithinBudget)
    guard !wasGranted, interventions.isEmpty else { return }
    breach(
      .evictionsWithinBudget, at: now,
      "\(old.reference.text) was evicted, but budget \(budget.name) had not allowed it")
  }
}
