import Session

/// The commands that were run, with their output. Its end is docked above the footer, so that a
/// command's output does not cover its effects.
struct CommandLog: Sendable {
  struct Entry: Sendable {
    let line: String
    var output: [SheetLine]
    /// `CommandRun.number`, while more output may come.
    var running: Int?
    /// False if the output has a sheet of its own.
    let isDocked: Bool

    var lines: [SheetLine] { [SheetLine("$ " + line, .hintKey)] + output }
  }

  private static let entryLimit: Int = 100
  private static let outputLimit: Int = 200

  private(set) var entries: [Entry] = []
  var isVisible: Bool = false
  /// When the last command finished, in real microseconds.
  private var finishedAt: UInt64?

  var lines: [SheetLine] {
    entries.isEmpty
      ? [SheetLine("No commands yet. Press : to run one.", .dim)] : entries.flatMap(\.lines)
  }

  mutating func begin(
    _ line: String, output: [SheetLine] = [], running: Int? = nil, isDocked: Bool = false
  ) {
    entries.append(Entry(line: line, output: output, running: running, isDocked: isDocked))
    if entries.count > Self.entryLimit { entries.removeFirst() }
    if isDocked { isVisible = true }
    finishedAt = nil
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
  /// interrupted.
  mutating func update(_ runs: [CommandRun], output: (CommandRun) -> [SheetLine]) {
    for index in entries.indices where entries[index].running != nil {
      guard let run: CommandRun = runs.first(where: { $0.number == entries[index].running }) else {
        // Replace the last line, which was the "waiting" status.
        entries[index].output = entries[index].output.dropLast() + [SheetLine("interrupted", .dim)]
        entries[index].running = nil
        continue
      }
      let lines: [SheetLine] = output(run)
      let omitted: Int = lines.count - Self.outputLimit
      entries[index].output =
        omitted > 0
        ? [SheetLine("(\(omitted) earlier lines omitted)", .dim)] + lines.dropFirst(omitted) : lines
      if run.isFinished { entries[index].running = nil }
    }
  }
}

extension AppState {
  mutating func toggleCommandLog() {
    guard topSheet?.content != .log else { return back() }
    updateCommandLog()
    openSheet(.log, "Command log", commandLog.lines)
  }

  mutating func updateCommandLog() {
    var log: CommandLog = commandLog
    log.update([command, stream].compactMap { $0 }) { lines(of: $0) }
    commandLog = log
  }

  /// Opens a docked command's result in a sheet if it is too long for the dock.
  mutating func expandLongOutput() {
    guard let run: CommandRun = command, run.isFinished, !run.printsProgress, commandLog.isVisible,
      commandLog.entries.last?.isDocked == true, context == .main || topSheet?.content == .stream,
      !CommandLogView(state: self).fits(lines(of: run))
    else { return }
    commandLog.isVisible = false
    openSheet(.command, run.title, lines(of: run))
  }
}
