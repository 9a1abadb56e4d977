import Platform

/// An open output that grows by whole pieces, so that it stays readable when the disk fills up.
public final class AppendingFile {
  public let path: String
  private let descriptor: Descriptor
  private let start: off_t
  private var end: off_t
  private var pending: [UInt8] = []

  init(path: String, _ descriptor: Descriptor) {
    self.path = path
    self.descriptor = descriptor
    start = max(0, lseek(descriptor.number, 0, SEEK_END))
    end = start
  }

  /// Whether an earlier piece is still waiting to be written.
  public var isBehind: Bool { !pending.isEmpty }

  /// Adds a piece. If that fails, the piece is kept and the next call tries it again.
  public func append(_ text: String) throws(FileProblem) {
    pending += text.utf8
    do throws(FileProblem) { try descriptor.write(pending) } catch {
      truncate()
      throw error
    }
    end += off_t(pending.count)
    pending = []
  }

  /// Discards everything that was appended.
  public func restart() {
    pending = []
    end = start
    truncate()
  }

  private func truncate() {
    // Both calls fail on a stream, which cannot be truncated or rewound.
    _ = ftruncate(descriptor.number, end)
    _ = lseek(descriptor.number, end, SEEK_SET)
  }
}
