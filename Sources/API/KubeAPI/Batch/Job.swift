import Basics

/// Runs pods until enough of them have succeeded.
package struct Job: WorkloadView {
  package static var kind: ResourceKind { .job }

  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var parallelism: Int32 { spec.field("parallelism") }
  /// Nil for a work queue, which is done when any pod has succeeded and all have stopped.
  package var completions: Int32? { spec.field("completions") }
  package var backoffLimit: Int32 { spec.field("backoffLimit") }
  package var backoffLimitPerIndex: Int32? { spec.field("backoffLimitPerIndex") }
  package var isIndexed: Bool { spec.string("completionMode") == "Indexed" }
  package var isSuspended: Bool { spec.isTrue("suspend") }
  package var isManagedElsewhere: Bool {
    !["", "kubernetes.io/job-controller"].contains(spec.string("managedBy"))
  }

  package var active: Int32 { status.field("active") }
  package var ready: Int32 { status.field("ready") }
  package var succeeded: Int32 { status.field("succeeded") }
  package var failed: Int32 { status.field("failed") }
  package var startTime: Timestamp? { status.field("startTime") }
  package var completionTime: Timestamp? { status.field("completionTime") }
  package var conditions: [Condition] { status.field("conditions") }

  /// The condition Complete or Failed, once the Job has finished.
  package var outcome: Condition? {
    conditions.first { ($0.type == "Complete" || $0.type == "Failed") && $0.status == "True" }
  }

  /// Whether the built-in controller should be running pods for it.
  package var isInProgress: Bool {
    !isSuspended && !isManagedElsewhere && parallelism > 0 && metadata.deletionTimestamp == nil
      && outcome == nil
  }
}

/// Creates Jobs on a schedule.
package struct CronJob: WorkloadView {
  package static var kind: ResourceKind { .cronJob }

  package let object: APIObject
  package init(_ object: APIObject) { self.object = object }

  package var schedule: String { spec.string("schedule") }
  package var timeZone: String? { spec.field("timeZone") }
  package var active: [TargetReference] { status.field("active") }
  package var lastScheduleTime: Timestamp? { status.field("lastScheduleTime") }

  /// A Job from the template, without an owner.
  package func job(named name: String) -> APIObject {
    var metadata: ObjectMeta = ObjectMeta(name: name, namespace: key.namespace)
    metadata.labels = spec.field("jobTemplate", "metadata", "labels")
    metadata.annotations = spec.field("jobTemplate", "metadata", "annotations")
    return APIObject.make(.job, metadata, JSONObject([("spec", spec.field("jobTemplate", "spec"))]))
  }
}
