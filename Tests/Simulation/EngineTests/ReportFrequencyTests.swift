import Engine
import Testing

struct ReportFrequencyTests {
  private func frequency(file: [String], commandLine: [String] = []) -> String? {
    func flags(_ settings: [String]) -> [ClusterSpec.ComponentFlag] {
      settings.compactMap { ClusterSpec.ComponentFlag("kubelet.node-status-" + $0) }
    }
    let all = ReportFrequency.completing(file: flags(file), commandLine: flags(commandLine))
    return all.last(where: { $0.name == "node-status-report-frequency" })?.value
  }

  @Test func onlyTheFilesUpdateFrequencySetsIt() {
    #expect(frequency(file: []) == nil)
    #expect(frequency(file: ["update-frequency=4s"]) == "4s")
    #expect(frequency(file: ["update-frequency=4s", "report-frequency=1m"]) == "1m")
    #expect(frequency(file: [], commandLine: ["update-frequency=4s"]) == "5m")
  }
}
