import TerminalCore
import Testing

struct ExportSafetyTests {
  @Test func svgEscapesMarkupBeforeACombiningMark() {
    var screen = VTScreen(width: 8, height: 1)
    screen.feed(Array("<\u{338}&\u{301}".utf8))
    #expect(screen.buffer.svg().contains("&lt;\u{338}&amp;\u{301}"))
  }

  @Test func aCastRecordsAResizeBeforeTheNextFrame() {
    var cast = Asciicast()
    #expect(!cast.frame(CellBuffer(width: 8, height: 2), milliseconds: 0).contains("\"r\""))
    let resized = cast.frame(CellBuffer(width: 9, height: 3), milliseconds: 1500)
    #expect(resized.hasPrefix("[1.500, \"r\", \"9x3\"]\n[1.500, \"o\", "))
  }
}
