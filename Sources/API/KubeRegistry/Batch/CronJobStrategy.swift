import KubeAPI

struct CronJobStrategy: WorkloadStrategy {
  func check(_ object: APIObject, old: APIObject?, _ validator: inout Validator) {
    let cron: CronJob = CronJob(object)
    checkSchedule(cron.schedule, &validator)
    validator.nonNegative("spec", cron.spec, fields: "startingDeadlineSeconds")
    if let zone: String = cron.timeZone, TimeZoneRule.named(zone) == nil {
      validator.invalid(
        "spec.timeZone", zone.json,
        zone.isEmpty ? "timeZone must be nil or non-empty string" : "unknown time zone \(zone)")
    }
    validator.choice("spec", cron.spec, "concurrencyPolicy", of: ["Allow", "Forbid", "Replace"])
    let path: ValidationPath = validator.root + "spec.jobTemplate.spec"
    let job: JSONValue = cron.spec.field("jobTemplate", "spec")
    validator.jobSpec(path, job, cron.template)
    if let selector: JSONValue = job["selector"] {
      validator.invalid(path + ".selector", selector, "`selector` will be auto-generated")
    }
    if job.isTrue("manualSelector") {
      validator.notSupported(path + ".manualSelector", .bool(true), ["nil", "false"])
    }
    validator.nonNegative(
      "spec", cron.spec, fields: "successfulJobsHistoryLimit", "failedJobsHistoryLimit")
    // A Job's name adds up to 11 characters, and must fit in a label.
    if cron.key.name.utf8.count > 52 {
      validator.invalid("metadata.name", cron.key.name.json, "must be no more than 52 characters")
    }
  }

  private func checkSchedule(_ text: String, _ validator: inout Validator) {
    if text.isEmpty { return validator.required("spec.schedule") }
    if text.hasPrefix("TZ=") || text.hasPrefix("CRON_TZ=") {
      return validator.invalid(
        "spec.schedule", text.json,
        "cannot use TZ or CRON_TZ in schedule, use timeZone field instead")
    }
    do {
      _ = try CronSchedule(text)
    } catch {
      validator.invalid("spec.schedule", text.json, error.message)
    }
  }
}
