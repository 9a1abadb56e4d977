/// Programs that manifests name most. Without a file system to look into, what an image does not
/// hold is told by its spelling, as in `OfficialImages`.
enum UsualPrograms {
  private static let names = [
    "bash", "cat", "curl", "echo", "java", "nginx", "node", "python", "python3", "sleep", "tail",
    "wget",
  ]

  /// One letter from `python`, `python3` or `sleep`, or `cat` with two swapped, and no mistake.
  private static let lookalikes = [
    "act", "bpython", "bpython3", "cython", "cython3", "ipython", "ipython3", "jython", "python2",
    "usleep",
  ]

  /// Whether `program` is a usual one's name with one typing error, and the image an official one:
  /// in somebody's own there may be such a program.
  static func isMisspelt(_ program: String, in image: String) -> Bool {
    let parts = program.split(separator: "/")
    let folder = parts.dropLast().joined(separator: "/")
    guard let name = parts.last.map(String.init), ["", "bin", "usr/bin"].contains(folder),
      !names.contains(name), !lookalikes.contains(name),
      names.contains(where: { OfficialImages.isSlip(name, of: $0) })
    else { return false }
    return OfficialImages.isKnown(ImageLibrary.repository(of: image))
  }
}
