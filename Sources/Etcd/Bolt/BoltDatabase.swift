/// A bbolt database as a value: named buckets, each with its key-value pairs in key order.
///
/// bbolt is the file format of etcd's backend and snapshots. A file has B+tree pages, a free list,
/// and two meta pages, of which the newer valid one is used. This implementation writes no free
/// pages and no nested buckets; etcd does not nest them.
public struct BoltDatabase: Sendable, Equatable {
  public struct Pair: Sendable, Equatable {
    public var key: [UInt8]
    public var value: [UInt8]

    public init(_ key: [UInt8], _ value: [UInt8]) {
      self.key = key
      self.value = value
    }
  }

  public struct Bucket: Sendable, Equatable {
    public var name: [UInt8]
    public var pairs: [Pair]

    public init(_ name: [UInt8], _ pairs: [Pair] = []) {
      self.name = name
      self.pairs = pairs
    }

    public init(_ name: String, _ pairs: [Pair] = []) { self.init(Array(name.utf8), pairs) }
  }

  public var buckets: [Bucket]

  public init(_ buckets: [Bucket] = []) { self.buckets = buckets }

  public subscript(name: String) -> Bucket? {
    buckets.first { $0.name == Array(name.utf8) }
  }
}

/// Why a file is not a valid database. Uses bbolt's error text if there is one.
public struct BoltProblem: Error, Sendable, Equatable, CustomStringConvertible {
  public let description: String
  init(_ description: String) { self.description = description }
}

/// The layout of the format (go.etcd.io/bbolt, internal/common): all numbers little-endian.
enum BoltFormat {
  static let pageSize = 4096
  static let magic: UInt32 = 0xED0C_DAED
  static let version: UInt32 = 2
  static let pageHeader = 16
  static let elementSize = 16
  static let bucketHeader = 16
  /// The offset of the checksum in a meta page, counted from the end of the page header.
  static let checksumOffset = 56

  static let branchFlag: UInt16 = 0x01
  static let leafFlag: UInt16 = 0x02
  static let metaFlag: UInt16 = 0x04
  static let freelistFlag: UInt16 = 0x10
  /// Marks a leaf element whose value is a bucket.
  static let bucketFlag: UInt32 = 0x01

  /// FNV-1a of 64 bits, the meta page's checksum.
  static func checksum(_ bytes: ArraySlice<UInt8>) -> UInt64 {
    bytes.reduce(0xCBF2_9CE4_8422_2325) { ($0 ^ UInt64($1)) &* 0x0000_0100_0000_01B3 }
  }

  static func isOrdered(_ a: [UInt8], _ b: [UInt8]) -> Bool { a.lexicographicallyPrecedes(b) }
}
