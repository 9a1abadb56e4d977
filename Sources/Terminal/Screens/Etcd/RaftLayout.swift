import TerminalCore

/// Where the members' cards and wires are. Up to three members have a wire for each pair. With more,
/// the leader stands in the middle, with a spoke to each of the others.
struct RaftLayout {
  let cards: [Rect]
  /// The member in the middle; nil for up to three.
  let hub: Int?

  /// The rows that the smallest cards need.
  static func leastHeight(members: Int) -> Int {
    members <= 2 ? 3 : members == 3 ? 6 : max(members / 2 * 3, 7)
  }

  init(members count: Int, leader: Int?, in area: Rect) {
    hub = count > 3 ? leader ?? count / 2 : nil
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
    // A new leader changes places with one member, and the others stay where they are.
    let (middle, hub) = (count / 2, leader ?? count / 2)
    let width = min(max(area.width * 27 / 100, 16), 46)
    let margin = max((area.width - 3 * width) / 8, 0)
    let height = min(
      max((area.height - (area.height >= middle * 6 ? middle - 1 : 0)) / middle, 3), 9)
    cards = (0..<count).map { index in
      let place = index == hub ? middle : index == middle ? hub : index
      guard place != middle else {
        return area.centered(width: width + 2, height: min(max(height, 5), max(area.height - 4, 3)))
      }
      let (row, rows) = place < middle ? (place, middle) : (place - middle - 1, count - middle - 1)
      let y = rows == 1 ? (area.height - height) / 2 : (area.height - height) * row / (rows - 1)
      return Rect(
        x: place < middle ? area.x + margin : area.right - margin - width, y: area.y + y,
        width: width, height: height)
    }
  }

  /// Whether a pair has a wire even while nothing is sent.
  func isWired(_ one: Int, _ other: Int) -> Bool { hub.map { one == $0 || other == $0 } ?? true }

  /// The cells from one card to another, outside all cards.
  func wire(from: Int, to: Int) -> [Point] {
    guard from != to else { return [] }
    guard to == hub || from < to && from != hub else { return wire(from: to, to: from).reversed() }
    let (start, end) = (cards[from].middle, cards[to].middle)
    var corners = [start, Point(x: end.x, y: min(start.y, end.y)), end]
    if let middle = hub.map({ cards[$0] }) {
      let isLeft = start.x < middle.x
      let lane = isLeft ? cards[from].right + 1 : cards[from].x - 2
      let x = to == hub ? middle.middle.x + (isLeft ? -middle.width / 4 : middle.width / 4) : lane
      let isLevel = to == hub && (middle.y + 1..<middle.bottom - 1).contains(start.y)
      // A spoke does not run along the edge of the card in the middle.
      let y =
        start.y == middle.y ? start.y - 1 : start.y == middle.bottom - 1 ? start.y + 1 : start.y
      corners =
        [Point(x: start.x, y: y), Point(x: x, y: y)] + (isLevel ? [] : [Point(x: x, y: end.y)])
        + (to == hub ? [] : [end])
    }
    return Point.path(corners).filter { point in !cards.contains { $0.contains(point) } }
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
