import Session

extension AppState {
  mutating func openFirstKeys() {
    func name(_ id: String) -> String {
      keys.entries.first { $0.id == id }?.keys.first?.label(.ascii) ?? "unbound"
    }
    let first = [
      (name("run"), "Let time run, or pause it"), (name("next-moment"), "Go one step forward"),
      (name("change-before"), "Go one step back"),
      ("arrows", "Select a machine, a component or a pod"),
      (name("fail"), "Break what is selected, or repair it"),
      (name("why"), "Ask why it is in this state"),
      (name("application"), "Show the application, or the machines"),
      (name("prompt"), "Type a kubectl command, such as: get pods"),
      (name("back"), "Close a window, or go back to the Overview"), (name("quit"), "Quit"),
    ]
    let lines = first.map {
      SheetLine([TextRun("  " + padded($0 + " ", 9), .hintKey), TextRun($1)])
    }
    let turns =
      timeline.world.spec.takesTurns
      ? "Its components take turns. In a real cluster, they act at once."
      : "Its components act at once, as in a real cluster."
    let more = "Press \(name("help")) again for all keys and the legend."
    openSheet(
      .firstKeys, "Help: ten keys to begin with",
      [
        SheetLine("This is a simulated Kubernetes cluster. You cannot break anything real."),
        SheetLine(
          "Its seed is \(observation.seed), and etcd is at revision \(observation.revision).", .dim),
        SheetLine(turns, .dim),
        SheetLine(""),
      ]
        + lines + [SheetLine(""), SheetLine(more, .info)])
  }

  /// `:help`.
  mutating func openCommandHelp() {
    func line(_ name: String, _ summary: String) -> SheetLine {
      SheetLine([TextRun("  " + padded(name + " ", 10), .hintKey), TextRun(summary)])
    }
    var lines: [SheetLine] = [
      .heading("Cluster commands"),
      line("kubectl", "get pods, scale, drain and more; kubectl help lists them"),
      line("etcdctl", "also etcdutl and etcd; etcdctl help lists them"),
      line("KIND", "open a live list: deploy, svc, leases -A"),
      line("shell", "pipes, files, vi and variables: get pods | grep web > pods.txt"),
      .heading("Simulator commands"),
    ]
    // Lessons come first, so that a new user sees them without scrolling.
    let words: [CommandWord] =
      CommandWord.all.filter { $0.name == "lesson" }
      + CommandWord.all.filter { $0.name != "lesson" }
    lines += words.map { line($0.name, $0.summary) }
    openSheet(.commands, "Commands", lines)
  }
}

extension CommandWord {
  /// Describes a completion of the line's first word.
  static func summary(of word: String) -> String {
    if let own: CommandWord = all.first(where: { $0.name == word }) { return own.summary }
    if word == "drill" { return "the drill: drill hint, drill wait 1m, drill give-up" }
    if CommandVocabulary.kubectlVerbs.contains(word) { return "kubectl " + word }
    return CommandVocabulary.etcdPrograms.contains(word) ? "etcd command" : "live list"
  }
}
