import Basics
import Inspection
import KubeAPI
import TestSupport
import Testing

@testable import Screens

/// Every mark that a story can bring is a row of these tables.
struct MarkTableTests {
  private static let statuses: [PodFacts.Stored: PodSummary.Status] = [
    .unscheduled: .pending, .starting: .containerCreating, .ready: .running, .notReady: .running,
    .crashed: .crashLoopBackOff, .failing: .imagePullBackOff, .completed: .completed,
    .terminating: .terminating, .absent: .other("deleted"),
  ]

  private static func canOccur(_ stored: PodFacts.Stored, _ real: PodFacts.Real) -> Bool {
    switch stored {
    case .unscheduled: real == .unheard
    // The last of these is known only to a node's rules.
    case .absent: [.running, .stopping, .notRunning].contains(real)
    default: true
    }
  }

  private static func line(_ cells: [Any]) -> String {
    let texts = cells.map { "\($0)" }
    return texts.dropLast().map { $0 + String(repeating: " ", count: max(16 - $0.count, 1)) }
      .joined() + texts[texts.count - 1] + "\n"
  }

  private static func words(_ forms: [String]) -> String {
    forms.isEmpty ? "-" : forms.unique.joined(separator: " | ")
  }

  @Test func eachPodHasItsRow() throws {
    var table = Self.line(["STORED", "REAL", "MARK", "COLOUR", "IN A LOOP", "IN A ROUTE", "WORDS"])
    for stored in PodFacts.Stored.allCases {
      for real in PodFacts.Real.allCases where Self.canOccur(stored, real) {
        let facts = PodFacts(
          stored: stored, status: try #require(Self.statuses[stored]), real: real)
        let look = PodMark(facts)
        let square = try #require(LoopGrid.Cell.has(facts).mark(in: .replicas))
        let route = try #require(LoopGrid.Cell.has(facts).mark(in: .proxy))
        table += Self.line([
          stored, real, look.mark, look.role, square, route, Self.words(look.words),
        ])
        #expect((look.mark == .stopping) == (real == .stopping), "only a signal stops a pod")
        #expect((look.mark == .ready) == facts.isWorking)
      }
    }
    Golden.expect(table, in: "Tests/Terminal/ScreensTests/Data/pod-marks.txt")
  }

  @Test func eachNodeHasItsRow() {
    var table = Self.line(["STORED", "REAL", "BADGE", "COLOUR", "WORDS"])
    for stored in NodeFacts.Stored.allCases {
      for real in NodeFacts.Real.allCases {
        let look = NodeMark(NodeFacts(stored: stored, real: real))
        table += Self.line([
          stored, real, look.badge.first ?? "-", look.role, Self.words(look.words),
        ])
      }
    }
    Golden.expect(table, in: "Tests/Terminal/ScreensTests/Data/node-marks.txt")
  }

  @Test func aPodThatIsCutOffIsRedInEveryLoop() {
    let facts = PodFacts(stored: .ready, status: .running, real: .running, isCutOff: true)
    #expect(Loop.allCases.allSatisfy { LoopGrid.Cell.has(facts).mark(in: $0) == .keptDead })
    #expect(PodMark(facts).mark == .ready)
  }
}
