import Basics
import Inspection
import KubeAPI
import Manifests
import Scenarios

/// How one attempt at a drill ended. A file of them (`kind: DrillResults`) is a learner's progress.
public struct DrillResult: Sendable, Equatable {
  public enum Outcome: String, Sendable, CaseIterable {
    case solved
    case gaveUp = "gave up"
    case outOfTime = "out of time"
    /// The exam ended before the learner had solved it or given up.
    case unfinished
  }

  public let drill: String
  public let seed: UInt64
  public let isExam: Bool
  public internal(set) var outcome: Outcome
  /// Real time.
  public var seconds: Int = 0
  public var hints: Int = 0
  public var lostRequests: Int = 0
  /// The percentage of an unsolved task's checkpoints that held at its end.
  public var partialCredit: Int = 0

  /// In percent.
  public var credit: Int { outcome == .solved ? 100 : partialCredit }

  /// `solved in 2:05, 1 hint, 340 requests lost`
  public var summary: String {
    "\(outcome.rawValue) \(outcome == .solved ? "in" : "after") \(Self.clock(seconds)), "
      + "\(counted(hints, "hint")), \(counted(lostRequests, "request")) lost"
      + (partialCredit > 0 ? ", \(partialCredit)% credit" : "")
  }

  /// `12:05`
  public static func clock(_ seconds: Int) -> String {
    "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
  }
}

extension DrillResult {
  /// How every file of results starts.
  private static let header: String = "apiVersion: orrery/v1\nkind: DrillResults\n"

  public static func isFile(_ bytes: [UInt8]) -> Bool {
    TextDecoding.text(Array(bytes.prefix(400))).contains("kind: DrillResults")
  }

  public static func text(of results: [DrillResult]) -> String {
    results.reduce(header + "results:\(results.isEmpty ? " []" : "")\n") { text, result in
      text + "- {drill: \(result.drill.quotedYAML), seed: \(result.seed), "
        + "exam: \(result.isExam), outcome: \(result.outcome.rawValue), "
        + "seconds: \(result.seconds), hints: \(result.hints), lost: \(result.lostRequests)"
        + (result.partialCredit > 0 ? ", credit: \(result.partialCredit)}\n" : "}\n")
    }
  }

  public static func all(bytes: [UInt8], file: String) throws(ManifestProblem) -> [DrillResult] {
    let syntax: ScenarioSyntax = ScenarioSyntax(file: file)
    let tree: YAMLTree = try syntax.document(bytes, kind: "DrillResults")
    try syntax.check(tree, ["apiVersion", "kind", "results"])
    var results: [DrillResult] = []
    for item in try syntax.list(syntax.required("results", in: tree), of: "results", 0...100_000) {
      try syntax.check(
        item, ["drill", "seed", "exam", "outcome", "seconds", "hints", "lost", "credit"])
      func number(_ field: String) throws(ManifestProblem) -> Int {
        try syntax.integer(syntax.required(field, in: item), 0...1_000_000_000_000)
      }
      results.append(
        DrillResult(
          drill: try syntax.text(syntax.required("drill", in: item)),
          seed: try syntax.seed(syntax.required("seed", in: item)),
          isExam: try syntax.bool(syntax.required("exam", in: item)),
          outcome: try syntax.choice(syntax.required("outcome", in: item)),
          seconds: try number("seconds"), hints: try number("hints"),
          lostRequests: try number("lost"),
          partialCredit: item["credit"] == nil ? 0 : min(try number("credit"), 100)))
    }
    return results
  }
}

extension [DrillResult] {
  /// The solution with the fewest hints and then the least time, or else the latest attempt.
  public func best(of drill: String) -> DrillResult? {
    let own: [DrillResult] = filter { $0.drill == drill }
    return own.filter { $0.outcome == .solved }
      .min { ($0.hints, $0.seconds) < ($1.hints, $1.seconds) } ?? own.last
  }
}
