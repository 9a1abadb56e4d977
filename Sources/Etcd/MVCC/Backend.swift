import Basics
import PersistentCollections

// Conversion between a store and etcd's backend layout, in which each revision has its own key.
// Used to save and restore snapshots.

extension Store {
  /// Builds a store from a backend's contents: `revisions` in order, the compact revision (-1 for
  /// none), and lease IDs with TTLs. Keys are attached only to leases that exist.
  public init(
    revisions: [KeyValue], compactRevision: Int64, leases: [(id: Int64, ttl: Int64)]
  ) {
    self.init()
    for lease in leases where lease.id != 0 {
      self.leases[lease.id] = Lease(id: lease.id, grantedTTL: lease.ttl)
    }
    for kv in revisions { take(kv, compactRevision) }
    settle(revision: max(revisions.last?.modRevision ?? 1, 1, compactRevision), compactRevision)
    live.forEach { key, kv in
      let lease = kv.lease
      if lease != 0 { self.leases.modify(lease) { $0.keys[key] = true } }
      return true
    }
  }

  private mutating func take(_ kv: KeyValue, _ compactRevision: Int64) {
    let previous = live.removeValue(forKey: kv.key) ?? tombstones.removeValue(forKey: kv.key)
    // etcd keeps a tombstone at exactly the compacted revision, but no read can return it.
    let isOver = kv.isTombstone && kv.modRevision <= compactRevision
    if !kv.isTombstone {
      live.updateValue(kv, forKey: kv.key)
    } else if !isOver {
      tombstones.updateValue(kv, forKey: kv.key)
    }
    restored(
      kv, previous: previous, inHistory: kv.modRevision >= compactRevision, isKept: !isOver)
  }

  /// Raises the revision by `amount`, as `etcdutl snapshot restore --bump-revision` does. Watchers
  /// that saw revisions newer than the snapshot then cannot mistake new revisions for old ones.
  public mutating func bump(by amount: Int64) {
    settle(revision: revision + max(0, amount), compactRevision)
  }
}

extension Store {
  /// Injects a fault: reverts the most recently overwritten key to its previous value, keeping its
  /// revision. If there is no such key, flips a bit in a value. Returns the key.
  public mutating func corruptOne() -> Key? {
    var position = history.endIndex
    while position > history.startIndex {
      position -= 1
      let event = history[position]
      guard let previous = event.previous, live[event.kv.key] === event.kv else { continue }
      corrupt(event.kv, to: previous.value)
      return event.kv.key
    }
    guard let kv = live.first?.value else { return nil }
    var bytes = kv.value.encoded()
    if bytes.isEmpty { bytes = [0] } else { bytes[0] ^= 1 }
    corrupt(kv, to: .bytes(bytes))
    return kv.key
  }

  private mutating func corrupt(_ kv: KeyValue, to value: Blob) {
    live.modify(kv.key) { newest in
      newest = KeyValue(
        key: kv.key, createRevision: kv.createRevision, modRevision: kv.modRevision,
        version: kv.version, value: value, lease: kv.lease, subRevision: kv.subRevision)
    }
  }
}

extension KeyValue {
  /// The backend key of this revision: the main and sub revision, plus a marker for a tombstone
  /// (server/storage/mvcc/revision.go).
  public var revisionKey: [UInt8] {
    var key: [UInt8] = []
    withUnsafeBytes(of: modRevision.bigEndian) { key.append(contentsOf: $0) }
    key.append(UInt8(ascii: "_"))
    withUnsafeBytes(of: Int64(subRevision).bigEndian) { key.append(contentsOf: $0) }
    if isTombstone { key.append(UInt8(ascii: "t")) }
    return key
  }

  /// Decodes a revision from its backend key and protobuf value; nil if they are malformed.
  public convenience init?(
    revisionKey: [UInt8], protobuf: [UInt8], box: (Key, [UInt8]) -> Blob = { .bytes($1) }
  ) {
    guard revisionKey.count == 17 || revisionKey.count == 18, revisionKey[8] == UInt8(ascii: "_")
    else { return nil }
    func number(_ bytes: ArraySlice<UInt8>) -> Int64 {
      Int64(bitPattern: bytes.reduce(0) { $0 << 8 | UInt64($1) })
    }
    let main = number(revisionKey[..<8])
    guard let sub = Int32(exactly: number(revisionKey[9..<17])), main >= 0,
      let fields = Protobuf(protobuf)
    else { return nil }
    let key = Key(bytes: fields.bytes(1))
    if revisionKey.count == 18 {
      self.init(tombstone: key, modRevision: main, subRevision: sub)
    } else {
      self.init(
        key: key, createRevision: fields.number(2), modRevision: main,
        version: max(1, fields.number(4)), value: box(key, fields.bytes(5)),
        lease: fields.number(6), subRevision: sub)
    }
  }
}

/// The varint and byte-string fields of a flat protobuf message. If a field repeats, the last value
/// wins.
public struct Protobuf {
  private var numbers = LookupTable<UInt64, UInt64>()
  private var strings = LookupTable<UInt64, [UInt8]>()

  /// Nil if the bytes are malformed.
  public init?(_ bytes: [UInt8]) {
    var at = 0
    while at < bytes.count {
      guard let tag = Varint.read(bytes, at: &at) else { return nil }
      switch tag & 7 {
      case 0:
        guard let value = Varint.read(bytes, at: &at) else { return nil }
        numbers[tag >> 3] = value
      case 2:
        guard let length = Varint.read(bytes, at: &at), length <= UInt64(bytes.count - at) else {
          return nil
        }
        strings[tag >> 3] = Array(bytes[at..<(at + Int(length))])
        at += Int(length)
      default: return nil
      }
    }
  }

  public func number(_ field: UInt64) -> Int64 { Int64(bitPattern: numbers[field] ?? 0) }
  public func bytes(_ field: UInt64) -> [UInt8] { strings[field] ?? [] }
}
