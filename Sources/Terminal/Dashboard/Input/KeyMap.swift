import TerminalCore
import Widgets

/// The table of default key bindings. Help, hints and key dispatch are all derived from it.
enum KeyMap {
  /// The part of the UI in which a binding applies.
  enum Context: Sendable, Hashable {
    case main
    /// Details, command output, help, causes.
    case popup
    /// A confirmation dialog.
    case question
    /// A menu, which handles its own keys.
    case menu
  }

  struct Entry: Sendable {
    let id: String
    let title: String
    let group: String
    var keys: [Key]
    let contexts: [Context]
    /// Low priorities are dropped first from a narrow hint line. Priority 0 appears only in the
    /// help.
    let priority: Int
    let intent: Intent

    init(
      _ id: String, _ title: String, _ group: String, _ keys: [Key],
      _ contexts: [Context] = [.main], priority: Int = 0, _ intent: Intent
    ) {
      self.id = id
      self.title = title
      self.group = group
      self.keys = keys
      self.contexts = contexts
      self.priority = priority
      self.intent = intent
    }

    /// A key that one screen declares.
    init(screenKey id: String, _ title: String, _ group: String, _ key: Key, priority: Int = 0) {
      self.init(id, title, group, [key], priority: priority, .screenKey(id))
    }
  }

  static let time = "Time"
  static let view = "View"
  static let cluster = "Cluster"
  static let program = "Program"

  private static let first: [Entry] =
    [
      Entry(
        "run", "Run or pause", time, [.char(" ")], [.main, .popup], priority: 9, .toggleRun),
      Entry("tick", "Step 100 ms", time, [.char(".")], [.main, .popup], priority: 3, .tick),
      Entry(
        "next-event", "Next message or timer", time, [.char(";")], [.main, .popup], .nextEvent),
      Entry(
        "next-moment", "Next step", time, [.char("N")], [.main, .popup], priority: 9,
        .nextMoment),
      Entry(
        "next-reconcile", "Next reconcile", time, [.char("R")], [.main, .popup], .nextReconcile),
      Entry(
        "next-write", "Next non-heartbeat write", time, [.char("n")], [.main, .popup],
        .nextWrite),
      Entry(
        "faster", "Faster", time, [.char("+"), .char("=")], [.main, .popup], priority: 5, .faster),
      Entry("slower", "Slower", time, [.char("-")], [.main, .popup], priority: 3, .slower),
      Entry("rewind", "Back 10 s", time, [.char("<"), .char(",")], [.main], .rewind),
      Entry("forward", "Forward 10 s", time, [.char(">")], [.main], .forward),
      Entry("change-before", "Previous change", time, [.char("[")], [.main], .changeBefore),
      Entry("change-after", "Next recorded change", time, [.char("]")], [.main], .changeAfter),

      Entry(
        "fail", "Fail or heal", cluster, [.char("f")], [.main, .popup], priority: 9, .failOrHeal),
      Entry("heal-all", "Heal everything", cluster, [.char("H")], [.main], priority: 5, .healAll),
      Entry("why", "Why?", cluster, [.char("w")], [.main, .popup], priority: 8, .why),
      Entry(
        "without", "Replay without the cause", cluster, [.char("r")], [.popup], .runWithout),
      Entry("open", "Details", cluster, [.enter], [.main, .popup], priority: 7, .open),
      Entry(
        "do-step", "Run the step", cluster, [.char("x")], [.main, .popup], priority: 9, .doStep),
      Entry("edit", "Edit as YAML", cluster, [.char("e")], [.main, .popup], .edit),
      Entry(
        "pod-shell", "Shell in pod or node", cluster, [.char("i")], [.main, .popup], priority: 6,
        .podShell),
      Entry("workstation", "Terminal", cluster, [.char("$")], [.main, .popup], .workstation),
      Entry("leave-shell", "Leave the shell", cluster, [.ctrl("]")], [.main], .leaveShell),
      Entry("prompt", "Command", cluster, [.char(":")], [.main, .popup], priority: 8, .prompt),

      Entry("up", "Up", view, [.up, .char("k")], [.main, .popup], .move(.up)),
      Entry("down", "Down", view, [.down, .char("j")], [.main, .popup], .move(.down)),
      Entry("left", "Pane to the left", view, [.left, .char("h")], [.main, .popup], .move(.left)),
      Entry(
        "right", "Pane to the right", view, [.right, .char("l")], [.main, .popup], .move(.right)),
      Entry("next-pane", "Next pane", view, [.tab], [.main], priority: 5, .focusNext),
      Entry("previous-pane", "Previous pane", view, [.backTab], [.main], .focusPrevious),
      Entry("columns", "Columns", view, [.char("c")], [.main], priority: 3, .columns),
      Entry(
        "arrange", "Change the layout", view, [.char("v")], [.main, .popup], priority: 6, .arrange),
      Entry("fold", "Fold", view, [.char("o")], [.main], priority: 4, .fold),
      Entry("zoom", "Zoom the pane", view, [.char("z")], [.main], priority: 2, .zoom),
      Entry(
        "page-up", "Page up", view, [.pageUp, .ctrl("u")], [.main, .popup], .scroll(.pageUp)),
      Entry(
        "page-down", "Page down", view, [.pageDown, .ctrl("d")], [.main, .popup], .scroll(.pageDown)
      ),
      Entry("top", "To the top", view, [.home, .char("g")], [.main, .popup], .scroll(.top)),
      Entry("bottom", "To the end", view, [.end, .char("G")], [.main, .popup], .scroll(.bottom)),
      Entry("theme", "Next theme", view, [.char("t")], [.main], .nextTheme),
    ]
    + ScreenID.allCases.map { screen in
      Entry(
        "view-\(screen.key)", screen.title, "Views",
        screen.key.unicodeScalars.map { Key.char($0) }, [.main], .view(screen))
    }
    + [
      // These two come after the actions whose keys they share: see `KeyTable.spareIntent`.
      Entry("logs", "Logs of a pod or node", cluster, [.char("l")], [.main, .popup], .logs),
      Entry("describe", "Describe", cluster, [.char("d")], [.main, .popup], .describe),
      Entry("yes", "Confirm", program, [.char("y")], [.question], priority: 9, .confirm),
      Entry("back", "Back", program, [.escape], [.main, .popup, .question], .back),
      Entry(
        "help", "Help", program, [.char("?"), .function(1)], [.main, .popup], priority: 9, .help),
      Entry("suspend", "Suspend", program, [.ctrl("z")], [.main, .popup, .question], .suspend),
      Entry("quit", "Quit", program, [.char("q"), .ctrl("c")], [.main], priority: 8, .quit),
    ]

  /// All bindings, in the order used by hints and help.
  static let entries: [Entry] = {
    var entries = first
    for (id, added) in [
      ("fail", tools), ("previous-pane", ScreenID.screens.flatMap { $0.bindings }),
    ] {
      entries.insert(contentsOf: added, at: (entries.firstIndex { $0.id == id } ?? -1) + 1)
    }
    return entries
  }()
}
