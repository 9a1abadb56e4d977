import Basics
import ControllerRuntime
import KubeAPI
import Testing

@testable import Controllers

@Suite struct CronJobTests {
  private typealias Lab = CronJobLab

  private static let policies: [String] = ["Allow", "Forbid", "Replace"]
  private static let hour: Int = 60
  private static let week: Int = 7 * 24 * hour
  /// It was last due a minute before the lab starts.
  private static let hourly: String = "59 * * * *"

  /// Times are a day of January 2026, whose first is a Thursday, and a time of that day.
  @Test(arguments: [
    ("0 * * * *", "01T08:00", "01T08:40", "none", "01T09:00", false),
    ("0 * * * *", "01T08:00", "01T09:00", "01T09:00", "01T10:00", false),
    ("0 * * * *", "01T08:10", "01T14:05", "01T14:00", "01T15:00", false),
    ("* * * * *", "01T08:00", "01T09:40", "01T09:40", "01T09:41", false),
    ("* * * * *", "01T08:00", "01T09:41", "01T09:41", "01T09:42", true),
    ("15 7-17/5 * * 1-5", "01T12:15", "02T12:20", "02T12:15", "02T17:15", false),
    ("15 7-17/5 * * 1-5", "01T12:15", "05T12:20", "05T12:15", "05T17:15", false),
    // The first gap is an hour, and the last run was due more than two hours ago.
    ("0 8,9,10 * * 1-5", "01T08:00", "02T15:00", "none", "05T08:00", false),
    ("0 6 * * 4", "01T06:00", "20T00:00", "15T06:00", "22T06:00", false),
    ("@every 1h", "01T08:07", "08T08:00", "08T07:07", "08T08:07", true),
    ("0 0 30 2 *", "01T08:00", "02T08:00", "none", "none", false),
  ])
  func findsTheDueRunAndTheNext(
    schedule: String, last: String, now: String, due: String, next: String, warns: Bool
  ) throws {
    func time(_ text: String) -> Timestamp? { Timestamp(rfc3339: "2026-01-\(text):00Z") }
    let runs = try CronRuns(
      CronSchedule(schedule), after: #require(time(last)), now: #require(time(now)))
    #expect(runs.due == time(due))
    #expect(runs.next == time(next))
    #expect(runs.hasMissedTooMany == warns)
  }

  @Test(arguments: policies) func aRunStartsAtItsTime(policy: String) {
    var lab = Lab("2 * * * *")
    lab.set("spec.concurrencyPolicy", .string(policy))
    lab.run(to: 1)
    #expect(lab.jobs.isEmpty)
    #expect(lab.wait == .nextRun(schedule: "2 * * * *"))
    lab.run(to: 2)
    #expect(lab.cron.active.map(\.name) == [Lab.job(at: 2)])
    #expect(lab.cron.lastScheduleTime == Lab.time(2))
  }

  @Test(arguments: [
    ("Allow", 2, ["SuccessfulCreate"]), ("Forbid", 1, ["JobAlreadyActive"]),
    ("Replace", 1, ["SuccessfulDelete", "SuccessfulCreate"]),
  ])
  func thePolicyDecidesBesideAnActiveJob(policy: String, active: Int, events: [String]) {
    var lab = Lab(Self.hourly)
    lab.set("spec.concurrencyPolicy", .string(policy))
    lab.addLastRun(at: -Self.hour)
    lab.run()
    #expect(lab.events == events)
    #expect(lab.cron.active.count == active)
    #expect(lab.cluster.api.counts["update cronjobs", default: 0] <= 1)
  }

  @Test(arguments: policies) func aMissingJobHoldsNothingBack(policy: String) {
    var lab = Lab(Self.hourly)
    lab.set("spec.concurrencyPolicy", .string(policy))
    lab.addLastRun(at: -Self.hour)
    lab.cluster.delete(.job, "default", "last")
    lab.run()
    #expect(lab.events == ["MissingJob", "SuccessfulCreate"])
  }

  private static let deadlines: [(Int64?, [String])] = [
    (nil, ["SuccessfulCreate", "TooManyMissedTimes"]),
    (900_000, ["SuccessfulCreate", "TooManyMissedTimes"]),
    (.max, ["SuccessfulCreate", "TooManyMissedTimes"]),
    (9_000, ["SuccessfulCreate"]), (90, ["SuccessfulCreate"]), (30, []), (0, []),
  ]

  @Test(arguments: policies, deadlines)
  func aWeekOfMissedRunsIsCountedWithinTheDeadline(
    policy: String, row: (deadline: Int64?, events: [String])
  ) {
    var lab = Lab(Self.hourly)
    lab.set("spec.concurrencyPolicy", .string(policy))
    lab.set("spec.startingDeadlineSeconds", row.deadline.json)
    lab.addLastRun(at: -Self.week, outcome: "Complete")
    lab.run()
    #expect(lab.events.sorted() == ["SawCompletedJob"] + row.events)
    #expect(lab.jobs.contains(Lab.job(at: -1)) == !row.events.isEmpty)
  }

  /// An interval is counted from the start of the deadline's window, so it has to fit into it.
  @Test(arguments: [(30, 0), (300, 1)]) func anIntervalNeedsALongerDeadline(
    seconds: Int64, runs: Int
  ) {
    var lab = Lab("@every 3m")
    lab.set("spec.startingDeadlineSeconds", .integer(seconds))
    lab.run(to: 1)
    #expect(lab.jobs.count == runs)
  }

  @Test(arguments: [
    ("spec.suspend", JSONValue.bool(true), [String]()),
    ("spec.schedule", .string("often"), ["UnparseableSchedule"]),
    ("spec.schedule", .string("0 0 30 2 *"), ["InvalidSchedule"]),
    ("spec.timeZone", .string("Moon/Base"), ["UnknownTimeZone"]),
  ])
  func startsNothing(field: String, value: JSONValue, events: [String]) {
    var lab = Lab(Self.hourly)
    lab.set(field, value)
    lab.run()
    #expect(lab.jobs.isEmpty)
    #expect(lab.events == events)
  }

  // MARK: Edits

  @Test(arguments: [
    ("spec.schedule", "*/2 * * * *"), ("spec.schedule", "@every 6m"),
    ("spec.timeZone", "Europe/Berlin"),
  ])
  func aNewScheduleWaitsForItsNextTime(field: String, value: String) {
    var lab = Lab("*/2 1 * * *", created: -10)
    lab.run()
    lab.set(field, .string(value))
    lab.run(to: 1)
    #expect(lab.jobs.isEmpty)
    #expect(lab.wait == .nextRun(schedule: lab.cron.schedule))
    lab.run(to: 2)
    #expect(lab.jobs == [Lab.job(at: 2)])
  }

  @Test(arguments: [true, false]) func anEarlierSyncCatchesUpWithANewSchedule(byOldTimer: Bool) {
    var lab = Lab(byOldTimer ? "2 * * * *" : "30 * * * *")
    lab.run()
    lab.set("spec.schedule", .string(Self.hourly))
    lab.run(to: 1)
    #expect(lab.jobs.isEmpty)
    if !byOldTimer { lab.set("spec.failedJobsHistoryLimit", .integer(2)) }
    lab.run(to: 2)
    #expect(lab.jobs == [Lab.job(at: -1)])
  }

  @Test func anIdlePassSaysWhatItWaitsFor() {
    var lab = Lab("30 * * * *")
    var config = lab.cluster.manager.config
    config.recordsSightings = true
    lab.cluster.manager = ControllerManager(config)
    lab.cluster.manager.kindsInUse = [.cronJob, .job]
    lab.run()
    lab.set("spec.schedule", .string("40 * * * *"))
    lab.set("spec.suspend", .bool(true))
    lab.run(to: 1)
    let expected: [WaitReason] = [
      .nextRun(schedule: "30 * * * *"), .nextRun(schedule: "40 * * * *"), .suspended,
    ]
    let passes = lab.cluster.passes.filter { $0.controller == "cronjob-controller" }
    #expect(passes.map(\.wait) == expected.map(Pass.Wait.controller))
  }

  // MARK: Refusals

  @Test(arguments: [(APIRequest.Verb.get, "FailedGet"), (.delete, "FailedDelete")])
  func aJobThatCannotBeReplacedStaysAlone(verb: APIRequest.Verb, event: String) {
    var lab = Lab(Self.hourly)
    lab.set("spec.concurrencyPolicy", .string("Replace"))
    lab.addLastRun(at: -Self.hour)
    lab.refuse(verb)
    lab.run()
    #expect(lab.jobs == ["last"])
    #expect(lab.events == [event])
  }

  @Test(arguments: [("NamespaceTerminating", []), ("Other", ["FailedCreate"])])
  func aRefusedJobIsNoRun(cause: String, events: [String]) {
    var lab = Lab(Self.hourly)
    let refusal = APIStatus(
      code: 403, reason: .forbidden, message: "no",
      causes: [.init(reason: cause, message: "", field: "")])
    lab.refuse(.create, with: refusal)
    lab.run()
    #expect(lab.events == events)
    #expect(lab.cron.lastScheduleTime == nil)
  }

  @Test(arguments: [true, false]) func anExistingJobCountsOnlyIfItIsItsOwn(isOwned: Bool) {
    var lab = Lab(Self.hourly)
    lab.addJob(Lab.job(at: -1), isOwned: isOwned)
    lab.run()
    #expect(lab.cron.active.count == (isOwned ? 1 : 0))
    #expect(!lab.events.contains("SuccessfulCreate"))
  }

  // MARK: History

  @Test(arguments: [(4, "abcd"), (3, "abd"), (2, "ab"), (1, "a"), (0, "")])
  func historyIsPrunedByStartThenByName(limit: Int64, kept: String) {
    var lab = Lab(Self.hourly)
    lab.set("spec.successfulJobsHistoryLimit", .integer(limit))
    for (name, started) in [("a", nil), ("b", -10), ("c", -20), ("d", -20)] {
      lab.addJob(name, started: started, outcome: "Complete")
    }
    // A full quota must not prevent the deletions that would free it.
    lab.refuse(.create)
    lab.run()
    #expect(lab.jobs.joined() == kept)
    #expect(lab.cron.status["lastSuccessfulTime"] == Lab.time(-3).json)
  }
}
