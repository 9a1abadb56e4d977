/// A folder that another tool has to turn into manifests before Orrery can read it.
public struct Rendering: Sendable, Equatable {
  enum Source: String, Sendable {
    case kustomization
    case helmChart = "Helm chart"

    var command: [String] {
      switch self {
      case .kustomization: ["kubectl", "kustomize"]
      case .helmChart: ["helm", "template"]
      }
    }
  }

  private let source: Source
  private let folder: String

  init(_ source: Source, folder: String) {
    self.source = source
    self.folder = folder
  }

  /// One line with the command that works.
  ///
  /// - Parameter arguments: Orrery's arguments, with `-` for the rendered manifests.
  public func advice(arguments: [String] = ["-"]) -> String {
    opening + " | orrery " + Self.line(arguments)
  }

  /// The same, for a command that takes only files.
  public var adviceForFile: String { opening + " > rendered.yaml, and use that file" }

  private var opening: String {
    "a \(source.rawValue) must be rendered first; in your shell, run: "
      + Self.line(source.command + [folder])
  }

  func problem(at location: SourceLocation) -> ManifestProblem {
    ManifestProblem(location, advice(), kind: .unrendered(self))
  }

  private static func line(_ words: [String]) -> String { words.map(quoted).joined(separator: " ") }

  private static func quoted(_ word: String) -> String {
    let isPlain = word.allSatisfy { $0.isLetter || $0.isNumber || "/._-=:".contains($0) }
    return isPlain ? word : "'" + word.replacing("'", with: "'\\''") + "'"
  }
}
