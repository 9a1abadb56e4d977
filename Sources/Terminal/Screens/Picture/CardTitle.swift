import TerminalCore
import Widgets

/// The first row of a card.
struct CardTitle {
  let name: String
  let picture: PictureContext
  let isOff: Bool
  let isLit: Bool

  /// The port is in the middle, unless a narrow card needs that place for its name.
  private static func columnsBeforePort(name: String, width: Int) -> Int {
    let half = (width - 1) / 2
    let isNarrow = width + 2 < MasterForm.widthForPair
    return isNarrow ? max(half, min(TextWidth.of(name), width - 1)) : half
  }

  static func columnsBesidePort(name: String, width: Int) -> Int {
    width - columnsBeforePort(name: name, width: width) - 1
  }

  static func columnsAfterName(_ name: String, width: Int) -> Int {
    columnsBeforePort(name: name, width: width) - TextWidth.of(name) - 1
  }

  /// The name, the cell in which a wire enters, and whatever `trailing` fits into the rest.
  func withPort(width: Int, afterName badge: Box? = nil, trailing: (_ columns: Int) -> Box?) -> Box
  {
    let columns = Self.columnsBeforePort(name: name, width: width)
    var title = picture.name(name, columns: columns, isOff: isOff, isLit: isLit)
    if let badge { title = .row([title.width(.fit), badge], gap: 1) }
    let port = Box.blank(columns: 1).tagged(picture.tag(.port(name)))
    let rest = trailing(width - columns - 1).map(Self.atTheEnd) ?? .spacer
    return Box.row([title.width(.exactly(columns)), port, rest]).height(.exactly(1))
  }

  /// The name, which gives way to what stands after it.
  func followed(by trailing: Box?, width: Int) -> Box {
    let columns = width - (trailing?.longestWidth ?? 0)
    let title = picture.name(name, columns: columns, isOff: isOff, isLit: isLit)
    return Box.row([title] + (trailing.map { [$0.width(.fit)] } ?? [])).height(.exactly(1))
  }

  private static func atTheEnd(_ box: Box) -> Box {
    box.longestWidth == 0 ? box : .row([.spacer, box.width(.fit)])
  }
}
