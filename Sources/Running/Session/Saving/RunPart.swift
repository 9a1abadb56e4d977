import Basics
import Branching
import Engine
import FileAccess
import KubeAPI
import MVCC
import Platform
import Scenarios

/// The files of a run, from the user's first change on, so that `--resume` can continue it.
public struct RunPart: SavedPart {
  static let loss: String = "this run is not saved"

  /// Further files of the run, by name. They are written with the next index.
  public var attachments: [String: String] = [:] {
    didSet { if attachments != oldValue { hasNewAttachments = true } }
  }
  private var hasNewAttachments: Bool = false
  private let state: PrivateFolder
  private var run: SavedRun?
  private var file: JournalFile = JournalFile()
  /// The folders of the branches that this journal lacks.
  private var earlierFolders: [BranchID: PrivateFolder] = [:]
  /// How many inputs those branches were found to have.
  private var earlierCounts: [BranchID: Int] = [:]
  private var saved: RunIndex?
  /// How many inputs are known to be the setup's or to change nothing.
  private var unchanged: Int?
  /// The scenario whose steps the session offers.
  public var source: ScenarioSource?
  /// Nil unless a dashboard shows the run.
  public var place: RunPlace?
  /// The files that the run was resumed from must stay as they are.
  private var keepsOriginals: Bool
  private var isWanted: Bool
  private var checkedAt: Double = 0
  /// While it is set, new inputs are only appended, and nothing waits for the disk.
  var isInHurry: Bool = false
  /// Whether the journal has inputs that the index does not count yet.
  private(set) var isIndexBehind: Bool = false

  /// Real seconds between two writes of the index while only time passes.
  private static let interval: Double = 5
  /// The same while inputs keep coming.
  private static let intervalForInputs: Double = 1

  /// - Parameter work: what was read from the run that the session continues, if there is one.
  public init(in state: PrivateFolder, continuing run: SavedRun? = nil, as work: EarlierWork? = nil)
  {
    self.state = state
    self.run = run
    isWanted = run != nil
    keepsOriginals = run != nil && work?.isIntact == false
    guard let work, let store = work.store else { return }
    earlierFolders = store.earlier
    earlierCounts = work.inputCounts
    if keepsOriginals {
      for id in work.branchIDs { earlierFolders[id] = store.earlier[id] ?? store.latest.folder }
    } else {
      var journal = store.latest.journal ?? Journal()
      journal.keep(only: work.branchIDs)
      file = JournalFile(journal)
    }
  }

  /// Saves the run even if nothing has changed, and names it.
  mutating func keep(_ session: ClusterSession, as name: String) throws(FileProblem) {
    isWanted = true
    try save(session, isFinal: true)
    try run?.keep(as: name, in: state)
  }

  var isBegun: Bool { saved != nil }

  mutating func save(_ session: ClusterSession, isFinal: Bool) throws(FileProblem) {
    guard isWanted || hasChanged(session) else { return }
    isWanted = true
    let now = Date().timeIntervalSince1970
    if isFinal || abs(now - checkedAt) >= 1 {
      checkedAt = now
      noticeLostFiles()
    }
    var run = if let run { run } else { try SavedRun(in: state) }
    if keepsOriginals { try run.setFilesAside(revision: Recording.engineRevision) }
    (self.run, keepsOriginals) = (run, false)
    try file.append(session.timeline, in: run.folder)
    guard isFinal || !isInHurry else { return isIndexBehind = true }
    var index = index(of: session, in: run)
    index.savedAt = now
    if let source, let guide = session.guide, guide.current != nil {
      attachments[ScenarioSource.file] = source.text
      index.scenario = .init(path: source.path, count: guide.steps.count, next: guide.next)
    }
    if hasNewAttachments {
      for (name, text) in attachments { try run.folder.write(text, as: name) }
      hasNewAttachments = false
    }
    isIndexBehind = index.branches.map(\.inputs) != saved?.branches.map(\.inputs)
    guard isFinal || isDue(index) else { return }
    try file.flush()
    try run.folder.write(index.text, as: RunIndex.file)
    saved = index
    isIndexBehind = false
  }

  private func index(of session: ClusterSession, in run: SavedRun) -> RunIndex {
    var index = RunIndex(session)
    index.leftAs = place
    let journal = file.journal
    for (place, branch) in index.branches.enumerated() {
      index.branches[place].inputs = journal.count(of: branch.id) ?? earlierCounts[branch.id]
      guard !journal.has(branch.id) else { continue }
      index.branches[place].folder = earlierFolders[branch.id].map(run.name)
    }
    return index
  }

  private func isDue(_ index: RunIndex) -> Bool {
    guard let saved, !index.differs(from: saved) else { return true }
    let interval = isIndexBehind ? Self.intervalForInputs : Self.interval
    return index.branches != saved.branches && abs(index.savedAt - saved.savedAt) >= interval
  }

  /// Someone may clean the state folder while Orrery runs. Everything is then written again.
  private mutating func noticeLostFiles() {
    guard let folder = run?.folder, saved != nil,
      FileStatus(Paths.join(folder.path, RunIndex.file)) == nil
        || file.isLost
    else { return }
    if FileStatus(folder.path) == nil { run = nil }
    file.close()
    saved = nil
    hasNewAttachments = true
  }

  private mutating func hasChanged(_ session: ClusterSession) -> Bool {
    if session.isLessonCluster { return false }
    if session.hasBranches || !session.bookmarks.isEmpty { return true }
    let inputs = session.timeline.inputs
    let start = min(unchanged ?? session.opening.givenInputs, inputs.count)
    let isChanged = inputs[start...].contains { recorded in
      (recorded.command == nil || recorded.command !== session.opening.command)
        && recorded.input.isChange
    }
    if !isChanged { unchanged = inputs.count }
    return isChanged
  }
}
