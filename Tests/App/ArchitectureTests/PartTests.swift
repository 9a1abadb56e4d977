import Foundation
import TestSupport
import Testing

/// The parts in `.ci/parts.txt` together are every test, and the samples together are every case.
struct PartTests {
  private let patterns: [Substring]
  /// `TARGET.NAME`, for whatever a file with tests declares at its top level.
  private var suites: Set<String> = []

  init() throws {
    let table = try String(contentsOfFile: Repository.path(".ci/parts.txt"), encoding: .utf8)
    patterns = table.split(separator: "\n").filter { !$0.hasPrefix("#") }
      .flatMap { $0.split(separator: " ").dropFirst(2) }.flatMap { $0.split(separator: "|") }
    let declaration = /(?:struct|class|enum|extension|func) (\w+)/
    for path in try FileManager.default.subpathsOfDirectory(atPath: Repository.path("Tests"))
    where path.hasSuffix(".swift") {
      let lines = try String(contentsOfFile: Repository.path("Tests/" + path), encoding: .utf8).utf8
        .split(separator: 10)
      guard lines.contains(where: { $0.drop { $0 == 32 }.starts(with: "@Test".utf8) }) else {
        continue
      }
      let target = path.split(separator: "/")[1]
      suites.formUnion(
        lines.filter { $0.first != 32 }.compactMap { Substring($0).firstMatch(of: declaration) }.map
        { "\(target).\($0.1)" })
    }
  }

  private func withoutPart(_ patterns: [Substring]) throws -> [String] {
    let any = try Regex(patterns.joined(separator: "|"))
    return suites.filter { !$0.starts(with: any) }.sorted()
  }

  @Test func everySuiteBelongsToAPart() throws {
    #expect(try withoutPart(patterns) == [])
    #expect(
      try withoutPart(patterns.filter { $0 != "ArchitectureTests" }).contains(
        "ArchitectureTests.PartTests"))
    for pattern in patterns {
      #expect(try withoutPart([pattern]).count < suites.count, "no suite matches \(pattern)")
    }
  }

  @Test func commitsPlayDifferentSamplesThatTogetherAreWhole() {
    let cases = Array(0..<23)
    let samples = (1_000..<1_023).map(Sample.init(offset:))
    for played in [
      samples.map { $0.of(cases, takingEvery: 10) }, samples.map { $0.of(cases, takingEvery: 64) },
      samples.map { $0.of(cases, count: 2) },
    ] {
      #expect(played[0] != played[1] && played.allSatisfy { (1...3).contains($0.count) })
      #expect(Set(played.joined()) == Set(cases))
    }
  }
}
