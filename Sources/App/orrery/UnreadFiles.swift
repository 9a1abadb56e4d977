import FileAccess
import Manifests

/// Finds the manifests that lie below a command's folders, but were not read.
struct UnreadFiles {
  /// The subfolders that hold such manifests.
  private(set) var folders: [String] = []
  private let read: Set<String>
  private var visited: Set<String> = []

  /// - Parameter read: the files that were read.
  init(below arguments: [String], read: [String]) {
    self.read = Set(read.map(Paths.canonical))
    let roots = arguments.filter(ManifestReader.isFolder)
    visited = Set(roots.map(Paths.canonical))
    for root in roots { search(below: root) }
  }

  /// Links are followed, because `-R` does not read them either.
  private mutating func search(below parent: String) {
    for name in Paths.names(in: parent) where !name.hasPrefix(".") {
      let folder = Paths.join(parent, name)
      guard ManifestReader.isFolder(folder), visited.insert(Paths.canonical(folder)).inserted
      else { continue }
      let manifests = ManifestReader.manifestPaths(folder, isRecursive: false)
      if !read.isSuperset(of: manifests.map(Paths.canonical)) { folders.append(folder) }
      search(below: folder)
    }
  }
}
