import FileAccess
import Lessons
import Platform
import Scenarios

/// The file of a drill or an exam, so that `orrery drill --resume` can continue it. Each has a
/// folder in the state folder until it is finished.
public struct DrillPart: SavedPart {
  static let loss: String = "this drill is not saved"

  private struct Contents: Codable {
    var drills: SavedDrills
    var home: [String: HomeFolder.File]
    var results: String?
    // The files of earlier releases end here.
    var folder: String?
    var used: [String: HomeFolder.File]?
    /// The teacher's files, which stand in for originals that are gone.
    var sources: [String: Data]?
  }

  private static let file: String = "drill.json"
  /// Real seconds between two writes while only time passes.
  private static let interval: Double = 2

  /// The file that `--answers` named, if any.
  public private(set) var resultsPath: String?
  private let parent: PrivateFolder
  private var place: (folder: PrivateFolder, lock: FileLock)?
  private var earlier: Contents?
  private var sources: (plan: DrillPlan, files: [String: Data])?
  private var shape: [Int] = []
  private var savedAt: Double = 0
  private var cost: Double = 0

  public init(in state: PrivateFolder, resultsPath: String?) {
    parent = PrivateFolder(Paths.join(state.path, "drills"))
    self.resultsPath = resultsPath.map(Paths.canonical)
  }

  /// Opens the latest drill that no other Orrery has open.
  public init(resumingIn state: PrivateFolder) throws {
    self.init(in: state, resultsPath: nil)
    place =
      folders.lazy.compactMap { found in
        (try? FileLock(found.folder.path)).map { (found.folder, $0) }
      }.first
    guard let folder = place?.folder else { throw ClassProblem("no unfinished drill is saved") }
    let text = folder.read(Self.file) ?? ""
    guard let contents = try? JSONDecoder().decode(Contents.self, from: Data(text.utf8)) else {
      throw ClassProblem(
        "the latest drill is damaged; it is now in \(try folder.setAside(Self.file))")
    }
    if let revision = contents.drills.questions.values.map(\.cluster).otherRevision,
      !folder.has(Self.file + ".revision-\(revision)")
    {
      try folder.keep(Array(text.utf8), as: Self.file + ".revision-\(revision)")
    }
    earlier = contents
    resultsPath = contents.results.map { Paths.moved($0, from: contents.folder) }
    let plan = contents.drills.plan
    let copies = contents.sources ?? plan.copies(from: plan.file.map { Paths.moved($0, from: nil) })
    StoredFiles.adopt(copies.mapValues { [UInt8]($0) })
  }

  /// The newest first.
  private var folders: [(folder: PrivateFolder, savedAt: Double)] {
    Paths.names(in: parent.path).compactMap { name in
      let folder = PrivateFolder(Paths.join(parent.path, name))
      return FileStatus(Paths.join(folder.path, Self.file)).map { (folder, $0.modifiedAt) }
    }.sorted { $0.1 > $1.1 }
  }

  var isBegun: Bool { place != nil }

  /// Brings the session to where the saved drill was left. Returns what to tell the user.
  public func resume(in session: inout ClusterSession) throws -> [String] {
    guard let earlier else { return [] }
    try session.resume(earlier.drills)
    var notices = session.savedWork.takeLosses().map(\.text)
    let home = SavedHome(folder: earlier.folder, files: earlier.home, used: earlier.used ?? [:])
    if let notice = session.files.resume(home) { notices.append(notice) }
    session.files.resumeWrittenFiles(of: session.timeline)
    if let resultsPath, resultsPath != earlier.results {
      notices.append("the results now go to \(resultsPath)")
    }
    return notices
  }

  mutating func save(_ session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    guard let player = session.drill else { return }
    let now = Date().timeIntervalSince1970
    let new = [
      player.index, player.results.count, player.hintsShown, session.timeline.inputs.count,
    ]
    // A slow save takes at most a tenth of the time.
    let wait = new == shape ? Self.interval : cost < 0.2 ? 0 : cost * 10
    guard isFinal || abs(now - savedAt) >= wait else { return }
    if !session.isOnCall, !player.isExam || !player.hasNext {
      place.take()?.folder.remove()
      return
    }
    try write(session)
    shape = new
    savedAt = Date().timeIntervalSince1970
    cost = min(abs(savedAt - now), 1)
  }

  private mutating func write(_ session: ClusterSession) throws(FileProblem) {
    var session = session
    guard let drills = session.noteDrills() else { return }
    let home = session.files.savedHome(on: session.timeline)
    if sources?.plan != drills.plan { sources = (drills.plan, drills.plan.copies()) }
    if place == nil {
      try parent.create()
      let now = Date().timeIntervalSince1970
      let folder = try parent.newFolder(named: SavedRun.localTime(now, "%Y-%m-%d-%H%M"))
      place = (folder, try FileLock(folder.path))
    }
    let contents = Contents(
      drills: drills, home: home.files, results: resultsPath, folder: home.folder, used: home.used,
      sources: sources?.files)
    let json = (try? JSONEncoder().encode(contents)) ?? Data()
    try place?.folder.write(String(decoding: json, as: UTF8.self), as: Self.file)
  }
}
