import Basics
import Branching
import Engine
import KubeAPI
import Story

/// A scene played once, out of sight, with every moment at which a beat may stand.
struct Playthrough: Sendable {
  struct Moment: Sendable {
    enum Kind: Sendable {
      case step(Storyteller.Entry)
      /// With the inputs that it has given.
      case command(ScriptRun.Action, inputs: Range<Int>)
      case write(ObjectReference, record: TraceID)
      case check(name: String)
    }

    let kind: Kind
    let start: Tick
    /// The cluster at its end, unless that can be found by its time.
    var end: Timeline?
  }

  private(set) var timeline: Timeline
  private(set) var run: ScriptRun
  /// In the order of their beginnings, once it is finished.
  private(set) var moments: [Moment] = []
  private(set) var isFinished: Bool = false
  private var story: Storyteller
  private let scene: Scene
  private let lastRecordBefore: TraceID

  init(of scene: Scene, run: ScriptRun, from start: World) {
    self.scene = scene
    self.run = run
    timeline = Timeline(start)
    lastRecordBefore = TraceID(start.trace.total)
    story = Storyteller(after: lastRecordBefore)
    story.isTold = { scene.stage == nil || scene.caption(of: $0) != nil }
  }

  mutating func proceed(while hasTime: () -> Bool) {
    guard !isFinished else { return }
    repeat { step() } while !run.isFinished && hasTime()
    guard run.isFinished else { return }
    add(story.finish())
    addWrites()
    moments = moments.enumerated().sorted { ($0.1.start, $0.0) < ($1.1.start, $1.0) }.map(\.1)
    isFinished = true
  }

  private mutating func step() {
    let (time, inputs) = (timeline.now, timeline.seen)
    let (actions, checks) = (run.actions.count, run.checked)
    run.step(on: &timeline)
    if let action = run.actions.dropFirst(actions).last, action.isCommand {
      let kind = Moment.Kind.command(action, inputs: inputs..<timeline.seen)
      moments.append(Moment(kind: kind, start: time, end: timeline))
    }
    if run.checked > checks {
      let kind = Moment.Kind.check(name: scene.checkpoints[checks])
      moments.append(Moment(kind: kind, start: time, end: timeline))
    }
    add(story.read(timeline))
  }

  private mutating func add(_ entries: [Storyteller.Entry]) {
    moments += entries.map { Moment(kind: .step($0), start: $0.step.at) }
  }

  private mutating func addWrites() {
    let records = timeline.world.trace.newest(.max, scanning: .max) {
      $0.id > lastRecordBefore && $0.record.note.kind == .write && !$0.record.note.isRoutine
    }
    for record in records {
      guard let object = record.record.note.subject else { continue }
      moments.append(Moment(kind: .write(object, record: record.id), start: record.at))
    }
  }

  /// The cluster as it was, without its future.
  func timeline(at time: Tick) -> Timeline {
    var past = timeline
    past.rewind(to: min(time, timeline.now))
    let opening = past.branchLog.keyframes[0].world
    return Timeline(from: opening, inputs: Array(past.inputs[..<past.seen]), to: past.world)
  }
}

extension Playthrough.Moment {
  var entry: Storyteller.Entry? { if case .step(let entry) = kind { entry } else { nil } }

  var action: ScriptRun.Action? { if case .command(let action, _) = kind { action } else { nil } }

  var checkpoint: String? { if case .check(let name) = kind { name } else { nil } }

  /// An election's votes are seen in flight, and a kubelet hears of a binding within milliseconds.
  /// So the picture of either is that of its very moment.
  var shownAt: Tick {
    guard let entry else { return start }
    return entry.step.isElection || entry.step.role == .scheduler ? entry.step.at : entry.quietUntil
  }

  /// What its slow motion is of.
  var subject: SlowMotion.Subject {
    switch kind {
    case .step(let entry): .step(entry.step)
    case .command(_, let inputs): .inputs(inputs)
    case .write(_, let record): .write(record)
    case .check: .traffic(nil)
    }
  }

  func fits(_ anchor: Scene.Beat.Anchor, _ figures: Figures) -> Bool {
    switch (anchor, kind) {
    case (.step(let actor, let words), .step(let entry)):
      let wanted = figures.fill(words)
      return entry.step.actor.name == actor
        && (wanted.isEmpty || entry.step.captions.contains { $0.text.contains(wanted) })
    case (.command(let words), .command(let action, _)):
      return action.text.contains(figures.fill(words))
    case (.write(let name), .write(let object, _)):
      return "\(object.kind.singular)/\(object.key.name)" == figures.fill(name)
    case (.check(let wanted), .check(let name)): return wanted == name
    default: return false
    }
  }
}
