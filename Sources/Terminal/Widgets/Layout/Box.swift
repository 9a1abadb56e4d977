import TerminalCore

/// A node of a tree that `Layout` turns into frames. It says what it holds, and never where it is.
///
///     Box.column([
///       .text(["master-1"], titleStyle),
///       .row([scheduler, controllers], gap: 1),
///     ]).padded(horizontal: 1).on(.ground(cardStyle))
public struct Box {
  /// How much of its row or column a box takes.
  public enum Extent {
    /// What its content needs.
    case fit
    case exactly(Int)
    /// A share of what its siblings leave.
    case share(Int)
    /// At least so much, and up to `most` with a share of what is left.
    case growing(least: Int, most: Int, share: Int)

    public static var rest: Extent { .share(1) }
  }

  public enum Surface {
    case filled(Style)
    /// Filled, with only half of its first and of its last row. It looks lighter than whole rows.
    case soft(Style)
    /// Filled, and others may draw on it, as wires do on a card.
    case ground(Style)
    /// A ground with an outline in its padding, for a terminal that has too few colours to fill it.
    case outline(Style)
  }

  enum Content {
    case empty
    case text([[Span]], Alignment)
    /// Text in one style. Only the form that is shown becomes a span.
    case plainText([String], Style, Alignment)
    case row([Box], gap: Int)
    case column([Box], gap: Int)
    case choice([Box])
    case sized((_ width: Int, _ height: Int) -> Box)
    case rule(Unicode.Scalar, Style)
    case drawing((inout CellBuffer, Rect) -> Void)
  }

  let content: Content
  private(set) var width: Extent = .rest
  private(set) var height: Extent = .fit
  private(set) var padding: (horizontal: Int, vertical: Int) = (0, 0)
  private(set) var surface: Surface?
  private(set) var tag: Int?

  // MARK: Contents

  /// Takes a share of the room that is left, and shows nothing.
  public static var spacer: Box { Box(content: .empty, height: .rest) }

  /// One line. The first form that fits is shown, and the last is cut with an ellipsis if it must be.
  public static func text(_ forms: [[Span]], _ alignment: Alignment = .left) -> Box {
    Box(content: .text(forms, alignment))
  }

  public static func text(_ forms: [String], _ style: Style, _ alignment: Alignment = .left) -> Box
  {
    Box(content: .plainText(forms, style, alignment))
  }

  public static func row(_ children: [Box], gap: Int = 0) -> Box {
    Box(content: .row(children, gap: gap))
  }

  public static func column(_ children: [Box], gap: Int = 0) -> Box {
    Box(content: .column(children, gap: gap))
  }

  /// The first option that fits with the shortest forms of its texts, or else the last.
  public static func firstThatFits(_ options: [Box]) -> Box { Box(content: .choice(options)) }

  /// A box that is built once its size is known. It takes a share of the room.
  public static func sized(_ build: @escaping (_ width: Int, _ height: Int) -> Box) -> Box {
    Box(content: .sized(build), height: .rest)
  }

  /// A horizontal line, which others may draw on.
  public static func rule(_ stroke: Unicode.Scalar, _ style: Style) -> Box {
    Box(content: .rule(stroke, style))
  }

  /// One row that draws itself, such as a bar.
  public static func drawing(_ draw: @escaping (inout CellBuffer, Rect) -> Void) -> Box {
    Box(content: .drawing(draw))
  }

  // MARK: Modifiers

  public consuming func width(_ extent: Extent) -> Box {
    width = extent
    return self
  }

  public consuming func height(_ extent: Extent) -> Box {
    height = extent
    return self
  }

  public consuming func padded(horizontal: Int = 0, vertical: Int = 0) -> Box {
    padding = (horizontal, vertical)
    return self
  }

  public consuming func on(_ surface: Surface?) -> Box {
    self.surface = surface
    return self
  }

  /// The layout reports the frame of a box that has a tag.
  public consuming func tagged(_ tag: Int) -> Box {
    self.tag = tag
    return self
  }
}

// MARK: Measuring

extension Box {
  /// The columns in which all its texts have their longest forms.
  public var longestWidth: Int { neededWidth(isLeast: false) }

  func neededWidth(isLeast: Bool) -> Int {
    if case .exactly(let columns) = width { return columns }
    let inner =
      switch content {
      case .empty, .sized, .rule, .drawing: 0
      case .text(let forms, _): (isLeast ? forms.last : forms.first)?.width ?? 0
      case .plainText(let forms, _, _): TextWidth.of((isLeast ? forms.last : forms.first) ?? "")
      case .row(let children, let gap):
        children.reduce(gap * max(children.count - 1, 0)) { $0 + $1.neededWidth(isLeast: isLeast) }
      case .column(let children, _):
        children.reduce(0) { max($0, $1.neededWidth(isLeast: isLeast)) }
      case .choice(let options):
        (isLeast ? options.last : options.first)?.neededWidth(isLeast: isLeast) ?? 0
      }
    return inner + 2 * padding.horizontal
  }

  /// The rows in which nothing of it is left out.
  public var neededHeight: Int {
    if case .exactly(let rows) = height { return rows }
    let inner =
      switch content {
      case .empty, .sized: 0
      case .text, .plainText, .rule, .drawing: 1
      case .row(let children, _): children.reduce(0) { max($0, $1.neededHeight) }
      case .column(let children, let gap):
        children.reduce(gap * max(children.count - 1, 0)) { $0 + $1.neededHeight }
      case .choice(let options): options.first?.neededHeight ?? 0
      }
    return inner + 2 * padding.vertical
  }

  public func fits(_ rect: Rect) -> Bool {
    neededWidth(isLeast: true) <= rect.width && neededHeight <= rect.height
  }
}
