import Basics
import Engine
import KubeAPI

/// Sends a trial's requests, and times their failures.
///
/// It calls an entrance most often just after one of its pods has changed, and leaves it alone once
/// it has answered for a while. A trial calls all of them at its start, and again before it ends.
struct RequestWatch {
  /// A time in which one port or route fails its users.
  struct Outage {
    let streak: Streak
    /// Whether no request gets a good answer.
    let isTotal: Bool
    /// The last result in that time.
    let answer: Answer?
    let part: Entrance.Part

    func isWorse(than other: Outage) -> Bool {
      guard streak.holds == other.streak.holds else { return streak.holds }
      // A total outage often lies within a slightly longer time in which some requests fail.
      let isAboutAsLong =
        max(streak.longest, other.streak.longest) - min(streak.longest, other.streak.longest)
        <= RequestWatch.noticeTime
      return isTotal != other.isTotal && isAboutAsLong
        ? isTotal : streak.longest > other.streak.longest
    }
  }

  private struct PartRecord {
    var none: Streak = Streak()
    var some: Streak = Streak()
    var failingShare: Double = 0
    /// The seconds of failure, each weighted with its share.
    var lostSeconds: Double = 0
    var lastTotalFailure: Answer?
    var lastFailure: Answer?
    /// When a request first failed since a pod last changed.
    var firstFailureAt: Tick?
  }

  private struct Record {
    var parts: [PartRecord]
    var changedAt: Tick
    /// Nil while it is left alone.
    var nextCall: Tick?
    /// Whether its requests go to a dead machine, which time alone does not change.
    var waitsForNews: Bool = false

    var isFailing: Bool { parts.contains { $0.none.holds || $0.some.holds } }
  }

  /// How long it takes to notice a dead node and to drop its pods, if a leader dies with it.
  static let noticeTime: Span = .seconds(90)
  /// Time for a change of a pod to reach kube-proxy's rules, even while the client is throttled.
  static let routingDelay: Span = .seconds(5)
  private static let longestPause: Span = .seconds(2)
  /// What follows from a record without making another, such as an expired DNS answer, comes by then.
  private static let aftermath: Span = .seconds(35)
  /// After that, a proxy that works is called only this often. Each call sends real requests.
  private static let pauseAtRest: Span = .seconds(10)

  private let entrances: [Entrance]
  private let indirect: [Int]
  /// By position in `entrances`.
  private var records: [Int: Record] = [:]
  private var lastRecord: TraceID
  /// When anything but a heartbeat was last recorded.
  private var lastNewsAt: Tick

  init(_ entrances: [Entrance], in world: World) {
    self.entrances = entrances
    lastRecord = TraceID(world.trace.total)
    lastNewsAt = world.now
    indirect = entrances.indices.filter { entrances[$0].isIndirect }
  }

  var isAnyFailing: Bool { records.values.contains(where: \.isFailing) }

  /// Says that a pod behind these entrances has changed.
  mutating func noteChange(behind places: [Int], at now: Tick) {
    for place in places + indirect {
      if records[place] == nil { records[place] = newRecord(of: place, at: now) }
      records[place]?.changedAt = now
      records[place]?.nextCall = now
      records[place]?.waitsForNews = false
      for part in entrances[place].parts.indices {
        records[place]?.parts[part].firstFailureAt = nil
      }
    }
  }

  mutating func callAll(in world: World) {
    var sender = RequestSender(in: world)
    for place in entrances.indices { call(place, with: &sender, in: world) }
  }

  mutating func callThoseDue(in world: World) {
    noteNews(in: world)
    let due = zip(records.keys, records.values).filter { _, record in
      !record.waitsForNews && record.nextCall.map { $0 <= world.now } == true
    }
    guard !due.isEmpty else { return }
    var sender = RequestSender(in: world)
    for (place, _) in due { call(place, with: &sender, in: world) }
  }

  /// Adds a span in which the last results held.
  mutating func count(_ span: Span) {
    for position in records.values.indices {
      for part in records.values[position].parts.indices {
        records.values[position].parts[part].none.add(span)
        records.values[position].parts[part].some.add(span)
        records.values[position].parts[part].lostSeconds +=
          records.values[position].parts[part].failingShare * span.seconds
      }
    }
  }

  // MARK: Results

  func isFailing(_ place: Int) -> Bool { records[place]?.isFailing == true }

  /// Whether one of its ports or routes gives no answer now.
  func isSilent(_ place: Int) -> Bool {
    records[place]?.parts.contains(where: \.none.holds) == true
  }

  /// The worst outage of each of its ports or routes that had one.
  func outages(of place: Int) -> [Outage] {
    zip(records[place]?.parts ?? [], entrances[place].parts).compactMap { record, part -> Outage? in
      let total = Outage(
        streak: record.none, isTotal: true, answer: record.lastTotalFailure, part: part)
      let partial = Outage(
        streak: record.some, isTotal: false, answer: record.lastFailure, part: part)
      let outages =
        (record.none.longest > .zero ? [total] : [])
        + (record.some.longest > Self.noticeTime ? [partial] : [])
      return outages.worst
    }
  }

  /// False only if the port was called, and had no outage.
  func mayHaveFailed(_ source: Entrance.Source) -> Bool {
    let place = entrances.firstIndex { $0.isService && $0.object.key == source.service }
    guard let place, entrances[place].parts.contains(where: { $0.position == source.position })
    else { return true }
    return outages(of: place).contains { $0.part.position == source.position }
  }

  /// Why its requests last failed.
  func lastFailure(of place: Int) -> Answer? {
    records[place]?.parts.max { $0.lostSeconds < $1.lostSeconds }?.lastFailure
  }

  /// For its worst port: how long some requests failed, and that time weighted with their share.
  func loss(of place: Int) -> (span: Span, weightedSeconds: Double) {
    let worst = records[place]?.parts.max { $0.lostSeconds < $1.lostSeconds }
    return (worst?.some.total ?? .zero, worst?.lostSeconds ?? 0)
  }

  // MARK: Calling

  private mutating func noteNews(in world: World) {
    defer { lastRecord = TraceID(world.trace.total) }
    guard !indirect.isEmpty || records.values.contains(where: \.waitsForNews),
      world.trace.after(lastRecord).contains(where: { !$0.record.note.isRoutine })
    else { return }
    for position in records.values.indices { records.values[position].waitsForNews = false }
    if isAtRest(at: world.now) {
      for place in indirect where records[place]?.isFailing == false {
        records[place]?.nextCall = world.now
      }
    }
    lastNewsAt = world.now
  }

  private func isAtRest(at now: Tick) -> Bool { now - lastNewsAt >= Self.aftermath }

  private func newRecord(of place: Int, at now: Tick) -> Record {
    Record(parts: entrances[place].parts.map { _ in PartRecord() }, changedAt: now)
  }

  private mutating func call(_ place: Int, with sender: inout RequestSender, in world: World) {
    let entrance = entrances[place]
    let isOver =
      !entrance.jobs.isEmpty
      && entrance.jobs.allSatisfy { world.object(.job, $0)?.hasCompleted ?? true }
    var answers = isOver ? [] : sender.answers(of: entrance)
    if world.isPlanted(.whatIfTrustsReadiness) { answers.removeAll { $0.failure == .refused } }
    let isFine = answers.allSatisfy { $0.percent == 100 }
    if isFine, records[place] == nil { return }
    var record = records[place] ?? newRecord(of: place, at: world.now)
    for (index, part) in entrance.parts.enumerated() {
      let answer = answers.first { $0.part == part.position }
      let percent = answer?.percent ?? 100
      let counts = percent < part.expectedPercent
      record.parts[index].none.holds = percent == 0
      record.parts[index].some.holds = counts
      record.parts[index].failingShare = counts ? Double(100 - percent) / 100 : 0
      if counts { record.parts[index].lastFailure = answer }
      if counts, entrance.isIndirect {
        // A proxy asks one upstream pod by chance, so a good answer between two failures ends nothing.
        let first = record.parts[index].firstFailureAt ?? world.now
        record.parts[index].firstFailureAt = first
        record.parts[index].some.extend(to: world.now - first)
      }
      if percent == 0 { record.parts[index].lastTotalFailure = answer }
    }
    record.nextCall = nextCall(after: record, isIndirect: entrance.isIndirect, at: world.now)
    let failing = answers.filter { $0.percent < 100 }
    // A load balancer's health check drops a dead node without a record.
    record.waitsForNews =
      !isFine && !entrance.isIndirect
      && failing.allSatisfy { $0.failure == .unreachable && !$0.passesLoadBalancer }
    records[place] = record
  }

  private func nextCall(after record: Record, isIndirect: Bool, at now: Tick) -> Tick? {
    let quiet = now - record.changedAt
    if record.isFailing { return now + max(min(quiet / 4, Self.longestPause), quiet / 10) }
    if isIndirect, quiet >= Self.aftermath, isAtRest(at: now) { return now + Self.pauseAtRest }
    return quiet < Self.routingDelay || isIndirect ? now + min(quiet, Self.longestPause) : nil
  }
}

extension [RequestWatch.Outage] {
  var worst: RequestWatch.Outage? { self.max { $1.isWorse(than: $0) } }
}

extension APIObject {
  /// For a Job.
  fileprivate var hasCompleted: Bool {
    json()["status"]?.items("conditions").contains {
      $0.string("type") == "Complete" && $0.string("status") == "True"
    } == true
  }
}
