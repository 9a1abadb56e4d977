import TerminalCore

/// A tree of boxes, laid out in a rectangle.
///
/// Each child is cut from what its earlier siblings have left of their parent. So siblings cannot
/// overlap, and nothing leaves its parent.
public struct Layout {
  /// One line of text, and the cells that it takes.
  public struct Words: Sendable {
    public let spans: [Span]
    public let frame: Rect
  }

  /// The frames of the boxes that have a tag and got any room. A parent comes before its children.
  public private(set) var frames: [(tag: Int, frame: Rect)] = []
  public private(set) var words: [Words] = []
  private(set) var surfaces: [(surface: Box.Surface, frame: Rect)] = []
  private(set) var rules: [(stroke: Unicode.Scalar, style: Style, frame: Rect)] = []
  private(set) var drawings: [(draw: (inout CellBuffer, Rect) -> Void, frame: Rect)] = []
  /// Row by row, whether a word, a box or a drawing takes each cell.
  private var taken: [Bool]
  private let area: Rect
  private let ellipsis: String

  public init(_ root: Box, in area: Rect, ellipsis: String) {
    self.area = area
    self.ellipsis = ellipsis
    taken = Array(repeating: false, count: max(area.width, 0) * max(area.height, 0))
    place(root, in: area, attributes: [])
  }

  /// Whether something may be drawn in a cell without hiding anything but a ground or a rule.
  public func isFree(_ point: Point) -> Bool {
    area.contains(point) && !taken[cell(point.x, point.y)]
  }

  /// - Parameter attributes: those of the surface below, which a text must repeat.
  private mutating func place(_ box: Box, in frame: Rect, attributes: Attributes) {
    guard !frame.isEmpty else { return }
    if let tag = box.tag { frames.append((tag, frame)) }
    var attributes = attributes
    if let surface = box.surface {
      surfaces.append((surface, frame))
      switch surface {
      case .filled(let style), .soft(let style):
        attributes = style.attributes
        take(frame)
      case .ground, .outline: break
      }
    }
    let inner = frame.inset(horizontal: box.padding.horizontal, vertical: box.padding.vertical)
    guard !inner.isEmpty else { return }
    switch box.content {
    case .empty: break
    case .text(let forms, let alignment):
      guard let form = forms.first(where: { $0.width <= inner.width }) ?? forms.last else { return }
      write(form, alignment, in: inner, attributes: attributes)
    case .plainText(let forms, let style, let alignment):
      guard let form = forms.first(where: { TextWidth.of($0) <= inner.width }) ?? forms.last else {
        return
      }
      write([Span(form, style)], alignment, in: inner, attributes: attributes)
    case .row(let children, let gap): placeRow(children, gap, in: inner, attributes: attributes)
    case .column(let children, let gap):
      placeColumn(children, gap, in: inner, attributes: attributes)
    case .choice(let options):
      guard let option = options.first(where: { $0.fits(inner) }) ?? options.last else { return }
      place(option, in: inner, attributes: attributes)
    case .sized(let build):
      place(build(inner.width, inner.height), in: inner, attributes: attributes)
    case .rule(let stroke, let style): rules.append((stroke, style, inner.row(0)))
    case .drawing(let draw):
      drawings.append((draw, inner.row(0)))
      take(inner.row(0))
    }
  }

  private mutating func placeRow(
    _ children: [Box], _ gap: Int, in frame: Rect, attributes: Attributes
  ) {
    var room = Room(frame.width, among: children.count, gap: gap)
    let widths = room.divide(among: children.count) {
      children[$0].width
    } needed: {
      children[$0].neededWidth(isLeast: false)
    }
    var x = frame.x
    for index in children.indices {
      let place = Rect(x: x, y: frame.y, width: widths[index], height: frame.height)
      self.place(children[index], in: place.intersection(frame), attributes: attributes)
      x += widths[index] + gap
    }
  }

  private mutating func placeColumn(
    _ children: [Box], _ gap: Int, in frame: Rect, attributes: Attributes
  ) {
    var room = Room(frame.height, among: children.count, gap: gap)
    let heights = room.divide(among: children.count) {
      children[$0].height
    } needed: {
      children[$0].neededHeight
    }
    var y = frame.y
    for index in children.indices {
      let place = Rect(x: frame.x, y: y, width: frame.width, height: heights[index])
      self.place(children[index], in: place.intersection(frame), attributes: attributes)
      y += heights[index] + gap
    }
  }

  private mutating func write(
    _ form: [Span], _ alignment: Alignment, in frame: Rect, attributes: Attributes
  ) {
    var spans = form
    var width = spans.width
    if width > frame.width {
      spans = cut(spans, to: frame.width)
      width = spans.width
    }
    guard width > 0 else { return }
    if !attributes.isEmpty {
      for index in spans.indices { spans[index].style.attributes.formUnion(attributes) }
    }
    let indent =
      switch alignment {
      case .left: 0
      case .center: (frame.width - width) / 2
      case .right: frame.width - width
      }
    let place = Rect(x: frame.x + indent, y: frame.y, width: width, height: 1)
    words.append(Words(spans: spans, frame: place))
    take(place)
  }

  private func cut(_ spans: [Span], to columns: Int) -> [Span] {
    var kept = WholeWords(columns: columns, ellipsis: ellipsis).spans(spans)
    // Blanks at the end must not leave the frame.
    while kept.width > columns, let last = kept.popLast() {
      if !last.text.isEmpty { kept.append(Span(String(last.text.dropLast()), last.style)) }
    }
    return kept
  }

  private mutating func take(_ frame: Rect) {
    let frame = frame.intersection(area)
    guard !frame.isEmpty else { return }
    for y in frame.y..<frame.bottom {
      let first = cell(frame.x, y)
      taken.withUnsafeMutableBufferPointer {
        $0[first..<first + frame.width].update(repeating: true)
      }
    }
  }

  private func cell(_ x: Int, _ y: Int) -> Int { (y - area.y) * area.width + x - area.x }
}

/// The columns of a row, or the rows of a column, as they are handed out to its children.
private struct Room {
  private var left: Int
  /// The sum of the shares that have yet to be granted.
  private var shares: Int = 0

  init(_ length: Int, among children: Int, gap: Int) {
    left = max(length - gap * max(children - 1, 0), 0)
  }

  /// Exact and least lengths are granted first, then what contents need, and then the shares.
  mutating func divide(among count: Int, extent: (Int) -> Box.Extent, needed: (Int) -> Int) -> [Int]
  {
    var lengths = [Int](repeating: 0, count: count)
    for index in 0..<count {
      switch extent(index) {
      case .fit: break
      case .exactly(let length): lengths[index] = grant(length)
      case .share(let share): shares += share
      case .growing(let least, _, let share):
        lengths[index] = grant(least)
        shares += share
      }
    }
    for index in 0..<count {
      if case .fit = extent(index) { lengths[index] = grant(needed(index)) }
    }
    // What a child with a limit cannot use goes to those without one.
    for index in 0..<count where shares > 0 {
      guard case .growing(let least, let most, let share) = extent(index), most < .max else {
        continue
      }
      lengths[index] += grant(share: share, atMost: most - least)
    }
    for index in 0..<count where shares > 0 {
      switch extent(index) {
      case .share(let share), .growing(_, .max, let share): lengths[index] += grant(share: share)
      case .fit, .exactly, .growing: break
      }
    }
    return lengths
  }

  private mutating func grant(share: Int, atMost limit: Int = .max) -> Int {
    defer { shares -= share }
    return grant(min(left * share / shares, limit))
  }

  private mutating func grant(_ wanted: Int) -> Int {
    let granted = min(max(wanted, 0), left)
    left -= granted
    return granted
  }
}
