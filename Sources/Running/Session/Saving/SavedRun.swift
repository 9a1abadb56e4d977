import FileAccess
import KubeAPI
import Platform

/// A run's folder under `$XDG_STATE_HOME/orrery/runs`.
///
/// The folder holds `run.json`, the journal, and attachments. Files that another
/// engine revision wrote, or that are damaged, are never changed: the run goes on in a subfolder
/// `revision-N` of the same shape.
public struct SavedRun: Sendable {
  public let root: PrivateFolder
  /// Where the latest files are.
  public private(set) var folder: PrivateFolder
  /// In seconds since 1970.
  public let savedAt: Double
  private var lock: FileLock?

  private static let nameFile: String = "name"

  /// The name from `:save`.
  public var givenName: String? { root.read(Self.nameFile).flatMap { $0.isEmpty ? nil : $0 } }
  public var name: String { givenName ?? Paths.name(of: root.path) }

  /// Nil if it is damaged.
  var index: RunIndex? { folder.read(RunIndex.file).flatMap { RunIndex($0) } }

  /// Creates and locks the folder of a new run.
  init(in state: PrivateFolder) throws(FileProblem) {
    let runs = PrivateFolder(Paths.join(state.path, "runs"))
    try runs.create()
    savedAt = Date().timeIntervalSince1970
    root = try runs.newFolder(named: Self.localTime(savedAt, "%Y-%m-%d-%H%M"))
    folder = root
    lock = try FileLock(root.path)
  }

  /// Nil if the folder has neither inputs nor an index.
  private init?(_ root: PrivateFolder) {
    let later = Paths.names(in: root.path).filter { $0.hasPrefix("revision-") }
    let dated = ([root] + later.map { PrivateFolder(Paths.join(root.path, $0)) }).compactMap {
      folder -> (folder: PrivateFolder, savedAt: Double)? in
      let times = StoredInputs.paths(in: folder).compactMap { FileStatus($0)?.modifiedAt }
      let index = folder.read(RunIndex.file).flatMap { RunIndex($0) }
      return (index?.savedAt ?? times.max()).map { (folder, $0) }
    }
    guard let latest = dated.max(by: { $0.savedAt < $1.savedAt }) else { return nil }
    (self.root, folder, savedAt) = (root, latest.folder, latest.savedAt)
  }

  /// The newest first.
  public static func all(in state: PrivateFolder) -> [SavedRun] {
    let runs = Paths.join(state.path, "runs")
    return Paths.names(in: runs).compactMap { SavedRun(PrivateFolder(Paths.join(runs, $0))) }
      .sorted { $0.savedAt > $1.savedAt }
  }

  /// Locks the run of this name, or of this folder.
  public static func open(_ name: String, in state: PrivateFolder) throws(FileProblem) -> SavedRun {
    let runs = all(in: state)
    guard
      let run = runs.first(where: { $0.givenName == name })
        ?? runs.first(where: {
          Paths.name(of: $0.root.path) == name || Paths.isInside(name, $0.root.path)
        })
    else { throw FileProblem(name, "no saved run has this name; `orrery runs` lists them") }
    guard let locked = try? run.locked() else {
      throw FileProblem(name, "the run is open in another Orrery", kind: .inUse)
    }
    return locked
  }

  /// Throws if another Orrery has the run open.
  public func locked() throws(FileProblem) -> SavedRun {
    var run = self
    run.lock = try FileLock(root.path)
    return run
  }

  /// Leaves the present files as they are, and continues in a new subfolder.
  mutating func setFilesAside(revision: Int) throws(FileProblem) {
    folder = try root.newFolder(named: "revision-\(revision)")
  }

  /// How the index names one of the run's folders.
  func name(of folder: PrivateFolder) -> String {
    folder.path == root.path ? "." : Paths.name(of: folder.path)
  }

  func folder(named name: String) -> PrivateFolder {
    name == "." ? root : PrivateFolder(Paths.join(root.path, Paths.name(of: name)))
  }

  /// Names the run.
  func keep(as name: String, in state: PrivateFolder) throws(FileProblem) {
    let others = Self.all(in: state).filter { $0.root.path != root.path }
    guard !others.contains(where: { [$0.name, Paths.name(of: $0.root.path)].contains(name) }) else {
      throw FileProblem(name, "another run has this name")
    }
    try root.write(name, as: Self.nameFile)
  }

  static func localTime(_ seconds: Double, _ format: String) -> String {
    var (time, parts) = (time_t(min(max(seconds, 0), 1e11)), tm())
    localtime_r(&time, &parts)
    var text = [CChar](repeating: 0, count: 64)
    let count = strftime(&text, text.count, format, &parts)
    return String(decoding: text.prefix(count).map(UInt8.init(truncatingIfNeeded:)), as: UTF8.self)
  }
}
