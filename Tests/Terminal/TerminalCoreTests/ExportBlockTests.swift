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

  @Test func anAnimationHasTheSameRectangles() {
    var animation = AnimatedSVG(foreground: 0xFFFFFF, background: 0)
    animation.add(buffer("▀▀"), milliseconds: 0)
    #expect(animation.text.contains(red(x: 0, y: 0, width: 18, height: 9)))
    #expect(animation.text.contains("shape-rendering=\"crispEdges\""))
  }
}
