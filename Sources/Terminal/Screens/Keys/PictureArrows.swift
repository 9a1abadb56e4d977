import TerminalCore

/// Where an arrow leads in a picture, by the frames of what has been drawn.
///
/// A machine is where its name is. From there, Down enters its card, and the other arrows go from
/// machine to machine. The opposite arrow always takes the last move back.
package struct PictureArrows {
  package typealias Spot = ScreenGeometry.Spot

  package struct Move: Sendable, Hashable {
    let from: Spot.Item
    package let to: Spot.Item
    let direction: Intent.Direction
  }

  /// Each item once, where it was first drawn.
  package let spots: [Spot]

  package init(_ drawn: [Spot]) {
    var seen: Set<Spot.Item> = []
    // Beside the machines, the arrows enter and leave a list of steps at its top.
    let topStep =
      drawn.contains(where: \.isMachine) ? drawn.first(where: \.pane.followsNewest) : nil
    spots = drawn.filter {
      (!$0.pane.followsNewest || $0 == topStep) && !$0.rect.isEmpty && seen.insert($0.item).inserted
    }
  }

  /// Nil if nothing lies in that direction.
  package func move(from here: Spot, _ direction: Intent.Direction, after last: Move?) -> Move? {
    if let last, last.to == here.item, last.direction == direction.opposite,
      spots.contains(where: { $0.item == last.from })
    {
      return Move(from: here.item, to: last.from, direction: direction)
    }
    let staysOnMachines = here.isMachine && direction != .down
    let costs = spots.compactMap { spot -> (cost: Int, item: Spot.Item)? in
      guard spot.isMachine || !staysOnMachines else { return nil }
      return Self.cost(from: here.anchor, to: spot.anchor, direction).map { ($0, spot.item) }
    }
    // A low card has a stopped component beside its name, where no other arrow leads.
    let besideName = spots.first { !$0.isMachine && here.anchor.contains($0.rect.middle) }
    let fallback = here.isMachine && direction == .up ? besideName?.item : nil
    let target = costs.min { $0.cost < $1.cost }?.item ?? fallback
    return target.map { Move(from: here.item, to: $0, direction: direction) }
  }

  /// Nil unless the other frame lies in that direction.
  private static func cost(from here: Rect, to other: Rect, _ direction: Intent.Direction) -> Int? {
    func gap(_ direction: Intent.Direction) -> Int {
      switch direction {
      case .up: here.y - other.bottom
      case .down: other.y - here.bottom
      case .left: here.x - other.right
      case .right: other.x - here.right
      }
    }
    let ahead = gap(direction)
    guard ahead >= 0 else { return nil }
    let isVertical = direction == .up || direction == .down
    let aside = max((isVertical ? max(gap(.left), gap(.right)) : max(gap(.up), gap(.down))) + 1, 0)
    let mostRowsAside = 2
    guard isVertical || aside <= mostRowsAside else { return nil }
    // A cell is twice as high as it is wide, and staying in line counts for more than nearness.
    let distance = isVertical ? ahead * 4 + aside * 3 : ahead + aside * 30
    let tieBreak = abs(other.middle.x - here.middle.x) + abs(other.y - here.y)
    return distance * 1000 + tieBreak
  }
}

extension ScreenGeometry.Spot {
  fileprivate var anchor: Rect { isMachine ? rect.row(0) : rect }
}

extension Intent.Direction {
  package var opposite: Intent.Direction {
    switch self {
    case .up: .down
    case .down: .up
    case .left: .right
    case .right: .left
    }
  }
}
