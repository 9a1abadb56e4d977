import Platform

/// An open output that grows by whole pieces, so that it stays readable when the disk fills up.
public final class AppendingFile {
  public let path: String
  private var descriptor: Descriptor
  /// False for a pipe or a device, which cannot take anything back.
  public let isRegular: Bool
  /// Opening it created it.
  private let isNew: Bool
  private let start: off_t
  private var end: off_t
  private var pending: [UInt8] = []
  /// The next write replaces the contents.
  private var isRestarting: Bool
  private var isFlushed: Bool = true
  /// The mode that the file gets once its Secrets are covered.
  var modeOnceCovered: mode_t?

  init(path: String, _ descriptor: Descriptor, isRegular: Bool, isNew: Bool = false) {
    self.path = path
    self.descriptor = descriptor
    self.isRegular = isRegular
    self.isNew = isNew
    isRestarting = isRegular
    start = isRegular ? 0 : max(0, lseek(descriptor.number, 0, SEEK_END))
    end = start
  }

  /// Whether an earlier piece is still waiting to be written.
  public var isBehind: Bool { !pending.isEmpty }

  /// Whether the file was deleted or replaced while it was open.
  public var isLost: Bool {
    isRegular && FileStatus(descriptor: descriptor.number)?.isSameFile(as: FileStatus(path)) != true
  }

  /// Whether another program has written to the file since the last piece.
  public var isEdited: Bool {
    isRegular && !isRestarting && FileStatus(descriptor: descriptor.number)?.size != Int(end)
  }

  /// Adds a piece. If that fails, the piece is kept and the next call tries it again.
  public func append(_ text: String) throws(FileProblem) {
    pending += text.utf8
    if isRestarting { try replace() } else { try write() }
    isRestarting = false
    pending = []
  }

  /// Returns once all pieces so far are on the disk.
  public func flush() throws(FileProblem) {
    guard isRegular, !isFlushed else { return }
    guard fsync(descriptor.number) == 0 else { throw FileProblem(path) }
    isFlushed = true
  }

  /// Lets others read a file that was private until its Secrets were covered.
  public func markAsCovered() throws(FileProblem) {
    guard let modeOnceCovered else { return }
    guard fchmod(descriptor.number, modeOnceCovered) == 0 else { throw FileProblem(path) }
  }

  /// Makes the next piece replace the contents. They stay in place if it cannot be written.
  public func restart() {
    pending = []
    isRestarting = true
  }

  /// Removes a file that was created for this output, and has not taken a single piece.
  public func removeIfUnused() {
    if isNew, end == 0, !isLost { unlink(path) }
  }

  private func write() throws(FileProblem) {
    do throws(FileProblem) { try descriptor.write(pending) } catch {
      truncate()
      throw error
    }
    end += off_t(pending.count)
    if !pending.isEmpty { isFlushed = false }
  }

  private func replace() throws(FileProblem) {
    let target = Paths.canonical(path)
    guard isRegular, let old = FileStatus(descriptor: descriptor.number), old.size > 0,
      let staged = try? TemporaryFile(in: Paths.folder(of: target), mode: 0o600, for: path)
    else {
      // An empty file needs no staging. A stream, or a file in a read-only folder, allows none.
      end = start
      truncate()
      return try write()
    }
    staged.copyOwnership(of: old, mode: old.mode)
    try staged.descriptor.lock()
    try staged.commit(pending, to: target, shown: path)
    descriptor = staged.descriptor
    end = off_t(pending.count)
  }

  private func truncate() {
    // Both calls fail on a stream, which cannot take anything back.
    _ = ftruncate(descriptor.number, end)
    _ = lseek(descriptor.number, end, SEEK_SET)
  }
}
