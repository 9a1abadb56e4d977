import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// Measures an ending on a copy that replays a branch's history. It chooses the moments at which it
/// looks by that history alone, so the pace, a rewind and a resume make no difference.
package struct EndingMeter: Sendable {
  /// A machine goes off, and a process ends after SIGTERM, without a write.
  private struct Census: Sendable, Equatable {
    let poweredHosts: Int
    let runningProcesses: Int

    init(of world: World) {
      poweredHosts = world.hosts.count(where: \.isPowered)
      runningProcesses = world.processes.incarnations.count(where: \.isRunning)
    }
  }

  @Shared private var world: World
  /// Those that the copy has yet to be given.
  private var inputs: ArraySlice<Timeline.Recorded>
  /// Whether it may have run beyond the present. It can then be given no further inputs.
  private var hasLeftHistory: Bool = false
  private var measured: Ending
  private var ledger: PodLedger
  private var requests: RequestLedger
  private var census: Census
  private var lastNewsAt: Tick
  private var lastLookAt: Tick
  /// Whether anything but a heartbeat has been recorded since then.
  private var isStirred: Bool = false
  private var isControlWhole: Bool = true
  #if PlantedBugs
    /// A planted bug: self-repair counts as up as soon as kubectl is.
    var ignoresLeases: Bool = false
  #else
    private let ignoresLeases: Bool = false
  #endif

  /// The copy advances in short slices for a while after an input, or any write but a heartbeat.
  private static let shortSlice: TimeSpan = .milliseconds(20)
  private static let longSlice: TimeSpan = .milliseconds(200)
  private static let aftermath: TimeSpan = .seconds(2)
  /// A server begins to listen without any record, so the meter also looks at these intervals.
  private static let looksWhileRestless: TimeSpan = .seconds(1)
  private static let looksAtRest: TimeSpan = .seconds(10)
  private static let dnsService: ObjectKey = ObjectKey(namespace: "kube-system", name: "kube-dns")

  /// - Parameter first: the input with which the story begins.
  package init(_ timeline: Timeline, fromInput first: Int) {
    var past = timeline
    past.rewind(toBeforeInput: first)
    _world = Shared(wrappedValue: past.world)
    inputs = timeline.inputs[first..<timeline.seen]
    let later = (first..<timeline.seen).dropFirst().filter(timeline.hasChangedSomething)
    let changes = ([first] + later).map { timeline.inputs[$0] }
    ledger = PodLedger(before: past.world, blame: Blame(changes, in: past.world))
    requests = RequestLedger(before: past.world)
    measured = Ending(deeds: Deed.all(of: changes), start: past.now, interruptsWork: ledger.wasBusy)
    census = Census(of: past.world)
    lastNewsAt = past.now
    lastLookAt = past.now
  }

  package var now: Tick { world.now }

  package var ending: Ending {
    var ending = measured
    ending.requests = requests.requests
    ending.pods = ledger.pods
    ending.waits = ledger.waits
    return ending
  }

  /// Returns whether it has got there. That may lie beyond the timeline's present.
  @discardableResult
  package mutating func run(to end: Tick, while hasTime: () -> Bool) -> Bool {
    hasLeftHistory = true
    while world.now < end {
      advance()
      if !hasTime() { break }
    }
    return world.now >= end
  }

  /// Goes as far toward the timeline's present as no later input can change.
  package mutating func keepUp(with timeline: Timeline, while hasTime: () -> Bool) {
    if !hasLeftHistory { inputs = timeline.inputs[inputs.startIndex..<timeline.seen] }
    while world.now + Self.longSlice < timeline.now, hasTime() { advance() }
  }

  private mutating func advance() {
    let isInAftermath = world.now - lastNewsAt < Self.aftermath
    let end = world.now + (isInAftermath ? Self.shortSlice : Self.longSlice)
    let lastRecord = TraceID(world.trace.total)
    var isNews = false
    while !isNews, let next = inputs.first, next.at <= end {
      inputs = inputs.dropFirst()
      world.advance(to: next)
      // The same world has accepted it before.
      _ = try? world.applyAtomically(next.input)
      isNews = next.input.isChange
      switch next.input {
      case .heal, .healAll:
        measured.noteRepair(at: next.at, leavesFault: !world.activeFaults.isEmpty)
      default: break
      }
    }
    if !isNews {
      world.advance(to: end)
      let notes = world.trace.after(lastRecord).map(\.record.note).filter { !$0.isRoutine }
      isNews = notes.contains { $0.kind == .write }
      if !notes.isEmpty { isStirred = true }
    }
    let present = Census(of: world)
    if present != census { isNews = true }
    census = present
    if isNews { lastNewsAt = world.now }
    let isFlapping = world.activeFaults.contains {
      if case .flap = $0.effect { true } else { false }
    }
    let isRestless = isStirred || isFlapping || requests.requests?.failures.lasts == true
    let interval = isRestless ? Self.looksWhileRestless : Self.looksAtRest
    let isDue = isNews || isStirred && isInAftermath || world.now - lastLookAt >= interval
    if isDue || isStirred || !isControlWhole { lookAtControlPlane() }
    if isDue { lookAtApplication() }
  }

  private mutating func lookAtControlPlane() {
    let ability = ControlLevels(of: world)
    let repairs = ignoresLeases ? ability.writes : ability.repairs
    let now = world.now
    measured.kubectl.note(ability.writes, at: now)
    measured.selfRepair.note(repairs, at: now)
    isControlWhole = ability.areWhole
  }

  private mutating func lookAtApplication() {
    let now = world.now
    lastLookAt = now
    isStirred = false
    ledger.read(world)
    requests.read(world)
    guard requests.requests != nil else { return }
    let lookups = world.object(.service, Self.dnsService).flatMap(world.reach(of:))
    measured.dns.note(isDown: lookups?.percent == 0, at: now)
  }
}

extension Ending {
  /// What the inputs from one on have cost, up to a time. Nil unless one of them is a change.
  package init?(of timeline: Timeline, fromInput first: Int = 0, until end: Tick) {
    let story = timeline.inputs[..<timeline.seen].dropFirst(first)
    guard let change = story.firstIndex(where: \.input.isChange) else { return nil }
    var meter = EndingMeter(timeline, fromInput: change)
    meter.run(to: max(end, meter.now + .microseconds(1))) { true }
    self = meter.ending
  }
}
