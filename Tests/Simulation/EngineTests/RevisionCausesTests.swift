import Basics
import Testing

@testable import Engine

/// Maps revisions to the writes that caused them, while writes are recorded out of order and old
/// ones are dropped.
@Suite struct RevisionCausesTests {
  private func record(_ revision: Int64) -> TraceID { TraceID(UInt64(revision) + 1000) }

  @Test func knowsTheNewestWhateverTheirOrder() {
    var causes = RevisionCauses(capacity: 400)
    // Insert out-of-order pairs and leave gaps, since not every revision has a recorded write.
    for revision in stride(from: Int64(2), to: 4000, by: 3) {
      causes.insert(record(revision + 1), revision: revision + 1)
      causes.insert(record(revision), revision: revision)
    }
    for revision in Int64(3600)..<3990 {
      #expect(causes[revision] == (revision % 3 == 1 ? nil : record(revision)))
    }
    #expect(causes[2] == nil && causes[3100] == nil && causes[5000] == nil)
    #expect(causes.first > 3400)
  }

  @Test func forgetsWhatARestoreTookBack() {
    var causes = RevisionCauses(capacity: 400)
    for revision in Int64(2)...100 { causes.insert(record(revision), revision: revision) }
    causes.forget(after: 60)
    #expect(causes[60] == record(60) && causes[61] == nil)
    causes.insert(.none, revision: 61)
    causes.insert(record(7), revision: 62)
    #expect(causes[61] == nil && causes[62] == record(7) && causes[60] == record(60))
    // etcdutl's `--bump-revision` raises the revision by a billion.
    causes.insert(record(8), revision: 1_000_000_062)
    #expect(causes[1_000_000_062] == record(8) && causes[60] == record(60))
  }

  @Test func aLateAnswerFromBeforeARestoreStopsNothing() {
    var causes = RevisionCauses(capacity: 400)
    for revision in Int64(5000)...6000 { causes.insert(record(revision), revision: revision) }
    causes.forget(after: 1000)
    causes.insert(record(9), revision: 6001)
    for revision in Int64(1001)...1100 { causes.insert(record(revision), revision: revision) }
    #expect(causes[1001] == record(1001) && causes[1100] == record(1100))
  }

  @Test func theFirstToComeMayHaveOvertakenOthers() {
    var causes = RevisionCauses(capacity: 400)
    causes.insert(record(1000), revision: 1000)
    causes.insert(record(990), revision: 990)
    #expect(causes[990] == record(990) && causes[1000] == record(1000))
    causes.forget(after: 1)
    #expect(causes[990] == nil)
  }
}
