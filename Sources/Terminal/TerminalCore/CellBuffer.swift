/// A grid of cells, drawn by pure functions and then shown by a terminal or exported.
///
/// Every drawing call clips: no position and no size makes it trap.
public struct CellBuffer: Hashable, Sendable {
  public private(set) var width: Int
  public private(set) var height: Int
  /// The `width * height` cells in row-major order.
  public private(set) var cells: [Cell]

  /// A buffer of blanks; negative sizes count as 0.
  public init(width: Int, height: Int, style: Style = .plain) {
    self.width = max(width, 0)
    self.height = max(height, 0)
    cells = Array(repeating: Cell(blank: style), count: self.width * self.height)
  }

  /// Fills the buffer with blanks, reusing its memory if the size is unchanged.
  public mutating func reset(width: Int, height: Int, style: Style) {
    guard width == self.width, height == self.height else {
      self = CellBuffer(width: width, height: height, style: style)
      return
    }
    cells.withUnsafeMutableBufferPointer { $0.update(repeating: Cell(blank: style)) }
  }

  /// Becomes equal to `other` without sharing its memory, so that either can change in place.
  public mutating func overwrite(with other: CellBuffer) {
    (width, height) = (other.width, other.height)
    cells.removeAll(keepingCapacity: true)
    cells.append(contentsOf: other.cells)
  }

  public var bounds: Rect { Rect(x: 0, y: 0, width: width, height: height) }

  /// The cell at a position, or a blank if the position is out of bounds.
  public subscript(x: Int, y: Int) -> Cell {
    bounds.contains(Point(x: x, y: y)) ? cells[y * width + x] : .blank
  }

  /// The cells of row `y`.
  public func row(_ y: Int) -> ArraySlice<Cell> {
    y >= 0 && y < height ? cells[y * width..<(y + 1) * width] : []
  }

  /// Sets one cell. If that overwrites half of a wide character, the other half becomes blank.
  public mutating func set(_ cell: Cell, x: Int, y: Int) {
    guard bounds.contains(Point(x: x, y: y)) else { return }
    let index = y * width + x
    if cell.width == 2 && x + 1 >= width {
      place(Cell(foreground: cell.foreground, background: cell.background), at: index, x: x)
      return
    }
    place(cell, at: index, x: x)
    if cell.width == 2 {
      var trail = cell
      trail.scalar = 0x20
      trail.mark = 0
      trail.width = 0
      place(trail, at: index + 1, x: x + 1, keepingLeft: true)
    }
  }

  /// Puts back a cell of an earlier frame. The caller restores both halves of a wide character.
  mutating func restore(_ cell: Cell, at index: Int) { cells[index] = cell }

  private mutating func place(_ cell: Cell, at index: Int, x: Int, keepingLeft: Bool = false) {
    let old = cells[index]
    if old.width == 0 && !keepingLeft && x > 0 { unpair(index - 1) }
    // If the new character is wide too, the caller overwrites the right half next.
    if old.width == 2 && x + 1 < width && cell.width != 2 { unpair(index + 1) }
    cells[index] = cell
  }

  private mutating func unpair(_ index: Int) {
    cells[index].scalar = 0x20
    cells[index].mark = 0
    cells[index].width = 1
  }

  /// Blanks `rect` in `style`.
  public mutating func fill(_ rect: Rect, _ style: Style = .plain) {
    let area = rect.intersection(bounds)
    guard !area.isEmpty else { return }
    let blank = Cell(blank: style)
    for y in area.y..<area.bottom {
      detachEdges(area, y)
      let start = y * width + area.x
      cells.withUnsafeMutableBufferPointer {
        $0[start..<start + area.width].update(repeating: blank)
      }
    }
  }

  /// Changes the colours and attributes in `rect`, and keeps the characters.
  public mutating func restyle(_ rect: Rect, _ style: Style) {
    let area = rect.intersection(bounds)
    guard !area.isEmpty else { return }
    for y in area.y..<area.bottom {
      for index in y * width + area.x..<y * width + area.right {
        cells[index].apply(colors: style)
        cells[index].attributes.formUnion(style.attributes)
      }
    }
  }

  /// Makes the text in `rect` bold, and gives it `color` where it has a `faint` one.
  public mutating func embolden(_ rect: Rect, replacing faint: [Color], with color: Color) {
    let area = rect.intersection(bounds)
    guard !area.isEmpty else { return }
    for y in area.y..<area.bottom {
      for index in y * width + area.x..<y * width + area.right {
        cells[index].attributes.remove(.dim)
        cells[index].attributes.insert(.bold)
        if faint.contains(cells[index].foreground) { cells[index].foreground = color }
      }
    }
  }

  private mutating func detachEdges(_ area: Rect, _ y: Int) {
    let start = y * width + area.x
    if cells[start].width == 0 && area.x > 0 { unpair(start - 1) }
    let end = y * width + area.right
    if area.right < width && cells[end].width == 0 { unpair(end) }
  }

  /// Draws `text` from (`x`, `y`), clipped to `clip` and to the buffer. Returns the text's width,
  /// including clipped columns.
  ///
  /// Control characters are dropped, because names and messages are untrusted input.
  @discardableResult
  @_specialize(where Text == String)
  public mutating func text<Text: StringProtocol>(
    _ text: Text, x: Int, y: Int, style: Style = .plain, clip: Rect? = nil
  ) -> Int {
    let area = (clip ?? bounds).intersection(bounds)
    var column = x
    let visible = y >= area.y && y < area.bottom
    let length = text.utf8.count
    if visible, x >= area.x, x + length <= area.right, TextWidth.isPrintableASCII(text),
      paintNarrowCells(text, x: x, y: y, style: style)
    {
      return length
    }
    for scalar in text.unicodeScalars {
      let columns = TextWidth.of(scalar.value)
      if columns < 0 { continue }
      if columns == 0 {
        if visible { addMark(scalar.value, leftOf: column, y: y, area: area, start: x) }
        continue
      }
      if visible && column >= area.x && column + columns <= area.right {
        paint(scalar, columns: columns, x: column, y: y, style: style)
      }
      column += columns
    }
    return column - x
  }

  /// Draws a character at a position in bounds. It keeps the colours that `style` does not set.
  @inline(__always)
  mutating func paint(_ scalar: Unicode.Scalar, columns: Int, x: Int, y: Int, style: Style) {
    let index = y * width + x
    guard columns == 1, cells[index].width == 1 else {
      var cell = cells[index]
      cell.show(scalar, in: style)
      cell.width = UInt8(columns)
      return set(cell, x: x, y: y)
    }
    cells[index].show(scalar, in: style)
  }

  /// Paints ASCII that is in bounds. Returns false, and paints nothing, over a wide character.
  @inline(__always)
  private mutating func paintNarrowCells(
    _ text: some StringProtocol, x: Int, y: Int, style: Style
  ) -> Bool {
    let start = y * width + x
    return cells.withUnsafeMutableBufferPointer { cells in
      text.utf8.withContiguousStorageIfAvailable { bytes in
        guard bytes.indices.allSatisfy({ cells[start + $0].width == 1 }) else { return false }
        for offset in bytes.indices {
          cells[start + offset].show(Unicode.Scalar(bytes[offset]), in: style)
        }
        return true
      } ?? false
    }
  }

  /// Paints a row as far as its first wide character, and returns how many cells that were.
  mutating func paintNarrowCells(_ scalar: Unicode.Scalar, in row: Rect, style: Style) -> Int {
    let start = row.y * width + row.x
    return cells.withUnsafeMutableBufferPointer { cells in
      var count = 0
      while count < row.width, cells[start + count].width == 1 {
        cells[start + count].show(scalar, in: style)
        count += 1
      }
      return count
    }
  }

  private mutating func addMark(
    _ mark: UInt32, leftOf column: Int, y: Int, area: Rect, start: Int
  ) {
    var x = column - 1
    guard x >= max(area.x, start), x < area.right else { return }
    if cells[y * width + x].width == 0 && x > area.x { x -= 1 }
    // A cell holds one combining mark. Further marks are dropped.
    if cells[y * width + x].mark == 0 { cells[y * width + x].mark = mark }
  }

  /// Draws one line of `rect`: aligned, cut with an ellipsis when too long.
  public mutating func line(
    _ text: String, in rect: Rect, row: Int = 0, style: Style = .plain,
    align: Alignment = .left, ellipsis: String = "…"
  ) {
    guard row >= 0, row < rect.height, rect.width > 0 else { return }
    let shown = TextWidth.truncated(text, columns: rect.width, ellipsis: ellipsis)
    let space = align == .left ? 0 : rect.width - TextWidth.of(shown)
    let offset = align == .right ? space : align == .center ? space / 2 : 0
    self.text(shown, x: rect.x + offset, y: rect.y + row, style: style, clip: rect)
  }

  /// Draws spans one after the other in a row of `rect`. Returns the columns they take.
  @discardableResult
  public mutating func spans(
    _ spans: [Span], in rect: Rect, row: Int = 0, base: Style = .plain, skipping: Int = 0
  ) -> Int {
    guard row >= 0, row < rect.height else { return 0 }
    var x = rect.x - skipping
    for span in spans {
      if x >= rect.right { break }
      x += text(span.text, x: x, y: rect.y + row, style: span.style.over(base), clip: rect)
    }
    return x - rect.x + skipping
  }

  /// Copies rows of `source` to (`x`, `y`), clipped.
  public mutating func copy(rows: Range<Int>, of source: CellBuffer, x: Int, y: Int) {
    for row in rows {
      for (column, cell) in source.row(row).enumerated() where cell.width > 0 {
        set(cell, x: x + column, y: y + row - rows.lowerBound)
      }
    }
  }

  /// Gives access to the cells in row-major order without copying them.
  public func withCells<R>(_ body: (UnsafeBufferPointer<Cell>) throws -> R) rethrows -> R {
    try cells.withUnsafeBufferPointer(body)
  }
}

/// The horizontal alignment of text.
public enum Alignment: Hashable, Sendable {
  case left, center, right
}
