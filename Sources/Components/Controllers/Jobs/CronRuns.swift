import Basics
import KubeAPI

/// Where a CronJob stands in its schedule (`mostRecentScheduleTime`).
struct CronRuns {
  private static let mostMissed: Int = 100

  /// The latest time that has come. Earlier ones are never run.
  private(set) var due: Timestamp?
  private(set) var hasMissedTooMany: Bool = false
  /// Nil for a date that never comes.
  private(set) var next: Timestamp?

  init(_ schedule: CronSchedule, after start: Timestamp, now: Timestamp) {
    next = schedule.next(after: start)
    guard let first = next, first <= now else { return }
    due = first
    next = schedule.next(after: first)
    guard let second = next, second <= now else { return }
    // The real controller takes the first gap for the period, and looks back less than two periods.
    // So it can overlook the missed runs of an uneven schedule.
    let period = second - first
    let missed = Int((now - first).microseconds / period.microseconds) + 1
    due = schedule.latest(after: first + period * (missed - 2), upTo: now)
    hasMissedTooMany = missed > Self.mostMissed
    next = schedule.next(after: due ?? now)
  }
}

extension CronJob {
  /// Nil if the name is unknown.
  var zone: TimeZoneRule? {
    guard let timeZone else { return .utc }
    return TimeZoneRule.named(timeZone)
  }

  var startingDeadlineSeconds: Int64? { spec["startingDeadlineSeconds"]?.integerValue }

  /// Its runs since the last one that started, leaving out those older than `seconds`.
  func runs(of schedule: CronSchedule, at now: Timestamp, within seconds: Int64? = nil) -> CronRuns
  {
    let created = metadata.creationTimestamp ?? now
    var start = lastScheduleTime ?? created
    if let seconds { start = max(start, now + .seconds(Int(seconds)) * -1) }
    return CronRuns(schedule, after: start, now: now)
  }
}
