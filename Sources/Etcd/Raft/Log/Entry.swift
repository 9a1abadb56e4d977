import Basics

/// What an entry's data means.
public enum EntryType: UInt8, Sendable, Hashable {
  /// The application's own data, or nothing.
  case normal
  /// A protobuf-encoded `ConfChange`.
  case confChange
  /// A protobuf-encoded `ConfChangeV2`. Without data, it leaves a joint configuration.
  case confChangeV2
}

/// Uniquely identifies a log entry. Two logs that contain the same ID agree on all earlier entries
/// (Raft thesis §3.5, Log Matching).
@frozen
public struct EntryID: Hashable, Sendable {
  public var term: UInt64
  public var index: UInt64

  @inlinable public init(term: UInt64, index: UInt64) {
    self.term = term
    self.index = index
  }
}

/// One entry of the replicated log.
public struct Entry: Sendable {
  // The small fields come last, so that a WAL record is no larger than its entry.
  public private(set) var data: Blob
  public var index: UInt64
  /// 32 bits are enough, because an election takes about a second.
  private var term32: UInt32
  public private(set) var type: EntryType
  /// Which optional fields a protobuf encoding would carry: size limits are in encoded bytes.
  private var encodedFields: EncodedFields

  private enum EncodedFields: UInt8, Sendable {
    case neither, type, data, both
  }

  /// An entry with data. A proposal has no term or index until a leader assigns them.
  public init(term: UInt64 = 0, index: UInt64 = 0, type: EntryType = .normal, data: Blob) {
    term32 = UInt32(clamping: term)
    self.index = index
    self.type = type
    self.data = data
    encodedFields = type == .normal ? .data : .both
  }

  private init(type: EntryType, encodedFields: EncodedFields) {
    term32 = 0
    index = 0
    self.type = type
    self.encodedFields = encodedFields
    data = .empty
  }

  public var term: UInt64 {
    get { UInt64(term32) }
    set { term32 = UInt32(clamping: newValue) }
  }

  /// The entry that a new leader appends first, so that it can commit in its own term.
  public static let empty = Entry(type: .normal, encodedFields: .neither)
  /// Replaces a configuration change that the leader rejected.
  static let refusedConfChange = Entry(type: .normal, encodedFields: .type)
  /// Leaves a joint configuration. It has no data, so no size limit can reject it.
  static let leaveJoint = Entry(type: .confChangeV2, encodedFields: .type)

  /// An entry without its index, which its position in the log implies. This saves memory, because
  /// each copy of a cluster holds tens of thousands.
  struct Stored: Sendable {
    var data: Blob
    private let term32: UInt32
    private let type: EntryType
    private let encodedFields: EncodedFields

    init(_ entry: Entry) {
      data = entry.data
      term32 = entry.term32
      type = entry.type
      encodedFields = entry.encodedFields
    }

    var term: UInt64 { UInt64(term32) }

    func entry(at index: UInt64) -> Entry {
      var entry = Entry(type: type, encodedFields: encodedFields)
      entry.data = data
      entry.term32 = term32
      entry.index = index
      return entry
    }

    /// Whether both are equal and refer to the same payload object.
    func isIdentical(to other: Stored) -> Bool {
      term32 == other.term32 && type == other.type && encodedFields == other.encodedFields
        && data.isIdentical(to: other.data)
    }
  }

  public var id: EntryID { EntryID(term: term, index: index) }

  /// Whether both are equal and refer to the same payload object.
  public func isIdentical(to other: Entry) -> Bool {
    hasSameID(of: other) && data.isIdentical(to: other.data)
  }

  /// Whether both have the same index and term, which makes them the same log entry.
  public func hasSameID(of other: Entry) -> Bool {
    index == other.index && term == other.term && type == other.type
      && encodedFields == other.encodedFields
  }

  /// The payload size in bytes, which counts towards the limit on uncommitted entries.
  public var payloadSize: UInt64 { UInt64(data.count) }

  /// The size of the protobuf encoding, which counts towards the limits per message and per Ready.
  /// Each field has a one-byte tag.
  public var encodedSize: UInt64 {
    var size = 2 + Varint.size(term) + Varint.size(index)
    if encodedFields == .type || encodedFields == .both { size += 2 }
    if encodedFields == .data || encodedFields == .both {
      let count = UInt64(data.count)
      size += 1 + Varint.size(count) + count
    }
    return size
  }
}

extension Entry: Digestible {
  public func digest(into digest: inout Digest) {
    digest.combine(term)
    digest.combine(index)
    digest.combine(UInt64(type.rawValue) << 8 | UInt64(encodedFields.rawValue))
    // Index and term identify the entry. Digest only the size of a boxed payload, because an
    // equivalent object of the same size may replace it once it is applied.
    if case .bytes(let bytes) = data {
      digest.combine(bytes: bytes)
    } else {
      digest.combine(data.count)
    }
  }
}

extension [Entry] {
  var encodedSize: UInt64 {
    var size: UInt64 = 0
    for entry in self { size += entry.encodedSize }
    return size
  }

  var payloadSize: UInt64 {
    var size: UInt64 = 0
    for entry in self { size += entry.payloadSize }
    return size
  }
}

extension Collection where Element == Entry {
  /// How many leading entries fit into `limit` encoded bytes. The first always counts; otherwise an
  /// entry larger than the limit would never be sent.
  func prefixCount(fitting limit: UInt64) -> Int {
    if limit == .max { return count }
    var size: UInt64 = 0
    var taken = 0
    for entry in self {
      size += entry.encodedSize
      if size > limit, taken > 0 { return taken }
      taken += 1
    }
    return taken
  }
}
