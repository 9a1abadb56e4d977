import Basics
import Branching
import Engine
import FileAccess
import Inspection
import KubeAPI
import Kubectl
import Manifests
import Scenarios
import StoryPlayback

/// A saved run or a recording that a session continues.
public struct EarlierWork: Sendable {
  private var index: RunIndex
  /// The branch that is shown.
  private let current: RecordedRun
  /// Nil for a recording, which has no other branches.
  private(set) var store: BranchStore?
  /// What the user should be told once the session is open.
  public private(set) var notices: [String] = []
  /// False if saving the session would lose something that the files hold.
  public private(set) var isIntact: Bool = true
  /// How many inputs each branch was found to have, where a journal has it.
  private(set) var inputCounts: [BranchID: Int] = [:]
  public private(set) var source: ScenarioSource?
  private var guide: Guide?

  public init(_ recording: RecordedRun) {
    index = RunIndex(
      branches: [RunIndex.Branch(id: 0, name: "main", forkedAt: 0, end: 0)], current: 0,
      bookmarks: [], namespace: "")
    current = recording
    notices = [recording.notice].compactMap(\.self) + recording.skipped
    isIntact = notices.isEmpty
  }

  /// Opens the branch that was shown, or else the newest that can be read. Throws the first problem
  /// if none can.
  public init(_ saved: SavedRun, disclose: ([FileUse]) -> Void = { _ in }) throws {
    let latest = try StoredInputs(in: saved.folder)
    let stored = saved.index
    guard let found = stored ?? latest.recoveredIndex else {
      throw ManifestProblem(SourceLocation(file: saved.folder.path), "is empty")
    }
    index = found
    if stored == nil {
      notices.append(
        "\(RunIndex.file) is damaged, so this run was opened from its inputs, without its "
          + "bookmarks and the names of its branches")
    }
    let earlier = index.branches.compactMap { branch in
      branch.folder.map { (branch.id, saved.folder(named: $0)) }
    }
    let store = BranchStore(latest: latest, earlier: Dictionary(uniqueKeysWithValues: earlier))
    self.store = store
    let missing = MissingInputs(found, in: store)
    notices += missing.notices + [latest.damageNotice].compactMap(\.self)
    inputCounts = missing.counts
    index.branches.removeAll { missing.lostBranches.contains($0.id) }
    guard !index.branches.isEmpty else {
      let place = SourceLocation(file: Paths.join(saved.folder.path, Journal.file))
      throw ManifestProblem(place, "the run's inputs are missing or damaged")
    }
    current = try Self.readCurrent(of: &index, in: store, notices: &notices)
    if let notice = current.notice { notices.append(notice) }
    isIntact = notices.isEmpty && latest.journal?.hasChecksums == true
    readScenario(in: saved.folder, disclose)
  }

  private static func readCurrent(
    of index: inout RunIndex, in store: BranchStore, notices: inout [String]
  ) throws -> RecordedRun {
    var problem: (any Error)?
    let ids = index.branches.map(\.id)
    for id in ids.filter({ $0 == index.current }) + ids.reversed().filter({ $0 != index.current }) {
      do {
        let (run, losses) = try store.inputs(of: id).run(of: id)
        index.current = id
        notices += losses
        return run
      } catch {
        problem = problem ?? error
        notices.append("a branch is left out: \(error)")
        index.branches.removeAll { $0.id == id }
      }
    }
    throw problem ?? ManifestProblem(SourceLocation(file: store.latest.folder.path), "is empty")
  }

  private mutating func readScenario(in folder: PrivateFolder, _ disclose: ([FileUse]) -> Void) {
    guard var progress = index.scenario else { return }
    progress.path = Paths.moved(progress.path, from: index.folder)
    let text = folder.read(ScenarioSource.file) ?? ""
    do {
      let trees = try YAMLTree.documents(Array(text.utf8), file: progress.path)
      let steps = try ScenarioReader.read(trees, file: progress.path, disclose: disclose).steps
      guide = Guide(steps: steps.suffix(max(0, progress.count)), next: max(0, progress.next))
      source = ScenarioSource(path: progress.path, text: text)
    } catch {
      notices.append("the scenario's remaining steps are left out: \(error)")
      isIntact = false
    }
  }

  var branchIDs: Set<BranchID> { Set(index.branches.map(\.id)) }

  public var spec: ClusterSpec { current.spec }
  public var place: RunPlace? { index.leftAs }

  /// Gives the session of a saved run its files. Returns what to tell the user.
  public func resumeHome(in session: inout ClusterSession) -> String? {
    session.files.resume(runIn: index.folder, on: &session.playhead)
  }

  /// Whether one of the branches contains all of `recording`.
  public func contains(_ recording: RecordedRun) -> Bool {
    recording.isStart(of: current)
      || index.branches.reversed().contains { branch in
        let other = try? store?.inputs(of: branch.id).run(of: branch.id).run
        return other.map(recording.isStart) == true
      }
  }

  /// Replays the current branch, and returns the session at its end. The others stay dormant.
  ///
  /// - Parameter progress: receives the virtual time that has been replayed, and the total.
  public func session(
    _ options: ClusterSession.Options, progress: (_ done: Span, _ total: Span) -> Void = { _, _ in }
  ) -> ClusterSession {
    var options = options
    options.world = .poweredOn(current.spec)
    options.steps = guide?.steps ?? current.remainingSteps
    if options.namespace.isEmpty { options.namespace = index.namespace }
    var session = ClusterSession(options)
    var others = index.branches.map(\.branch)
    var shown = others.remove(at: others.firstIndex { $0.id == index.current } ?? 0)
    shown.undone = nil
    let branch =
      store?.branch(shown, from: current)
      ?? StoredBranch(
        saved: shown, start: .poweredOn(current.spec), inputs: current.inputs, end: current.end,
        events: current.endEvents)
    Playhead.replay(branch, sharing: nil, in: &session) { progress($0 - .zero, branch.end - .zero) }
    if let digest = current.digest, digest != session.timeline.world.digest().hexadecimal {
      session.say("the replay does not end with the recording's digest", .warn)
    }
    // The list of branches names what was done on each, unless that was undone.
    for (place, other) in others.enumerated() where !other.isUndone {
      others[place].allInputs =
        (try? store?.inputs(of: other.id).run(of: other.id).run.inputs) ?? []
    }
    session.playhead.setDormant(others)
    session.savedWork.branchStore = store
    session.knownSecrets.unread = store
    // Their programs ended with the earlier run.
    for client in session.timeline.world.openEtcdClients {
      _ = try? session.playhead.apply(.etcdClose(client: client))
    }
    if options.isGuided { session.story.startGuidedPace(at: session.playhead.timeline) }
    session.opening.takeAsGiven(inputs: session.timeline.inputs.count)
    session.opening.resume(openedAt: index.openedAt.map { Tick(microseconds: $0) })
    session.history.restore(index.bookmarks.map(\.bookmark))
    if let guide { session.opening.offer(guide) }
    return session
  }
}

extension World {
  package static func poweredOn(_ spec: ClusterSpec) -> World {
    var world = World(spec)
    world.installSoftware()
    world.powerOn()
    return world
  }
}
