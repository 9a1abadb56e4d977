import Basics
import Branching
import Engine
import Scenarios
import Testing

@testable import Session

struct JournalTests {
  /// Six faults, of which every second one is undone, and the journal after each.
  private static func play() throws -> (timeline: Timeline, journal: Journal) {
    var timeline = Timeline(.poweredOn(ClusterSpec(masters: 1, workers: 6)))
    var journal = Journal()
    for number in 1...6 {
      timeline.advance(to: timeline.now + .milliseconds(10))
      try timeline.apply(.fail(Fault(.host("worker-\(number)"))))
      journal.catchUp(with: timeline)
      guard number.isMultiple(of: 2) else { continue }
      timeline.rewind(toBeforeInput: timeline.seen - 1)
      timeline.undoFuture(named: "\(number)")
    }
    journal.catchUp(with: timeline)
    return (timeline, journal)
  }

  private static func names(in journal: Journal, of id: BranchID) throws -> [String] {
    let text = try #require(journal.recording(of: id))
    return try ScenarioReader.read(bytes: text, file: "journal").steps
      .compactMap(\.recordedInput?.actionName)
  }

  @Test func eachBranchReadsBackAndEachInputIsStoredOnce() throws {
    let (timeline, journal) = try Self.play()
    for log in timeline.branchLogs {
      #expect(
        try Self.names(in: Journal(journal.bytes), of: log.id) == log.inputs.map(\.input.actionName)
      )
    }
    #expect(journal.bytes.ranges(of: "  - fault".utf8).count == 6)
  }

  @Test func aCutAtAnyByteLosesOnlyTheInputThatItHits() throws {
    let bytes = try Self.play().journal.bytes
    let start = try #require(bytes.firstRange(of: "  - fault".utf8)).lowerBound
    for length in start...bytes.count {
      let journal = Journal(Array(bytes[..<length]))
      let found = Set(try journal.branches.flatMap { try Self.names(in: journal, of: $0.id) })
      let begun = bytes[..<length].ranges(of: "  - ".utf8).count
      #expect((begun - 1...begun).contains(found.count), "cut at \(length)")
    }
  }
}
