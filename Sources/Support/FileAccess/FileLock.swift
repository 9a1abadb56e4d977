import Platform

/// Marks a file or folder as used by this process, until the value is released or the process ends.
public final class FileLock: Sendable {
  private let descriptor: Descriptor

  /// Throws if the path cannot be opened, or if another process holds it.
  public init(_ path: String) throws(FileProblem) {
    descriptor = try Descriptor(open(path, O_RDONLY | O_CLOEXEC), path: path)
    try descriptor.lock()
  }

  static func isHeld(_ path: String) -> Bool {
    guard let file = try? Descriptor(open(path, O_RDONLY | O_CLOEXEC), path: path) else {
      return false
    }
    return flock(file.number, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK
  }
}

extension Descriptor {
  /// A file system without locks is not an error.
  func lock() throws(FileProblem) {
    if flock(number, LOCK_EX | LOCK_NB) != 0, errno == EWOULDBLOCK { throw .inUse(path) }
  }
}

extension FileProblem {
  static func inUse(_ path: String) -> FileProblem {
    FileProblem(path, "a running Orrery uses the file", kind: .inUse)
  }
}
