import Basics
import Engine
import Inspection
import KubeAPI

/// The way time passes by itself: as fast as it goes while nothing of interest happens, a tenth of
/// real time while something does. What happened is told one sentence after the other, each for as
/// long as it takes to read; time stands while more than one is to be told.
package struct SlowMotion: Sendable {
  /// Something that happened, and how many real microseconds it is shown.
  struct Sentence: Sendable {
    var text: String
    let length: UInt64
  }

  /// Real microseconds for which the last sentence is still shown.
  var left: UInt64 = 0
  /// What is not told yet, the oldest first.
  var untold: [Sentence] = []
  /// When the wait began that is being skipped.
  var waitingSince: Tick
  /// Where that wait began: there time goes back to where nothing comes of it.
  var search: Search?
  /// Up to where time has passed in slow motion.
  var reached: Tick
  /// The newest record that was looked at.
  private var seen: TraceID
  /// Thousandths of a virtual microsecond owed.
  var remainder: UInt64 = 0
  /// When each thing was said last, whatever object it was about.
  private var said: [String: Tick] = [:]

  /// How long a sentence is shown: to be read; to be seen where the one before said the same of
  /// another object.
  private static let length: UInt64 = 1_500_000
  private static let glance: UInt64 = 300_000
  /// A tenth of real time, in thousandths.
  static let perMille: UInt64 = 100
  /// More forms of sentences than a session has.
  private static let memory = 1000

  package var label: String { left > 0 ? "slow motion" : "skipping" }

  init(_ world: World) {
    waitingSince = world.now
    reached = world.now
    seen = TraceID(world.trace.total)
  }

  /// Takes in what the records since the last call have to tell.
  mutating func hear(_ world: World) {
    let total = world.trace.total
    guard total != seen.rawValue else { return }
    // After a step back the past is another one.
    guard total > seen.rawValue else {
      seen = TraceID(total)
      return forget()
    }
    for entry in world.trace.after(seen) {
      let note = entry.record.note
      if note.isNotable {
        let action = world.action(entry)
        // Every node's proxy follows each change of an endpoint.
        if action.role == .kubeProxy, note.kind == .decision { continue }
        add(ActionText(action).text, action)
      } else if note.kind == .write, let turn = Moments.turn(by: note, in: world) {
        add(turn, world.action(entry))
      }
    }
    seen = TraceID(total)
  }

  /// Another moment is shown: what was to be told is no news there, and may happen again.
  mutating func forget() {
    untold = []
    said = [:]
    search = nil
  }

  /// What is only tried again is not told again.
  private mutating func add(_ text: String, _ action: Observation.Action) {
    let form = Self.form(of: text, action.note)
    let since = said[form].map { action.at - $0 } ?? .hours(1)
    if said.count >= Self.memory { said = [:] }
    said[form] = action.at
    if action.note.isRetried, since < .minutes(1) { return }
    untold.append(Sentence(text: text, length: since < .seconds(1) ? Self.glance : Self.length))
  }

  /// What is said, without the object's name and figures.
  private static func form(of text: String, _ note: Note) -> String {
    let name = note.subject?.key.name ?? ""
    return (name.isEmpty ? text : text.replacing(name, with: "")).filter { !$0.isNumber }
  }
}

extension Note {
  /// Worth a sentence: a decision, a leader, a life, a failure, an action.
  fileprivate var isNotable: Bool {
    switch kind {
    case .decision: !isCompaction
    case .leadership, .lifecycle, .failure, .input: true
    case .write, .observation: false
    }
  }

  /// An API server has etcd forget old revisions, every five minutes.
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
    // What passed otherwise was seen to pass.
    if motion.reached != timeline.now { motion = SlowMotion(timeline.world) }
    defer {
      motion.reached = timeline.now
      slowMotion = motion
    }
    motion.left -= min(motion.left, max(elapsed, 1))
    fellShort = false
    if motion.left == 0 { tellNext(&motion) }
    guard motion.untold.isEmpty else { return }
    if motion.left > 0 { creep(elapsed, &motion) } else { skip(&motion, hasTime) }
  }

  /// Shows the next sentence, if there is one.
  private mutating func tellNext(_ motion: inout SlowMotion) {
    guard !motion.untold.isEmpty else { return }
    let next = motion.untold.removeFirst()
    motion.left = next.length
    motion.search = nil
    say(next.text, .changed)
  }

  /// A tenth of real time passes, or less where something happens.
  private mutating func creep(_ elapsed: UInt64, _ motion: inout SlowMotion) {
    let owed = elapsed * SlowMotion.perMille + motion.remainder
    motion.remainder = owed % 1000
    let end = upToGuide(timeline.now + TimeSpan(microseconds: Int64(owed / 1000)))
    while motion.untold.isEmpty, hasReasonToPass, timeline.step(through: end) {
      pump()
      motion.hear(timeline.world)
    }
    motion.waitingSince = timeline.now
    _ = pausesForGuide()
  }

  /// Time runs, or has to pass for an answer.
  private var hasReasonToPass: Bool { isRunning || command?.isAwaited ?? false }

  /// A scenario or a command waits: however long that takes, it is no search in vain.
  private var isAwaited: Bool {
    switch guide?.current?.action {
    case .wait?, .until?: true
    default: command?.isAwaited ?? false
    }
  }

  /// Time passes as fast as it goes, until something happens.
  private mutating func skip(_ motion: inout SlowMotion, _ hasTime: () -> Bool) {
    fellShort = true
    let search = motion.search ?? Search(from: self)
    motion.search = search
    repeat {
      // Single deliveries, so that it stops at the moment and not after it.
      for _ in 0..<64 {
        let isDelivery = timeline.step(through: upToGuide(timeline.now + .seconds(1)))
        noteSecond()
        if pausesForGuide() { return }
        if timeline.now >= search.since + Search.horizon, !isAwaited {
          return endInVain(search, &motion)
        }
        guard isDelivery else { continue }
        pump()
        motion.hear(timeline.world)
        guard hasReasonToPass else { return }
        guard !motion.untold.isEmpty else { continue }
        let waited = timeline.now - motion.waitingSince
        if waited >= .seconds(2) {
          motion.untold[0].text = "skipped \(waited.wholeSeconds) s: \(motion.untold[0].text)"
        }
        motion.waitingSince = timeline.now
        return tellNext(&motion)
      }
    } while hasTime()
  }

  /// All is told: time stands, where the last of it was.
  private mutating func endInVain(_ search: Search, _ motion: inout SlowMotion) {
    pause()
    giveUp(
      search, "nothing happens", advice: "make a change, or press a for normal speed")
    motion = SlowMotion(timeline.world)
  }
}
