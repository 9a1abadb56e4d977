import TerminalCore
import Testing

@testable import Screens

struct PictureArrowTests {
  /// Two wide boxes above three narrow ones.
  private let arrows = PictureArrows(
    [(0, 0, 14), (16, 0, 14), (0, 2, 8), (10, 2, 8), (22, 2, 8)].enumerated().map { index, box in
      ScreenGeometry.Spot(
        pane: .pods, index: index, rect: Rect(x: box.0, y: box.1, width: box.2, height: 1))
    })

  private func move(
    from index: Int, _ direction: Intent.Direction, after last: PictureArrows.Move? = nil
  )
    -> PictureArrows.Move?
  {
    arrows.move(from: arrows.spots[index], direction, after: last)
  }

  @Test func anArrowGoesToTheNearestBoxThatWay() {
    #expect(move(from: 2, .right)?.to.index == 3)
    #expect(move(from: 4, .up)?.to.index == 1)
    #expect(move(from: 0, .up) == nil && move(from: 4, .right) == nil)
  }

  @Test func theOppositeArrowTakesAMoveBack() {
    #expect(move(from: 0, .down)?.to.index == 2)
    #expect(move(from: 0, .down, after: move(from: 3, .up))?.to.index == 3)
  }
}
