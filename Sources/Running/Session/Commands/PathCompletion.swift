import ContainerModel
import FileAccess

extension UserMachine {
  /// Completes the argument of `-f`: the manifests and folders whose path begins with `start`. A
  /// folder ends in a slash.
  func manifests(beginning start: String, in directory: String) -> [String] {
    let folder = start.lastIndex(of: "/").map { String(start[...$0]) } ?? ""
    guard let real = realPath(named: folder.isEmpty ? "." : folder, in: directory) else {
      return []
    }
    return Paths.names(in: real).compactMap { name in
      let path = folder + name
      // The command line is split at spaces.
      guard path.hasPrefix(start), !name.hasPrefix("."), !name.contains(" ") else { return nil }
      if [".json", ".yaml", ".yml"].contains(where: { name.hasSuffix($0) }) { return path }
      return FileStatus(Paths.join(real, name))?.isFolder == true ? path + "/" : nil
    }
  }
}
