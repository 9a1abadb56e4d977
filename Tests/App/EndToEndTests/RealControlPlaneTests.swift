import Foundation
import TestSupport
import Testing

/// Replays the recordings of a real control plane; see `Tests/Comparisons/masters`.
@Suite(.serialized, .enabled(if: Tool.find("python3") != nil, "needs python3"))
struct RealControlPlaneTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    .enabled(
      if: FileManager.default.fileExists(atPath: Repository.shared("oracle/masters")),
      "needs ../shared"))
  func theSharedRecordingsAgree() async throws {
    try await replay(
      Repository.isThorough ? ["first", "second"] : sample(in: Repository.shared("oracle/masters")))
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func theRepositorysRecordingsAgree() async throws {
    try await replay(
      Repository.isThorough
        ? ["third"] : sample(in: Repository.path("Tests/Comparisons/masters/recordings")))
  }

  private func sample(in folder: String) throws -> [String] {
    let files = try FileManager.default.contentsOfDirectory(atPath: folder).filter {
      $0.hasSuffix(".txt")
    }
    return Repository.sample.of(files.sorted(), count: 2).map { $0.replacing(".txt", with: "") }
  }

  private func replay(_ names: [String]) async throws {
    let script = URL(fileURLWithPath: Repository.path("Tests/Comparisons/masters/replay.py"))
    let outcome = try await Tool.run(
      script, names, environment: ["ORRERY": Repository.binary.path], timeout: 1800)
    #expect(outcome.exitCode == 0, "\(outcome.output)\(outcome.errors)")
  }
}
