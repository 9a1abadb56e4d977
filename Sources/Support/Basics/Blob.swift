/// The payload of a Raft entry or a key-value pair: either bytes, or a shared immutable object that
/// is encoded only when it leaves the simulation (through a file or a gateway).
public enum Blob: Sendable {
  case bytes([UInt8])
  case boxed(BlobContent)

  public static let empty = Blob.bytes([])

  public init(_ text: String) { self = .bytes(Array(text.utf8)) }

  /// The stored size in bytes. Takes constant time: a boxed object reports its own size.
  public var count: Int {
    switch self {
    case .bytes(let bytes): bytes.count
    case .boxed(let content): content.byteCount
    }
  }

  public var isEmpty: Bool { count == 0 }

  /// The bytes. Boxed content is encoded on each call.
  public func encoded() -> [UInt8] {
    switch self {
    case .bytes(let bytes): bytes
    case .boxed(let content): content.encoded()
    }
  }
}

extension Blob {
  /// The value that a reader gets from a store if this blob was written at `revision`.
  public func written(at revision: Int64) -> Blob {
    guard case .boxed(let content) = self else { return self }
    let seen = content.written(at: revision)
    return seen === content ? self : .boxed(seen)
  }

  /// Whether both hold equal bytes or refer to the same object.
  public func isIdentical(to other: Blob) -> Bool {
    switch (self, other) {
    case (.boxed(let a), .boxed(let b)): a === b
    case (.bytes(let a), .bytes(let b)): a == b
    default: false
    }
  }
}

extension Blob: Digestible {
  public func digest(into digest: inout Digest) {
    switch self {
    case .bytes(let bytes): digest.combine(bytes: bytes)
    case .boxed(let content): content.digest(into: &digest)
    }
  }
}

/// An immutable object shared by reference between log entries, revisions and caches.
///
/// This is a class because a class reference takes one word and a protocol existential takes two.
/// An hour of keyframes at 1,000 nodes holds more than a million references. Subclasses override
/// the members below.
open class BlobContent: Digestible, @unchecked Sendable {
  public init() {}

  /// The size of `encoded()`, or a stated estimate of it, in constant time.
  open var byteCount: Int { encoded().count }

  /// The bytes that a real disk would store.
  open func encoded() -> [UInt8] { [] }

  /// The value that a reader gets from a store if this content was written at `revision`.
  open func written(at revision: Int64) -> BlobContent { self }

  open func digest(into digest: inout Digest) { digest.combine(bytes: encoded()) }
}
