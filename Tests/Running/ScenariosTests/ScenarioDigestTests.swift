import Engine
import Foundation
import Scenarios
import Synchronization
import TestSupport
import Testing

/// None of the project's scenarios can end in another world without a new engine revision.
struct ScenarioDigestTests {
  private static let quickScenarios: [String] = [
    "Kubeadm/master-registers-again.yaml", "Requests/own-connections.yaml",
  ]

  /// The examples, and the scenarios beside these tests. A recording has a digest of its own.
  private static let scenarios: [String] = [
    "Sources/Examples", "Tests/Running/ScenariosTests/Data",
  ].flatMap { folder in
    let names = FileManager.default.subpaths(atPath: Repository.path(folder)) ?? []
    return names.sorted().filter { name in
      guard name.hasSuffix(".yaml"), !name.hasPrefix("Recordings/") else { return false }
      let text = try? String(contentsOfFile: DataFile.path(name), encoding: .utf8)
      return text?.contains("\nkind: Scenario\n") == true
    }
  }

  private static let file: Mutex<String> = Mutex(DataFile.path("digests.txt"))

  private func check(_ scenario: String) throws {
    var runner = ScenarioRunner(try ScenarioReader.read(path: DataFile.path(scenario)))
    try runner.run()
    let digest = runner.world.digest().hexadecimal
    let table = try Self.file.withLock { path in
      var table = DigestTable((try? String(contentsOfFile: path, encoding: .utf8)) ?? "")
      if ProcessInfo.processInfo.environment["RECORD"] == "1" {
        table.record(digest, of: scenario, revision: Recording.engineRevision)
        try table.text.write(toFile: path, atomically: true, encoding: .utf8)
      }
      return table
    }
    let problem = table.problem(with: digest, of: scenario, revision: Recording.engineRevision)
    #expect(problem == nil)
  }

  @Test(arguments: quickScenarios)
  func aShortScenarioKeepsItsDigest(_ scenario: String) throws { try check(scenario) }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: scenarios.filter { !quickScenarios.contains($0) })
  func everyOtherScenarioKeepsItsDigest(_ scenario: String) throws { try check(scenario) }

  @Test func theScenariosAreFound() {
    #expect(Set(Self.scenarios).isSuperset(of: Self.quickScenarios + ["lose-a-worker.yaml"]))
  }

  @Test func onlyANewRevisionReplacesADigest() {
    var table = DigestTable("revision 1\naa first.yaml\n")
    table.record("bb", of: "first.yaml", revision: 1)
    table.record("cc", of: "second.yaml", revision: 1)
    #expect(table.text == "revision 1\naa first.yaml\ncc second.yaml\n")
    #expect(table.problem(with: "aa", of: "first.yaml", revision: 1) == nil)
    #expect(table.problem(with: "bb", of: "first.yaml", revision: 1) != nil)
    #expect(table.problem(with: "aa", of: "third.yaml", revision: 1) != nil)
    #expect(table.problem(with: "aa", of: "first.yaml", revision: 2) != nil)
    table.record("bb", of: "first.yaml", revision: 2)
    #expect(table.text == "revision 2\nbb first.yaml\n")
  }
}

/// The file `digests.txt`: an engine revision, and the digest at the end of each scenario.
private struct DigestTable {
  private var revision: Int?
  private var digests: [String: String] = [:]

  init(_ text: String) {
    for line in text.split(separator: "\n") {
      guard let match = line.wholeMatch(of: /(\S+) (\S+)/) else { continue }
      if match.1 == "revision" {
        revision = Int(match.2)
      } else {
        digests[String(match.2)] = String(match.1)
      }
    }
  }

  var text: String {
    let lines = digests.sorted { $0.key < $1.key }.map { "\($0.value) \($0.key)\n" }
    return "revision \(revision ?? 0)\n" + lines.joined()
  }

  /// Keeps a digest that this revision has already.
  mutating func record(_ digest: String, of scenario: String, revision: Int) {
    if revision != self.revision { digests = [:] }
    self.revision = revision
    if digests[scenario] == nil { digests[scenario] = digest }
  }

  func problem(with digest: String, of scenario: String, revision: Int) -> String? {
    guard revision == self.revision, let recorded = digests[scenario] else {
      return "\(scenario) has no digest for revision \(revision); RECORD=1 adds it"
    }
    guard digest != recorded else { return nil }
    return """
      \(scenario) ends in \(digest), and not in \(recorded). If the engine changed, raise \
      Recording.engineRevision, or delete digests.txt if revision \(revision) is not released yet. \
      If only the scenario changed, delete its line. Then use RECORD=1.
      """
  }
}
