import FileAccess

/// Completes the argument of `-f`.
enum PathCompletion {
  /// The manifests and folders whose path begins with `start`. A folder ends in a slash.
  static func manifests(beginning start: String) -> [String] {
    let folder: String = start.lastIndex(of: "/").map { String(start[...$0]) } ?? ""
    return Paths.names(in: folder.isEmpty ? "." : Paths.expanded(folder)).compactMap { name in
      let path: String = folder + name
      // The command line is split at spaces.
      guard path.hasPrefix(start), !name.hasPrefix("."), !name.contains(" ") else { return nil }
      if [".json", ".yaml", ".yml"].contains(where: { name.hasSuffix($0) }) { return path }
      return FileStatus(Paths.expanded(path))?.isFolder == true ? path + "/" : nil
    }
  }
}
