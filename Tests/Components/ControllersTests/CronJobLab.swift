import Basics
import ControllerRuntime
import KubeAPI

@testable import Controllers

/// A controller manager that starts at midnight on a Thursday, and finds a CronJob with a past.
/// Times are in minutes after that midnight.
struct CronJobLab {
  var cluster: TestCluster = TestCluster()
  private let original: APIObject

  var cron: CronJob { CronJob(cluster.api.list(.cronJob).first ?? original) }
  var jobs: [String] { cluster.api.list(.job).map(\.key.name) }
  var wait: WaitReason? { cluster.manager.host.reasons(on: cron.reference).first?.reason }
  var events: [String] {
    cluster.api.all(Event.self).filter { $0.metadata.name.hasPrefix("report.") }.map(\.reason)
  }

  static func time(_ minute: Int) -> Timestamp { .powerOn + .minutes(minute) }
  static func job(at minute: Int) -> String { "report-\(29_453_760 + minute)" }

  init(_ schedule: String, created: Int = -2) {
    var metadata = ObjectMeta(name: "report", namespace: "default")
    metadata.uid = UID(high: 1, low: 0)
    metadata.creationTimestamp = Self.time(created)
    original = APIObject.make(.cronJob, metadata, JSONObject())
    cluster.manager.kindsInUse = [.cronJob, .job]
    set("spec.schedule", .string(schedule))
    set("spec.successfulJobsHistoryLimit", .integer(3))
    set("spec.failedJobsHistoryLimit", .integer(1))
    // The Job controller leaves these Jobs as they are.
    set("spec.jobTemplate.spec.managedBy", .string("example.com/nobody"))
  }

  mutating func set(_ path: String, _ value: JSONValue) {
    cluster.store(cron.object.withFields { $0[path: path] = value })
  }

  @discardableResult
  mutating func addJob(
    _ name: String, started: Int? = nil, outcome: String? = nil, isOwned: Bool = true
  ) -> APIObject {
    let owners: [OwnerReference] = isOwned ? [.controller(of: cron.object)] : []
    let uid = UID(high: 2, low: UInt64(jobs.count))
    let job = cron.job(named: name).withMetadata {
      $0.uid = uid
      $0.ownerReferences = owners
    }.withFields {
      $0[path: "status.startTime"] = started.map(Self.time).json
      if let outcome {
        $0[path: "status.conditions"] = [Condition(type: outcome, status: "True")].json
      }
      if outcome == "Complete" { $0[path: "status.completionTime"] = Self.time(-3).json }
    }
    cluster.store(job)
    return job
  }

  /// Adds the Job `last`, which the status lists as active.
  mutating func addLastRun(at minute: Int, outcome: String? = nil) {
    let job = addJob("last", started: minute, outcome: outcome)
    set("status.active", [TargetReference(job)].json)
    set("status.lastScheduleTime", Self.time(minute).json)
  }

  mutating func refuse(_ verb: APIRequest.Verb, with status: APIStatus = .badRequest("no")) {
    cluster.api.refusals += Array(repeating: (verb, .job, status), count: 100)
  }

  /// Runs until a few seconds after this minute has begun.
  mutating func run(to minute: Int = 0) {
    cluster.run((Self.time(minute) - cluster.wall) + .seconds(5))
  }
}
