import Basics
import Branching
import Engine
import FileAccess
import Manifests
import Platform
import Scenarios
import SessionInterface

/// The inputs in one folder of a saved run: a journal, or up to 0.13.0 a recording for each branch.
struct StoredInputs: Sendable {
  let folder: PrivateFolder
  private(set) var journal: Journal?

  /// Far more than the days of work that it takes to write.
  private static let longestJournal: Int = 4 << 30

  init(in folder: PrivateFolder) throws(FileProblem) {
    self.folder = folder
    guard folder.has(Journal.file) else { return }
    journal = Journal(
      try InputFile.read(Paths.join(folder.path, Journal.file), limit: Self.longestJournal))
  }

  /// The files that hold inputs.
  static func paths(in folder: PrivateFolder) -> [String] {
    Paths.names(in: folder.path).filter { $0 == Journal.file || branch(inFile: $0) != nil }
      .map { Paths.join(folder.path, $0) }
  }

  private static func branch(inFile name: String) -> BranchID? {
    name.wholeMatch(of: /branch-([0-9]{1,9})\.yaml/).flatMap { Int($0.1) }
  }

  private func path(of id: BranchID) -> String {
    Paths.join(folder.path, journal == nil ? "branch-\(id).yaml" : Journal.file)
  }

  func has(_ id: BranchID) -> Bool { journal?.has(id) ?? (FileStatus(path(of: id)) != nil) }

  /// What to tell the user if the journal could not be read whole.
  var damageNotice: String? {
    journal?.damagedLine.map {
      "\(Paths.join(folder.path, Journal.file)):\($0): the journal is damaged here, so later "
        + "inputs may be missing. The file is kept as it is"
    }
  }

  /// Those of all branches, in no order in which they could be played.
  var everyInput: [Timeline.Recorded] {
    let path = Paths.join(folder.path, Journal.file)
    let scenarios =
      journal.map { [try? RecordedRun.salvage($0.everyStep, file: path).0] }
      ?? Paths.names(in: folder.path).compactMap(Self.branch).map { try? scenario(of: $0).0 }
    return scenarios.flatMap { $0?.steps ?? [] }.compactMap { step in
      guard let input = step.recordedInput else { return nil }
      var recorded = Timeline.Recorded(at: .zero, events: 0, input: input, command: step.command)
      recorded.action = step.begins
      return recorded
    }
  }

  /// What can be told without an index. Nil if there is no branch.
  var recoveredIndex: RunIndex? {
    let ids = Paths.names(in: folder.path).compactMap(Self.branch).sorted()
    let branches =
      journal?.branches
      ?? ids.map {
        RunIndex.Branch(id: $0, name: $0 == 0 ? "main" : "branch \($0)", forkedAt: 0, end: 0)
      }
    func changedAt(_ id: BranchID) -> Double { FileStatus(path(of: id))?.modifiedAt ?? 0 }
    let newest = journal?.lastBranch ?? ids.max { changedAt($0) <= changedAt($1) }
    return (newest ?? branches.last?.id).map {
      RunIndex(branches: branches, current: $0, bookmarks: [], namespace: "")
    }
  }

  /// As much of a branch as comes before any damage, and the damage.
  func scenario(of id: BranchID) throws(ManifestProblem) -> (Scenario, damage: ManifestProblem?) {
    let path = path(of: id)
    guard let journal else {
      return try RecordedRun.salvage(ManifestReader.bytes(path: path), file: path)
    }
    guard let text = journal.recording(of: id) else {
      throw ManifestProblem(SourceLocation(file: path), "branch \(id) is missing")
    }
    return try RecordedRun.salvage(text, file: path)
  }

  /// - Returns: also what could not be read or applied, for the user.
  func run(of id: BranchID) throws -> (run: RecordedRun, losses: [String]) {
    do { return try salvagedRun(of: id) } catch {
      // What the parser makes of a damaged header would not name the cause.
      let isCutShort = journal?.recording(of: id).map { !JournalText.hasWholeHeader($0) } == true
      guard isCutShort || journal?.damagedLine != nil else { throw error }
      throw ManifestProblem(
        SourceLocation(file: path(of: id)),
        "the journal is damaged, and the run's start is missing. The file is kept as it is")
    }
  }

  private func salvagedRun(of id: BranchID) throws -> (run: RecordedRun, losses: [String]) {
    let (scenario, damage) = try scenario(of: id)
    guard let run = try RecordedRun(scenario) else {
      throw ManifestProblem(SourceLocation(file: path(of: id)), "expected a recording")
    }
    return (run, (damage.map { ["the inputs from here on are lost: \($0)"] } ?? []) + run.skipped)
  }
}

/// Reads the branches of a saved run when they are first needed.
struct BranchStore: Sendable {
  let latest: StoredInputs
  /// The folders of the branches that were not replayed since the run moved to a new one.
  let earlier: [BranchID: PrivateFolder]

  /// The inputs in each of the earlier folders that can be read, by the folder's path.
  func earlierInputs() -> [String: StoredInputs] {
    let paths = Set(earlier.values.map(\.path))
    return paths.reduce(into: [:]) { $0[$1] = try? StoredInputs(in: PrivateFolder($1)) }
  }

  func inputs(of id: BranchID) throws(FileProblem) -> StoredInputs {
    guard let folder = earlier[id] else { return latest }
    return try StoredInputs(in: folder)
  }

  func branch(_ saved: Branch, from run: RecordedRun) -> StoredBranch {
    // Without an index, the last input needs a moment to take effect.
    let end = saved.end > saved.forkedAt ? max(saved.end, run.end) : run.end + .seconds(1)
    let isAtFork = saved.end == saved.forkedAt && saved.end > .zero && run.end <= saved.end
    return StoredBranch(
      saved: saved, start: .poweredOn(run.spec), inputs: run.inputs,
      end: isAtFork ? saved.end : end, events: run.endEvents,
      sharedInputs: earlier[saved.id] == nil ? latest.journal?.sharedInputs(of: saved.id) : nil)
  }
}

extension ClusterSession {
  /// Says why, if it cannot be read.
  mutating func readDormant(_ saved: Branch) -> StoredBranch? {
    guard let store = savedWork.branchStore else { preconditionFailure("a branch has no file") }
    do {
      let (run, losses) = try store.inputs(of: saved.id).run(of: saved.id)
      for loss in losses { emit(.refused(loss)) }
      return store.branch(saved, from: run)
    } catch {
      emit(.refused("\(saved.name) cannot be read: \(error)"))
      return nil
    }
  }
}
