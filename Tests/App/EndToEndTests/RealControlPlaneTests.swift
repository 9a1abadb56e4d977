import Foundation
import TestSupport
import Testing

/// Replays the recordings of a real control plane; see `Tests/Comparisons/masters`.
@Suite(.serialized, .enabled(if: Tool.find("python3") != nil, "needs python3"))
struct RealControlPlaneTests {
  @Test(.enabled(if: Repository.playsLongTests)) func theRecordingsAgree() async throws {
    guard Repository.isThorough else { return try await replay(sample()) }
    try await replay(["first", "second"])
    try await replay(["third"])
  }

  private func sample() throws -> [String] {
    let folder = Repository.path("Tests/Comparisons/masters/recordings")
    let files = try FileManager.default.contentsOfDirectory(atPath: folder).filter {
      $0.hasSuffix(".txt")
    }
    return Repository.sample.of(files.sorted(), count: 4).map { $0.replacing(".txt", with: "") }
  }

  private func replay(_ names: [String]) async throws {
    let script = URL(fileURLWithPath: Repository.path("Tests/Comparisons/masters/replay.py"))
    let outcome = try await Tool.run(
      script, names, environment: ["ORRERY": Repository.binary.path], timeout: 1800)
    #expect(outcome.exitCode == 0, "\(outcome.output)\(outcome.errors)")
  }
}
