import Screens
import TerminalCore
import Widgets

/// The table of default key bindings. Help, hints and key dispatch are all derived from it.
enum KeyMap {

  private static let first: [KeyMapEntry] =
    [
      KeyMapEntry(
        "run", "Run or pause", .time, [.char(" ")], [.main, .popup], priority: 9, .toggleRun),
      KeyMapEntry("tick", "Step 100 ms", .time, [.char(".")], [.main, .popup], priority: 3, .tick),
      KeyMapEntry(
        "next-event", "Next message or timer", .time, [.char(";")], [.main, .popup], .nextEvent),
      KeyMapEntry(
        "next-step", "Next step", .time, [.char("N")], [.main, .popup], priority: 9,
        .nextMoment),
      KeyMapEntry(
        "skip", "Skip to the story's cost", .time, [.char("}")], [.main], .skipToEnding),
      KeyMapEntry(
        "next-reconcile", "Next reconcile", .time, [.char("R")], [.main, .popup], .nextReconcile),
      KeyMapEntry(
        "next-write", "Next non-heartbeat write", .time, [.char("n")], [.main, .popup],
        .nextWrite),
      KeyMapEntry(
        "faster", "Faster", .time, [.char("+"), .char("=")], [.main, .popup], priority: 5, .faster),
      KeyMapEntry("slower", "Slower", .time, [.char("-")], [.main, .popup], priority: 3, .slower),
      KeyMapEntry("rewind", "Rewind 10 s", .time, [.char("<"), .char(",")], [.main], .rewind),
      KeyMapEntry("forward", "Forward 10 s", .time, [.char(">")], [.main], .forward),
      KeyMapEntry("step-back", "Step back", .time, [.char("[")], [.main], .changeBefore),
      KeyMapEntry(
        "next-change", "Next recorded change", .time, [.char("]")], [.main], .changeAfter),

      KeyMapEntry(
        "fail", "Fail or heal", .cluster, [.char("f")], [.main, .popup], priority: 9, .failOrHeal),
      KeyMapEntry("undo", "Undo", .cluster, [.backspace], [.main], priority: 9, .undo),
      KeyMapEntry("redo", "Redo", .cluster, [.ctrl("y")], [.main], .redo),
      KeyMapEntry("start-over", "Start over", .cluster, [.ctrl("r")], [.main], .startOver),
      KeyMapEntry(
        "heal-all", "Heal everything", .cluster, [.char("H")], [.main], priority: 5, .healAll),
      KeyMapEntry("why", "Why?", .cluster, [.char("w")], [.main, .popup], priority: 8, .why),
      KeyMapEntry(
        "without", "Replay without the cause", .cluster, [.char("r")], [.popup], .runWithout),
      KeyMapEntry("open", "Details", .cluster, [.enter], [.main, .popup], priority: 7, .open),
      KeyMapEntry(
        "do-step", "Run the step", .cluster, [.char("x")], [.main, .popup], priority: 9, .doStep),
      KeyMapEntry("edit", "Edit as YAML", .cluster, [.char("e")], [.main, .popup], .edit),
      KeyMapEntry(
        "pod-shell", "Shell in pod or node", .cluster, [.char("i")], [.main, .popup], priority: 6,
        .podShell),
      KeyMapEntry(
        "workstation", "Terminal", .cluster, [.char("$")], [.main, .popup], .workstation),
      KeyMapEntry("leave-shell", "Leave the shell", .cluster, [.ctrl("]")], [.main], .leaveShell),
      KeyMapEntry(
        "prompt", "Command", .cluster, [.char(":")], [.main, .popup], priority: 8, .prompt),

      KeyMapEntry("up", "Up", .view, [.up, .char("k")], [.main, .popup], .move(.up)),
      KeyMapEntry("down", "Down", .view, [.down, .char("j")], [.main, .popup], .move(.down)),
      KeyMapEntry(
        "left", "Left", .view, [.left, .char("h")], [.main, .popup], .move(.left)),
      KeyMapEntry(
        "right", "Right", .view, [.right, .char("l")], [.main, .popup], .move(.right)),
      KeyMapEntry("next-pane", "Next pane", .view, [.tab], [.main], priority: 5, .focusNext),
      KeyMapEntry("previous-pane", "Previous pane", .view, [.backTab], [.main], .focusPrevious),
      KeyMapEntry("columns", "Columns", .view, [.char("c")], [.main], priority: 3, .columns),
      KeyMapEntry(
        "arrange", "Change the layout", .view, [.char("v")], [.main, .popup], priority: 6, .arrange),
      KeyMapEntry("fold", "Fold", .view, [.char("o")], [.main], priority: 4, .fold),
      KeyMapEntry("zoom", "Zoom the pane", .view, [.char("z")], [.main], priority: 2, .zoom),
      KeyMapEntry(
        "page-up", "Page up", .view, [.pageUp, .ctrl("u")], [.main, .popup], .scroll(.pageUp)),
      KeyMapEntry(
        "page-down", "Page down", .view, [.pageDown, .ctrl("d")], [.main, .popup],
        .scroll(.pageDown)
      ),
      KeyMapEntry(
        "top", "To the top", .view, [.home, .char("g")], [.main, .popup], .scroll(.top)),
      KeyMapEntry(
        "bottom", "To the end", .view, [.end, .char("G")], [.main, .popup], .scroll(.bottom)),
      KeyMapEntry("theme", "Next theme", .view, [.char("t")], [.main], .nextTheme),
    ]
    + ScreenID.allCases.map { screen in
      KeyMapEntry(
        "view-\(screen.key)", screen.title, .views,
        screen.key.unicodeScalars.map { Key.char($0) }, [.main], .view(screen))
    }
    + [
      KeyMapEntry("views", "List the views", .views, [.char("#")], [.main], .views),
      // These two come after the actions whose keys they share: see `KeyTable.spareIntent`.
      KeyMapEntry(
        "logs", "Logs, in a table or on a pod", .cluster, [.char("l")], [.main, .popup], .logs),
      KeyMapEntry("describe", "Describe", .cluster, [.char("d")], [.main, .popup], .describe),
      KeyMapEntry("confirm", "Confirm", .program, [.char("y")], [.question], priority: 9, .confirm),
      KeyMapEntry("back", "Back", .program, [.escape], [.main, .popup, .question], .back),
      KeyMapEntry(
        "help", "Help", .program, [.char("?"), .function(1)], [.main, .popup], priority: 9, .help),
      KeyMapEntry(
        "suspend", "Suspend", .program, [.ctrl("z")], [.main, .popup, .question], .suspend),
      KeyMapEntry("quit", "Quit", .program, [.char("q"), .ctrl("c")], [.main], priority: 8, .quit),
    ]

  /// All bindings, in the order used by hints and help.
  static let entries: [KeyMapEntry] = {
    var entries = first
    for (id, added) in [
      ("fail", tools), ("previous-pane", ScreenID.screens.flatMap { $0.bindings }),
    ] {
      entries.insert(contentsOf: added, at: (entries.firstIndex { $0.id == id } ?? -1) + 1)
    }
    return entries
  }()
}
