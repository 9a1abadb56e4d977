import FileAccess
import Platform

/// A run's folder under `$XDG_STATE_HOME/orrery/runs`, locked by this process. It holds `run.json`,
/// a recording for each branch, and the gateways' keys.
public struct SavedRun: Sendable {
  public let folder: PrivateFolder
  private let lock: FileLock

  static let limit: Int = 10

  /// Creates the folder of a new run.
  init(in state: PrivateFolder) throws(FileProblem) {
    let name =
      "\(Int(Date().timeIntervalSince1970))-" + String(UInt32.random(in: 0 ... .max), radix: 36)
    folder = PrivateFolder(Paths.join(state.path, "runs/" + name))
    try folder.create()
    lock = try FileLock(folder.path)
  }

  private init(_ folder: PrivateFolder) throws(FileProblem) {
    self.folder = folder
    lock = try FileLock(folder.path)
  }

  /// The run that was saved last, among those that no Orrery has open, and how many are newer.
  public static func latest(in state: PrivateFolder) throws(FileProblem) -> (SavedRun, skipped: Int)
  {
    let folders = all(in: state)
    for (skipped, folder) in folders.enumerated() {
      if let run = try? SavedRun(folder) { return (run, skipped) }
    }
    throw FileProblem(
      Paths.join(state.path, "runs"),
      folders.isEmpty
        ? "no run is saved; Orrery saves a run once you change something"
        : "every saved run is open in another Orrery")
  }

  /// Deletes the oldest runs beyond the limit, except those that are open.
  static func prune(in state: PrivateFolder) {
    for folder in all(in: state).dropFirst(limit) { (try? SavedRun(folder))?.folder.remove() }
  }

  /// The newest first.
  private static func all(in state: PrivateFolder) -> [PrivateFolder] {
    let runs = Paths.join(state.path, "runs")
    return Paths.names(in: runs).compactMap { name -> (folder: PrivateFolder, savedAt: Double)? in
      let folder = PrivateFolder(Paths.join(runs, name))
      guard let text = folder.read(RunIndex.file) else { return nil }
      // A damaged index keeps its place, so that `--resume` reports it and skips nothing silently.
      let created = Double(name.prefix(while: \.isNumber)) ?? 0
      return (folder, RunIndex(text)?.savedAt ?? created)
    }.sorted { $0.savedAt > $1.savedAt }.map(\.folder)
  }
}
