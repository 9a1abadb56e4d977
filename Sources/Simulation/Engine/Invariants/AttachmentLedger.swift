import Basics
import KubeAPI
import PersistentCollections

/// Checks that a ReadWriteOnce volume is attached to one node at a time.
struct AttachmentLedger: Sendable {
  private var singleNodeVolumes: PersistentMap<ObjectKey, CSIVolume> = PersistentMap()
  private var nodes: PersistentMap<ObjectKey, [String]> = PersistentMap()

  mutating func apply(volume key: ObjectKey, _ new: PersistentVolume?) {
    singleNodeVolumes[key] = new?.isSingleNode == true ? new?.csi : nil
  }

  /// The nodes that a single-node volume is on after a new attachment; nil for any other change.
  mutating func apply(_ attachment: VolumeAttachment, exists: Bool) -> [String]? {
    let volume: ObjectKey = attachment.volumeKey
    // Attachments that the user wrote by hand have other names.
    let isTracked: Bool =
      singleNodeVolumes[volume]?.attachment(to: attachment.node) == attachment.key
    let isAttached: Bool = isTracked && exists && attachment.isAttached
    let after: [String] =
      (nodes[volume] ?? []).filter { $0 != attachment.node } + (isAttached ? [attachment.node] : [])
    let isNew: Bool = after.count > nodes[volume]?.count ?? 0
    nodes[volume] = after.isEmpty ? nil : after
    return isNew ? after : nil
  }
}
