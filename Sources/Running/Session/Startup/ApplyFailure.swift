import KubeAPI
import Manifests

/// The first error of a failed `kubectl apply` on one line, with its cause and its file.
struct ApplyFailure {
  let text: String

  /// What comes before the file and the cause, on the last line of an error of several lines.
  private static let sourceLabels: [String] = ["from server for: ", "for: "]

  /// Nil if the output has no error.
  init?(_ output: String, applying manifests: [ManifestDocument]) {
    let lines: [String] = output.split(separator: "\n").map { String($0) }
    let errors: [String] = lines.filter { !$0.hasPrefix("Warning:") }
    guard let first = errors.first else { return nil }
    let error: String = Self.oneLine(first, followedBy: Array(errors.dropFirst()))
    // kubectl leaves out the file if only one object is invalid.
    let invalid: ManifestDocument? = manifests.first { document in
      first.hasPrefix("The \(document.object.kind.kind) \"\(document.object.key.name)\" ")
    }
    let file: String = invalid?.location.file ?? ""
    text = file.isEmpty ? error : "error in \"\(file)\": \(error)"
  }

  private static func oneLine(_ first: String, followedBy rest: [String]) -> String {
    let causes: [String] = rest.prefix(while: { $0.hasPrefix("* ") }).map {
      String($0.dropFirst(2))
    }
    guard causes.isEmpty else {
      return first + (first.hasSuffix(" ") ? "" : " ") + causes.joined(separator: "; ")
    }
    guard first.hasSuffix(":") else { return first }
    for line in rest {
      guard let label = sourceLabels.first(where: { line.hasPrefix($0) }) else { continue }
      return "error in " + String(line.dropFirst(label.count))
    }
    return first
  }
}
