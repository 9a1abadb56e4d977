import Basics
import Engine
import Lessons
import Screens
import SessionInterface
import TerminalCore

/// What a learner may do during a drill. What is allowed is listed, so a new feature stays hidden until
/// it is added here.
struct OnCall {
  let context: LayerContext

  static let refusal: String =
    "That is off until the drill ends. Work as on a real cluster, or type :help"

  /// The dashboard's commands that neither reveal nor undo a fault.
  private static let words: Set<String> = [
    "drill", "export", "cast", "help", "keys", "log", "q", "quit", "speed", "ssh", "theme",
  ]

  /// The lists read etcd directly, so they must go dark when kubectl does.
  var isAPIAnswering: Bool { Self.showsList(on: .resources, context.snapshot, context.timeline) }

  static func showsList(on screen: ScreenID, _ snapshot: Snapshot, _ timeline: WorldTimeline)
    -> Bool
  {
    screen == .resources && snapshot.masters.contains { timeline.world.isAPIServerReady(on: $0) }
  }
  var showsList: Bool {
    context.status.activity.isOnCall && context.screen == .resources && isAPIAnswering
  }
  func refuses(word: String) -> Bool {
    context.status.activity.isOnCall && !Self.words.contains(word)
      && !(word == "filter" && showsList)
      && (CommandWord.names.contains(word) || word == "lessons")
  }

  func refuses(_ intent: Intent) -> Bool {
    switch intent {
    case .toggleRun, .tick, .faster, .slower, .forward, .back, .themes, .nextTheme, .help, .prompt,
      .commandLog, .confirm, .suspend, .shell, .quit, .click, .typed, .submit, .leaveShell,
      .workstation:
      false
    case .podShell: !context.status.isShellOpen && !showsList
    case .move, .scroll, .filter, .copy: context.overlays.isEmpty && !showsList
    case .open, .edit, .describe, .logs, .arrange, .columns, .fold, ListIntent.sort,
      ListIntent.reverse, ListIntent.yaml:
      !context.overlays.isEmpty || !showsList
    default: true
    }
  }

  // MARK: Help

  var help: LayerAction {
    guard !(context.overlays.last is CommandHelpSheet) else { return .apply(.back) }
    let drill = context.sessionView.drill
    let tools = [
      ("kubectl", "as on a real cluster, with vi, files and Tab"),
      ("ssh NODE", "a shell on a node: systemctl, journalctl, crictl, vi"),
      (":pods -A", "a live list of any kind: Enter describes, e edits, $ returns"),
      (":drill wait", "skip ahead, as in :drill wait 1m"),
      ("Ctrl-]", "the dashboard's keys: Space pauses, + and - change the speed"),
      ("Ctrl-] !", "your own shell, with ssh; with --serve, the real kubectl"),
    ]
    let aim =
      drill?.incident.drill.source.isTask == true
      ? "Build what the task asks for" : "Find the cause and repair it"
    let end =
      drill?.isMock == true ? "Marks come at the end" : "The drill ends when the check holds"
    let goal =
      "\(aim), in any way. \(end). Until then the pictures, Why, rewinding and :heal are off."
    let rows = drill?.isExam == true ? ownHelp + tools : tools + ownHelp
    let lines = rows.map { SheetLine([TextRun(padded($0, 13), .hintKey), TextRun($1)]) }
    return .open(CommandHelpSheet(sheet: Sheet("On call", [SheetLine(goal)] + lines)))
  }

  private var ownHelp: [(String, String)] {
    let keys = context.modes.drill.keys(in: context).filter { $0.isOn && !$0.title.isEmpty }
    let rows = keys.map { row in
      let name = row.hint?.label ?? row.keys(in: context.keys).first?.label(.ascii) ?? ""
      return (name.replacing("^", with: "Ctrl-"), row.title)
    }
    let report =
      context.sessionView.drill?.isExam == true
      ? "show the whole question; :drill question N opens another"
      : "show the complaint, the hints so far and the check"
    return rows + [(":drill", report)]
  }
}
