import Platform
import Synchronization

/// Decides whether this process has a file system. Every other type in this module asks here first.
///
/// A sealed process, such as a seat in a class, sees only the files that it was handed, and the etcd
/// snapshots that it has saved since. They are in memory.
public enum HostFiles {
  private static let kept: Mutex<[String: [UInt8]]?> = Mutex(nil)
  private static let copies: Mutex<[String: [UInt8]]> = Mutex([:])
  private static let limit: Int = 16 << 20

  /// There is no way back.
  public static func seal(keeping files: [String: [UInt8]]) {
    kept.withLock { $0 = Dictionary(files.map { (key($0.key), $0.value) }) { $1 } }
  }

  public static var isSealed: Bool { kept.withLock { $0 != nil } }

  /// Lets these copies be read in place of the originals that this machine lacks.
  public static func fallBack(on files: [String: [UInt8]]) {
    copies.withLock { $0.merge(files.map { (key($0.key), $0.value) }) { $1 } }
  }

  static func bytes(at path: String) -> [UInt8]? { kept.withLock { $0?[key(path)] } }

  static func copy(ofMissing path: String) -> [UInt8]? {
    guard path.hasPrefix("/"), let bytes = copies.withLock({ $0.isEmpty ? nil : $0[key(path)] })
    else { return nil }
    return access(path, R_OK) == 0 ? nil : bytes
  }

  /// The names that the copies have in a folder which this machine lacks.
  static func names(inMissing folder: String) -> [String] {
    let paths = copies.withLock { Array($0.keys) }
    guard !paths.isEmpty, folder.hasPrefix("/"), access(folder, F_OK) != 0 else { return [] }
    let parent = key(folder)
    return paths.filter { Paths.folder(of: $0) == parent }.map(Paths.name(of:))
  }

  static func store(_ bytes: [UInt8], at path: String) throws(FileProblem) {
    let fits = kept.withLock { files in
      let others = files?.filter { $0.key != key(path) }.values.map { $0.count + 4096 } ?? []
      guard others.reduce(bytes.count, +) <= limit else { return false }
      files?[key(path)] = bytes
      return true
    }
    guard fits else {
      throw FileProblem(path, "a seat keeps at most \(limit >> 20) MiB of snapshots")
    }
  }

  static func requireHost(for path: String) throws(FileProblem) {
    if isSealed { throw FileProblem(path, "a seat in a class has no files on the server") }
  }

  /// The absolute form of a path, with the root as the working directory.
  static func key(_ path: String) -> String {
    let parts = path.split(separator: "/").reduce(into: [Substring]()) { parts, part in
      if part == ".." { _ = parts.popLast() } else if part != "." { parts.append(part) }
    }
    return "/" + parts.joined(separator: "/")
  }
}
