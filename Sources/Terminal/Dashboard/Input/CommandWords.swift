import Basics
import Engine
import Inspection
import SessionInterface
import TerminalCore

/// A dashboard command, as opposed to a kubectl verb.
struct CommandWord: Sendable {
  let name: String
  let summary: String
  /// Whether the command requires arguments.
  var needsMore = true

  init(_ name: String, _ summary: String, needsMore: Bool = true) {
    self.name = name
    self.summary = summary
    self.needsMore = needsMore
  }

  /// Whether a line that starts with this word has to wait until the cluster has booted.
  static func needsCluster(_ word: String) -> Bool {
    let onCluster = ["fail", "heal", "kill", "ssh", "restart", "node", "kubeadm", "load", "goto"]
    return onCluster.contains(word) || !(names.contains(word) || word == "q!")
  }

  static let all = [
    CommandWord("fail", "inject a fault: fail node/worker-2 cut"),
    CommandWord("heal", "remove a fault: heal node/worker-2, or all"),
    CommandWord("kill", "kill a process once: kill process/master-1/etcd"),
    CommandWord("ssh", "a shell on a node: ssh worker-1, ssh master-1 crictl ps"),
    CommandWord("restart", "restart components: restart control-plane, restart all"),
    CommandWord(
      "why", "explain a state: why node/worker-2, why drain worker-2, why lb", needsMore: false),
    CommandWord("faults", "list the active faults", needsMore: false),
    CommandWord("node", "add or remove a node: node add master, node remove worker-2"),
    CommandWord("kubeadm", "add a node: kubeadm join --control-plane"),
    CommandWord("load", "send requests that use CPU: load web 400, load web off"),
    CommandWord("goto", "jump to a time: goto 1m30s, goto 0:01:30"),
    CommandWord("undo", "take back your last action", needsMore: false),
    CommandWord("redo", "bring back what was last undone", needsMore: false),
    CommandWord("reset", "start over, with a fresh cluster", needsMore: false),
    CommandWord("speed", "set the clock speed: speed 10"),
    CommandWord("theme", "change the colours: theme nord"),
    CommandWord("big", "toggle big mode, for projectors", needsMore: false),
    CommandWord("export", "save the screen as text, SVG or HTML: export screen.svg"),
    CommandWord("record", "record a scenario: record mine.yaml, record off"),
    CommandWord("save", "keep this run for good: save monday"),
    CommandWord("cast", "record an asciicast: cast session.cast, cast off"),
    CommandWord("filter", "filter the list: filter web"),
    CommandWord("views", "list the views, and what each one answers", needsMore: false),
    CommandWord("mark", "add a bookmark: mark before the crash"),
    CommandWord("branch", "rename this branch: branch drained"),
    CommandWord("branches", "switch or compare branches", needsMore: false),
    CommandWord("topology", "replay on another etcd topology: topology external"),
    CommandWord("log", "show the command log", needsMore: false),
    CommandWord("keys", "list the keys", needsMore: false),
    CommandWord(
      "request", "slow motion: request, request SERVICE, request election", needsMore: false),
    CommandWord(
      "lesson", "play a lesson: lesson tour, lesson off, lesson save FILE [--no-questions]",
      needsMore: false),
    CommandWord("help", "list the commands", needsMore: false),
    CommandWord("quit", "exit Orrery", needsMore: false),
  ]

  static let names = all.map(\.name) + ["q"]
}

extension AppState {
  /// Runs a dashboard command. Returns false if the first word is not one.
  mutating func submitOwn(_ words: [String]) -> Bool {
    let rest = Array(words.dropFirst())
    switch words.first {
    case "q", "quit", "q!": effects.append(.quit)
    case "help" where rest.isEmpty: overlays.append(CommandHelpSheet.standard)
    case "keys", "help": act(HelpSheet.open)
    case "why" where isBlind, "faults" where isBlind, "request" where isBlind:
      say(BlindScreen.refusal, .warn)
    case "ssh": return false
    case "log": apply(.commandLog)
    case "fail": act { FaultActions(context: $0).fail(rest) }
    case "heal" where isBlind && (rest.isEmpty || rest == ["all"]):
      say("In this scene, name what to heal", .warn)
    case "heal": act { FaultActions(context: $0).heal(rest) }
    case "kill": act { [FaultActions(context: $0).kill(rest)] }
    case "load": act { [LoadCommand(context: $0).run(rest)] }
    case "restart": act { FaultActions(context: $0).restart(rest) }
    case "undo" where !rest.isEmpty, "reset" where !rest.isEmpty:
      say(
        ":\(words[0]) takes no words after it. Did you mean rollout undo, or kubeadm reset?", .warn)
    case "undo": apply(.undo)
    case "redo": apply(.redo)
    case "reset": apply(.startOver)
    case "faults": perform([.openMenu(.broken)])
    case "why" where rest.isEmpty: why()
    case "why": act { WhyCommand(context: $0).run(rest) }
    case "theme":
      if rest.isEmpty { perform([.openMenu(.themes)]) } else { setTheme(rest[0]) }
    case "speed":
      guard rest.count == 1, let new = Speed(rest[0]) else {
        say("speed X: 1/1000 to 1000, or max", .warn)
        return true
      }
      send(.setSpeed(new))
    case "big": toggleBig()
    case "views": apply(.views)
    case "filter": filter = rest.joined(separator: " ")
    case "goto": act { [GoToCommand(context: $0).run(rest.first ?? "")] }
    case "export" where !rest.contains(where: { $0.contains("=") }):
      export(rest)
    case "request": requestCommand(rest)
    case "lesson" where rest.first == "save": saveLesson(Array(rest.dropFirst()))
    case "lesson", "lessons": act { [LessonMode.command(rest.joined(separator: " "), in: $0)] }
    case "record" where !status.history.startsAtPowerOn && rest != ["off"]:
      say("A lesson cannot be recorded; use --answers or :cast", .warn)
    case "record": record(rest)
    case "save": effects.append(.save(name: rest.joined(separator: " ")))
    case "cast": cast(rest)
    case "branch":
      if rest.isEmpty {
        perform([.openMenu(.branches)])
      } else {
        send(.renameBranch(rest.joined(separator: " ")))
      }
    case "branches": perform([.openMenu(.branches)])
    case "topology": send(.changeTopology(rest.first ?? ""))
    case "mark": send(.mark(rest.joined(separator: " ")))
    default:
      guard let actions = NodeMenu(context: layerContext).run(words) else { return false }
      perform(actions)
    }
    return true
  }

  private mutating func setTheme(_ name: String) {
    guard themeNames.contains(name) else {
      return say("theme NAME, one of: \(themeNames.joined(separator: ", "))", .warn)
    }
    themeName = name
  }

}
