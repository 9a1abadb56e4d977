import KubeAPI
import Screens
import TerminalCore

extension DetailLines {
  /// The details of a StatefulSet, DaemonSet, ReplicationController, Job or CronJob.
  static func workloadLines(_ workload: Workload) -> [SheetLine] {
    var lines: [SheetLine] = []
    if let progress: Workload.Progress = workload.progress {
      let outdated: String = progress.outdated > 0 ? ", \(progress.outdated) to update" : ""
      lines = [
        .field(
          "Pods",
          "\(progress.desired) desired, \(progress.current) current, \(progress.ready) ready"
            + outdated, progress.isComplete ? .ok : .warn),
        .field("Selector", workload.selector?.text ?? "none"),
      ]
    } else if let job: Job = workload.object.view() {
      let state: String =
        job.outcome.map { "\($0.type): \($0.message)" }
        ?? (job.isSuspended ? "Suspended" : "Running")
      lines = [
        .field("Status", state, job.outcome?.type == "Failed" ? .error : .text),
        .field(
          "Pods",
          "\(job.active) active, \(job.succeeded) of \(job.completions ?? 1) succeeded, "
            + "\(job.failed) failed"),
      ]
    } else if let cron: CronJob = workload.object.view() {
      let suspended: String = cron.spec.isTrue("suspend") ? ", suspended" : ""
      lines = [
        .field("Schedule", "\(cron.schedule) (\(cron.timeZone ?? "UTC"))\(suspended)"),
        .field("Jobs", "\(cron.active.count) active"),
      ]
    }
    return lines + containerLines(workload.template.spec)
  }
}
