import Basics
import MVCC
import Raft
import Testing

@testable import Etcd

/// The state recovered from the WAL after a restart, however much of the last write reached the
/// disk.
@Suite struct WALTests {
  private func entry(_ index: UInt64, term: UInt64 = 1) -> WALRecord {
    .entry(Entry(term: term, index: index, data: .bytes([UInt8(term)])))
  }

  private func hard(_ term: UInt64, _ commit: UInt64) -> WALRecord {
    .hardState(HardState(term: term, vote: 0, commit: commit))
  }

  private func snapshot(_ index: UInt64, installed: Bool) -> WALRecord {
    let confState = ConfState(voters: [1, 2, 3])
    return .snapshot(Snapshot(index: index, term: 1, confState: confState), installed: installed)
  }

  private func check(
    _ records: [WALRecord], snapshot: UInt64 = 0, entries: String, commit: UInt64,
    at location: SourceLocation = #_sourceLocation
  ) {
    let log = RecoveredLog(records)
    let text = log.entries.map { "\($0.index).\($0.term)" }.joined(separator: " ")
    #expect(log.snapshot.index == snapshot, sourceLocation: location)
    #expect(text == entries, sourceLocation: location)
    #expect(log.hardState.commit == commit, sourceLocation: location)
  }

  @Test func laterEntriesReplaceEarlierOnes() {
    check([entry(1), entry(2), entry(3), hard(1, 1)], entries: "1.1 2.1 3.1", commit: 1)
    check([entry(1), entry(2), entry(3), entry(2, term: 2)], entries: "1.1 2.2", commit: 0)
  }

  @Test func ofATornWriteTheEntriesThatCameThroughStand() {
    // The write's hard state was lost, or refers to entries that were lost.
    check([entry(1), hard(1, 1), entry(2)], entries: "1.1 2.1", commit: 1)
    check([entry(1), hard(1, 4)], entries: "1.1", commit: 1)
  }

  @Test func aMembersOwnSnapshotLeavesWhatFollowsIt() {
    check(
      [entry(1), entry(2), entry(3), entry(4), hard(1, 3), snapshot(3, installed: false)],
      snapshot: 3, entries: "4.1", commit: 3)
    // Without its hard state the snapshot may be ahead of what is known to be committed.
    check(
      [entry(1), entry(2), entry(3), hard(1, 2), snapshot(3, installed: false)],
      entries: "1.1 2.1 3.1", commit: 2)
  }

  @Test func anInstalledSnapshotReplacesTheLog() {
    let before = [entry(1), entry(2), entry(3, term: 1), hard(1, 1)]
    check(
      before + [snapshot(9, installed: true), hard(2, 9), entry(10, term: 2)],
      snapshot: 9, entries: "10.2", commit: 9)
    check(before + [snapshot(9, installed: true)], entries: "1.1 2.1 3.1", commit: 1)
    // The log went on beyond the snapshot's index, and conflicted with it.
    check(
      [entry(1), entry(2), entry(3), snapshot(2, installed: true), hard(2, 2)],
      snapshot: 2, entries: "", commit: 2)
  }

  @Test func aWriteEndsWithItsHardStateInShortWhereThatSaysAll() {
    let before = HardState(term: 2, vote: 3, commit: 4)
    func end(_ entries: ClosedRange<UInt64>, _ state: HardState, _ before: HardState?) -> Int {
      var records = entries.map { entry($0, term: 2) }
      records.end(with: state, before: before)
      let log = RecoveredLog([.hardState(HardState(term: 2, vote: 3, commit: 0))] + records)
      // Recovery caps the commit index at the last entry in the log.
      let commit = min(state.commit, entries.upperBound)
      #expect(log.hardState == HardState(term: state.term, vote: state.vote, commit: commit))
      #expect(log.entries.map(\.index) == Array(entries))
      return records.count
    }
    #expect(end(5...7, HardState(term: 2, vote: 3, commit: 5), before) == 3)
    #expect(end(5...7, HardState(term: 2, vote: 3, commit: 7), before) == 3)
    // A separate hard state record is needed for a new vote, a new term, a commit index beyond the
    // last entry, or no previous state.
    #expect(end(5...7, HardState(term: 2, vote: 1, commit: 5), before) == 4)
    #expect(end(5...7, HardState(term: 3, vote: 3, commit: 5), before) == 4)
    #expect(end(5...7, HardState(term: 2, vote: 3, commit: 8), before) == 4)
    #expect(end(5...7, HardState(term: 2, vote: 3, commit: 5), nil) == 4)
  }

  @Test func recordsAreReleasedOnlyBehindWhatTheSnapshotCovers() {
    var marks = WALMarks(nextRecord: 0, lastIndex: 0)
    for batch in 0..<5 {
      marks.wrote((1...1024).map { entry(UInt64(batch * 1024 + $0)) })
    }
    #expect(marks.nextRecord == 5120)
    var early = marks
    #expect(early.release(snapshot: 1000, record: 5120) == nil)
    #expect(marks.release(snapshot: 3000, record: 5120) == 2048)
    #expect(marks.release(snapshot: 5120, record: 5120) == 5120)
    #expect(marks.release(snapshot: 5120, record: 5120) == 5120)
  }

  /// Messages are split by entry size, so an entry must have the same size whether a member holds
  /// the request or the revision that it created.
  @Test func aPutCountsTheSameByWhatItWrote() throws {
    var store = Store()
    var last: Int64 = 0
    for value in ["", "some text", String(repeating: "x", count: 3000)] {
      let txn = TxnRequest(
        compare: [Compare(key: "/registry/a", .equal, .mod(last))],
        success: [.put(PutRequest(key: "/registry/a", value: Blob(value)))],
        failure: [.range(RangeRequest(key: "/registry/a"))])
      let request = InternalRequest(id: 1, .txn(txn))
      guard case .guardedPut = request.content else {
        Issue.record("not taken for a put")
        return
      }
      last = try store.txn(txn).revision
      #expect(store.get("/registry/a")?.byteCount == request.byteCount)
    }
  }

  @Test func requestsEncodeToBytesThatTellThemApart() {
    let put = PutRequest(key: "k", value: Blob("v"))
    var leased = put
    leased.lease = 1
    let operations: [InternalRequest.Operation] = [
      .put(put), .put(leased), .deleteRange(DeleteRangeRequest(key: "k")),
      .txn(TxnRequest(success: [.put(put)])), .txn(TxnRequest(failure: [.put(put)])),
      .compact(revision: 1), .leaseGrant(id: 1, ttl: 2), .leaseRevoke(id: 1),
      .alarm(Alarm(memberID: 1, kind: .noSpace), isRaised: true),
      .alarm(Alarm(memberID: 1, kind: .noSpace), isRaised: false),
    ]
    let encodings = operations.map { InternalRequest(id: 7, $0).encoded() }
    #expect(Set(encodings).count == operations.count)
    #expect(InternalRequest(id: 7, .put(put)).encoded() == encodings[0])
    #expect(InternalRequest(id: 8, .put(put)).encoded() != encodings[0])
  }
}
