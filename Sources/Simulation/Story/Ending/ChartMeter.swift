import Basics
import Branching
import Engine
import Inspection
import KubeAPI

/// Takes a chart's samples on a copy that replays a branch's history. It chooses the moments at which
/// it looks by that history alone, so the pace, a rewind and a resume make no difference.
package struct ChartMeter: Sendable {
  /// A machine goes off, and a process ends after SIGTERM, without a write.
  private struct Census: Sendable, Equatable {
    let poweredHosts: Int
    let runningProcesses: Int

    init(of world: World) {
      poweredHosts = world.hosts.count(where: \.isPowered)
      runningProcesses = world.processes.incarnations.count(where: \.isRunning)
    }
  }

  private var rerun: Rerun
  private var world: World { _read { yield rerun.world } }
  /// The branch's inputs, for the words of the user's steps.
  private var inputs: ArraySlice<Timeline.Recorded>
  /// Only the changes are kept. Never empty.
  private var points: [Chart.Point]
  private var reader: StepReader
  private var steps: [Chart.Mark] = []
  private let placement: Placement
  private var census: Census
  private var lastNewsAt: Tick
  private var lastLookAt: Tick
  /// Whether anything but a heartbeat has been recorded since then.
  private var isStirred: Bool = false
  /// Whether many workloads have all been up.
  private var hasStarted: Bool = false

  /// The copy advances in short slices for a while after an input, or any write but a heartbeat.
  private static let shortSlice: TimeSpan = .milliseconds(20)
  private static let longSlice: TimeSpan = .milliseconds(200)
  private static let aftermath: TimeSpan = .seconds(2)
  /// A server begins to listen without any record, so the meter also looks at these intervals.
  private static let looksWhileRestless: TimeSpan = .seconds(1)
  private static let looksAtRest: TimeSpan = .seconds(10)
  package static let manyWorkloads: Int = 16

  /// - Parameter first: the input with which the story begins.
  package init(_ timeline: Timeline, fromInput first: Int) {
    let past = Rerun(timeline, beforeInput: first)
    rerun = past
    inputs = timeline.inputs[..<timeline.seen]
    points = [Chart.Point(at: past.world.now, sample: Sample(of: past.world))]
    reader = StepReader(after: TraceID(past.world.trace.total))
    census = Census(of: past.world)
    placement = Placement(in: past.world)
    lastNewsAt = past.world.now
    lastLookAt = past.world.now
  }

  package var now: Tick { world.now }
  /// When a lane or a figure last changed.
  package var lastChange: Tick { points[points.count - 1].at }
  package var latest: Sample { points[points.count - 1].sample }

  // MARK: Charts

  /// The chart up to the copy's own time.
  package func chart(of actions: Chart.Actions, isOver: Bool) -> Chart {
    Chart(
      points: points, actions: actions, steps: steps, from: placement, in: world, isOver: isOver)
  }

  /// The chart up to a world of the same branch, which the copy has passed or nearly reached.
  ///
  /// - Parameter sample: of that world, if it may differ from the copy's last one.
  package func chart(
    of actions: Chart.Actions, upTo present: World, with sample: Sample?, isOver: Bool
  ) -> Chart {
    var past = [points[0]] + points.dropFirst().prefix { $0.at <= present.now }
    if let sample, sample != past.last?.sample {
      past.append(Chart.Point(at: present.now, sample: sample))
    }
    return Chart(
      points: past, actions: actions, steps: steps.filter { $0.at <= present.now }, from: placement,
      in: present,
      isOver: isOver)
  }

  /// Whether a later world of the same branch has more than heartbeats that the samples lack.
  package func hasMissedNews(of present: World) -> Bool {
    isStirred || present.now - lastNewsAt < Self.aftermath || census != Census(of: present)
      || present.trace.after(TraceID(world.trace.total)).contains { !$0.record.note.isRoutine }
  }

  // MARK: Measuring

  /// Goes as far toward the timeline's present as no later input can change. Returns whether it is there.
  package mutating func keepUp(with timeline: Timeline, while hasTime: () -> Bool) -> Bool {
    var isBehind: Bool { world.now + slice < timeline.now }
    if isBehind || timeline.seen > inputs.count {
      inputs = timeline.inputs[..<timeline.seen]
      rerun.follow(timeline)
    }
    while isBehind, hasTime() { advance() }
    return !isBehind
  }

  /// Goes on as if the user did nothing more, and so can take no further inputs. Returns whether it is there.
  @discardableResult
  package mutating func run(to end: Tick, while hasTime: () -> Bool) -> Bool {
    while world.now < end {
      advance()
      if !hasTime() { break }
    }
    return world.now >= end
  }

  private var isInAftermath: Bool { world.now - lastNewsAt < Self.aftermath }
  private var slice: TimeSpan { isInAftermath ? Self.shortSlice : Self.longSlice }

  private mutating func advance() {
    let wasInAftermath = isInAftermath
    let lastRecord = TraceID(world.trace.total)
    let end = world.now + slice
    var isNews = rerun.giveInputs(through: end, until: \.isChange)
    if !isNews { rerun.world.advance(to: end) }
    let notes = world.trace.after(lastRecord).map(\.record.note).filter { !$0.isRoutine }
    if !notes.isEmpty { isStirred = true }
    let present = Census(of: world)
    if present != census || notes.contains(where: { $0.kind == .write }) { isNews = true }
    census = present
    if isNews { lastNewsAt = world.now }
    let interval = isRestless ? Self.looksWhileRestless : Self.looksAtRest
    let isEager = (isNews || isStirred && wasInAftermath) && !isStartingLargeApplication
    if isEager || world.now - lastLookAt >= interval {
      lastLookAt = world.now
      isStirred = false
      keep(Sample(of: world))
    } else if isStirred || !latest.isControlWhole {
      var sample = latest
      sample.readControlPlane(of: world)
      keep(sample)
    }
    guard !notes.isEmpty else { return }
    let sample = latest
    steps += reader.read(world, inputs: inputs.prefix(rerun.given)).compactMap {
      Chart.Mark($0, leadingTo: sample)
    }
  }

  /// Many workloads that start from nothing write all the time, and have yet nothing to lose.
  private var isStartingLargeApplication: Bool {
    points[0].sample.workloads.isEmpty && latest.workloads.count >= Self.manyWorkloads
      && !hasStarted && world.activeFaults.isEmpty
  }

  private var isRestless: Bool {
    isStirred || latest.reading(in: .users) != nil || latest.reading(in: .dns) != nil
      || world.activeFaults.contains { if case .flap = $0.effect { true } else { false } }
  }

  private mutating func keep(_ sample: Sample) {
    hasStarted = hasStarted || sample.workloads.count >= Self.manyWorkloads && sample.isFine
    if sample != latest { points.append(Chart.Point(at: world.now, sample: sample)) }
  }
}

extension Chart {
  /// The story of the inputs from one on, up to the timeline's present. Nil unless one is a change.
  package init?(of timeline: Timeline, fromInput first: Int = 0, pulse: () -> Void = {}) {
    let story = timeline.inputs[..<timeline.seen].dropFirst(first)
    guard let change = story.firstIndex(where: \.input.isChange) else { return nil }
    var meter = ChartMeter(timeline, fromInput: change)
    meter.run(to: timeline.now + .microseconds(1)) {
      pulse()
      return true
    }
    self = meter.chart(
      of: Actions(in: timeline, fromInput: change), upTo: timeline.world,
      with: Sample(of: timeline.world), isOver: true)
  }
}
