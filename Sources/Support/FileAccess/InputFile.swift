import Platform

/// Reads files, always with a size limit.
public enum InputFile {
  /// The bytes at `path`; `-` is standard input.
  public static func read(_ path: String, limit: Int = 16 << 20) throws(FileProblem) -> [UInt8] {
    if path != "-" {
      guard let status: FileStatus = FileStatus(path) else { throw FileProblem(path) }
      guard status.size <= limit else { throw tooLarge(path, "\(status.size)", limit: limit) }
    }
    let file: Descriptor = try Descriptor(
      path == "-" ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC), path: path)
    // A pipe or device does not report its size.
    let bytes: [UInt8] = try file.read(upTo: limit + 1)
    guard bytes.count <= limit else { throw tooLarge(path, "more than \(limit)", limit: limit) }
    return bytes
  }

  /// The file as UTF-8 text, with invalid bytes replaced.
  public static func text(_ path: String) throws(FileProblem) -> String {
    String(decoding: try read(path), as: UTF8.self)
  }

  public static func tooLarge(_ path: String, _ size: String, limit: Int) -> FileProblem {
    FileProblem(
      path, "the file has \(size) bytes; expected at most \(limit) (\(limit >> 20) MiB)",
      kind: .tooLarge)
  }
}
