import Platform

/// Operations on path names.
public enum Paths {
  public static var temporaryFolder: String { FileManager.default.temporaryDirectory.path }

  /// Expands a leading `~/` or `$TMPDIR/`, as a shell would.
  public static func expanded(_ name: String) -> String {
    guard !HostFiles.isSealed else { return name }
    if name.hasPrefix("~/") {
      let home: String =
        ProcessInfo.processInfo.environment["HOME"]
        ?? FileManager.default.homeDirectoryForCurrentUser.path
      return home + name.dropFirst()
    }
    return name.hasPrefix("$TMPDIR/") ? temporaryFolder + name.dropFirst("$TMPDIR".count) : name
  }

  /// The folder that holds `path`; `.` for a bare name.
  public static func folder(of path: String) -> String {
    guard let slash: String.Index = path.unicodeScalars.lastIndex(of: "/") else { return "." }
    return slash == path.startIndex ? "/" : String(path.unicodeScalars[..<slash])
  }

  /// The last component of `path`.
  public static func name(of path: String) -> String {
    path.unicodeScalars.split(separator: "/").last.map { String($0) } ?? path
  }

  /// `name` inside `folder`, unless it is absolute.
  public static func join(_ folder: String, _ name: String) -> String {
    if name.unicodeScalars.first == "/" || folder == "." { return name }
    return folder + (folder.unicodeScalars.last == "/" ? "" : "/") + name
  }

  /// The absolute path without links, `.` or `..`. The last component need not exist.
  public static func canonical(_ path: String) -> String {
    guard !HostFiles.isSealed else { return HostFiles.key(path) }
    return resolved(path) ?? resolved(folder(of: path)).map { join($0, name(of: path)) }
      ?? URL(fileURLWithPath: path).standardized.path
  }

  /// Whether `path` is `folder` or lies below it, after following links.
  public static func isInside(_ path: String, _ folder: String) -> Bool {
    let slash: UInt8 = UInt8(ascii: "/")
    return Array(canonical(path).utf8).split(separator: slash)
      .starts(with: Array(canonical(folder).utf8).split(separator: slash))
  }

  /// Where to look for a file of saved work. If its folder has gone, that is the working directory,
  /// which may be the folder `earlier` under a new name.
  public static func moved(_ path: String, from earlier: String?) -> String {
    guard resolved(folder(of: path)) == nil else { return path }
    let relative = String(path.trimmingPrefix(join(earlier ?? folder(of: path), "")))
    return canonical(resolved(folder(of: relative)) == nil ? name(of: path) : relative)
  }

  /// The sorted names in a folder; empty if it cannot be listed.
  public static func names(in folder: String) -> [String] {
    guard !HostFiles.isSealed else { return [] }
    let names = try? FileManager.default.contentsOfDirectory(atPath: folder)
    return (names ?? HostFiles.names(inMissing: folder)).sorted()
  }

  private static func resolved(_ path: String) -> String? {
    guard let result: UnsafeMutablePointer<CChar> = realpath(path, nil) else { return nil }
    defer { free(result) }
    return String(cString: result)
  }
}
