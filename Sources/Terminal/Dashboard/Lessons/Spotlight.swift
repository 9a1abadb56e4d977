import Engine
import Inspection
import KubeAPI
import Lessons
import Screens
import SessionInterface
import TerminalCore

/// Finds a scene's focus on the screen, and lights it.
struct Spotlight {
  private let context: LayerContext
  /// The scene's focus, without the parts that cite a figure that is not measured yet.
  let targets: [SceneFocus]

  init(_ context: LayerContext) {
    self.context = context
    guard let lesson = context.lesson, lesson.phase != .summary,
      context.homeScreen == context.modes.lesson.view
    else {
      targets = []
      return
    }
    let figures = lesson.figures
    let ofBeat = context.sessionView.scene?.beat?.focus ?? []
    targets = (ofBeat.isEmpty ? lesson.scene.focus : ofBeat).filter {
      figures.cited(in: $0).allSatisfy { $0.value != nil }
    }
    .map { SceneFocus(figures.fill($0)) }
  }

  func isShown(_ target: SceneFocus, in frame: ScreenFrame) -> Bool {
    !tiles(of: target, in: frame.geometry).isEmpty
      || frame.geometry.evidence.contains { !target.matches(in: frame.buffer, within: $0).isEmpty }
  }

  /// The row that has the target's name, or else the first pod whose name starts with it.
  func place(of target: SceneFocus) -> (pane: Pane, index: Int)? {
    var similar: (pane: Pane, index: Int)?
    let rows = context.rows
    for pane in [context.focus] + context.screen.panes.filter({ $0 != context.focus })
    where !pane.followsNewest {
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
    case .pod(let uid): context.observation.pods[uid].map { ("pod", $0.key.name) }
    case .object(let kind, let key): (kind.kind.lowercased(), key.name)
    case .controller(_, let name), .key(let name), .group(let name): ("", name)
    default: nil
    }
  }

  /// The frames of the boxes that the target names. A pod's tile does not bear its name, and a
  /// component's box may have a shorter one.
  private func tiles(of target: SceneFocus, in geometry: ScreenGeometry) -> [Rect] {
    let rows = context.rows
    let text = target.text.lowercased()
    return geometry.spots.filter { spot in
      switch rows.row(spot.pane, spot.index) {
      case .pod(let uid)?: context.observation.pods[uid]?.key.name == target.text
      case .control(let role, _)?:
        role.name == "kube-" + text
          || [role.longName, role.shortName, role.name].contains { $0.lowercased() == text }
      default: false
      }
    }.map(\.rect).filter { !$0.isEmpty }
  }

  /// A frame would make these look active.
  private func standbys(in geometry: ScreenGeometry) -> [Rect] {
    guard context.sceneStage?.has(.leaders) == true else { return [] }
    let waiting = context.observation.control.filter {
      $0.role != .apiServer && $0.isReady && !$0.isLeader
    }
    let rows = waiting.map { RowID($0.role, on: $0.host) }
    return geometry.spots.filter { context.rows.row($0.pane, $0.index).map(rows.contains) == true }
      .map(\.rect)
  }

  private static let homePanes: [String: Pane] = ["node": .nodes, "etcd": .etcd]

  /// Highlights the focus, keeps its card or row as it is, and dims all else but faults and boxes. Nothing is
  /// dimmed while the cluster runs or the learner works, because then anything may matter.
  ///
  /// - Parameter top: the screen row at which the geometry's coordinates start.
  func light(in frame: inout ScreenFrame, top: Int, theme: Theme) {
    let geometry: ScreenGeometry = frame.geometry
    let view: Rect = geometry.view.lowered(by: top)
    let spots: [Rect] = geometry.spots.map { $0.rect.lowered(by: top) }
    let panes: [Rect] = context.screen.panes.compactMap { geometry.panes[$0]?.lowered(by: top) }
    let boxes = targets.flatMap { tiles(of: $0, in: geometry) }.map { $0.lowered(by: top) }
    var marks = boxes
    for target in targets {
      let found: [Rect] = geometry.evidence.flatMap { target.matches(in: frame.buffer, within: $0) }
      // `node/master-1` and `etcd/master-1` have one name, but different panes.
      let pane = Self.homePanes.first { $0.key == target.kind }?.value
      let home: Rect = pane.flatMap { geometry.panes[$0]?.lowered(by: top) } ?? .zero
      let near: [Rect] = found.filter { !$0.intersection(home).isEmpty }
      marks += near.isEmpty ? found : near
    }
    guard !marks.isEmpty, let lesson = context.lesson else { return }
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
    if context.sceneStage == nil, context.screen != .slowMotion, !context.status.clock.isRunning,
      lesson.phase != .running, !lesson.isSolving, !view.isEmpty
    {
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
          let isPicture = context.showsPicture || [.topology, .etcd].contains(context.screen)
          guard !(isPicture && (isFilled || cell.attributes.contains(.reverse))) else { continue }
          cell.foreground = faint.foreground
          cell.background = faint.background
          cell.attributes = cell.attributes.intersection(.strike).union(faint.attributes)
          frame.buffer.set(cell, x: x, y: y)
        }
      }
    }
    let standbys = standbys(in: geometry).map { $0.lowered(by: top) }
    let framed = boxes.unique.filter {
      standbys.contains($0) || FocusFrame(box: $0, theme: theme).render(into: &frame.buffer)
    }
    for mark in marks where framed.allSatisfy({ $0.intersection(mark).isEmpty }) {
      frame.buffer.restyle(mark, Style(attributes: [.bold, .underline]))
    }
  }
}
