/// What a Raft entry or a key-value pair carries: bytes, or a shared immutable object that turns
/// into bytes only at the edges of the world (files, doors).
public enum Blob: Sendable {
  case bytes([UInt8])
  case boxed(BlobContent)

  public static let empty = Blob.bytes([])

  public init(_ text: String) { self = .bytes(Array(text.utf8)) }

  /// The size in bytes as stored; for a boxed object what its content says, in constant time.
  public var count: Int {
    switch self {
    case .bytes(let bytes): bytes.count
    case .boxed(let content): content.byteCount
    }
  }

  public var isEmpty: Bool { count == 0 }

  /// The bytes themselves, encoded now where the content is boxed.
  public func encoded() -> [UInt8] {
    switch self {
    case .bytes(let bytes): bytes
    case .boxed(let content): content.encoded()
    }
  }
}

extension Blob {
  /// The same as who reads it from a store sees it, where it was written at `revision`.
  public func written(at revision: Int64) -> Blob {
    guard case .boxed(let content) = self else { return self }
    let seen = content.written(at: revision)
    return seen === content ? self : .boxed(seen)
  }

  /// Whether both are the same bytes, or one and the same object.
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
/// A class and no protocol, as a reference to a class takes one word and one to "any" of a protocol
/// two: an hour's keyframes at 1,000 nodes hold more than a million of them. Each subclass says all of
/// what is asked here.
open class BlobContent: Digestible, @unchecked Sendable {
  public init() {}

  /// The size of `encoded()`, or a stated estimate of it, in constant time.
  open var byteCount: Int { encoded().count }

  /// The bytes as they would lie on a real disk.
  open func encoded() -> [UInt8] { [] }

  /// The same as who reads it from a store sees it, where it was written at `revision`.
  open func written(at revision: Int64) -> BlobContent { self }

  open func digest(into digest: inout Digest) { digest.combine(bytes: encoded()) }
}
