import Basics

/// The hash etcd members compare to find corruption (`etcdctl endpoint hashkv`).
public struct HashKV: Hashable, Sendable {
  public let hash: UInt32
  public let compactRevision: Int64
  public let revision: Int64
}

extension Store {
  /// CRC-32C over every revision kept up to `revision` (0 for the newest), as etcd computes it from
  /// its backend: revision keys and protobuf values in order. Walks the store: O(keys).
  public func hashKV(revision asked: Int64 = 0) throws(EtcdError) -> HashKV {
    if asked > 0, asked < compactRevision { throw .compacted }
    if asked > revision { throw .futureRevision }
    let at = asked == 0 ? revision : asked
    var crc = CRC32C()
    crc.update(Array("key".utf8))
    // At or below the compact revision, hash only the values still visible at `at`. If nothing is
    // visible, hash them all, because etcd treats an empty keep set as no filter.
    let keepsAny = revisions.contains { $0.modRevision <= at && isSeen($0, at: at) }
    for kv in revisions where kv.modRevision <= at {
      let isLeftOver = kv.modRevision <= compactRevision
      if isLeftOver, keepsAny, !isSeen(kv, at: at) { continue }
      // Skip a tombstone at the compacted revision, because members of older versions have dropped
      // it.
      if kv.isTombstone, kv.modRevision == compactRevision { continue }
      crc.update(kv)
    }
    return HashKV(hash: crc.value, compactRevision: compactRevision, revision: at)
  }
}

extension Store {
  /// Whether a read at `revision` returns `kv`.
  private func isSeen(_ kv: KeyValue, at revision: Int64) -> Bool {
    !kv.isTombstone && get(kv.key, at: revision) === kv
  }
}

/// CRC-32 with Castagnoli's polynomial, reflected (RFC 3720, appendix B.4).
public struct CRC32C: Sendable {
  private var state: UInt32 = 0xFFFF_FFFF
  private static let table: [UInt32] = (0..<256).map { byte in
    (0..<8).reduce(UInt32(byte)) { crc, _ in
      crc & 1 == 1 ? (crc >> 1) ^ 0x82F6_3B78 : crc >> 1
    }
  }

  public init() {}

  public var value: UInt32 { ~state }

  public mutating func update(_ bytes: [UInt8]) {
    for byte in bytes {
      state = (state >> 8) ^ CRC32C.table[Int((state ^ UInt32(byte)) & 0xFF)]
    }
  }

  /// Hashes a revision as the backend stores it: the 17-byte key, 't' for a tombstone, and the
  /// protobuf.
  mutating func update(_ kv: KeyValue) {
    update(kv.revisionKey)
    update(kv.protobuf)
  }
}

extension KeyValue {
  /// The bytes of `mvccpb.KeyValue`.
  public var protobuf: [UInt8] {
    var out: [UInt8] = []
    func bytes(_ field: UInt64, _ value: [UInt8]) {
      guard !value.isEmpty else { return }
      Varint.append(field << 3 | 2, to: &out)
      Varint.append(UInt64(value.count), to: &out)
      out += value
    }
    func number(_ field: UInt64, _ value: Int64) {
      guard value != 0 else { return }
      Varint.append(field << 3, to: &out)
      Varint.append(UInt64(bitPattern: value), to: &out)
    }
    bytes(1, key.bytes)
    // A tombstone stores only its key.
    guard !isTombstone else { return out }
    number(2, createRevision)
    number(3, modRevision)
    number(4, version)
    bytes(5, value.encoded())
    number(6, lease)
    return out
  }
}
