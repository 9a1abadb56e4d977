import FileAccess
import Dashboard
import Platform
import Manifests
import TerminalCore
import Themes

/// The user's files: configuration, themes and command history.
struct UserFiles {
  let configuration: Configuration
  let themes: [ThemeDefinition]

  /// Reads `config.yaml` and the themes next to it. Exits with a one-line error and code 2 if any
  /// is invalid.
  init(configurationPath: String?) {
    let folder: String = Paths.userFolder("XDG_CONFIG_HOME", fallback: ".config")
    let path = configurationPath ?? Paths.join(folder, "config.yaml")
    themes = Self.themes(
      URL(fileURLWithPath: path).deletingLastPathComponent().appendingPathComponent("themes"))
    guard configurationPath != nil || FileManager.default.fileExists(atPath: path) else {
      configuration = Configuration()
      return
    }
    do throws(ManifestProblem) {
      configuration = try Configuration.read(
        try ManifestReader.bytes(path: path), file: path, themes: Self.names(themes))
    } catch {
      Failure.badInput(error.description)
    }
  }

  /// Every theme's name, the user's own first.
  var themeNames: [String] { Self.names(themes) }

  private static func names(_ own: [ThemeDefinition]) -> [String] {
    let names = own.map(\.name)
    return names + ThemeLibrary.names.filter { !names.contains($0) }
  }

  private static func themes(_ folder: URL) -> [ThemeDefinition] {
    let files = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    return files.filter { $0.hasSuffix(".yaml") }.sorted().map { name in
      let path = folder.appendingPathComponent(name).path
      let bytes: [UInt8]
      do throws(FileProblem) { bytes = try InputFile.read(path) } catch {
        Failure.badInput(error.description)
      }
      let file = ThemeFile(
        TextDecoding.text(bytes), name: String(name.dropLast(".yaml".count)))
      if let problem = file.problems.first {
        Failure.badInput("\(path):\(problem.line):\(problem.column): \(problem.message)")
      }
      return file.theme
    }
  }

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
