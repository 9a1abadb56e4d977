import TerminalCore

/// Where the members' cards and wires are. Up to three members have a wire for each pair. With more,
/// only the leader has one to each of the others. A member keeps its seat, whoever leads.
struct RaftLayout {
  let cards: [Rect]
  /// The member that is wired to all others; nil for up to three.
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
    let middle = count / 2
    let width = min(max(area.width * 27 / 100, 16), 46)
    let margin = max((area.width - 3 * width) / 8, 0)
    let height = min(
      max((area.height - (area.height >= middle * 6 ? middle - 1 : 0)) / middle, 3), 9)
    cards = (0..<count).map { place in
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
    let middle = hub.map { _ in cards.count / 2 }
    guard to == middle || from < to && from != middle else {
      return wire(from: to, to: from).reversed()
    }
    let (start, end) = (cards[from].middle, cards[to].middle)
    let corners =
      switch middle {
      case nil: [start, Point(x: end.x, y: min(start.y, end.y)), end]
      case to: spoke(from: cards[from], to: cards[to])
      case let middle?: way(from: cards[from], to: cards[to], around: cards[middle])
      }
    return Point.path(corners).filter { point in !cards.contains { $0.contains(point) } }
  }

  private func spoke(from card: Rect, to middle: Rect) -> [Point] {
    let start = card.middle
    let x = middle.middle.x + (start.x < middle.x ? -middle.width / 4 : middle.width / 4)
    let isLevel = (middle.y + 1..<middle.bottom - 1).contains(start.y)
    // A spoke does not run along the edge of the card in the middle.
    var y = start.y
    if start.y == middle.y { y -= 1 } else if start.y == middle.bottom - 1 { y += 1 }
    let bend = [Point(x: start.x, y: y), Point(x: x, y: y)]
    return isLevel ? bend : bend + [Point(x: x, y: middle.middle.y)]
  }

  /// Between two cards at the sides. It crosses above or below the card in the middle.
  private func way(from card: Rect, to other: Rect, around middle: Rect) -> [Point] {
    func lane(_ card: Rect) -> Int { card.x < middle.x ? card.right + 1 : card.x - 2 }
    let (start, end) = (card.middle, other.middle)
    let free = [start.y, end.y].first { !(middle.y..<middle.bottom).contains($0) }
    let y = lane(card) == lane(other) ? start.y : free ?? middle.y - 1
    return [
      start, Point(x: lane(card), y: start.y), Point(x: lane(card), y: y),
      Point(x: lane(other), y: y), Point(x: lane(other), y: end.y), end,
    ]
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
