import TerminalCore
import Testing
import Widgets

struct LayoutTests {
  private func text(_ root: Box, width: Int, height: Int) -> String {
    var buffer = CellBuffer(width: width, height: height)
    Layout(root, in: buffer.bounds, ellipsis: "…").render(into: &buffer, theme: .plain)
    return buffer.plainText()
  }

  private func word(_ forms: String...) -> Box { .text(forms, .plain) }

  @Test func aRowGrantsExactWidthsThenNeedsThenShares() {
    let row = Box.row(
      [
        word("shared").tagged(0), word("fits").width(.fit).tagged(1),
        word("x").width(.exactly(3)).tagged(2),
      ],
      gap: 1)
    let frames = Layout(row, in: Rect(x: 2, y: 1, width: 20, height: 1), ellipsis: "").frames
    #expect(frames.map(\.frame.x) == [2, 14, 19])
    #expect(frames.map(\.frame.width) == [11, 4, 3])
  }

  @Test(arguments: [(18, "controller manager"), (12, "controllers"), (4, "ctrl"), (3, "ct…")])
  func aTextTakesItsFirstFormThatFits(width: Int, expected: String) {
    let forms = word("controller manager", "controllers", "ctrl")
    #expect(text(forms, width: width, height: 1) == expected + "\n")
  }

  @Test func aChoiceTakesItsFirstOptionThatFits() {
    let words = [word("scheduler").width(.fit), word("controllers").width(.fit)]
    let choice = Box.firstThatFits([.row(words, gap: 1), .column(words)])
    #expect(text(choice, width: 21, height: 2) == "scheduler controllers\n\n")
    #expect(text(choice, width: 20, height: 2) == "scheduler\ncontrollers\n")
  }

  @Test func anOutlineCrossesNoWords() {
    let card = Box.column([word("w1"), .spacer]).padded(horizontal: 1).on(.outline(.plain))
    #expect(text(card, width: 6, height: 3) == "╭w1 ─╮\n│    │\n╰────╯\n")
  }

  @Test func siblingsThatWantTooMuchStayInsideTheirParent() {
    let greedy = (0..<4).map {
      word("wide words").width(.exactly(9)).height(.exactly(9)).tagged($0)
    }
    let area = Rect(x: 1, y: 1, width: 20, height: 20)
    for root in [Box.row(greedy, gap: 2), .column(greedy, gap: 2)] {
      let frames = Layout(root, in: area, ellipsis: "…").frames.map(\.frame)
      #expect(frames.count == 2 && frames.allSatisfy { $0.intersection(area) == $0 })
      #expect(frames[0].intersection(frames[1]).isEmpty)
    }
  }
}
