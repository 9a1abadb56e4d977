import Platform

/// Reads files, always with a size limit.
public enum InputFile {
  /// The limit for recordings and answers, which grow for as long as the user works.
  public static let inputLogLimit: Int = 4 << 30

  /// The bytes at `path`; `-` is standard input.
  public static func read(_ path: String, limit: Int = 16 << 20) throws(FileProblem) -> [UInt8] {
    guard !HostFiles.isSealed else {
      guard let bytes = HostFiles.bytes(at: path) else { throw FileProblem(path, code: ENOENT) }
      return bytes
    }
    if let copy = HostFiles.copy(ofMissing: path) { return copy }
    let status = FileStatus(path)
    guard path == "-" || status != nil else { throw FileProblem(path) }
    let file: Descriptor = try Descriptor(
      path == "-" ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC), path: path)
    var bytes = try file.read(upTo: min(limit + 1, OutputType.headLength))
    let limit = OutputType.holdsInputs(bytes) ? max(limit, inputLogLimit) : limit
    if path != "-", let size = status?.size, size > limit {
      throw tooLarge(path, "\(size)", limit: limit)
    }
    // A pipe or device does not report its size.
    if bytes.count == OutputType.headLength {
      bytes += try file.read(upTo: limit + 1 - bytes.count)
    }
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
