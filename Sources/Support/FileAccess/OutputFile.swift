import Platform

/// A path that is safe to write.
///
/// An output may replace an empty file or an earlier output of its own type. Anything else needs
/// `force`. Create the value before the work starts, so that a bad path costs the user nothing.
public struct OutputFile: Sendable {
  public let path: String
  private let type: OutputType
  private let force: Bool

  /// Checks the path without changing it.
  ///
  /// - Parameter inputs: files that this run reads, which only `force` replaces.
  public init(
    _ path: String, as type: OutputType, force: Bool = false, inputs: [String] = []
  ) throws(FileProblem) {
    self.path = path
    self.type = type
    self.force = force
    if HostFiles.isSealed, type.name == OutputType.snapshot.name { return }
    try HostFiles.requireHost(for: path)
    try type.checkExtension(of: path)
    if !force, let status: FileStatus = FileStatus(path), status.isRegular,
      inputs.contains(where: {
        status.isSameFile(as: $0 == "-" ? FileStatus(descriptor: STDIN_FILENO) : FileStatus($0))
      })
    {
      throw FileProblem(path, "the file is an input of this run", kind: .occupied)
    }
    if case .new = try destination() { _ = try stage(beside: path) }
  }

  /// Creates a folder for outputs, with its parents.
  public static func createFolder(_ path: String) throws(FileProblem) {
    guard FileStatus(path)?.isFolder != true else { return }
    try HostFiles.requireHost(for: path)
    let parent = Paths.folder(of: path)
    if parent != path { try createFolder(parent) }
    guard mkdir(path, 0o777) == 0 else { throw FileProblem(path) }
  }

  /// Copies a file that can hold a Secret to `STEM`, or else to `STEM-2` and so on. Returns that path.
  public static func keepCopy(of path: String, as stem: String) throws(FileProblem) -> String {
    var copy = stem
    var number = 1
    while FileStatus(copy) != nil {
      number += 1
      copy = "\(stem)-\(number)"
    }
    try OutputFile(copy, as: .text(.mayHoldSecrets)).write(try InputFile.read(path))
    return copy
  }

  public func write(_ text: String) throws(FileProblem) { try write(Array(text.utf8)) }

  /// Writes the whole file, or leaves the old one untouched.
  public func write(_ bytes: [UInt8]) throws(FileProblem) {
    guard !HostFiles.isSealed else { return try HostFiles.store(bytes, at: path) }
    let target: String = Paths.canonical(path)
    switch try destination() {
    case .new:
      try stage(beside: target).commit(bytes, to: target, shown: path)
    case .file(let old) where access(Paths.folder(of: target), W_OK) == 0:
      let staged: TemporaryFile = try stage(beside: target)
      staged.copyOwnership(of: old, mode: type.secrecy.mode(replacing: old.mode))
      try staged.commit(bytes, to: target, shown: path)
    // A stream, or a writable file in a read-only folder, cannot be staged.
    case let other: try descriptor(for: other).write(bytes)
    }
  }

  /// Writes into the file itself, so that its hard links change too. A failure may leave a mixture.
  public func writeInPlace(_ bytes: [UInt8]) throws(FileProblem) {
    let file = try descriptor(for: destination(), truncates: false)
    try file.write(bytes)
    guard ftruncate(file.number, off_t(bytes.count)) == 0 else { throw FileProblem(path) }
  }

  /// Opens the file for appending, and locks it. Its old contents stay until the first piece has
  /// been written.
  public func open() throws(FileProblem) -> AppendingFile {
    let destination = try destination()
    let descriptor = try descriptor(for: destination, truncates: false)
    let file: AppendingFile
    let openMode: mode_t
    switch destination {
    case .new:
      file = AppendingFile(path: path, descriptor, isRegular: true, isNew: true)
      openMode = Secrecy.none.newMode & ~Self.creationMask
    case .file(let old):
      file = AppendingFile(path: path, descriptor, isRegular: true)
      openMode = old.mode
    case .stream, .inherited: return AppendingFile(path: path, descriptor, isRegular: false)
    }
    try descriptor.lock()
    if type.secrecy == .untilCovered { file.modeOnceCovered = openMode }
    return file
  }

  /// The only way to read it is to set it.
  private static let creationMask: mode_t = {
    let mask = umask(0o077)
    umask(mask)
    return mask
  }()

  private enum Destination {
    case new
    case file(FileStatus)
    case stream
    /// Standard output or error, which may be redirected to a file.
    case inherited(Int32)
  }

  private var mode: mode_t { type.secrecy.newMode }

  /// Runs again before each write, because the file may have changed since the start.
  private func destination() throws(FileProblem) -> Destination {
    try HostFiles.requireHost(for: path)
    if type.secrecy.allowsStreams, let number: Int32 = ["/dev/stdout": 1, "/dev/stderr": 2][path] {
      return .inherited(number)
    }
    let linkOwner: uid_t? = FileStatus.linkOwner(path)
    if let linkOwner, linkOwner != geteuid(), linkOwner != 0 {
      throw FileProblem(path, "the path is another user's symbolic link")
    }
    guard let status: FileStatus = FileStatus(path) else {
      guard errno == ENOENT, !path.isEmpty else { throw FileProblem(path) }
      guard linkOwner == nil else { throw FileProblem(path, "the path is a broken symbolic link") }
      return .new
    }
    guard !status.isFolder else { throw FileProblem(path, code: EISDIR) }
    guard access(path, W_OK) == 0 else { throw FileProblem(path) }
    if status.isStream, type.secrecy.allowsStreams { return .stream }
    guard status.isRegular else { throw FileProblem(path, "the path is not a regular file") }
    guard !FileLock.isHeld(path) else { throw .inUse(path) }
    if force { return .file(status) }
    let head: [UInt8] = try Descriptor(Platform.open(path, O_RDONLY | O_CLOEXEC), path: path)
      .read(upTo: type.readLength)
    guard head.isEmpty || type.matches(head, status.size) else {
      throw FileProblem(path, "the file exists and is not \(type.name)", kind: .occupied)
    }
    return .file(status)
  }

  private func descriptor(for destination: Destination, truncates: Bool = true) throws(FileProblem)
    -> Descriptor
  {
    let flags: Int32
    switch destination {
    case .inherited(let number): return try Descriptor(dup(number), path: path)
    case .new: flags = O_CREAT | O_EXCL
    case .file: flags = truncates ? O_TRUNC : 0
    case .stream: flags = 0
    }
    let file = try Descriptor(Platform.open(path, O_WRONLY | O_CLOEXEC | flags, mode), path: path)
    if case .file(let old) = destination, case let new = type.secrecy.mode(replacing: old.mode),
      new != old.mode
    {
      guard fchmod(file.number, new) == 0 else { throw FileProblem(path) }
    }
    return file
  }

  private func stage(beside target: String) throws(FileProblem) -> TemporaryFile {
    try TemporaryFile(in: Paths.folder(of: target), mode: mode, for: path)
  }
}

extension TemporaryFile {
  /// A hidden file in which the new contents of `shown` are prepared.
  convenience init(in folder: String, mode: mode_t, for shown: String) throws(FileProblem) {
    try self.init(prefix: Paths.join(folder, ".orrery-"), suffix: ".part", mode: mode, for: shown)
  }

  func copyOwnership(of old: FileStatus, mode: mode_t) {
    // Only root may give a file away, so this is allowed to fail.
    _ = fchown(descriptor.number, old.owner, old.group)
    _ = fchmod(descriptor.number, mode)
  }

  func commit(_ bytes: [UInt8], to target: String, shown: String) throws(FileProblem) {
    try descriptor.write(bytes)
    guard fsync(descriptor.number) == 0, rename(path, target) == 0 else { throw FileProblem(shown) }
  }
}
