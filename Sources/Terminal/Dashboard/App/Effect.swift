import Engine
import FileAccess
import Inspection
import Screens
import SessionInterface
import TerminalCore

/// A side effect that the main loop performs for `AppState`, which does no I/O itself.
public enum Effect: Sendable, Hashable {
  case quit, suspend, shell
  /// Starts the analysis of single failures.
  case whatIf
  /// Starts the tests of the why sheet that has just opened.
  case investigate
  /// Copies text to the clipboard.
  case copy(String)
  /// Saves a screenshot to a file.
  case export(path: String, ExportFormat, force: Bool)
  /// Saves a picture of the pane that has the focus, or of the stage.
  case exportPane(path: String, ExportFormat, force: Bool)
  /// Saves what the user has done as a lesson.
  case saveLesson(path: String, force: Bool, asksQuestions: Bool)
  /// Starts recording an asciicast. An empty path stops it.
  case cast(path: String, force: Bool)
  /// Starts recording the user's actions as a scenario file. An empty path stops it.
  case record(path: String, force: Bool)
  /// Gives the saved run a name, and keeps it for good.
  case save(name: String)
}

/// The file format of a screenshot.
public enum ExportFormat: String, Sendable, Hashable, CaseIterable {
  case text, ansi, svg, html

  package static let htmlStart: String =
    "<!doctype html>\n<meta charset=\"utf-8\">\n<title>Orrery</title>\n"

  /// A text screenshot is recognised by the mode and clock that begin its status line.
  package var outputType: OutputType {
    guard self != .svg else { return .svg }
    guard self != .html else {
      return OutputType("an Orrery screenshot", .none) { $0.hasPrefix(Self.htmlStart) }
    }
    return OutputType("an Orrery screenshot", .none) { head in
      head.prefix(2000).prefix { $0 != "\n" }.replacing(/\e\[[0-9;]*m/, with: "")
        .contains(/^ \S{1,2} [A-Z]+ +\d+:\d\d:\d\d/)
    }
  }

  /// Chooses the format from the file extension.
  package init?(path: String) {
    switch path.split(separator: ".").last.map({ $0.lowercased() }) ?? "" {
    case "txt", "text": self = .text
    case "ansi", "ans": self = .ansi
    case "svg": self = .svg
    case "html", "htm": self = .html
    default: return nil
    }
  }
}

extension AppState {
  private static func outputPath(in words: [String]) -> String {
    Paths.expanded(words.first { $0 != "--force" && $0 != "--pane" } ?? "")
  }

  mutating func export(_ words: [String]) {
    let path: String = Self.outputPath(in: words)
    guard !path.isEmpty else { return say("export FILE: .txt, .ansi, .svg or .html", .warn) }
    guard let format = ExportFormat(path: path) else {
      return say("export FILE: the name must end in .txt, .ansi, .svg or .html", .warn)
    }
    let force = words.contains("--force")
    effects.append(
      words.contains("--pane")
        ? .exportPane(path: path, format, force: force) : .export(path: path, format, force: force))
  }

  mutating func saveLesson(_ words: [String]) {
    let asksQuestions = !words.contains("--no-questions")
    let path = Self.outputPath(in: words.filter { $0 != "--no-questions" })
    guard !path.isEmpty else { return say("lesson save FILE.yaml [--no-questions]", .warn) }
    guard !status.opening.isBooting else { return sayBooting() }
    guard status.history.startsAtPowerOn, timeline.initialSpec.preload.isEmpty else {
      return say("Only your own cluster can be saved as a lesson, and not an imported one", .warn)
    }
    effects.append(
      .saveLesson(path: path, force: words.contains("--force"), asksQuestions: asksQuestions))
  }

  mutating func record(_ words: [String]) {
    let path: String = Self.outputPath(in: words)
    guard !path.isEmpty else { return say("record FILE.yaml, or record off", .warn) }
    effects.append(.record(path: path == "off" ? "" : path, force: words.contains("--force")))
  }

  mutating func cast(_ words: [String]) {
    let path: String = Self.outputPath(in: words)
    guard !path.isEmpty else { return say("cast FILE.cast, or cast off", .warn) }
    effects.append(.cast(path: path == "off" ? "" : path, force: words.contains("--force")))
  }

  /// Handles `y`: copies the selected row's name.
  mutating func copy() {

    guard let row = selectedRow else { return say("nothing is selected") }
    let text = DetailLines(context: layerContext).title(of: row)
    effects.append(.copy(text))
    // In k9s, this key shows the YAML.
    let hasYAML = openScreen.uses(ListIntent.yaml, ScreenContext(self)) && reference(of: row) != nil
    say("copied: \(text)" + (hasYAML ? "; press E for its YAML" : ""))
  }

  mutating func toggleBig() {
    isBig.toggle()
    say(isBig ? "big mode is on; press Z to turn it off" : "big mode is off")
  }

  /// Returns the pending side effects and clears the list.
  public mutating func takeEffects() -> [Effect] {
    defer { effects = [] }
    return effects
  }

  /// Shows the outcome of a side effect as a notice.
  public mutating func report(_ text: String, isProblem: Bool) {
    say(text, isProblem ? .error : .changed)
  }
}
