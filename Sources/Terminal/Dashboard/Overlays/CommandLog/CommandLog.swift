import Basics
import Inspection
import Screens
import SessionInterface

/// The user's actions, and the commands' output. Its end is docked above the footer, so that a
/// command's output does not cover its effects.
struct CommandLog: Sendable {
  struct Entry: Sendable {
    let line: String
    var output: [SheetLine]
    /// `CommandState.number`, while more output may come.
    var running: Int?
    /// False if the output has a sheet of its own.
    var isDocked: Bool
    /// Its command waits, and so has a row of its own below the output.
    var isWaiting: Bool = false
    /// Its command has waited, so its output has come by itself, and may not have been read.
    var isLate: Bool = false

    /// False for an action that a key or a menu has made.
    var isCommand: Bool = true

    var lines: [SheetLine] { [SheetLine((isCommand ? "$ " : "") + line, .hintKey)] + output }
    /// Without the status that a row of its own shows.
    var linesAboveStatus: [SheetLine] { isWaiting ? lines.dropLast() : lines }
  }

  private static let entryLimit: Int = 100
  private static let outputLimit: Int = 200

  private(set) var entries: [Entry] = []
  var isVisible: Bool = false
  /// When the last command finished, in real microseconds.
  private var finishedAt: UInt64?

  init() {}

  /// With the actions that the user's own cluster has seen already.
  init(_ status: SessionStatus, _ timeline: WorldTimeline) {
    guard status.history.startsAtPowerOn, !status.activity.isDrill else { return }
    for action in timeline.ownActions.suffix(Self.entryLimit) {
      note(action.name, at: action.at)
    }
  }

  var lines: [SheetLine] {
    entries.isEmpty
      ? [SheetLine("No commands yet. Press : to run one.", .dim)] : entries.flatMap(\.lines)
  }

  /// Enters what the user has done without a command.
  mutating func note(_ action: String, at time: Tick?) {
    let finished = finishedAt
    begin(time.map { "\(clockText($0))  \(action)" } ?? action)
    entries[entries.count - 1].isCommand = false
    finishedAt = finished
  }

  /// The output of an undone command must not come back with the next one.
  mutating func noteUndo(_ text: String) {
    for index in entries.indices { entries[index].isDocked = false }
    isVisible = false
    note(text, at: nil)
  }

  mutating func begin(
    _ line: String, output: [SheetLine] = [], running: Int? = nil, isDocked: Bool = false
  ) {
    entries.append(Entry(line: line, output: output, running: running, isDocked: isDocked))
    if entries.count > Self.entryLimit, let old = entries.firstIndex(where: { $0.running == nil }) {
      entries.remove(at: old)
    }
    if isDocked { isVisible = true }
    finishedAt = nil
  }

  mutating func dock(_ number: Int) {
    guard let index = entries.lastIndex(where: { $0.running == number }) else { return }
    entries[index].isDocked = true
    isVisible = true
  }

  /// Gives the dock's rows back to the view once its output has been up for eight seconds and time
  /// is moving.
  mutating func expire(now: UInt64, isBusy: Bool) {
    guard isVisible, entries.allSatisfy({ $0.running == nil }) else { return }
    let since = finishedAt ?? now
    finishedAt = since
    if isBusy, now > since + 8_000_000 { isVisible = false }
  }

  /// Updates the entries with the latest output of `runs`. Other unfinished entries are marked as
  /// interrupted. A command that has waited shows its result at the end of the dock.
  ///
  /// - Parameter waiting: those of the runs that have a row of their own.
  /// - Parameter shown: the number of the one whose sheet is open.
  mutating func update(
    _ runs: [CommandState], waiting: [CommandState], shown: Int?,
    output: (CommandState) -> [SheetLine]
  ) {
    // A command outlasts the log if a lesson comes in between.
    for run in waiting where !entries.contains(where: { $0.running == run.number }) {
      begin(run.title, running: run.number)
    }
    var results: [Int] = []
    for index in entries.indices where entries[index].running != nil {
      guard let run: CommandState = runs.first(where: { $0.number == entries[index].running })
      else {
        // Replace the last line, which was the "waiting" status.
        entries[index].output = entries[index].output.dropLast() + [SheetLine("interrupted", .dim)]
        entries[index].running = nil
        entries[index].isWaiting = false
        continue
      }
      let lines: [SheetLine] = output(run)
      let omitted: Int = lines.count - Self.outputLimit
      entries[index].output =
        omitted > 0
        ? [SheetLine("(\(omitted) earlier lines omitted)", .dim)] + lines.dropFirst(omitted) : lines
      if run.isFinished {
        entries[index].running = nil
        if entries[index].isWaiting, run.number != shown { results.append(index) }
      }
      entries[index].isWaiting = waiting.contains { $0.number == run.number }
    }
    for (moved, index) in results.enumerated() {
      let entry = entries.remove(at: index - moved)
      entries.append(entry)
      entries[entries.count - 1].isDocked = true
      isVisible = true
      finishedAt = nil
      entries[entries.count - 1].isLate = true
    }
  }
}

/// Where each command's output goes: to the dock, or to a sheet.
extension CommandLog {
  /// Enters the command that has just started.
  mutating func begin(in context: LayerContext) -> [LayerAction] {
    guard let run = context.status.commands.foreground else { return [] }
    let isInLog = context.overlays.last is LogSheet || context.printsInTerminal
    let sparesStage = context.isBeforeRoom && !run.traits.contains(.etcdStream)
    let isDocked =
      run.traits.contains(.redirected) || sparesStage
      || run.traits.isDisjoint(with: [.reads, .etcdStream])
    begin(run.title, running: run.number, isDocked: isDocked && !isInLog)
    return isDocked || isInLog ? [] : [.open(OutputSheet(run, in: context))]
  }

  mutating func report(_ losses: [LostWork]) -> [LayerAction] {
    for loss in losses { begin(loss.line, output: [SheetLine(loss.fate, .dim)]) }
    let parts = losses.map(\.fate).unique.map { fate in
      let lines = losses.filter { $0.fate == fate }.map(\.line)
      return lines.count == 1 ? "\(fate): \(lines[0])" : "\(lines.count) lines \(fate)"
    }
    return [.say(parts.joined(separator: "; "), .warn)]
  }

  mutating func update(in context: LayerContext) {
    let shown =
      context.overlays.outputSource == .command ? context.status.commands.foreground?.number : nil
    update(
      context.status.commands.all, waiting: context.status.commands.waiting, shown: shown,
      output: CommandOutput(context: context).lines)
  }

  /// Moves a command that has begun to wait out of its sheet, which would cover what it waits for.
  mutating func dockWaitingCommand(in context: LayerContext) -> [LayerAction] {
    guard let run = context.status.commands.foreground, run.traits.contains(.waitsForCluster),
      [.running, .rewound].contains(run.progress),
      context.overlays.outputSource == .command
    else { return [] }
    dock(run.number)
    return [.closeTopOverlay]
  }

  /// Opens a docked command's result in a sheet if it is too long for the dock.
  mutating func expandLongOutput(in context: LayerContext) -> [LayerAction] {
    guard let run = context.status.commands.foreground, run.isFinished,
      !run.traits.contains(.printsProgress), isVisible,
      run.traits.contains(.onNode) || !run.traits.contains(.waitsForCluster),
      entries.last?.line == run.title,
      entries.last?.isDocked == true,
      context.overlays.isEmpty || context.overlays.outputSource == .stream
    else { return [] }
    let output = OutputSheet(run, in: context)
    guard !CommandLogView(context: context).fits(output.sheet.lines) else { return [] }
    isVisible = false
    return [.open(output)]
  }
}
