import Etcdctl
import FileAccess
import Platform

/// The etcd snapshots that a lesson has saved. They are kept in memory, so a lesson leaves no files
/// behind and resetting a scene resets its snapshots too.
struct SnapshotStore: Sendable {
  private var files: [String: Data] = [:]

  /// Calls `run` with an etcd command whose snapshot file is redirected to a temporary directory.
  /// Its second argument is that directory's prefix, or nil if nothing was redirected.
  mutating func redirect(_ words: [String], _ run: ([String], String?) throws -> Void) throws {
    // A sealed process keeps all its snapshots in memory.
    guard !HostFiles.isSealed, let (name, isWritten) = SnapshotFiles.file(of: words),
      let place = words.lastIndex(of: name), isWritten || files[name] != nil
    else { return try run(words, nil) }
    let folder: URL = FileManager.default.temporaryDirectory
      .appendingPathComponent("orrery-\(UUID().uuidString)")
    try FileManager.default.createDirectory(
      at: folder, withIntermediateDirectories: false, attributes: [.posixPermissions: 0o700])
    defer { try? FileManager.default.removeItem(at: folder) }
    let file: URL = folder.appendingPathComponent(URL(fileURLWithPath: name).lastPathComponent)
    try files[name]?.write(to: file)
    var redirected: [String] = words
    redirected[place] = file.path
    try run(redirected, folder.path + "/")
    files[name] = FileManager.default.contents(atPath: file.path)
  }
}
