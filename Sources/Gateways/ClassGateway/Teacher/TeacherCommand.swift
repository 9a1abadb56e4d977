import Basics

/// A line that the teacher has typed for the class.
struct TeacherCommand: Equatable {
  struct Entry {
    let usage: String
    let summary: String
    /// On the board.
    var key: String = ""

    /// `lock, unlock` stands for two commands.
    var names: [Substring] { usage.split(separator: ", ").map { $0.prefix { $0 != " " } } }
  }

  static let table: [Entry] = [
    Entry(usage: "board, join", summary: "show the learners, or the link and the code", key: "Tab"),
    Entry(usage: "reveal", summary: "show the votes, and close the question", key: "r"),
    Entry(usage: "reopen", summary: "open the question again", key: "o"),
    Entry(usage: "next", summary: "play your scene, or open the next one"),
    Entry(usage: "quiz", summary: "ask who acts next in your cluster, or stop asking"),
    Entry(usage: "bring", summary: "bring everyone to your scene, even from a task", key: "g"),
    Entry(usage: "scene [LESSON] N", summary: "open a scene, and bring everyone to it"),
    Entry(
      usage: "everyone COMMAND", summary: "run a command or a fault in every cluster", key: "a"),
    Entry(usage: "give FILE|FOLDER", summary: "put files in every home folder", key: "f"),
    Entry(usage: "say [TEXT]", summary: "show a line on every page, or remove it", key: "s"),
    Entry(
      usage: "pause, resume", summary: "stop or restart every clock and keyboard", key: "Space"),
    Entry(
      usage: "share, unshare", summary: "show your dashboard in every browser, or stop", key: "v"),
    Entry(usage: "handout", summary: "give everyone a copy of your cluster", key: "c"),
    Entry(usage: "drill ID|FILE", summary: "start a drill for everyone", key: "d"),
    Entry(
      usage: "exam WHAT [MINUTES]", summary: "start an exam of N drills, cka, ckad, ID or FILE",
      key: "e"),
    Entry(
      usage: "watch SEAT", summary: "see a learner's screen; the learner is told", key: "Enter"),
    Entry(usage: "show SEAT", summary: "show it on the projector, without the name", key: "p"),
    Entry(usage: "lower SEAT", summary: "lower a raised hand", key: "h"),
    Entry(
      usage: "release SEAT", summary: "let the learner join again from another browser", key: "x"),
    Entry(usage: "remove SEAT", summary: "remove a learner from the class and its marks"),
    Entry(usage: "lock, unlock", summary: "admit nobody new, or admit learners again", key: "l"),
    Entry(usage: "quit", summary: "end the class; --resume continues it", key: "q"),
  ]

  let name: String
  /// What follows the name, as it was typed.
  let text: String

  /// An empty line means `board`.
  init(_ line: some StringProtocol) {
    let line = line.drop(while: \.isWhitespace)
    let word = line.prefix { !$0.isWhitespace }
    name = word.isEmpty ? "board" : String(word)
    text = String(line.dropFirst(word.count).drop(while: \.isWhitespace))
  }

  var arguments: [String] { ShellWords.split(text) }

  var words: [String] { [name] + arguments }

  var entry: Entry? { Self.table.first { $0.names.contains(name[...]) } }
}
