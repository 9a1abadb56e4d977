import Platform

/// Why a file could not be read or written.
public struct FileProblem: Error, Sendable, Equatable, CustomStringConvertible {
  public enum Kind: Sendable, Equatable {
    case missing
    case tooLarge
    /// Writing would destroy something. `force` overrides this refusal and no other.
    case occupied
    /// A running Orrery holds the file's lock.
    case inUse
    case other
  }

  public let path: String
  public let reason: String
  public let kind: Kind

  public init(_ path: String, _ reason: String, kind: Kind = .other) {
    self.path = path
    self.reason = reason
    self.kind = kind
  }

  /// A failed system call.
  package init(_ path: String, code: Int32 = errno) {
    self.init(path, String(cString: strerror(code)), kind: code == ENOENT ? .missing : .other)
  }

  public var description: String { "\(path): \(reason)" }

  /// For a status line, which truncates a long path.
  public var reasonFirst: String { "\(reason): \(path)" }

  /// The reason as Go programs print it, in lower case.
  public var goReason: String { reason.prefix(1).lowercased() + reason.dropFirst() }
}
