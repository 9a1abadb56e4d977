import Platform

/// A folder of Orrery's own that only this user can read: mode 0700, with files of mode 0600.
public struct PrivateFolder: Sendable {
  public let path: String

  public init(_ path: String) { self.path = path }

  /// `$XDG_STATE_HOME/orrery`, which holds the command history and the saved runs.
  public static var state: PrivateFolder {
    PrivateFolder(Paths.userFolder("XDG_STATE_HOME", fallback: ".local/state"))
  }

  /// The text of a file; nil if it is missing or unreadable.
  public func read(_ name: String) -> String? { try? InputFile.text(Paths.join(path, name)) }

  /// Replaces a file as a whole. A symbolic link in its place is replaced, not followed.
  public func write(_ text: String, as name: String) throws(FileProblem) {
    try create()
    let target: String = Paths.join(path, name)
    try TemporaryFile(in: path, mode: 0o600, for: target)
      .commit(Array(text.utf8), to: target, shown: target)
  }

  public func create() throws(FileProblem) {
    try HostFiles.requireHost(for: path)
    if FileStatus(path) == nil {
      let parent = Paths.folder(of: path)
      if parent != path, FileStatus(parent) == nil { try PrivateFolder(parent).create() }
      guard mkdir(path, 0o700) == 0 || errno == EEXIST else { throw FileProblem(path) }
    }
    // The folder may already exist with a wider mode.
    guard chmod(path, 0o700) == 0 else { throw FileProblem(path) }
  }

  /// Creates a subfolder that did not exist: `name`, or else `name-2` and so on.
  public func newFolder(named name: String) throws(FileProblem) -> PrivateFolder {
    var (new, number) = (Paths.join(path, name), 1)
    while mkdir(new, 0o700) != 0 {
      guard errno == EEXIST else { throw FileProblem(new) }
      number += 1
      new = Paths.join(path, "\(name)-\(number)")
    }
    return PrivateFolder(new)
  }

  /// Opens a file of this folder for appending.
  public func open(_ name: String) throws(FileProblem) -> AppendingFile {
    let type = OutputType(name: "Orrery's own", isPrivate: true) { _, _ in true }
    return try OutputFile(Paths.join(path, name), as: type).open()
  }

  /// Deletes the folder with its contents.
  public func remove() { try? FileManager.default.removeItem(atPath: path) }
}

extension Paths {
  /// Orrery's folder in an XDG base directory; `fallback` is relative to the home directory.
  public static func userFolder(_ variable: String, fallback: String) -> String {
    let base: String = ProcessInfo.processInfo.environment[variable] ?? ""
    return join(base.hasPrefix("/") ? base : expanded("~/" + fallback), "orrery")
  }
}
