import Foundation
import TestSupport
import Testing

struct KubectlComparisonTests {
  /// Other versions word some of their own messages differently.
  static func hasRecordedVersion() async throws -> Bool {
    guard let kubectl = Tool.find("kubectl") else { return false }
    return try await Tool.run(kubectl, ["version", "--client"]).output.contains("v1.34.")
  }

  /// Only the sections that depend least on how fast controllers react.
  @Test(.needs("python3"), .enabled("needs kubectl 1.34") { try await hasRecordedVersion() })
  func kubectlPrintsWhatARealClusterDoes() async throws {
    let tests = Repository.root.appendingPathComponent("Tests")
    let binary = Repository.binary.path
    let outcome = try await Tool.run(
      tests.appendingPathComponent("Comparisons/kubectl/compare.py"),
      [binary, "config", "pods", "access", "others"], timeout: 600)
    #expect(outcome.exitCode == 0, "\(outcome.output)\(outcome.errors)")
  }
}
