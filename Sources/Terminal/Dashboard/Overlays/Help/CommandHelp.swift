import Screens
import SessionInterface

/// The commands that can be typed at the moment.
struct CommandHelpSheet: SheetOverlay {
  var sheet: Sheet

  /// `:help`.
  static var standard: CommandHelpSheet {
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
    return CommandHelpSheet(sheet: Sheet("Commands", lines))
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
