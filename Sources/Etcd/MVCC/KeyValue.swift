import Basics

/// One revision of one key, immutable: shared by the index, the history, watch events and answers, and
/// by the log, where it stands for the put that made it.
///
/// The revision that deletes a key is one too, with nothing but the key and the revision.
public final class KeyValue: BlobContent, @unchecked Sendable {
  /// What the revisions of a key have in common while it exists and keeps its lease: etcd's word for
  /// its time from creation to deletion (server/storage/mvcc/key_index.go).
  ///
  /// Apart, as a renewed lease of a node is a revision each ten seconds.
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
  /// In half a word, as a key is not written four thousand million times.
  private let shortVersion: UInt32
  /// How far back the revision lies that this one replaced; 0 for none.
  private let distance: UInt32
  /// As who reads it sees it: an object is at this revision.
  public let value: Blob
  /// The place of this write within its transaction.
  public let subRevision: Int32
  /// Asked for by each member that writes this, and again by compaction; an object estimates its
  /// own size.
  private let valueSize: UInt32

  public var key: Key { generation.key }
  /// How many writes the key has had since it came into being; 0 for a deletion.
  public var version: Int64 { Int64(shortVersion) }
  /// The revision that the key was at before this write; 0 where it did not exist.
  public var replacedRevision: Int64 { distance == 0 ? 0 : modRevision - Int64(distance) }
  /// The revision at which the key came into being, this time.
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

  /// - Parameter previous: the revision of the same key before, if it exists, to share what is the
  ///   same.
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

  /// About what this revision takes in the backend: a 17-byte revision key, the protobuf, and the
  /// page's element header.
  public var storedSize: Int { key.count + valueByteCount + 17 + 24 + 16 }

  /// The size of the value, as far as an object can tell it.
  public var valueByteCount: Int { Int(valueSize) }

  /// The size of the transaction that made it, as a request for it counts in the log: a compare, the
  /// put, and a range for the case that the compare fails.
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

  /// The same without its value, for an answer with keys only.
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

/// A change, as the store's history keeps it and a watcher is told of it.
public struct Event: Sendable {
  public enum Kind: Hashable, Sendable { case put, delete }

  /// What was written; for a deletion only the key and the revision mean something.
  public let kv: KeyValue
  /// The revision of the key before this one, a deletion too. By these the store finds what a key
  /// held in the past.
  let before: KeyValue?

  public init(kv: KeyValue, previous: KeyValue?) {
    self.kv = kv
    before = previous
  }

  /// What the key held before, where the watcher asked for it and it still exists.
  public var previous: KeyValue? {
    guard let before, !before.isTombstone else { return nil }
    return before
  }

  public var kind: Kind { kv.isTombstone ? .delete : .put }
}
