import FileAccess
import Dashboard
import Platform
import Manifests
import TerminalCore
import Themes

/// The user's files: configuration, themes and command history.
struct UserFiles {
  let configuration: Configuration
  private let own: UserThemes

  /// Reads `config.yaml` and the themes next to it. Exits with a one-line error and code 2 if the
  /// configuration is invalid.
  init(configurationPath: String?) {
    let folder: String = Paths.userFolder("XDG_CONFIG_HOME", fallback: ".config")
    let path = configurationPath ?? Paths.join(folder, "config.yaml")
    own = UserThemes(
      in: URL(fileURLWithPath: path).deletingLastPathComponent().appendingPathComponent("themes"))
    guard configurationPath != nil || FileManager.default.fileExists(atPath: path) else {
      configuration = Configuration()
      return
    }
    do throws(ManifestProblem) {
      configuration = try Configuration.read(
        try ManifestReader.bytes(path: path), file: path,
        themes: own.usableNames + own.problems.keys.sorted())
    } catch {
      Failure.badInput(error.description)
    }
  }

  var themes: [ThemeDefinition] { own.valid }

  /// The name of every theme that can be shown, the user's own first.
  var themeNames: [String] { own.usableNames }

  /// Why the user's theme of this name cannot be shown.
  func problem(ofTheme name: String) -> String? { own.problems[name] }

  // MARK: State

  /// The command history, oldest first.
  static var history: [String] {
    (PrivateFolder.state.read("history") ?? "").split(separator: "\n").suffix(500).map(String.init)
  }

  /// Saves the command history, ignoring write errors.
  static func keep(history: [String]) {
    guard !history.isEmpty else { return }
    write(history.suffix(500).joined(separator: "\n") + "\n", as: "history")
  }

  private static func write(_ text: String, as name: String) {
    try? PrivateFolder.state.write(text, as: name)
  }
}
