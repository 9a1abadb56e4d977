import KubeAPI

/// What the workstation has been told about the file at one of its paths on the user's machine.
public struct RealFileStatus: Sendable, Equatable {
  public enum Kind: String, Sendable {
    case absent, folder, file
    /// A folder whose names are known.
    case listed
    /// A file that is too large, or may not be read.
    case unreadable
  }

  public enum Owner: String, Sendable {
    case user
    /// The user's, and a copy from before Orrery changed it has been kept.
    case backedUp
    /// Orrery has created it, or was told to replace it.
    case orrery
  }

  public var kind: Kind
  public var size: Int64
  /// Of the real bytes; nil until they have been read.
  public var digest: UInt64?
  public var owner: Owner = .user

  public init(_ kind: Kind, size: Int64 = 0) {
    self.kind = kind
    self.size = size
  }

  public var isFolder: Bool { kind == .folder || kind == .listed }
  public var isFile: Bool { kind == .file || kind == .unreadable }
}

/// What a command must learn about a path on the user's machine before it can go on.
public struct FileRequest: Sendable, Hashable {
  public enum Need: Sendable, Hashable {
    case status, names, contents
    /// The file is about to be replaced.
    case digest
    case search(FileSearch)
    /// The path is a URL.
    case download(followsRedirects: Bool)
  }

  public let path: String
  public let need: Need

  /// Whether a command that shares these paths with the user's machine may have made it.
  package func concerns(_ paths: [String]) -> Bool {
    if case .download = need { true } else { paths.contains(where: path.isWithin) }
  }
}

/// How a command has changed a path.
public enum WriteKind: Sendable {
  /// With `>|`, or with a `>` that had nothing of the user's to destroy.
  case replaced
  /// Only with `chmod`.
  case mode
  case other
}

/// Files and facts that reach the workstation from outside the world.
public struct FileDelivery: Sendable, Equatable {
  public struct Update: Sendable, Equatable {
    public enum Contents: Sendable, Equatable {
      case unchanged
      /// Only the mode changes.
      case mode
      /// What is known of the real file, without any text.
      case realFile
      case text(String)
    }

    public var path: String
    public var realFile: RealFileStatus?
    public var contents: Contents
    /// For a file that the workstation does not have yet.
    public var mode: UInt16

    public init(
      _ path: String, _ realFile: RealFileStatus?, _ contents: Contents, mode: UInt16 = 0o644
    ) {
      self.mode = mode
      self.path = path
      self.realFile = realFile
      self.contents = contents
    }
  }

  public var updates: [Update]
  public var downloads: [Download] = []
  public var searches: [SearchResult] = []
  /// The files may have changed, so the results of earlier searches no longer count.
  public var forgetsSearches: Bool = false
  /// The writes so far have been saved or reported.
  public var settlesWrites: Bool = false
  /// Identifies the home folder that these files restore.
  public var home: UInt64?

  public init(_ updates: [Update] = []) { self.updates = updates }
}
