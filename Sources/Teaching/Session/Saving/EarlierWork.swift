import Basics
import Engine
import FileAccess
import Inspection
import KubeAPI
import Kubectl
import Manifests
import Scenarios

/// A saved run or a recording that a session continues.
public struct EarlierWork: Sendable {
  private let index: RunIndex
  /// One for each branch of the index.
  private let runs: [RecordedRun]
  private let current: RecordedRun

  public init(_ recording: RecordedRun) {
    index = RunIndex(
      branches: [RunIndex.Branch(id: 0, name: "main", forkedAt: 0, end: 0)], current: 0,
      bookmarks: [], namespace: "")
    (runs, current) = ([recording], recording)
  }

  /// Throws a `ManifestProblem` or a `ScenarioProblem` if a file is damaged.
  public init(_ saved: SavedRun) throws {
    let indexFile = SourceLocation(file: Paths.join(saved.folder.path, RunIndex.file))
    guard let index = saved.folder.read(RunIndex.file).flatMap({ RunIndex($0) }) else {
      throw ManifestProblem(indexFile, "expected the index of a run that this Orrery saved")
    }
    self.index = index
    runs = try index.branches.map { branch in
      let path = Paths.join(saved.folder.path, branch.file)
      guard let run = try RecordedRun(RecordedRun.scenario(at: path)) else {
        throw ManifestProblem(SourceLocation(file: path), "expected a recording")
      }
      return run
    }
    current = runs[index.branches.firstIndex { $0.id == index.current } ?? 0]
  }

  public var spec: ClusterSpec { current.spec }
  public var notices: [String] { current.notices }

  /// Whether one of the branches contains all of `recording`.
  public func contains(_ recording: RecordedRun) -> Bool {
    runs.contains { recording.isStart(of: $0) }
  }

  /// Replays every branch, and returns the session at the end of the current one.
  ///
  /// - Parameter progress: receives the virtual time that has been replayed, and the total.
  public func session(
    _ options: ClusterSession.Options, progress: (_ done: Span, _ total: Span) -> Void = { _, _ in }
  ) -> ClusterSession {
    var options = options
    options.world = .poweredOn(runs[0].spec)
    options.steps = current.remainingSteps
    if options.namespace.isEmpty { options.namespace = index.namespace }
    var session = ClusterSession(options)
    let branches = zip(index.branches, runs).map {
      (
        saved: $0, run: $1, fork: Tick(microseconds: $0.forkedAt),
        end: max($1.end, Tick(microseconds: $0.end))
      )
    }
    let total = branches.reduce(Span.zero) { $0 + max(.zero, $1.end - $1.fork) }
    var done = Span.zero
    for (saved, run, fork, end) in branches {
      if let parent = saved.parent { _ = session.timeline.switch(to: parent, at: .zero) }
      session.followBranch()
      session.timeline.reopen(
        saved.id, name: saved.name, parent: saved.parent, forkedAt: fork,
        from: .poweredOn(run.spec), inputs: run.inputs)
      session.replay(to: end, events: run.endEvents) {
        progress(done + max(.zero, $0 - fork), total)
      }
      done = done + max(.zero, end - fork)
      if let digest = run.digest, digest != session.timeline.world.digest().hexadecimal {
        session.say("the replay does not end with the recording's digest", .warn)
      }
    }
    if session.timeline.branchID != index.current {
      _ = session.timeline.switch(to: index.current, at: .distantFuture)
    }
    // Their programs ended with the earlier run.
    for client in session.timeline.world.openEtcdClients {
      _ = try? session.timeline.apply(.etcdClose(client: client))
    }
    session.noteSecond()
    if options.isGuided { session.guidedPace = GuidedPace(session.timeline) }
    session.givenInputs = session.timeline.inputs.count
    session.openedAt = index.openedAt.map { Tick(microseconds: $0) }
    session.bookmarks = index.bookmarks.map {
      Bookmark(at: Tick(microseconds: $0.at), name: $0.name, branch: $0.branch)
    }
    session.guide?.since = session.timeline.now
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

extension ClusterSession {
  /// Plays the current branch to its end, and samples its history on the way.
  fileprivate mutating func replay(to end: Tick, events: UInt64?, progress: (Tick) -> Void) {
    var seen = TraceID(timeline.world.trace.total)
    while timeline.now + .seconds(1) < end {
      timeline.advance(to: timeline.now + .seconds(1))
      // The engine disconnects a client that never reads.
      for client in timeline.world.openEtcdClients { _ = timeline.takeEtcdEvents(client) }
      if keepsHistory {
        noteSecond()
        track.add(turns: timeline.world.trace.after(seen).filter(\.record.note.isTurn).map(\.at))
        seen = TraceID(timeline.world.trace.total)
      }
      progress(timeline.now)
    }
    timeline.reach(end, events: events)
    noteSecond()
  }
}
