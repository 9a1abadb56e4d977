/// How often a kubelet reports an unchanged status. Unless its file says so, that is as often as the
/// file has it compute the status. The flag `--node-status-update-frequency` has no such effect.
package enum ReportFrequency {
  private static let update: String = "node-status-update-frequency"
  private static let report: String = "node-status-report-frequency"
  private static let usual: String = "5m"

  /// The settings of the file and of the command line, with the report frequency that they imply.
  package static func completing(
    file: [ClusterSpec.ComponentFlag], commandLine: [ClusterSpec.ComponentFlag] = []
  ) -> [ClusterSpec.ComponentFlag] {
    let all = file + commandLine
    let isUpdateGiven = all.contains { $0.name == update }
    let isReportGiven = all.contains { $0.name == report }
    guard isUpdateGiven, !isReportGiven else { return all }
    let value: String = file.last(where: { $0.name == update })?.value ?? usual
    return all + [ClusterSpec.ComponentFlag(component: "kubelet", name: report, value: value)]
  }
}
