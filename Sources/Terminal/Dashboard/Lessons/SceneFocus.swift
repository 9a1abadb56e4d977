import Engine
import Inspection
import KubeAPI
import Lessons
import TerminalCore

/// One thing that a scene points at. It is found in the drawn frame, so it works in any view.
struct SceneFocus: Sendable {
  /// The `pod` of `pod/web-1`; nil for plain text.
  let kind: String?
  let text: String

  private static let kinds: Set<Substring> = [
    "node", "pod", "etcd", "deployment", "replicaset", "statefulset", "daemonset", "job", "service",
    "lease",
  ]

  init(_ written: String) {
    let parts: [Substring] = written.split(separator: "/", maxSplits: 1)
    let isObject: Bool = parts.count == 2 && Self.kinds.contains(parts[0])
    (kind, text) = isObject ? (String(parts[0]), String(parts[1])) : (nil, written)
  }

  init(text: String) { (kind, self.text) = (nil, text) }

  /// Where the text stands as whole words, in any case. A number does not match a part of a name,
  /// a time or a decimal.
  func matches(in buffer: CellBuffer, within area: Rect) -> [Rect] {
    let wanted: [UInt32] = text.unicodeScalars.map { Self.folded($0.value) }
    guard let first: UInt32 = wanted.first, let last: UInt32 = wanted.last, !area.isEmpty else {
      return []
    }
    var found: [Rect] = []
    let word: [UInt32] = Array(wanted.prefix { $0 != 0x20 })
    for y in area.y..<area.bottom where Self.row(y, of: buffer, mayHave: word) {
      // Any run of spaces counts as one, so that a text can span a table's columns.
      var cells: [(x: Int, scalar: UInt32)] = []
      for x in area.x..<area.right where buffer[x, y].width > 0 {
        let scalar: UInt32 = Self.folded(buffer[x, y].scalar)
        if scalar != 0x20 || cells.last?.scalar != 0x20 { cells.append((x, scalar)) }
      }
      func scalar(_ index: Int) -> UInt32 {
        cells.indices.contains(index) ? cells[index].scalar : 0x20
      }
      func continues(_ edge: UInt32, _ next: Int, _ step: Int) -> Bool {
        guard Self.isWord(edge) else { return false }
        let joins: Bool = Self.isDigit(first) && "-.:".utf8.contains { UInt32($0) == scalar(next) }
        return Self.isWord(scalar(next)) || joins && Self.isWord(scalar(next + step))
      }
      for start in cells.indices
      where cells[start...].lazy.map(\.scalar).starts(with: wanted)
        && !continues(first, start - 1, -1) && !continues(last, start + wanted.count, 1)
      {
        let x: Int = cells[start].x
        found.append(Rect(x: x, y: y, width: cells[start + wanted.count - 1].x + 1 - x, height: 1))
      }
    }
    return found
  }

  func isIn(_ line: String) -> Bool {
    var buffer = CellBuffer(width: TextWidth.of(line), height: 1)
    buffer.text(line, x: 0, y: 0)
    return !matches(in: buffer, within: buffer.bounds).isEmpty
  }

  /// A quick test, because every frame searches every row.
  private static func row(_ y: Int, of buffer: CellBuffer, mayHave word: [UInt32]) -> Bool {
    guard y >= 0, y < buffer.height, !word.isEmpty else { return true }
    return buffer.withCells { cells in
      var (start, end) = (y * buffer.width, (y + 1) * buffer.width)
      let first: UInt32 = word[0]
      while start < end {
        defer { start += 1 }
        guard folded(cells[start].scalar) == first else { continue }
        var (next, matched) = (start + 1, 1)
        while matched < word.count, next < end,
          cells[next].width == 0 || folded(cells[next].scalar) == word[matched]
        {
          if cells[next].width > 0 { matched += 1 }
          next += 1
        }
        if matched == word.count { return true }
      }
      return false
    }
  }

  private static func folded(_ scalar: UInt32) -> UInt32 {
    scalar >= 0x41 && scalar <= 0x5A ? scalar + 0x20 : scalar
  }
  private static func isDigit(_ scalar: UInt32) -> Bool { (0x30...0x39).contains(scalar) }
  private static func isWord(_ scalar: UInt32) -> Bool {
    isDigit(scalar) || (0x61...0x7A).contains(scalar)
  }
}

extension AppState {
  /// The scene's focus, without the parts that cite a figure that is not measured yet.
  var sceneFocus: [SceneFocus] {
    guard let lesson, lesson.phase != .summary, screen == narration.stage else { return [] }
    let figures: Figures = lesson.figures
    return lesson.scene.focus.filter { figures.cited(in: $0).allSatisfy { $0.value != nil } }
      .map { SceneFocus(figures.fill($0)) }
  }

  /// The intent of a key that only arranges a view, whatever keys the user has configured.
  static func arrangingIntent(_ name: String) -> Intent? {
    guard let key: Key = Key(name: name), let intent: Intent = KeyTable().intent(key, in: .main)
    else { return nil }
    switch intent {
    case .arrange, .fold, .zoom, .focusNext, .focusPrevious, .move, .scroll, .screenKey:
      return intent
    default: return nil
    }
  }

  mutating func arrange(by keys: [String]) {
    let queued = takeCommands()
    for intent in keys.compactMap(Self.arrangingIntent) { apply(intent) }
    (commands, notice, narration.stage) = (queued, nil, screen)
  }

  /// Selects the first focus that is a row of the view, and starts to look for the others.
  mutating func pointAtFocus() {
    let targets: [SceneFocus] = sceneFocus
    for target in targets.reversed() {
      guard let (pane, index) = place(of: target) else { continue }
      focus = pane
      select(pane, index: index)
    }
    // Until the scene has run, a text may well not exist.
    guard lesson?.phase == .result || lesson?.scene.steps.isEmpty == true else { return }
    guard !targets.isEmpty else { return }
    narration.focusSearch = FocusSearch(targets: targets.count, panes: screen.panes, focus: focus)
  }

  /// Acts on what the last frame has reported. Returns whether another must be drawn.
  mutating func followFocusSearch() -> Bool {
    guard var search = narration.focusSearch else { return false }
    let action = search.next(after: geometry, cursors: cursors, focus: focus)
    narration.focusSearch = search
    switch action {
    case .select(let row):
      focus = row.pane
      select(row.pane, index: row.index)
    case .show(let pane): focus = pane
    case .stop: narration.focusSearch = nil
    }
    return narration.focusSearch != nil
  }

  func isShown(_ target: SceneFocus, in frame: MainScreen.Frame) -> Bool {
    !tiles(of: target, in: frame.geometry).isEmpty
      || frame.geometry.evidence.contains { !target.matches(in: frame.buffer, within: $0).isEmpty }
  }

  /// The row that has the target's name, or else the first pod whose name starts with it.
  private func place(of target: SceneFocus) -> (pane: Pane, index: Int)? {
    var similar: (pane: Pane, index: Int)?
    let rows: PaneRows = rows
    for pane in [focus] + screen.panes.filter({ $0 != focus }) where !pane.followsNewest {
      for index in 0..<rows.count(pane) {
        guard let (kind, name) = rows.row(pane, index).flatMap(label) else { continue }
        if name == target.text, target.kind ?? kind == kind { return (pane, index) }
        if similar == nil, kind == "pod", name.hasPrefix(target.text + "-") {
          similar = (pane, index)
        }
      }
    }
    return similar
  }

  private func label(_ row: RowID) -> (kind: String, name: String)? {
    switch row {
    case .node(let name), .host(let name): ("node", name)
    case .member(let name): ("etcd", name)
    case .pod(let uid): observation.pods[uid].map { ("pod", $0.key.name) }
    case .object(let kind, let key): (kind.kind.lowercased(), key.name)
    case .controller(_, let name), .key(let name), .group(let name): ("", name)
    default: nil
    }
  }

  /// The frames of the boxes that the target names. A pod's tile does not bear its name, and a
  /// component's box may have a shorter one.
  private func tiles(of target: SceneFocus, in geometry: ScreenGeometry) -> [Rect] {
    let rows: PaneRows = rows
    let text = target.text.lowercased()
    return geometry.spots.filter { spot in
      switch rows.row(spot.pane, spot.index) {
      case .pod(let uid)?: observation.pods[uid]?.key.name == target.text
      case .control(let role, _)?:
        role.name == "kube-" + text
          || (role.boxNames.prefix(2) + [role.name]).contains { $0.lowercased() == text }
      default: false
      }
    }.map(\.rect).filter { !$0.isEmpty }
  }

  /// Highlights the focus, keeps its card or row as it is, and dims all else but faults and boxes. Nothing is
  /// dimmed while the cluster runs or the learner works, because then anything may matter.
  ///
  /// - Parameter top: the screen row at which the geometry's coordinates start.
  func lightFocus(in frame: inout MainScreen.Frame, top: Int, theme: Theme) {
    let geometry: ScreenGeometry = frame.geometry
    let view: Rect = geometry.view.lowered(by: top)
    let spots: [Rect] = geometry.spots.map { $0.rect.lowered(by: top) }
    let panes: [Rect] = screen.panes.compactMap { geometry.panes[$0]?.lowered(by: top) }
    var marks: [Rect] = []
    for target in sceneFocus {
      marks += tiles(of: target, in: geometry).map { $0.lowered(by: top) }
      let found: [Rect] = geometry.evidence.flatMap { target.matches(in: frame.buffer, within: $0) }
      // `node/master-1` and `etcd/master-1` have one name, but different panes.
      let pane: Pane? = target.kind == "node" ? .nodes : target.kind == "etcd" ? .etcd : nil
      let home: Rect = pane.flatMap { geometry.panes[$0]?.lowered(by: top) } ?? .zero
      let near: [Rect] = found.filter { !$0.intersection(home).isEmpty }
      marks += near.isEmpty ? found : near
    }
    guard !marks.isEmpty, let lesson else { return }
    // The figures that the explanation cites must stay readable too.
    let cited: [Rect] = lesson.figures.cited(
      in: lesson.phase == .result ? lesson.scene.explanation : ""
    )
    .compactMap(\.value).flatMap { SceneFocus(text: $0).matches(in: frame.buffer, within: view) }
    let kept: [Rect] =
      cited
      + marks.map { mark in
        let point: Point = Point(x: mark.x, y: mark.y)
        let pane: Rect = panes.first { $0.contains(point) } ?? view
        return spots.first { $0.contains(point) }
          ?? Rect(x: pane.x, y: mark.y, width: pane.width, height: 1)
      }
    if sceneStage == nil, !isRunning, lesson.phase != .running, !lesson.isSolving, !view.isEmpty {
      let faint: Style = theme[.dim].over(theme.base)
      let alarming: [Color] = [Role.error, .warn].map { theme[$0].over(theme.base).foreground }
        .filter { $0 != theme[.text].over(theme.base).foreground }
      let blocks: ClosedRange<UInt32> = 0x2580...0x259F
      for y in view.y..<view.bottom {
        for x in view.x..<view.right where !kept.contains(where: { $0.contains(Point(x: x, y: y)) })
        {
          var cell: Cell = frame.buffer[x, y]
          guard cell.width > 0, !alarming.contains(cell.foreground) else { continue }
          // Cards and boxes keep their colours, which say what they are.
          let isFilled = cell.background != theme.base.background || blocks.contains(cell.scalar)
          let isPicture = showsPicture || screen == .topology || screen == .etcd
          guard !(isPicture && (isFilled || cell.attributes.contains(.reverse))) else { continue }
          cell.foreground = faint.foreground
          cell.background = faint.background
          cell.attributes = cell.attributes.intersection(.strike).union(faint.attributes)
          frame.buffer.set(cell, x: x, y: y)
        }
      }
    }
    for mark in marks { frame.buffer.restyle(mark, Style(attributes: [.bold, .underline])) }
  }
}
