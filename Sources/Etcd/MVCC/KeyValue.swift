import Basics

/// One immutable revision of one key. It is shared by the index, the history, watch events and
/// responses, and by the Raft log, where it replaces the put that created it.
///
/// A deletion is a revision too: a tombstone with only the key and the revision number.
public final class KeyValue: BlobContent, @unchecked Sendable {
  /// The fields that a key's revisions share until it is deleted or changes its lease. In etcd, a
  /// generation is a key's span from creation to deletion (server/storage/mvcc/key_index.go).
  ///
  /// Stored separately to save memory, because each node's Lease gets a new revision every ten
  /// seconds.
  private final class Generation: Sendable {
    let key: Key
    let createRevision: Int64
    let lease: Int64

    init(_ key: Key, createRevision: Int64, lease: Int64) {
      self.key = key
      self.createRevision = createRevision
      self.lease = lease
    }
  }

  private let generation: Generation
  /// The main revision of the transaction that wrote this.
  public let modRevision: Int64
  /// 32 bits are enough, because no key is written four billion times.
  private let shortVersion: UInt32
  /// `modRevision` minus the key's previous revision; 0 if there is none.
  private let distance: UInt32
  /// The value that readers get. An API object already carries this revision.
  public let value: Blob
  /// The position of this write within its transaction.
  public let subRevision: Int32
  /// Cached, because every member and each compaction needs it. For a boxed object it is an
  /// estimate.
  private let valueSize: UInt32

  public var key: Key { generation.key }
  /// The number of writes since the key was created; 0 for a deletion.
  public var version: Int64 { Int64(shortVersion) }
  /// The key's revision before this write; 0 if it did not exist.
  public var replacedRevision: Int64 { distance == 0 ? 0 : modRevision - Int64(distance) }
  /// The revision at which the key was most recently created.
  public var createRevision: Int64 { isTombstone ? 0 : generation.createRevision }
  /// The lease the key is attached to, 0 for none.
  public var lease: Int64 { isTombstone ? 0 : generation.lease }

  public convenience init(
    key: Key, createRevision: Int64, modRevision: Int64, version: Int64, value: Blob,
    lease: Int64 = 0, subRevision: Int32 = 0
  ) {
    self.init(
      KeyValueFields(
        key: key, createRevision: createRevision, modRevision: modRevision, version: version,
        value: value, lease: lease, subRevision: subRevision))
  }

  /// - Parameter previous: the key's previous revision, if any, with which to share unchanged
  ///   fields.
  init(_ fields: KeyValueFields, after previous: KeyValue? = nil) {
    if let previous,
      fields.version == 0
        || previous.createRevision == fields.createRevision && previous.lease == fields.lease
    {
      generation = previous.generation
    } else {
      generation = Generation(
        fields.key, createRevision: fields.createRevision, lease: fields.lease)
    }
    modRevision = fields.modRevision
    shortVersion = UInt32(clamping: fields.version)
    distance = previous.map { UInt32(clamping: fields.modRevision - $0.modRevision) } ?? 0
    value = fields.value.written(at: fields.modRevision)
    subRevision = fields.subRevision
    valueSize = UInt32(truncatingIfNeeded: fields.value.count)
  }

  /// The revision that deletes `key`.
  convenience init(tombstone key: Key, modRevision: Int64, subRevision: Int32) {
    self.init(
      key: key, createRevision: 0, modRevision: modRevision, version: 0, value: .empty,
      subRevision: subRevision)
  }

  public var isTombstone: Bool { version == 0 }

  /// The approximate size in the backend: a 17-byte revision key, the protobuf, and the page's
  /// element header.
  public var storedSize: Int { key.count + valueByteCount + 17 + 24 + 16 }

  /// The size of the value; an estimate for a boxed object.
  public var valueByteCount: Int { Int(valueSize) }

  /// The size in the log of the transaction that created this revision: a compare, the put, and a
  /// range request for the failure case.
  public override var byteCount: Int { 24 + 3 * (key.count + 16) + valueByteCount }

  public override func encoded() -> [UInt8] { protobuf }

  public override func digest(into digest: inout Digest) {
    key.digest(into: &digest)
    digest.combine(Int(createRevision))
    digest.combine(Int(modRevision))
    digest.combine(Int(version))
    digest.combine(Int(lease))
    digest.combine(Int(subRevision))
    value.digest(into: &digest)
  }

  /// A copy without the value, for keys-only responses.
  var withoutValue: KeyValue {
    KeyValue(
      key: key, createRevision: createRevision, modRevision: modRevision, version: version,
      value: .empty, lease: lease, subRevision: subRevision)
  }
}

extension KeyValue: CustomStringConvertible {
  public var description: String {
    "\(key) mod=\(modRevision) create=\(createRevision) version=\(version)"
  }
}

/// A change to one key, as stored in the history and sent to watchers.
public struct Event: Sendable {
  public enum Kind: Hashable, Sendable { case put, delete }

  /// The new revision. For a deletion, only its key and revision number are meaningful.
  public let kv: KeyValue
  /// The key's previous revision, which may be a tombstone. Reads at past revisions follow these
  /// links.
  let before: KeyValue?

  public init(kv: KeyValue, previous: KeyValue?) {
    self.kv = kv
    before = previous
  }

  /// The key's previous value, if the watcher requested it and it is still available.
  public var previous: KeyValue? {
    guard let before, !before.isTombstone else { return nil }
    return before
  }

  public var kind: Kind { kv.isTombstone ? .delete : .put }
}
