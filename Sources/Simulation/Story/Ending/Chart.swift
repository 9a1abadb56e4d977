import Basics
import Engine
import Inspection
import KubeAPI

/// A story as measured lanes, with marks above them. It attributes nothing: the order of marks
/// and bars says what followed what.
package struct Chart: Sendable, Equatable {
  package enum Lane: Sendable, Hashable {
    /// The worst Service or route.
    case users
    /// One of several that were harmed.
    case service(String)
    case dns, pods, kubectl, selfRepair

    package static let usual: [Lane] = [.users, .dns, .pods, .kubectl, .selfRepair]
  }

  /// A sample holds until the next one.
  struct Point: Sendable, Equatable {
    let at: Tick
    let sample: Sample
  }

  /// The present, or the last change of a story that is closed.
  package let end: Tick
  /// Whether the story is over, and every lane is fine.
  package let isClosed: Bool
  /// In the order of their times.
  package private(set) var marks: [Mark] = []
  /// Those that are drawn. DNS has one only if lookups have failed.
  package private(set) var lanes: [Lane]
  /// The Services and routes at which requests have failed, in the order in which that began.
  package private(set) var harmed: [String]
  /// The pods that were on the machines of its faults.
  let hitPods: [String]
  /// The workloads and Services of the left edge that no longer exist.
  let gone: [ObjectReference]
  /// Whether the user has broken something, and not only asked for a change.
  package let hasFault: Bool
  /// Whether a link flaps, so that what is over will come again.
  let isRecurring: Bool
  /// The first is of the moment before the first action. Never empty.
  let points: [Point]
  private var barsOfLanes: [Lane: [Bar]]

  /// Any more Services share one lane.
  private static let mostServiceLanes: Int = 4

  /// - Parameter world: the present, which no point or mark lies beyond.
  init(
    points: [Point], actions: Actions, steps: [Mark], from placement: Placement, in world: World,
    isOver: Bool
  ) {
    assert(zip(points, points.dropFirst()).allSatisfy { $0.at <= $1.at }, "samples are in order")
    assert(points.last.map { $0.at <= world.now } == true, "a chart shows only the past")
    self.points = points
    hitPods = placement.limited(to: actions.faults)
    hasFault = actions.includeFault
    isRecurring = world.activeFaults.contains(where: \.isIntermittent)
    let first = points[0].sample
    let wanted = first.workloads.filter { $0.desired > 0 }.map(\.reference)
    gone = (wanted + first.requests.map(\.target)).filter {
      world.object($0.kind, $0.key).map { $0.metadata.deletionTimestamp != nil } ?? true
    }
    isClosed = isOver && !isRecurring && points[points.count - 1].sample.isFine
    // A sample that the next replaces in the same instant makes no bar.
    let replaced = zip(points, points.dropFirst()).map { $0.at == $1.at } + [false]
    let held = zip(points, replaced).lazy.filter { !$1 }.map(\.0)
    let failing = held.flatMap(\.sample.requests).filter { $0.failedPercent > 0 }
    let harmed = failing.map(\.name).unique
    self.harmed = harmed
    let services =
      (2...Self.mostServiceLanes).contains(harmed.count) ? harmed.map(Lane.service) : []
    let bars = (Lane.usual + services).map { lane in
      (lane, Bar.all(in: points, until: world.now) { $0.reading(in: lane) })
    }
    barsOfLanes = Dictionary(uniqueKeysWithValues: bars)
    let hasLookups = bars.contains { $0.0 == .dns && !$0.1.isEmpty }
    lanes =
      (services.isEmpty ? [.users] : services) + (hasLookups ? [.dns] : [])
      + [.pods, .kubectl, .selfRepair]
    let all = bars.flatMap(\.1)
    marks = Mark.merge(
      actions.marks, steps.filter { mark in all.contains { $0.includes(mark.at) } })
    let changes = bars.compactMap(\.1.last?.period.upperBound) + marks.map(\.at)
    end = isClosed ? changes.max() ?? points[0].at : world.now
  }

  /// The same without the lanes that depend on where the pods are.
  var ofControlPlane: Chart {
    var chart = self
    chart.lanes = [.kubectl, .selfRepair]
    chart.harmed = []
    chart.barsOfLanes = barsOfLanes.filter { chart.lanes.contains($0.key) }
    let bars = chart.lanes.flatMap(chart.bars)
    chart.marks = marks.filter { mark in mark.isAction || bars.contains { $0.includes(mark.at) } }
    return chart
  }

  /// The same with one lane for all Services.
  package var sharingOneLane: Chart {
    var chart = self
    chart.lanes = lanes.map { if case .service = $0 { .users } else { $0 } }.unique
    return chart
  }

  /// Whether a bar ends with this mark. Any other step ends only a wait.
  package func endsBar(_ mark: Mark) -> Bool {
    lanes.flatMap(bars).contains { !$0.lasts && $0.ends(at: mark.at) }
  }

  /// The share of requests that succeed at the worst Service. Nil outside the story.
  package func servedPercent(at time: Tick) -> Int? {
    points.last { $0.at <= time }?.sample.requests.map { 100 - $0.failedPercent }.min()
  }

  package var start: Tick { points[0].at }
  var present: Sample { points[points.count - 1].sample }

  package func bars(in lane: Lane) -> [Bar] { barsOfLanes[lane] ?? [] }

  package var hasBars: Bool { Lane.usual.contains { !bars(in: $0).isEmpty } }
  /// Whether something is still wrong in a lane.
  package var isHarmed: Bool { !present.isFine }

  /// The workloads that want another number of pods than at the left edge.
  var resized: [(name: String, from: Int, to: Int)] {
    points[0].sample.workloads.compactMap { old in
      guard old.reference.kind != .pod, !gone.contains(old.reference),
        let new = present.workloads.first(where: { $0.reference == old.reference }),
        new.desired != old.desired
      else { return nil }
      return (old.reference.key.name, old.desired, new.desired)
    }
  }

  /// Whether something was broken or a request has failed. Ordinary work has no cost.
  package var hasCost: Bool {
    let harms = bars(in: .kubectl) + bars(in: .selfRepair) + bars(in: .dns) + bars(in: .users)
    let isNewlyDown = bars(in: .users).last.map { $0.lasts && !isServed($0.subject) } == true
    return hasFault
      || harms.dropLast(isNewlyDown ? 1 : 0).contains {
        !$0.isStart && !($0.isFromBefore && $0.lasts)
      }
  }

  private func isServed(_ name: String?) -> Bool {
    name.map { name in points.contains { $0.sample.serves(name) } } == true
  }

  /// A new label or ConfigMap has nothing to chart, and neither has what was wrong before it.
  package var isWorthTelling: Bool {
    let hasNewBar = Lane.usual.flatMap(bars).contains { !$0.isFromBefore || !$0.lasts }
    return hasFault || hasNewBar || !gone.isEmpty || !resized.isEmpty
  }
}

extension Fault {
  package var isIntermittent: Bool { if case .flap = effect { true } else { false } }
}
