import Engine
import Inspection
import TerminalCore
import Widgets

/// A box whose frame is needed after the layout.
enum PicturePart: Hashable {
  /// A machine, a component, a pod or an object.
  case item(RowID)
  /// A row of workers' cells, each so many columns from the next. They are indices of nodes.
  case cells([Int], pitch: Int)
  /// Where a machine's wire crosses the row of its name.
  case port(String)
  /// The column between a master's components, in which the API server's wire runs.
  case aisle(String)
  /// Where the wire of a worker, or of a zone, leaves its card.
  case uplink(String)
  case raftRow, storeRow, hub, usersRow
  /// What a stage shows of etcd's contents.
  case inset
  case cloudProvider
  /// Where a wire of the application starts, turns or ends.
  case anchor(Int)
}

/// What the boxes of one picture are built from. It lasts for one frame.
package final class PictureContext {
  let context: ScreenContext
  let theme: Theme
  let selection: RowID?
  var path: LitPath?
  /// By their tags.
  private(set) var parts: [PicturePart] = []

  init(_ canvas: borrowing Canvas) {
    context = canvas.context
    theme = canvas.theme
    selection = context.rules.showsSelection && !context.hasOverlay ? context.selectedRow : nil
  }

  var isAscii: Bool { theme.glyphs.alphabet == .ascii }

  func has(_ part: PictureParts.Part) -> Bool {
    context.parts.has(part)
  }

  func tag(_ part: PicturePart) -> Int {
    parts.append(part)
    return parts.count - 1
  }

  func isActing(_ process: Process) -> Bool {
    let isStart = context.step.map {
      $0.kind.isContainerStart || !$0.kind.startedComponents.isEmpty
    }
    let startsContainers = process.role == .containerRuntime && isStart == true
    return context.isActing(
      startsContainers ? .kubelet : process.role, on: context.cluster.hosts[process.host].name)
  }

  /// The look of whoever acts, and of what it changes. In slow motion, a hop may fail there.
  var lit: Role { context.hop?.isFailure == true ? .boxAlarm : .boxActor }

  // MARK: Boxes

  /// A role's colour without its attributes, which some themes use to mark errors.
  func colour(_ role: Role) -> Style { Style(foreground: theme[role].foreground) }

  func mark(_ mark: Mark) -> Span { Span(mark.sign(theme.glyphs), colour(mark.role)) }

  /// Words on whatever lies below.
  func note(_ forms: [String], _ role: Role, _ alignment: Alignment = .center) -> Box {
    .text(forms, role == .dim ? theme[.dim] : colour(role), alignment)
  }

  /// A filled box of one row.
  func label(_ forms: [String], _ style: Style) -> Box {
    Box.text(forms, .plain, .center).on(.filled(style))
  }

  /// A label that is as wide as the first of its forms that fits, with a margin if there is room.
  func badge(_ forms: [String], _ style: Style, columns: Int) -> Box? {
    let words = forms.flatMap { [" \($0) ", $0] }.first { TextWidth.of($0) <= columns }
    return words.map { label([$0], style).width(.fit) }
  }

  /// A machine, or a zone of them.
  ///
  /// - Parameter width: if it is narrow, a filled card gives its margins to its words.
  func card(_ content: Box, isOff: Bool, width: Int = .max, isCramped: Bool = false) -> Box {
    let widthForMargins = 13
    let isTight = isCramped || width < widthForMargins
    let ground = theme[isOff ? .cardOff : .card]
    let border = colour(isOff ? .error : .border)
    let surface: Box.Surface = theme.fillsCards ? .ground(ground) : .outline(border)
    return content.padded(horizontal: isTight && theme.fillsCards ? 0 : 1).on(surface)
  }

  /// A machine's name, which loses its middle if it is too long.
  func name(_ name: String, columns: Int, isOff: Bool, isLit: Bool) -> Box {
    let text = WholeWords(columns: columns, ellipsis: theme.glyphs.ellipsis).name(name)
    let usual = colour(isOff ? .error : .title)
    let style = isLit ? theme.lit(theme[.boxPlain]) : usual
    return .text([text], style.adding(.bold))
  }

  /// What is awaited, the time left, and a bar that drains.
  func waitBar(_ wait: Wait) -> Box {
    Box.sized { [self] width, _ in
      let timeWidth = wait.countdown.timeWidth
      let room = width - timeWidth - 1
      let roomBesideBar = room - 1 - max(width / 5, 3)
      let labels = wait.kind.labels
      // A time without its label means nothing, so the bar gives way first.
      let label = labels.first { $0.count <= roomBesideBar } ?? labels.last { $0.count <= room }
      let time = padded(context.timeLeft(of: wait.countdown), timeWidth)
      let words = note([(label.map { $0 + " " } ?? "") + time], .warn, .left)
      return .row([words.width(.fit), bar(of: wait.countdown)], gap: 1)
    }.height(.exactly(1))
  }

  package func bar(of countdown: Countdown) -> Box {
    let left = Int(countdown.remaining(at: context.now).microseconds / 1000)
    let length = max(Int(countdown.length.microseconds / 1000), 1)
    return .drawing { [self] buffer, frame in
      buffer.bar(
        frame, value: left, of: length, glyphs: theme.glyphs, style: colour(.warn),
        trackStyle: theme[.barTrack], thin: true)
    }
  }
}

extension Box {
  static func blank(columns: Int) -> Box { Box.spacer.width(.exactly(columns)) }
  static func blank(rows: Int) -> Box { Box.spacer.height(.exactly(rows)) }

  /// Boxes of one width, side by side in the middle of their row.
  static func centered(_ boxes: [Box], width: Int, gap: Int) -> Box {
    let row = Box.row(boxes.map { $0.width(.exactly(width)) }, gap: gap)
    return .row([.spacer, row.width(.fit), .spacer])
  }
}
