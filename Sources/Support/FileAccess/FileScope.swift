/// Where a command looks for its files: the working directory, then the scenario's folder.
public struct FileScope: Sendable, Hashable {
  public let folder: String

  public init(folder: String = ".") { self.folder = folder }

  /// The path to read for a name in a command.
  public func resolve(_ name: String) -> String {
    let path: String = Paths.expanded(name)
    guard path != "-", !path.isEmpty, FileStatus(path) == nil else { return path }
    let beside: String = Paths.join(folder, path)
    return FileStatus(beside) == nil ? path : beside
  }

  /// Whether `path` lies in the scenario's folder or the working directory, after following links.
  public func contains(_ path: String) -> Bool {
    Paths.isInside(path, folder) || Paths.isInside(path, ".")
  }
}
