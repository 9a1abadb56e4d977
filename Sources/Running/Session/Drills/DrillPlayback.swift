import Basics
import Branching
import ContainerModel
import Engine
import KubeAPI
import Lessons
import StoryPlayback

/// A drill in progress, and the replay of its debrief.
struct DrillPlayback: Sendable {
  @Shared private(set) var player: DrillPlayer
  /// The series as it was when it was last noted. Nil for one that cannot be saved.
  private(set) var saved: SavedDrills?
  /// The times of the replay's chapters; nil unless it is playing.
  private var chapters: [Tick]?
  /// How many chapters have begun.
  private var reached: Int = 0
  private var pacing: ScenePacing = ScenePacing()

  init(player: DrillPlayer, saved: SavedDrills? = nil) {
    _player = Shared(wrappedValue: player)
    self.saved = saved
  }

  init(replaying player: DrillPlayer) {
    assert(player.debrief != nil, "a replay would give the drill away")
    self.init(player: player)
    chapters = player.chapters.map(\.change.at)
  }

  mutating func note(_ saved: SavedDrills?) { self.saved = saved }

  // MARK: On call

  /// The learner is working on the drill, whose cause is secret.
  var isOnCall: Bool { player.debrief == nil }

  mutating func showHint() { player.showHint() }
  mutating func countTime(to now: UInt64) { player.countTime(to: now) }
  mutating func restore(seconds: Int, hints: Int) { player.restore(seconds: seconds, hints: hints) }

  /// Call it whenever time has passed.
  mutating func judge(_ timeline: Timeline) {
    if player.wantsLook(at: timeline.now) { player.look(at: timeline.world) }
  }

  /// Gives the cluster time to act on the learner's changes. Returns false if there are none.
  mutating func settle(_ timeline: inout Timeline) -> Bool {
    guard isOnCall, !changes(on: timeline).isEmpty else { return false }
    player.settle(&timeline)
    return true
  }

  mutating func end(_ outcome: DrillResult.Outcome, on timeline: Timeline, endsExam: Bool) {
    let changes = changes(on: timeline)
    player.end(outcome, on: timeline, changes: changes, endsExam: endsExam)
  }

  /// One for each of the learner's commands that changed the cluster or ran in a container.
  private func changes(on timeline: Timeline) -> [Incident.Change] {
    var changes: [Incident.Change] = []
    var keys: [UInt64: TypedLines] = [:]
    for recorded in timeline.inputs.dropFirst(player.incident.timeline.inputs.count)
    where recorded.input.isChange {
      var text: String? = recorded.command.map { "$ " + $0.line }
      if case .request(let request) = recorded.input, text == nil {
        text = "\(request.clientName): \(request.verb.rawValue) \(request.path)"
      } else if case .ssh(let login) = recorded.input {
        let place = login.host == NodeLogin.workstation ? "" : "ssh \(login.host) "
        if place.isEmpty, ["", ":"].contains(login.command) { continue }
        text = "$ " + place + login.command.prefix { $0 != "\n" }
      } else if case .terminal(let id, let typed) = recorded.input {
        guard case .bytes(let bytes) = typed else { continue }
        for line in keys[id, default: TypedLines()].add(bytes) {
          changes.append(Incident.Change(at: recorded.at, text: line))
        }
        continue
      }
      let change = Incident.Change(at: recorded.at, text: text ?? "a change")
      if change.text != changes.last?.text { changes.append(change) }
    }
    return changes
  }

  // MARK: The replay

  var isReplaying: Bool { chapters != nil }
  var skipsAhead: Bool { pacing.skipsAhead }

  mutating func skipAhead() {
    assert(isReplaying, "only a replay has chapters")
    pacing.skipsAhead = true
  }

  mutating func stopSkipping() { pacing = ScenePacing() }
  mutating func endReplay() { chapters = nil }

  /// When the next chapter begins; nil in the last. Each chapter starts at the guided pace.
  mutating func nextChapter(after now: Tick) -> Tick? {
    let begun = chapters?.count { $0 <= now } ?? 0
    if begun != reached { stopSkipping() }
    reached = begun
    return chapters?.dropFirst(begun).first
  }

  mutating func allowance(after elapsed: UInt64, guided: TimeSpan, _ pace: Tempo?) -> TimeSpan {
    pacing.allowance(after: elapsed, guided: guided, pace)
  }
}
