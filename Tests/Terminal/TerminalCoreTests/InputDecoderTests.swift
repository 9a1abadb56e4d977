import TerminalCore
import TestSupport
import Testing

@testable import Ncurses

/// The decoder's timeouts, in virtual time.
struct InputDecoderTests {
  /// Each piece is followed by `gap` milliseconds of silence.
  private func events(_ pieces: [[UInt8]], gap: Int, escapeDelay: String? = nil) -> [Key] {
    var decoder = InputDecoder(timing: InputTiming(escapeDelay: escapeDelay))
    for (index, piece) in pieces.enumerated() {
      decoder.receive(piece, at: index * gap)
      decoder.noteSilence(until: (index + 1) * gap)
    }
    return Array(AnyIterator { decoder.next() })
  }

  private func events(_ pieces: String..., gap: Int, escapeDelay: String? = nil) -> [Key] {
    events(pieces.map(InputSample.bytes), gap: gap, escapeDelay: escapeDelay)
  }

  @Test func aSecondEscapeInOnePieceMeansAlt() {
    func decoded(_ pieces: String...) -> [Key] { events(pieces.map { Array($0.utf8) }, gap: 500) }
    #expect(decoded("\u{1B}\u{1B}[D") == [.special(.left, .alt)])
    #expect(decoded("\u{1B}\u{1B}OCx") == [.special(.right, .alt), .char("x")])
    #expect(decoded("\u{1B}", "\u{1B}[D") == [.escape, .left])
    #expect(decoded("\u{1B}\u{1B}") == [.escape, .escape])
  }

  @Test func halfASecondAtAnyByteChangesNothing() {
    for sample in InputSample.all {
      for cut in sample.cuts {
        let pieces = [Array(sample.bytes[..<cut]), Array(sample.bytes[cut...])]
        #expect(events(pieces, gap: 500) == [sample.event].compactMap { $0 }, "\(pieces)")
      }
    }
  }

  @Test func escapeWaitsForItsDelay() {
    #expect(events("⎋", "OB", gap: 100, escapeDelay: "1000") == [.down])
    for delay in [nil, "", "soon", "-5", "0"] {
      #expect(events("⎋", "O", gap: 100, escapeDelay: delay) == [.escape, .char("O")])
    }
    #expect(events("⎋⎋[A⎋x", gap: 100) == [.special(.up, .alt), .alt("x")])
  }

  @Test func silenceEndsWhatIsUnfinished() {
    #expect(events("⎋[200~a", "q", gap: 2000) == [.paste("a"), .char("q")])
    #expect(events("⎋[<0;1", "q", gap: 1000) == [.unreadable(.unknownKey), .char("q")])
    #expect(events("⎋P", "q", gap: 1000) == [.alt("P"), .char("q")])
  }

  @Test func aLateRestIsStillText() {
    #expect(events("⎋[200~a", "\rq⎋[201~", gap: 9000) == [.paste("a"), .paste("\nq")])
    #expect(events("⎋", "[200~q⎋[201~", gap: 100) == [.escape, .paste("q")])
  }

  @Test func aBrokenEventLeavesTheNextWhole() {
    let unknown = Key.unreadable(.unknownKey)
    #expect(events("⎋[1;⎋[A⎋]1\u{3}", gap: 0) == [unknown, .up, unknown, .ctrl("c")])
    #expect(events([[0xE9, 0x71, 0xC0, 0x80]], gap: 0) == [unknown, .char("q"), unknown])
  }

  @Test(.enabled(if: Repository.playsLongTests)) func anOversizedPasteIsRefusedWhole() {
    let text = [UInt8](repeating: UInt8(ascii: "x"), count: Key.pasteLimit + 100)
    let pieces = [InputSample.bytes("⎋[200~"), text, InputSample.bytes("⎋[201~q")]
    #expect(events(pieces, gap: 0) == [.unreadable(.oversizedPaste), .char("q")])
  }
}
