import Basics
import KubeAPI
import Testing

struct CronScheduleTests {
  @Test(arguments: [
    ("*/15 9-17 * * mon-fri", "UTC", "2026-01-02T17:45:00Z", "2026-01-05T09:00:00Z"),
    ("0 0 13 * 5", "UTC", "2026-01-09T00:00:00Z", "2026-01-13T00:00:00Z"),
    ("5/20 * ? * *", "UTC", "2026-01-01T00:30:30Z", "2026-01-01T00:45:00Z"),
    ("0 0 29 FEB *", "UTC", "2026-01-01T00:00:00Z", "2028-02-29T00:00:00Z"),
    ("0 0 31 2 *", "UTC", "2026-01-01T00:00:00Z", "never"),
    ("@every 90s", "UTC", "2026-01-01T00:00:10Z", "2026-01-01T00:01:40Z"),
    ("@daily", "Asia/Kathmandu", "2026-01-01T00:00:00Z", "2026-01-02T00:00:00+05:45"),
    ("@daily", "Australia/Sydney", "2026-01-01T00:00:00Z", "2026-01-02T00:00:00+11:00"),
    // 02:30 does not exist on 29 March, and 01:30 comes twice on 1 November.
    ("30 2 * * *", "Europe/Berlin", "2026-03-28T12:00:00Z", "2026-03-30T02:30:00+02:00"),
    ("30 1 * * *", "America/New_York", "2026-11-01T05:30:00Z", "2026-11-01T01:30:00-05:00"),
  ])
  func findsTheNextRun(text: String, zone: String, after: String, expected: String) throws {
    let rule = try #require(TimeZoneRule.named(zone))
    let start = try #require(Timestamp(rfc3339: after))
    let next = try CronSchedule(text, in: rule).next(after: start)
    #expect((next.map(rule.text) ?? "never") == expected)
  }

  @Test func findsTheLastOfManyMissedRuns() throws {
    let end = try #require(Timestamp(rfc3339: "2040-01-01T12:00:00Z"))
    let missed = try CronSchedule("* 9 * * *").latest(after: .powerOn, upTo: end)
    #expect(missed?.rfc3339 == "2040-01-01T09:59:00Z")
  }

  @Test(arguments: [
    "* * * *", "*/0 * * * *", "5-1 * * * *", "* * 0 * *", "* * * * 7", "- * * * *", "/ * * * *",
    "*/-1 * * * *", "99999999999999999999 * * * *", "@often", "@every day",
  ])
  func refuses(text: String) {
    #expect(throws: CronSchedule.Problem.self) { try CronSchedule(text) }
  }
}
