import Basics
import Branching
import Engine
import FileAccess
import Foundation
import SessionSupport
import TestSupport
import Testing

@testable import Session

/// Whatever happens to a journal, resuming gives the same cluster or says what is missing.
struct DamagedJournalTests {
  enum Damage: CaseIterable {
    case cut, zeroed, repeated, dropped

    func apply(to bytes: inout [UInt8], in range: Range<Int>) {
      switch self {
      case .cut: bytes.removeSubrange(range.lowerBound...)
      case .zeroed: bytes.replaceSubrange(range, with: repeatElement(0, count: range.count))
      case .repeated: bytes.insert(contentsOf: Array(bytes[range]), at: range.upperBound)
      case .dropped: bytes.removeSubrange(range)
      }
    }
  }

  private let bench: Workbench
  private let state: PrivateFolder
  private let journal: [UInt8]

  /// Eight ConfigMaps, of which the third and the sixth are undone.
  init() throws {
    var bench = try Workbench()
    state = PrivateFolder(bench.path("../saved"))
    var files = SessionFiles()
    files.run = RunPart(in: state)
    for number in 1...8 {
      bench.run("create configmap c\(number)")
      if number.isMultiple(of: 3) { bench.session.play(.undo) }
      _ = files.update(bench.session)
    }
    #expect(files.finish(bench.session).error == nil)
    self.bench = bench
    journal = try InputFile.read(Self.journalPath(in: state))
  }

  private static func journalPath(in state: PrivateFolder) throws -> String {
    try Paths.join(#require(SavedRun.all(in: state).first).root.path, Journal.file)
  }

  /// Resumes a copy of the run, and works on in it. Returns what the user is told.
  private func resume(with damaged: [UInt8]) throws -> (notices: [String], digest: Digest?) {
    let copy = PrivateFolder(bench.path("../copy"))
    try FileManager.default.copyItem(atPath: state.path, toPath: copy.path)
    defer { copy.remove() }
    let path = try Self.journalPath(in: copy)
    try Data(damaged).write(to: URL(fileURLWithPath: path))
    defer { #expect((try? InputFile.read(path))?.starts(with: damaged) == true, "bytes are lost") }
    let run = try #require(SavedRun.all(in: copy).first)
    let work: EarlierWork
    do { work = try EarlierWork(run) } catch { return (["\(error)"], nil) }
    var options = ClusterSession.Options()
    options.isPaused = true
    var session = work.session(options)
    let digest = session.timeline.world.digest()
    var files = SessionFiles()
    files.run = RunPart(in: copy, continuing: run, as: work)
    session.play(.apply(.fail(Fault(.host("worker-1"))), notice: ""))
    #expect(files.finish(session).error == nil)
    return (work.notices, digest)
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: Repository.anySeeds(20, cutTo: 3))
  func damageIsHarmlessOrToldForAnySeed(seed: UInt64) throws {
    var chance = PRNG(seed: seed)
    // Damage that keeps to whole lines is the hardest to see.
    let lineStarts = [0] + journal.indices.filter { journal[$0] == 10 }.map { $0 + 1 }
    for places in [Array(journal.indices), lineStarts] {
      for damage in Damage.allCases {
        let start = chance.index(below: places.count - 1)
        let longest = min(places.count - 1 - start, places.count / 8)
        let range = places[start]..<places[start + 1 + chance.index(below: longest)]
        var bytes = journal
        damage.apply(to: &bytes, in: range)
        let (notices, digest) = try resume(with: bytes)
        let isSame = digest == bench.session.timeline.world.digest()
        let isTold = notices.contains { $0.contains("missing") }
        #expect(isSame || isTold, "\(damage) \(range): \(notices)")
      }
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aWholeJournalResumesWithoutAWord() throws {
    let (notices, digest) = try resume(with: journal)
    #expect(notices == [] && digest == bench.session.timeline.world.digest())
  }

  /// What is left passes every check, so only the index can tell.
  @Test(.enabled(if: Repository.playsLongTests)) func aCutBetweenTwoInputsIsCounted() throws {
    let last = try #require(journal.ranges(of: "\n  - ".utf8).last)
    let notices = try resume(with: Array(journal[...last.lowerBound])).notices
    #expect(notices.count == 1 && notices[0].hasPrefix("main is missing the last 1 of its "))
  }
}
