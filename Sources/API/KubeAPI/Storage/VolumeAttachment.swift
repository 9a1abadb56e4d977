import Basics

package struct VolumeAttachment: ObjectView {
  package static var kind: ResourceKind { .volumeAttachment }
  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var attacher: String { spec.string("attacher") }
  package var node: String { spec.string("nodeName") }
  package var volumeKey: ObjectKey { ObjectKey(name: spec.field("source", "persistentVolumeName")) }
  package var isAttached: Bool { status.isTrue("attached") }
  package var isDeleted: Bool { metadata.deletionTimestamp != nil }
  package var attachError: String? { status.field("attachError", "message") }
}

/// A volume as its CSI driver knows it.
package struct CSIVolume: Sendable, Equatable {
  private static let prefix: String = "kubernetes.io/csi/"
  package let driver: String
  package let handle: String

  package init(driver: String, handle: String) {
    self.driver = driver
    self.handle = handle
  }

  package init?(uniqueName: String) {
    let parts: [Substring] = uniqueName.dropFirst(Self.prefix.count).split(
      separator: "^", maxSplits: 1)
    guard uniqueName.hasPrefix(Self.prefix), parts.count == 2 else { return nil }
    self.init(driver: String(parts[0]), handle: String(parts[1]))
  }

  /// Its name in a node's status.
  package var uniqueName: String { Self.prefix + driver + "^" + handle }

  /// The key of its VolumeAttachment for a node.
  package func attachment(to node: String) -> ObjectKey {
    let hash: [UInt8] = SHA256.hash(Array((handle + driver + node).utf8))
    return ObjectKey(
      name: "csi-" + hash.map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined())
  }
}

extension NodeStatus {
  /// The volumes that the kubelet has mounted or is about to mount. Detaching them is unsafe.
  package var volumesInUse: [String] {
    get { [String](json: carried["volumesInUse"] ?? .null) }
    set { carried["volumesInUse"] = newValue.isEmpty ? nil : newValue.json }
  }

  /// The volumes that the attach/detach controller has attached. The kubelet mounts only these.
  package var volumesAttached: [String] {
    get { (carried["volumesAttached"]?.arrayValue ?? []).map { $0.string("name") } }
    set {
      carried["volumesAttached"] =
        newValue.isEmpty ? nil : .array(newValue.map { .fields(["devicePath": "", "name": $0]) })
    }
  }
}
