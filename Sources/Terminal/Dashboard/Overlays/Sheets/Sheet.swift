import Engine
import KubeAPI
import Screens
import TerminalCore

/// The text of a read-only popup, with its scroll position and its selected line.
struct Sheet: Sendable {

  var title: String
  /// Whether it shows what commands print.
  let isOutput: Bool
  var lines: [SheetLine] = []
  /// The first visible line, counted after wrapping.
  var offset = 0
  /// The horizontal scroll offset, for lines that are not wrapped.
  var column = 0
  /// Whether to keep the selected line visible. Manual scrolling turns this off.
  private(set) var followsSelection = false
  /// The index of the selected line.
  var selected: Int?
  private(set) var search: SheetSearch?

  init(_ title: String, _ lines: [SheetLine], isOutput: Bool = false) {
    self.title = title
    self.isOutput = isOutput
    update(lines)
  }

  var selectedTarget: Fault.Target? {
    selected.flatMap { lines.indices.contains($0) ? lines[$0].target : nil }
  }

  var selectedLink: SheetLink? {
    selected.flatMap { lines.indices.contains($0) ? lines[$0].opens : nil }
  }

  /// Whether streaming output scrolls to its newest line. Manual scrolling turns this off.
  var followsEnd = true

  mutating func scroll(to offset: Int) {
    self.offset = offset
    followsSelection = false
    followsEnd = false
    search?.isFollowed = false
  }

  /// An empty text ends the search.
  mutating func search(for text: String) {
    search = text.isEmpty ? nil : SheetSearch(text: text, origin: search?.origin ?? offset)
  }

  mutating func goToMatch(by step: Int) {
    search?.steps += step
    search?.isFollowed = true
  }

  /// The text stays where the search has taken it.
  mutating func endSearch(in geometry: ScreenGeometry) {
    scroll(to: geometry.sheetOffset)
    search = nil
  }

  /// Replaces the lines, and keeps the selection on the same target or link.
  mutating func update(_ new: [SheetLine]) {
    let old = selected.flatMap { lines.indices.contains($0) ? lines[$0] : nil }
    lines = new
    let choices = lines.indices.filter { lines[$0].isSelectable }
    let same = choices.first { lines[$0].target == old?.target && lines[$0].opens == old?.opens }
    // If no line matches the old one, keep the selection's position.
    selected = same ?? (old == nil ? nil : choices.first { $0 >= selected ?? 0 }) ?? choices.first
  }

  /// Selects the line with this target, if there is one.
  mutating func select(_ target: Fault.Target?) {
    guard let target, let line = lines.firstIndex(where: { $0.target == target }) else { return }
    selected = line
    followsSelection = true
  }

  /// Moves to the next selectable line. Returns false if there is none in that direction.
  mutating func moveSelection(down: Bool) -> Bool {
    guard let current = selected else { return false }
    let next =
      down
      ? lines.indices.first { $0 > current && lines[$0].isSelectable }
      : lines.indices.last { $0 < current && lines[$0].isSelectable }
    guard let next else { return false }
    selected = next
    followsSelection = true
    return true
  }

  /// Selects the first or last selectable line, if it is within `count` lines of that end.
  mutating func selectOutermost(isLast: Bool, within count: Int) {
    let choices = lines.indices.filter { lines[$0].isSelectable }
    guard let choice = isLast ? choices.last : choices.first,
      (isLast ? lines.count - choice : choice + 1) <= count
    else { return }
    selected = choice
    followsSelection = true
  }
}

/// Moving about, by the sizes at which the sheet was last drawn.
extension Sheet {
  /// Moves to the next selectable line, or scrolls by one line if there is none. Left and right
  /// scroll sideways.
  mutating func move(_ direction: Intent.Direction, in geometry: ScreenGeometry) {
    let sidewaysStep = 16
    search?.isFollowed = false
    if search != nil { offset = geometry.sheetOffset }
    switch direction {
    case .up, .down:
      let down = direction == .down
      if !moveSelection(down: down) { scroll(.lines(down ? 1 : -1), in: geometry) }
    case .left: column = max(min(column, geometry.sheetHidden) - sidewaysStep, 0)
    case .right: column = min(column + sidewaysStep, geometry.sheetHidden)
    }
  }

  mutating func scroll(_ amount: Intent.Scroll, in geometry: ScreenGeometry) {
    let rows = geometry.sheetRows
    let wanted = amount.place(from: geometry.sheetOffset, page: rows, last: geometry.sheetLines)
    scroll(to: min(max(wanted, 0), max(geometry.sheetLines - rows, 0)))
    if amount == .top || amount == .bottom {
      selectOutermost(isLast: amount == .bottom, within: rows)
    }
  }

  /// Shows a stream's new lines, and follows them again once the user has scrolled to the end.
  mutating func follow(_ new: [SheetLine], in geometry: ScreenGeometry) {
    if offset >= geometry.sheetLines - geometry.sheetRows { followsEnd = true }
    update(new)
  }
}

extension Sheet {
  /// The sheet as text, without the replay lines, which need a key. The title is added unless the
  /// sheet starts with a heading.
  var narration: [String] {
    let told = lines.filter { if case .butFor? = $0.opens { false } else { true } }
    var texts: [String] = []
    for (line, text) in zip(told, told.map { $0.runs.map(\.text).joined() }) where !text.isEmpty {
      texts.append(line.continuesParagraph ? (texts.popLast() ?? "") + text.dropFirst() : text)
    }
    return (told.first?.runs.first?.role == .title ? [] : [title]) + texts.map { "  " + $0 }
  }
}
