import FileAccess
import Platform

/// The user's editor, found as kubectl finds it.
package struct ExternalEditor {
  /// The file in the state folder that keeps an edit which could not be applied.
  private static let rejectedName: String = "rejected-edit.yaml"
  private static let nodeFileLimit: Int = 64 << 10

  private let environment: [String: String] = ProcessInfo.processInfo.environment

  package init() {}

  /// Opens `text` in a temporary file, which is gone when this returns.
  ///
  /// - Parameter run: starts a program and returns its exit code, or nil if it did not start.
  package func edit(_ text: String, run: ([String]) -> Int32?) -> SessionCommand {
    do throws(FileProblem) {
      let file: TemporaryFile = try TemporaryFile(
        prefix: "kubectl-edit-", suffix: ".yaml", text: text)
      defer { withExtendedLifetime(file) {} }
      switch run(command(opening: file.path)) {
      case nil: return .cancelEdit(problem: "unable to launch the editor \"\(name)\"")
      case 0:
        return .finishEdit(
          try InputFile.text(file.path),
          file: Paths.join(PrivateFolder.state.path, Self.rejectedName))
      default: return .cancelEdit(problem: "there was a problem with the editor \"\(name)\"")
      }
    } catch {
      return .cancelEdit(problem: error.description)
    }
  }

  /// Opens a node's file. Returns what was saved, or else why it cannot be used.
  package func edit(_ draft: (name: String, text: String), run: ([String]) -> Int32?)
    -> (text: String?, problem: String?)
  {
    let tooLarge = "is larger than \(Self.nodeFileLimit >> 10) KiB"
    guard draft.text.utf8.count <= Self.nodeFileLimit else {
      return (nil, "\(draft.name) \(tooLarge), which is too much for the editor")
    }
    // The name comes from the node, and may end up in a shell's command line.
    let safe = draft.name.filter { $0.isASCII && ($0.isLetter || $0.isNumber || ".-".contains($0)) }
    do throws(FileProblem) {
      let file = try TemporaryFile(prefix: "node-", suffix: "-" + safe.suffix(60), text: draft.text)
      defer { withExtendedLifetime(file) {} }
      switch run(command(opening: file.path)) {
      case nil: return (nil, "unable to launch the editor \"\(name)\"; set EDITOR")
      case 0: break
      default: return (nil, "there was a problem with the editor \"\(name)\"")
      }
      let bytes = try InputFile.read(file.path)
      let text = String(decoding: bytes, as: UTF8.self)
      let isText = text.utf8.elementsEqual(bytes)
      if isText, bytes.count <= Self.nodeFileLimit { return (text, nil) }
      try Self.keep(rejected: text)
      let kept = Paths.join(PrivateFolder.state.path, Self.rejectedName)
      return (nil, "the saved file \(isText ? tooLarge : "is not UTF-8"); a copy is in \(kept)")
    } catch {
      return (nil, error.description)
    }
  }

  /// Saves a rejected edit at the path that kubectl's message names.
  package static func keep(rejected text: String) throws(FileProblem) {
    try PrivateFolder.state.write(text, as: rejectedName)
  }

  /// The editor's command, which may include arguments.
  private var name: String { variable("KUBE_EDITOR") ?? variable("EDITOR") ?? "vi" }

  private func variable(_ name: String) -> String? {
    environment[name].flatMap { $0.isEmpty ? nil : $0 }
  }

  /// A command with quotes is left to the shell.
  private func command(opening path: String) -> [String] {
    guard name.contains(" "), name.contains(where: { "\"'\\".contains($0) }) else {
      return name.split(separator: " ").map(String.init) + [path]
    }
    return [variable("SHELL") ?? "/bin/bash", "-c", "\(name) \"\(path)\""]
  }
}
