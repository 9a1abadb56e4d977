import TerminalCore
import Testing

struct ExportBlockTests {
  private func buffer(_ text: String, _ attributes: Attributes = []) -> CellBuffer {
    var buffer = CellBuffer(width: text.count, height: 1)
    let style = Style(foreground: .rgb(0xFF0000), attributes: attributes)
    buffer.text(text, x: 0, y: 0, style: style)
    return buffer
  }

  private func red(x: Int, y: Int, width: Int, height: Int) -> String {
    "<rect x=\"\(x)\" y=\"\(y)\" width=\"\(width)\" height=\"\(height)\" fill=\"#ff0000\"/>\n"
  }

  @Test func aRunOfBlocksIsOneRectangle() {
    let svg = buffer("▄▄▄▀▀██▇▌▌").svg()
    let rectangles = [
      red(x: 0, y: 9, width: 27, height: 9), red(x: 27, y: 0, width: 18, height: 9),
      red(x: 45, y: 0, width: 18, height: 18), red(x: 63, y: 2, width: 9, height: 16),
      red(x: 72, y: 0, width: 4, height: 18), red(x: 81, y: 0, width: 4, height: 18),
    ]
    #expect(svg.hasSuffix(rectangles.joined() + "</svg>\n"))
    #expect(svg.contains("shape-rendering=\"crispEdges\""))
  }

  @Test func textBesideABlockKeepsItsPlace() {
    let svg = buffer("a█b").svg()
    #expect(svg.contains("<text x=\"0\"") && svg.contains("<text x=\"18\""))
    #expect(!svg.contains("█"))
  }

  @Test func aReversedBlockIsCutOutOfItsCell() {
    let svg = buffer("▄", .reverse).svg(background: 0x000001)
    #expect(svg.contains(red(x: 0, y: 0, width: 9, height: 18)))
    #expect(svg.contains("y=\"9\" width=\"9\" height=\"9\" fill=\"#000001\""))
  }

  @Test func noBackgroundIsDrawnOverText() throws {
    var row = buffer("REPLAY  █")
    row.text("on", x: 6, y: 0, style: Style(background: .rgb(0x0000FF)))
    let elements = row.svg().split(separator: "\n")
    let lastShape = try #require(elements.lastIndex { $0.hasPrefix("<rect") })
    let firstText = try #require(elements.firstIndex { $0.hasPrefix("<text") })
    #expect(lastShape < firstText)
  }

  @Test func aSymbolCannotShiftTheWordsAfterIt() {
    let texts = buffer("▶ REPLAY web-…x ─┐").svg().matches(of: /<text x="(\d+)"[^>]*>([^<]*)/)
    #expect(texts.map { "\($0.1) \($0.2)" } == ["0 ▶", "18 REPLAY web-…x ─┐"])
  }

  @Test func aPictureScalesAndHasATitle() {
    var animation = AnimatedSVG(title: "<a>", foreground: 0xFFFFFF, background: 0)
    animation.add(buffer("ab"), milliseconds: 0)
    for svg in [animation.text, buffer("ab").svg(title: "<a>")] {
      #expect(svg.contains(#"viewBox="0 0 18 18""#) && svg.contains("<title>&lt;a&gt;</title>"))
    }
  }

  @Test func anAnimationHasTheSameRectangles() {
    var animation = AnimatedSVG(foreground: 0xFFFFFF, background: 0)
    animation.add(buffer("▀▀"), milliseconds: 0)
    #expect(animation.text.contains(red(x: 0, y: 0, width: 18, height: 9)))
    #expect(animation.text.contains("shape-rendering=\"crispEdges\""))
  }
}
