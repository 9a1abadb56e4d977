import Basics
import Engine
import Inspection
import KubeAPI

/// Automatic pacing: runs at full speed while nothing notable happens, and at a tenth of real time
/// otherwise. Events are narrated one sentence at a time, each shown long enough to read. The clock
/// pauses while more sentences are queued.
package struct SlowMotion: Sendable {
  /// The description of an event, and its display time in real microseconds.
  struct Sentence: Sendable {
    var text: String
    let length: UInt64
  }

  /// The remaining display time of the current sentence, in real microseconds.
  var left: UInt64 = 0
  /// The queued sentences, oldest first.
  var queuedSentences: [Sentence] = []
  /// The start of the idle period being skipped.
  var waitingSince: Tick
  /// The state at the start of the idle period, restored if nothing happens.
  var search: Search?
  /// The virtual time that slow motion has reached.
  var reached: Tick
  /// The newest trace record examined.
  private var seen: TraceID
  /// The fraction of virtual time carried to the next frame, in thousandths of a microsecond.
  var remainder: UInt64 = 0
  /// When each sentence pattern (see `form`) last occurred.
  private var said: [String: Tick] = [:]

  /// Display times in real microseconds: `length` normally, and `glance` if the same pattern
  /// occurred within the last virtual second.
  private static let length: UInt64 = 1_500_000
  private static let glance: UInt64 = 300_000
  /// A tenth of real time, in thousandths.
  static let perMille: UInt64 = 100
  /// The size limit of `said`, which is more patterns than a session normally has.
  private static let memory = 1000

  package var label: String { left > 0 ? "slow motion" : "skipping" }

  init(_ world: World) {
    waitingSince = world.now
    reached = world.now
    seen = TraceID(world.trace.total)
  }

  /// Queues sentences for the trace records added since the last call.
  mutating func hear(_ world: World) {
    let total = world.trace.total
    guard total != seen.rawValue else { return }
    // The trace is shorter after a rewind.
    guard total > seen.rawValue else {
      seen = TraceID(total)
      return forget()
    }
    for entry in world.trace.after(seen) {
      let note = entry.record.note
      if note.isNotable {
        let action = world.action(entry)
        // Skip kube-proxy decisions: every node makes one for each endpoint change.
        if action.role == .kubeProxy, note.kind == .decision { continue }
        add(ActionText(action).text, action)
      } else if note.kind == .write, let turn = NotableState.turn(by: note, in: world) {
        add(turn, world.action(entry))
      }
    }
    seen = TraceID(total)
  }

  /// Resets the narration after a jump: queued sentences are stale, and earlier events may recur.
  mutating func forget() {
    queuedSentences = []
    said = [:]
    search = nil
  }

  /// Queues a sentence, unless it is a retry of something seen in the last minute.
  private mutating func add(_ text: String, _ action: Observation.Action) {
    let form = Self.form(of: text, action.note)
    let since = said[form].map { action.at - $0 } ?? .hours(1)
    if said.count >= Self.memory { said = [:] }
    said[form] = action.at
    if action.note.isRetried, since < .minutes(1) { return }
    queuedSentences.append(
      Sentence(text: text, length: since < .seconds(1) ? Self.glance : Self.length))
  }

  /// A sentence's pattern: its text without the object name and digits.
  private static func form(of text: String, _ note: Note) -> String {
    let name = note.subject?.key.name ?? ""
    return (name.isEmpty ? text : text.replacing(name, with: "")).filter { !$0.isNumber }
  }
}

extension Note {
  /// Whether the record is worth narrating.
  fileprivate var isNotable: Bool {
    switch kind {
    case .decision: !isCompaction
    case .leadership, .lifecycle, .failure, .input: true
    case .write, .observation: false
    }
  }

  /// Whether this is the API server's routine etcd compaction, which runs every five minutes.
  private var isCompaction: Bool { if case .compactionRequested = reason { true } else { false } }
}

extension ClusterSession {
  mutating func toggleSlowMotion() {
    guard slowMotion == nil else {
      slowMotion = nil
      return say("speed \(speed.text)")
    }
    slowMotion = SlowMotion(timeline.world)
    say("skipping waits and slowing down for changes; press a to stop")
  }

  mutating func runWithSlowMotion(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    guard var motion = slowMotion else { return }
    // Start over if something else moved the clock, so that those events are not narrated late.
    if motion.reached != timeline.now { motion = SlowMotion(timeline.world) }
    defer {
      motion.reached = timeline.now
      slowMotion = motion
    }
    motion.left -= min(motion.left, max(elapsed, 1))
    fellShort = false
    if motion.left == 0 { showNextSentence(&motion) }
    guard motion.queuedSentences.isEmpty else { return }
    if motion.left > 0 { creep(elapsed, &motion) } else { skip(&motion, hasTime) }
  }

  /// Shows the next sentence, if there is one.
  private mutating func showNextSentence(_ motion: inout SlowMotion) {
    guard !motion.queuedSentences.isEmpty else { return }
    let next = motion.queuedSentences.removeFirst()
    motion.left = next.length
    motion.search = nil
    say(next.text, .changed)
  }

  /// Advances at a tenth of real time, and stops early at a notable event.
  private mutating func creep(_ elapsed: UInt64, _ motion: inout SlowMotion) {
    let owed = elapsed * SlowMotion.perMille + motion.remainder
    motion.remainder = owed % 1000
    let end = clampedToGuideWait(timeline.now + TimeSpan(microseconds: Int64(owed / 1000)))
    while motion.queuedSentences.isEmpty, shouldAdvance, timeline.step(through: end) {
      pump()
      motion.hear(timeline.world)
    }
    motion.waitingSince = timeline.now
    _ = pausesForGuide()
  }

  /// Whether the clock is running or a command is waiting for a response.
  private var shouldAdvance: Bool { isRunning || command?.isAwaited ?? false }

  /// Whether a scenario step or a command is waiting, in which case the search horizon does not
  /// apply.
  private var isAwaited: Bool {
    switch guide?.current?.action {
    case .wait?, .until?: true
    default: command?.isAwaited ?? false
    }
  }

  /// Advances at full speed until a notable event occurs.
  private mutating func skip(_ motion: inout SlowMotion, _ hasTime: () -> Bool) {
    fellShort = true
    let search = motion.search ?? Search(from: self)
    motion.search = search
    repeat {
      // Deliver one event at a time, to stop exactly at the notable one.
      for _ in 0..<64 {
        let isDelivery = timeline.step(through: clampedToGuideWait(timeline.now + .seconds(1)))
        noteSecond()
        if pausesForGuide() { return }
        if timeline.now >= search.since + Search.horizon, !isAwaited {
          return pauseAfterIdle(search, &motion)
        }
        guard isDelivery else { continue }
        pump()
        motion.hear(timeline.world)
        guard shouldAdvance else { return }
        guard !motion.queuedSentences.isEmpty else { continue }
        let waited = timeline.now - motion.waitingSince
        if waited >= .seconds(2) {
          motion.queuedSentences[0].text =
            "skipped \(waited.wholeSeconds) s: \(motion.queuedSentences[0].text)"
        }
        motion.waitingSince = timeline.now
        return showNextSentence(&motion)
      }
    } while hasTime()
  }

  /// Pauses when nothing more happens, and returns to the last narrated event if possible.
  private mutating func pauseAfterIdle(_ search: Search, _ motion: inout SlowMotion) {
    pause()
    giveUp(
      search, "nothing happens", advice: "make a change, or press a for normal speed")
    motion = SlowMotion(timeline.world)
  }
}
