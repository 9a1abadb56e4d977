import Platform

/// A file with a random name, created exclusively and removed when the last reference goes.
public final class TemporaryFile {
  public let path: String
  let descriptor: Descriptor

  /// A file in the temporary folder that only this user can read.
  public convenience init(prefix: String, suffix: String, text: String) throws(FileProblem) {
    let folder: String = Paths.temporaryFolder
    try self.init(prefix: Paths.join(folder, prefix), suffix: suffix, mode: 0o600, for: folder)
    try descriptor.write(Array(text.utf8))
  }

  /// - Parameter shown: the name that errors use.
  init(prefix: String, suffix: String, mode: mode_t, for shown: String) throws(FileProblem) {
    let path: String = prefix + String(UInt64.random(in: 0..<1 << 50), radix: 36) + suffix
    try HostFiles.requireHost(for: shown)
    // With O_EXCL, open fails on any existing name, a symbolic link included.
    descriptor = try Descriptor(
      open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode), path: shown)
    self.path = path
  }

  deinit { unlink(path) }
}
