import TerminalCore

/// Where the members' cards and wires are. Up to three members have a wire for each pair; more
/// stand in two rows and share a line between them.
struct RaftLayout {
  let cards: [Rect]
  private let area: Rect

  /// The rows that the smallest cards need.
  static func leastHeight(members: Int) -> Int { members <= 2 ? 3 : members == 3 ? 6 : 7 }

  init(members count: Int, in area: Rect) {
    self.area = area
    guard count > 3 else {
      let width = min(max(area.width * 3 / 10, 20), 46)
      let height = min(count == 3 ? area.height / 2 : area.height, area.height >= 22 ? 9 : 7)
      let margin = max((area.width - 3 * width) / 6, 0)
      let middle = area.centered(width: width, height: height)
      let y = count == 3 ? area.bottom - height : middle.y
      let left = Rect(x: area.x + margin, y: y, width: width, height: height)
      let right = Rect(x: area.right - margin - width, y: y, width: width, height: height)
      let top = Rect(x: middle.x, y: area.y, width: width, height: height)
      cards = [[], [middle], [left, right], [left, top, right]][count]
      return
    }
    let upper = (count + 1) / 2
    let height = min(max((area.height - (area.height >= 13 ? 3 : 1)) / 2, 3), 9)
    let slot = area.width / upper
    let width = min(slot - (slot > 20 ? 2 : 0), 46)
    cards = (0..<count).map { index in
      let (place, inRow) = index < upper ? (index, upper) : (index - upper, count - upper)
      return Rect(
        x: area.x + (area.width - inRow * slot + slot - width) / 2 + place * slot,
        y: index < upper ? area.y : area.bottom - height, width: width, height: height)
    }
  }

  /// The cells from one card to another, outside both.
  func wire(from: Int, to: Int) -> [Point] {
    guard from < to else { return from == to ? [] : wire(from: to, to: from).reversed() }
    let (start, end) = (cards[from].middle, cards[to].middle)
    let corners =
      cards.count > 3
      ? [start, Point(x: end.x, y: area.y + area.height / 2), end]
      : [start, Point(x: end.x, y: min(start.y, end.y)), end]
    return Point.path(corners).filter { !cards[from].contains($0) && !cards[to].contains($0) }
  }

  /// A wire with the cells at which it meets its cards, so that it is drawn right up to them.
  func stroke(from: Int, to: Int) -> [Point] {
    let cells = wire(from: from, to: to)
    guard let first = cells.first, let last = cells.last else { return [] }
    func nearest(_ point: Point, _ card: Rect) -> Point {
      Point(
        x: min(max(point.x, card.x), card.right - 1), y: min(max(point.y, card.y), card.bottom - 1))
    }
    return [nearest(first, cards[from])] + cells + [nearest(last, cards[to])]
  }
}
