// A file's extension must not promise a format that the file does not have.
extension OutputType {
  /// The extensions for which other programs expect one particular format.
  private static let reservedExtensions: Set<String> = [
    "apng", "avi", "avif", "bmp", "cast", "csv", "docx", "gif", "gz", "htm", "html", "jpeg", "jpg",
    "mkv", "mov", "mp4", "pdf", "png", "pptx", "svg", "tar", "tgz", "tif", "tiff", "webm", "webp",
    "xlsx", "xml", "zip",
  ]

  func checkExtension(of path: String) throws(FileProblem) {
    let parts = Paths.name(of: path).lowercased().split(separator: ".")
    guard !extensions.isEmpty, let given = parts.dropFirst().last.map(String.init) else { return }
    guard Self.reservedExtensions.contains(given), !extensions.contains(given) else { return }
    let expected = extensions.map { "." + $0 }.joined(separator: " or ")
    throw FileProblem(path, "cannot be written as .\(given); expected \(expected)")
  }
}
