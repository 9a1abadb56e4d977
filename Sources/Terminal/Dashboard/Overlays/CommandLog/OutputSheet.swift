import Screens
import SessionInterface
import TerminalCore

/// What one command prints.
struct OutputSheet: SheetOverlay {
  enum Source {
    case command
    /// A watch, which continues while other commands run.
    case stream
  }

  var sheet: Sheet
  var source: Source = .command
  private let number: Int
  /// Whether its last line is the status of a command that was still running.
  private var isLive: Bool

  init(_ run: CommandState, in context: LayerContext) {
    number = run.number
    isLive = !run.isFinished
    sheet = Sheet(run.title, CommandOutput(context: context).lines(of: run), isOutput: true)
  }

  private func isStreaming(in context: LayerContext) -> Bool {
    source == .stream
      || context.status.commands.foreground.map { $0.progress == .watching || $0.ending != nil }
        == true
  }

  mutating func refresh(in context: LayerContext) {
    guard let run = context.status.commands[number] else {
      if isLive { sheet.update(sheet.lines.dropLast() + [SheetLine("interrupted", .dim)]) }
      isLive = false
      return
    }
    isLive = !run.isFinished
    let lines = CommandOutput(context: context).lines(of: run)
    if isStreaming(in: context) {
      sheet.follow(lines, in: context.geometry)
    } else {
      sheet.update(lines)
    }
  }

  /// A finished command's window goes when the user moves the clock, since it would cover what follows.
  func makeWay(for intent: Intent, in context: LayerContext) -> [LayerAction] {
    let movesClock =
      switch intent {
      case .toggleRun: !context.status.clock.isRunning
      case .tick, .nextEvent, .nextReconcile, .nextWrite, .nextMoment: true
      default: false
      }
    let isResult = !isLive && !isStreaming(in: context)
    return movesClock && isResult ? close(in: context) : []
  }

  func close(in context: LayerContext) -> [LayerAction] {
    switch source {
    case .command: [.closeTopOverlay, .send(.closeCommand)]
    // The docked command is newer than the watch above it.
    case .stream where context.commandLog.isVisible: [.hideCommandLog, .send(.closeCommand)]
    case .stream: [.closeTopOverlay, .send(.closeStream)]
    }
  }

  func render(
    into frame: inout ScreenFrame, in area: Rect, _ context: LayerContext, theme: Theme
  ) {
    SheetView(
      sheet: sheet, isStreaming: isStreaming(in: context),
      wrapsTables: context.status.activity.isOnCall
    )
    .render(into: &frame, in: area, theme: theme)
  }
}

/// The whole command log.
struct LogSheet: SheetOverlay {
  var sheet: Sheet

  init(in context: LayerContext) {
    sheet = Sheet("Command log", CommandOutput(context: context).logLines, isOutput: true)
  }

  func ownKeys(in context: LayerContext) -> [LayerKey<Self>] {
    [LayerKey(.intent(.commandLog), "Close") { log, _ in log.close(in: context) }]
  }

  mutating func refresh(in context: LayerContext) {
    sheet.follow(CommandOutput(context: context).logLines, in: context.geometry)
  }

  func close(in context: LayerContext) -> [LayerAction] {
    let isLastOutput = context.overlays.count == 1 && !context.commandLog.isVisible
    return [.closeTopOverlay] + (isLastOutput ? [.send(.closeCommand), .send(.closeStream)] : [])
  }

  func render(
    into frame: inout ScreenFrame, in area: Rect, _ context: LayerContext, theme: Theme
  ) {
    SheetView(sheet: sheet, isStreaming: true, wrapsTables: context.status.activity.isOnCall)
      .render(into: &frame, in: area, theme: theme)
  }
}

extension [any Overlay] {
  /// Nil unless the topmost one is a command's output.
  var outputSource: OutputSheet.Source? { (last as? OutputSheet)?.source }

  /// Closes the last command's output. An answer about the past must not cover what a change does.
  mutating func makeRoom(for run: CommandState) {
    if outputSource == .command { removeLast() }
    if !run.isReading { removeAll { $0 is WhySheet } }
  }

  /// Keeps a watch's sheet open behind the next command.
  mutating func moveOutputToBackground() {
    removeAll { ($0 as? OutputSheet)?.source == .stream }
    update(OutputSheet.self) { $0.source = .stream }
  }
}
