import FileAccess
import Manifests
import Platform
import TerminalCore
import Themes

/// The themes in the user's folder. A broken one matters only to someone who selects it.
struct UserThemes {
  private(set) var valid: [ThemeDefinition] = []
  /// The first mistake in each broken theme, by the theme's name.
  private(set) var problems: [String: String] = [:]

  init(in folder: URL) {
    let files = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    for file in files.sorted() where file.hasSuffix(".yaml") {
      read(folder.appendingPathComponent(file).path, name: String(file.dropLast(".yaml".count)))
    }
  }

  /// These themes' names, and then those of the built-in themes that they do not replace.
  var usableNames: [String] {
    let names = valid.map(\.name)
    return names + ThemeLibrary.names.filter { !names.contains($0) }
  }

  private mutating func read(_ path: String, name: String) {
    let bytes: [UInt8]
    do throws(FileProblem) { bytes = try InputFile.read(path) } catch {
      problems[name] = error.description
      return
    }
    let file = ThemeFile(TextDecoding.text(bytes), name: name)
    guard let problem = file.problems.first else { return valid.append(file.theme) }
    problems[file.theme.name] = "\(path):\(problem.line):\(problem.column): \(problem.message)"
  }
}
