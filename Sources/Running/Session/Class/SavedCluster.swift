import Basics
import Branching
import Engine
import FileAccess
import Lessons
import Manifests
import Scenarios

/// Where a branch starts, if not at power-on.
package enum Origin: Codable, Equatable, Sendable {
  case scene(lesson: String, index: Int)
  /// The same scene with the other kind of etcd.
  case otherTopology(lesson: String, index: Int)
  case drill(DrillPlan, index: Int)

  func world() throws -> World {
    switch self {
    case .scene(let name, let index), .otherTopology(let name, let index):
      var (loader, scene) = try loader(of: name, having: index)
      return try loader.open(scene).world
    case .drill(let plan, let index): return try plan.incident(at: index).timeline.startWorld
    }
  }

  /// The cluster at power-on, and the inputs that lead from there to `world()`.
  func prologue() throws -> (spec: ClusterSpec, inputs: [Timeline.Recorded]) {
    switch self {
    case .scene(let name, let index), .otherTopology(let name, let index):
      var (loader, scene) = try loader(of: name, having: index)
      return loader.prologue(of: scene)
    case .drill(let plan, let index):
      let incident = try plan.incident(at: index)
      return incident.prologue
    }
  }

  private func loader(of name: String, having index: Int) throws -> (SceneLoader, scene: Int) {
    let (present, scene) = try EarlierEdition.present(name, scene: index)
    let lesson = try Lesson.inClass(present, having: scene)
    guard case .otherTopology = self else { return (SceneLoader(lesson), scene) }
    return (SceneLoader(lesson.onOtherTopology(than: scene)), scene)
  }
}

extension DrillPlan {
  fileprivate func incident(at index: Int) throws -> Incident {
    guard let source = try sources().dropFirst(index).first else {
      throw ClassProblem("the drill no longer exists")
    }
    return try Incident(Drill(source, seed: seed &+ UInt64(index)))
  }
}

/// A cluster with its branches, as a class saves it or hands it out.
package struct SavedCluster: Codable, Equatable, Sendable {
  /// Times are virtual microseconds since power-on.
  package struct Branch: Codable, Equatable, Sendable {
    var id: BranchID = 0
    package var name: String
    var undone: String?
    var parent: BranchID?
    var forkedAt: UInt64 = 0
    var end: UInt64
    var events: UInt64?
    /// How many inputs it had, if they are in a journal.
    var inputs: Int?
    package var origin: Origin?
    var recording: String
  }

  var branches: [Branch] = []
  var current: BranchID = 0
  var now: UInt64 = 0
  var isRunning: Bool = false
  var bookmarks: [RunIndex.Mark] = []
  var namespace: String = ""
  var openedAt: UInt64?
  var nextStep: Int?

  /// Adds a branch that has no parent here, and makes it the current one.
  mutating func add(_ branch: Branch) {
    var branch = branch
    branch.id = branches.map { $0.id + 1 }.max() ?? 0
    branches.append(branch)
    (current, now) = (branch.id, branch.end)
  }
}

extension [SavedCluster] {
  /// The engine revision of the first branch that this engine did not record.
  var otherRevision: Int? {
    flatMap(\.branches).lazy.compactMap { Recording.engineRevision(of: $0.recording) }
      .first { $0 != Recording.engineRevision }
  }
}

extension Timeline {
  var startWorld: World { branchLog.keyframes[0].world }
}

extension ClusterSession {
  mutating func savedCluster() -> SavedCluster {
    var saved = outlineOfCluster
    for (place, log) in timeline.branchLogs.sorted(by: { $0.id < $1.id }).enumerated() {
      saved.branches[place].recording = savedWork.recording(of: log)
    }
    return saved
  }

  /// The same without the recordings, which a journal has.
  var outlineOfCluster: SavedCluster {
    let index = RunIndex(self)
    var saved = SavedCluster(
      current: index.current, now: timeline.now.microseconds, isRunning: isRunning,
      bookmarks: index.bookmarks, namespace: index.namespace, openedAt: index.openedAt,
      nextStep: guide?.next)
    assert(timeline.dormant.isEmpty, "only a saved run has dormant branches")
    for (log, branch) in zip(timeline.branchLogs.sorted { $0.id < $1.id }, index.branches) {
      let isPresent = log.id == timeline.branchID && !timeline.isInPast
      saved.branches.append(
        SavedCluster.Branch(
          id: log.id, name: branch.name, undone: branch.undone, parent: branch.parent,
          forkedAt: branch.forkedAt,
          end: branch.end, events: isPresent ? timeline.world.events : nil,
          origin: savedWork.origin(of: log.id, in: timeline), recording: ""))
    }
    return saved
  }

  /// The cluster that is shown now, without its future.
  func present(named name: String) -> SavedCluster.Branch {
    branch(named: name, of: Array(timeline.inputs[..<timeline.seen]), events: timeline.world.events)
  }

  /// The same for a class, without the files that the teacher has only looked at.
  package func handout(named name: String) -> SavedCluster.Branch {
    let (inputs, events) = timeline.inputsForOthers
    return branch(named: name, of: inputs, events: events)
  }

  private func branch(named name: String, of inputs: [Timeline.Recorded], events: UInt64)
    -> SavedCluster.Branch
  {
    SavedCluster.Branch(
      name: name, end: timeline.now.microseconds, events: events,
      origin: savedWork.origin(of: timeline.branchID, in: timeline),
      recording: savedWork.recording(of: inputs, on: timeline))
  }

  /// Replays every branch, in place of those with the same IDs.
  ///
  /// - Parameter start: the world that all of them start from, if it is known.
  mutating func reopen(_ saved: SavedCluster, from start: World? = nil) throws {
    var problems: [(name: String, error: any Error)] = []
    for branch in saved.branches {
      do { try reopen(branch, from: start) } catch { problems.append((branch.name, error)) }
    }
    if problems.count == saved.branches.count, let first = problems.first { throw first.error }
    savedWork.lose(problems.map { .branch("\($0.name) could not be opened: \($0.error)") })
    // On another engine revision, a branch may end later than it did.
    let isAtEnd = saved.branches.contains { $0.id == saved.current && $0.end <= saved.now }
    let now = isAtEnd ? .distantFuture : Tick(microseconds: saved.now)
    Playhead.open(saved.current, at: now, in: &self)
    clock.setRunning(saved.isRunning)
    opening.resume(openedAt: saved.openedAt.map { Tick(microseconds: $0) })
    commands.resume(namespace: saved.namespace, on: timeline)
    history.restore(saved.bookmarks.map(\.bookmark))
  }

  /// - Parameter count: how many of its inputs to replay.
  mutating func reopen(_ branch: SavedCluster.Branch, from start: World? = nil, count: Int = .max)
    throws
  {
    var scenario = try ScenarioReader.read(bytes: Array(branch.recording.utf8), file: branch.name)
    scenario.steps = Array(scenario.steps.prefix(count))
    let parent = timeline.branchLogs.first { $0.id == branch.parent }
    let origin = try branch.origin.map { try start ?? parent?.keyframes[0].world ?? $0.world() }
    guard let run = try RecordedRun(scenario, from: origin) else {
      throw ClassProblem("\(branch.name) is not a recording")
    }
    savedWork.lose(inputs: run.skipped)
    let world = origin ?? .poweredOn(run.spec)
    savedWork.reopen(branch.id, from: branch.origin)
    let saved = RunIndex.Branch(
      id: branch.id, name: branch.name, undone: branch.undone, parent: parent?.id,
      forkedAt: max(branch.forkedAt, world.now.microseconds), end: branch.end
    ).branch
    // After a crash, a journal may be ahead of its index, and its last input needs a moment to act.
    let isAhead = run.notice == nil && run.inputs.count > branch.inputs ?? .max
    let end = max(saved.end, isAhead ? run.end + .seconds(1) : run.end, world.now)
    let stored = StoredBranch(
      saved: saved, start: world, inputs: run.inputs, end: end,
      events: run.notice == nil && !isAhead ? branch.events : nil)
    let relative = parent.map { SharedPast(with: $0.id, until: saved.forkedAt) }
    Playhead.replay(stored, sharing: relative, in: &self)
  }
}

/// Why something in a class could not be done, in one line.
package struct ClassProblem: Error, CustomStringConvertible {
  package let description: String

  package init(_ description: String) { self.description = description }
}

extension Lesson {
  /// The name by which the teacher and every seat can load it.
  package var nameInClass: String { file == id ? id : Paths.canonical(file) }

  package static func inClass(_ name: String, having scene: Int = 0) throws -> Lesson {
    let lesson = try LessonLibrary.load(name) { _ in }
    guard lesson.scenes.indices.contains(scene) else {
      throw ClassProblem("\(lesson.id) has scenes 1 to \(lesson.scenes.count)")
    }
    return lesson
  }
}
