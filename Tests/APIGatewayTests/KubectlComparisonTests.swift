#if Doors
  import Foundation
  import Testing

  struct KubectlComparisonTests {
    /// Only the sections that depend least on how fast controllers react.
    @Test(.needs("kubectl", "python3")) func kubectlPrintsWhatARealClusterDoes() async throws {
      let tests = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent()
      let binary = Bundle.main.bundleURL.appendingPathComponent("orrery").path
      let outcome = try await Tool.run(
        tests.appendingPathComponent("Comparisons/kubectl/compare.py"),
        [binary, "config", "pods", "access", "others"], patience: 600)
      #expect(outcome.exitCode == 0, "\(outcome.output)\(outcome.errors)")
    }
  }
#endif
