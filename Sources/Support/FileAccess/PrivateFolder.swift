import Platform

/// A folder of Orrery's own that only this user can read: mode 0700, with files of mode 0600.
public struct PrivateFolder: Sendable {
  public let path: String

  private static let largestFile: Int = 64 << 20

  public init(_ path: String) { self.path = path }

  /// `$XDG_STATE_HOME/orrery`, which holds the command history and the saved runs.
  public static var state: PrivateFolder {
    PrivateFolder(Paths.userFolder("XDG_STATE_HOME", fallback: ".local/state"))
  }

  public func has(_ name: String) -> Bool { FileStatus(Paths.join(path, name)) != nil }

  /// The text of a file; nil if it is missing, or cannot be read whole.
  public func read(_ name: String) -> String? {
    let bytes = try? InputFile.read(Paths.join(path, name), limit: Self.largestFile)
    return bytes.flatMap { String(validating: $0, as: UTF8.self) }
  }

  /// Replaces a file as a whole. One that `read` cannot read is set aside first. A symbolic link in
  /// its place is replaced, not followed.
  public func write(_ text: String, as name: String) throws(FileProblem) {
    if FileStatus(Paths.join(path, name))?.isRegular == true, read(name) == nil {
      try setAside(name)
    }
    try write(Array(text.utf8), to: Paths.join(path, name))
  }

  /// Writes a file that replaces no other: `name`, or else `name-2` and so on. Returns its path.
  @discardableResult
  public func keep(_ bytes: [UInt8], as name: String) throws(FileProblem) -> String {
    let target = unusedPath(name)
    try write(bytes, to: target)
    return target
  }

  /// Renames a file that could not be opened, so that nothing overwrites it. Returns its new path.
  @discardableResult
  public func setAside(_ name: String) throws(FileProblem) -> String {
    let (old, new) = (Paths.join(path, name), unusedPath(name + ".damaged"))
    try HostFiles.requireHost(for: old)
    guard rename(old, new) == 0 else { throw FileProblem(old) }
    return new
  }

  private func unusedPath(_ name: String) -> String {
    var (unused, number) = (name, 1)
    while has(unused) {
      number += 1
      unused = "\(name)-\(number)"
    }
    return Paths.join(path, unused)
  }

  private func write(_ bytes: [UInt8], to target: String) throws(FileProblem) {
    try create()
    try TemporaryFile(in: path, mode: 0o600, for: target).commit(bytes, to: target, shown: target)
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
    let type = OutputType(name: "Orrery's own", secrecy: .credentials) { _, _ in true }
    return try OutputFile(Paths.join(path, name), as: type).open()
  }

  /// The bytes of all files in it, at any depth.
  public var size: Int {
    let names = (try? FileManager.default.subpathsOfDirectory(atPath: path)) ?? []
    return names.compactMap { FileStatus(Paths.join(path, $0)) }.filter(\.isRegular)
      .reduce(0) { $0 + $1.size }
  }

  /// Deletes one of its files.
  public func remove(_ name: String) { unlink(Paths.join(path, name)) }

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
