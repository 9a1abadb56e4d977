import FileAccess

/// Checks a command's output paths before the command does any work.
struct OutputPaths {
  private let force: Bool
  private let inputs: [String]
  /// The flag that claimed each path.
  private var claimed: [String: String] = [:]

  init(force: Bool, inputs: [String] = []) {
    self.force = force
    self.inputs = inputs
  }

  /// The file for a flag, if it was given. Exits with code 2 if the path is refused.
  mutating func claim(_ flag: String, _ path: String?, as type: OutputType) -> OutputFile? {
    guard let path else { return nil }
    if FileStatus(path)?.isRegular ?? true,
      let other: String = claimed.updateValue(flag, forKey: Paths.canonical(path))
    {
      Failure.badInput("\(flag) \(path): \(other) writes the same file")
    }
    do throws(FileProblem) {
      return try OutputFile(path, as: type, force: force, inputs: inputs)
    } catch {
      Failure.badInput(
        "\(flag) \(error)" + (error.kind == .occupied ? "; --force replaces it" : ""))
    }
  }
}

extension OutputFile {
  func writeOrExit(_ text: String) {
    do throws(FileProblem) { try write(text) } catch { Failure.badInput("not written: \(error)") }
  }
}
