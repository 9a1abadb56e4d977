import Widgets

/// Cards of one width, side by side in the middle of a row.
struct CardRow {
  private(set) var cardWidth: Int
  private var gap: Int
  private let count: Int
  private let width: Int

  init(_ count: Int, in width: Int, widest: Int) {
    self.count = count
    self.width = width
    cardWidth = MachinePlan.cardWidth(count, in: width, widest)
    gap = MachinePlan.gap(between: count, in: width)
  }

  /// With an odd width, the wires run through the very middle.
  init(masters count: Int, in width: Int) {
    self.init(count, in: width, widest: MachinePlan.widestMaster)
    guard cardWidth % 2 == 0, cardWidth > MasterForm.widthForPair else { return }
    cardWidth -= 1
    gap += 1
  }

  /// One master that leaves the right of the row to an inset.
  init(besideInsetIn width: Int) {
    let (insetColumns, margins, widest) = (35, 4, 59)
    let room = min(width - insetColumns - margins, widest)
    let odd = room - (room + 1) % 2
    self.init(1, in: odd + margins, widest: odd)
  }

  func box(_ cards: [Box], beside inset: Box) -> Box {
    let inset = inset.width(.growing(least: 1, most: EtcdInset.widest, share: 1_000))
    return .row([box(cards).width(.exactly(width)), inset, .spacer])
  }

  func box(_ cards: [Box]) -> Box { .centered(cards, width: cardWidth, gap: gap) }

  /// The columns in which the cards' wires may run. A card of an even width has two middles.
  var middles: [Int] {
    let margin = max(width - count * (cardWidth + gap) + gap, 0) / 2
    return (0..<count).flatMap { index in
      let start = margin + index * (cardWidth + gap)
      return [start + (cardWidth - 1) / 2, start + cardWidth / 2]
    }
  }
}
