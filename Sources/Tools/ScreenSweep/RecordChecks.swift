import Basics
import Branching
import Engine
import Explain
import Inspection
import KubeAPI
import Story

/// Plays a story, and checks its steps against the trace, the store and the inputs.
package struct RecordChecks: Sendable {
  package enum Check: String, Sendable, CaseIterable {
    case eachWriteOnce = "a write is not in exactly one step"
    case sawWhatHappened = "a step saw what its actor cannot have seen"
    case comparisonGivesOutcome = "a comparison does not give its outcome"
    case madeOnce = "a step reads differently later"
    case oneStepForEachInput = "the user's steps are not the inputs"
    case calmIsCalm = "NOW says that all is well, just before a pod comes or goes"
  }

  package private(set) var failures: [(check: Check, text: String)] = []
  package private(set) var entries: [Storyteller.Entry] = []
  /// What each step says, opened too, as it was read live.
  package private(set) var words: [String] = []
  package private(set) var shares: DecisionShares = DecisionShares()
  /// False if a fault has left etcd unable to compact its history.
  package private(set) var wasReadAfterCompaction: Bool = false
  private let start: Timeline
  private var end: Timeline

  private static let length: Span = .seconds(100)
  /// What comes later may have a timer behind it.
  private static let atOnce: Span = .milliseconds(300)
  private static let mostFrames: Int = 30
  private static let mostLateReaders: Int = 3

  package init(_ generated: GeneratedStory) {
    start = generated.replay
    end = start
    let deadline = generated.timeline.now + Self.length
    var story = Storyteller(after: TraceID(start.world.trace.total))
    var isOver = false
    while !isOver {
      isOver = !end.skipToRecord(through: deadline, atMost: 1_000)
      for entry in story.read(end) + (isOver ? story.finish() : []) {
        entries.append(entry)
        shares.count(entry.step, in: end.world)
        words.append(Self.words(of: entry, in: end.world))
        entry.members.forEach { checkGrounds(of: $0) }
      }
    }
    checkWrites()
    checkInputs()
    checkCalm()
    checkRereading()
    checkLateReading()
  }

  private mutating func fail(_ check: Check, _ text: String) { failures.append((check, text)) }

  private static func words(of entry: Storyteller.Entry, in world: World) -> String {
    var lines = [entry.step.caption.text]
    if let decision = world.decision(of: entry.step) {
      lines += decision.saw.first.map { ["saw " + $0] } ?? []
      lines += (decision.facts + decision.limits).map { "\($0.verb) \($0.text)" }
      if case .scaling(let scaling)? = decision.comparison, let reading = scaling.reading {
        lines.append("measures \(reading.measuredPods) of \(scaling.current) pods")
      }
      if case .count(let count)? = decision.comparison {
        lines.append(
          "counts \(count.counted) \(count.unit), and wants \(count.bound) \(count.wanted)")
      }
    }
    return lines.joined(separator: " | ")
  }

  private mutating func checkWrites() {
    let members = entries.flatMap(\.members)
    for write in end.world.trace.after(TraceID(start.world.trace.total))
    where write.record.note.kind == .write {
      // An undo renumbers a ReplicaSet and scales it in one write, and so in one record.
      let records = Set(
        members.filter { $0.isWrite && $0.id == write.id && !$0.isAttempt }.map(\.record))
      if records.count == 1 { continue }
      if records.isEmpty {
        guard let tellable = TellableWrite(write.record.note) else { continue }
        if members.contains(where: tellable.isCarryingOut) { continue }
      }
      fail(.eachWriteOnce, "\(records.count) for \(write.record.note.message)")
    }
  }

  private mutating func checkGrounds(of step: Step) {
    guard let grounds = step.grounds else { return }
    let world = end.world
    let watched = world.masterHosts.flatMap { world.hosts[$0].processes }
    let kinds = watched.flatMap {
      world.controllerHost(of: $0)?.kinds(watchedBy: grounds.circumstances?.controller ?? "") ?? []
    }
    for sight in grounds.sights {
      let history = world.revisions(of: sight.object)
      let hasHappened = history.contains { $0.revision >= sight.revision }
      let isEarlier = step.revision.map { sight.revision < $0 } ?? true
      // The kubelet reads what its pods mount. A controller manager that has stopped watches nothing.
      let isWatched = step.role == .kubelet || kinds.isEmpty || kinds.contains(sight.object.kind)
      guard !hasHappened || !isEarlier || !isWatched else { continue }
      fail(
        .sawWhatHappened, "\(step.caption.text) It saw \(sight.object.text) at \(sight.revision).")
    }
    if let comparison = grounds.comparison, !comparison.gives(step) {
      fail(.comparisonGivesOutcome, "\(step.caption.text) It compared \(comparison).")
    }
  }

  /// A command that only reads, or whose write changes nothing, has no step.
  private mutating func checkInputs() {
    let trace = end.world.trace.after(TraceID(start.world.trace.total))
    let answered = Set(
      trace.filter { $0.record.note.isAnswer }.flatMap {
        end.world.trace.chain(from: $0.cause, limit: 2).map(\.id)
      })
    var lines: [Timeline.Recorded] = []
    for input in end.inputs[start.seen...] where input.record != TraceID.none {
      guard input.command == nil || answered.contains(input.record) else { continue }
      if input.command == nil || input.command !== lines.last?.command { lines.append(input) }
    }
    let steps = entries.filter { $0.step.actor == .user }.map(\.step.caption.text)
    if steps.count != lines.count { fail(.oneStepForEachInput, "\(lines.count) for \(steps)") }
  }

  private mutating func checkCalm() {
    var replay = start
    for (index, entry) in entries.enumerated().prefix(Self.mostFrames) {
      let soon = entries[(index + 1)...].flatMap(\.members).filter {
        (entry.quietUntil...entry.quietUntil + Self.atOnce).contains($0.at)
      }
      guard
        let step = soon.prefix(while: { $0.request == nil && $0.command == nil }).first(
          where: \.movesPods)
      else { continue }
      replay.advance(to: entry.quietUntil)
      var health = ClusterHealth()
      health.update(replay.world, replay.world.observe())
      if health.isWell {
        fail(.calmIsCalm, "\(entry.step.caption.text) Then: \(step.caption.text)")
      }
    }
  }

  /// A lesson's scene, or the guided pace, may begin between a decision and its write.
  private mutating func checkLateReading() {
    let awaited = entries.flatMap(\.members).filter { $0.isWrite && $0.record < $0.id }
    for step in awaited.suffix(Self.mostLateReaders) {
      var story = Storyteller(after: step.record)
      let late = (story.read(end) + story.finish()).flatMap(\.members).first { $0.id == step.id }
      guard late?.kind != step.kind || late?.grounds != step.grounds else { continue }
      fail(.madeOnce, "\(step.caption.text), and read late: \(late?.caption.text ?? "nothing")")
    }
  }

  /// A run that is resumed replays its inputs, as one that is rewound does, and reads them at the end.
  private mutating func checkRereading() {
    var resumed = start
    resumed.advance(to: end.now)
    var compacted = resumed
    wasReadAfterCompaction = compacted.compactHistory()
    // What is still open at the end may go on.
    let last = end.now - .seconds(20)
    let live = zip(entries, words).filter { $0.0.step.at < last }.map(\.1)
    for (name, timeline) in [("after a resume", resumed), ("after a compaction", compacted)] {
      var story = Storyteller(after: TraceID(start.world.trace.total))
      let later = (story.read(timeline) + story.finish()).filter { $0.step.at < last }
        .map { Self.words(of: $0, in: timeline.world) }
      guard later != live else { continue }
      let pair = zip(live + ["nothing"], later + ["nothing"]).first { $0 != $1 }
      fail(.madeOnce, "\(pair?.0 ?? ""), and \(name): \(pair?.1 ?? "")")
    }
  }
}

extension Timeline {
  /// Does at once what the API servers do every five minutes. Returns whether etcd has done it.
  fileprivate mutating func compactHistory() -> Bool {
    guard let revision = world.store?.revision else { return false }
    // A leader that is cut off still thinks that it leads.
    for leader in world.leaders(of: "etcd") {
      guard let client = try? apply(.etcdOpen(member: leader)) else { continue }
      _ = try? apply(.etcdRequest(client: client, .compact(revision: revision)))
    }
    advance(to: now + .seconds(2))
    return world.store?.compactRevision == revision
  }
}

extension Step {
  fileprivate var movesPods: Bool {
    switch kind {
    case .createsPod, .deletesPod, .restarts, .evicts: true
    case .other: isWrite && !pods.isEmpty
    default: false
    }
  }
}

extension Note {
  fileprivate var isAnswer: Bool {
    switch reason {
    case .write, .requestRefused, .requestUnanswered: true
    default: false
    }
  }
}
