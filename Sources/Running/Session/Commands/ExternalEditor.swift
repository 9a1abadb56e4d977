import ContainerModel
import FileAccess
import KubeAPI
import Platform
import SessionInterface
import StoryPlayback

/// The user's editor, found as kubectl finds it.
///
/// Whatever it has saved is first copied to the state folder. So the text survives even if the
/// terminal has closed, or the machine that asked for it has gone.
package struct ExternalEditor {
  /// The file in the state folder that keeps an edit which could not be applied.
  private static let rejectedName: String = "rejected-edit.yaml"
  /// How the name of a file of `kubectl edit` starts.
  private static let objectPrefix: String = "kubectl-edit-"
  private static let mostCopies: Int = 100

  private let environment: [String: String] = ProcessInfo.processInfo.environment
  private let copies: PrivateFolder

  /// The editor that the user has typed the name of.
  private let asked: String?

  private static let waysOut: [String: String] = [
    "vi": viKeys, "vim": viKeys, "nvim": viKeys,
    "nano": "Ctrl-X leaves it. Then y and Enter save, and n does not.",
    "emacs": "Ctrl-X Ctrl-S saves, and Ctrl-X Ctrl-C leaves it.",
  ]
  private static let viKeys: String =
    "Press i to type. Then Esc :wq Enter saves and leaves, and Esc :q! Enter leaves without saving."

  /// - Parameter line: the command that asks for an editor.
  package init(state: PrivateFolder = .state, line: String = "") {
    asked = line.split(separator: " ").map(String.init).first { Self.waysOut[$0] != nil }
    copies = PrivateFolder(Paths.join(state.path, "edits"))
  }

  /// Opens the text of `kubectl edit`.
  ///
  /// - Parameter run: starts a program and returns its exit code, or nil if it did not start.
  package func edit(_ text: String, run: ([String]) -> Int32?) -> SessionCommand {
    let result = edit((name: Self.objectPrefix + "object.yaml", text: text), run: run)
    guard let edited = result.text else { return .cancelEdit(problem: result.problem ?? "") }
    return .finishEdit(
      String(decoding: edited.losslessBytes, as: UTF8.self),
      file: Paths.join(PrivateFolder.state.path, Self.rejectedName))
  }

  /// Opens a text in a temporary file. Returns what was saved, or else why it cannot be used.
  package func edit(_ draft: (name: String, text: String), run: ([String]) -> Int32?)
    -> (text: String?, problem: String?)
  {
    // The name comes from the node, and may end up in a shell's command line.
    let safe = draft.name.filter { $0.isASCII && ($0.isLetter || $0.isNumber || ".-".contains($0)) }
    let original = draft.text.losslessBytes
    let file: TemporaryFile
    do throws(FileProblem) {
      file = try TemporaryFile(prefix: "orrery-", suffix: "-" + safe.suffix(60), text: "")
      try OutputFile(file.path, as: .text(.mayHoldSecrets)).writeInPlace(original)
    } catch {
      return (nil, error.description)
    }
    defer { withExtendedLifetime(file) {} }
    guard let code = run(withWayOut(command(opening: file.path))) else {
      return (nil, "unable to launch the editor \"\(name)\"; set EDITOR")
    }
    let saved: [UInt8]
    do throws(FileProblem) {
      saved = try InputFile.read(file.path, limit: NodeFiles.largestFile)
    } catch {
      return (nil, "\(draft.name): \(error.reason)" + Self.pointer(to: Self.leaveBehind(file)))
    }
    let isChanged = saved != original
    let copy = isChanged ? keepCopy(saved, of: file, as: safe) : nil
    // A file is written when the editor saves it, but kubectl applies nothing after `:cq`.
    let isWritten = isChanged && !draft.name.hasPrefix(Self.objectPrefix)
    guard code == 0 || isWritten else {
      return (nil, "there was a problem with the editor \"\(name)\"" + Self.pointer(to: copy))
    }
    return (String(lossless: saved), nil)
  }

  private static func pointer(to copy: String?) -> String {
    copy.map { "; what you saved is in " + $0 } ?? ""
  }

  /// Returns the copy's path. The oldest copies make room for it.
  private func keepCopy(_ bytes: [UInt8], of file: TemporaryFile, as name: String) -> String? {
    for old in Paths.names(in: copies.path).dropLast(Self.mostCopies - 1) {
      unlink(Paths.join(copies.path, old))
    }
    return (try? copies.keep(bytes, datedAs: name)) ?? Self.leaveBehind(file)
  }

  /// Renames a file that cannot be copied, so that it is not removed. Returns its new path.
  private static func leaveBehind(_ file: TemporaryFile) -> String? {
    let kept = file.path + ".kept"
    return rename(file.path, kept) == 0 ? kept : nil
  }

  /// Saves a rejected edit at the path that kubectl's message names.
  package static func keep(rejected text: String) throws(FileProblem) {
    try PrivateFolder.state.write(text, as: rejectedName)
  }

  /// The editor's command, which may include arguments.
  private var name: String {
    if let chosen = variable("KUBE_EDITOR") ?? variable("EDITOR") { return chosen }
    return asked.flatMap { isInstalled($0) ? $0 : nil } ?? "vi"
  }

  private func isInstalled(_ program: String) -> Bool {
    (variable("PATH") ?? "").split(separator: ":").contains {
      access("\($0)/\(program)", X_OK) == 0
    }
  }

  /// If another editor opens than the one asked for, the user is first told how to leave it.
  private func withWayOut(_ command: [String]) -> [String] {
    let program = Paths.name(of: String(name.prefix { $0 != " " }))
    guard let asked, let keys = Self.waysOut[String(program)], keys != Self.waysOut[asked] else {
      return command
    }
    let notice = "This opens \(program), not \(asked).\n\(keys)\nPress Enter to open it."
    return ["/bin/sh", "-c", #"clear; echo "$0"; read -r _; exec "$@""#, notice] + command
  }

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
