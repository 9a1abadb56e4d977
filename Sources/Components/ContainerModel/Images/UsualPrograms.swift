/// The programs that manifests use most often. Image contents are not available, so missing
/// programs are recognized by their spelling, as in `OfficialImages`.
enum CommonPrograms {
  private static let names = [
    "bash", "cat", "curl", "echo", "java", "nginx", "node", "python", "python3", "sleep", "tail",
    "wget",
  ]

  /// Real programs that look like typos of `python`, `python3`, `sleep` or `cat`.
  private static let lookalikes = [
    "act", "bpython", "bpython3", "cython", "cython3", "ipython", "ipython3", "jython", "python2",
    "usleep",
  ]

  /// Whether `program` is one typo away from a common program. Applies only to official images,
  /// because a custom image may really contain it.
  static func isMisspelt(_ program: String, in image: String) -> Bool {
    let parts = program.split(separator: "/")
    let folder = parts.dropLast().joined(separator: "/")
    guard let name = parts.last.map(String.init), ["", "bin", "usr/bin"].contains(folder),
      !names.contains(name), !lookalikes.contains(name),
      names.contains(where: { OfficialImages.isTypo(name, of: $0) })
    else { return false }
    return OfficialImages.isKnown(ImageLibrary.repository(of: image))
  }
}
