import FileAccess
import Inspection

/// Carries a command's standard output through its filters, and into a file if it has one.
struct OutputPipeline: Sendable {
  private let filters: [OutputFilter]
  private var file: OutputFile?
  private var bytesSeen: Int = -1
  private var isClosed: Bool = false
  /// What the user sees in place of the standard output.
  private(set) var shown: String = ""
  private(set) var problem: String = ""

  var isRedirected: Bool { file != nil }

  /// Returns nil for a command without filters or a redirection. Validates the target file up
  /// front.
  init?(_ command: ShellCommand) throws(ShellProblem) {
    guard !command.suffix.isEmpty else { return nil }
    filters = command.filters
    guard let target: ShellCommand.Redirection = command.redirection else { return }
    do throws(FileProblem) {
      file = try OutputFile(Paths.expanded(target.path), as: .text, force: target.isForced)
    } catch {
      throw ShellProblem(
        error.description + (error.kind == .occupied ? "; use >| to replace it" : ""))
    }
  }

  /// - Parameter output: everything that the command has printed so far.
  mutating func update(_ output: String, exitCode: Int32?) {
    guard !isClosed, exitCode != nil || (file == nil && output.utf8.count != bytesSeen) else {
      return
    }
    bytesSeen = output.utf8.count
    isClosed = exitCode != nil
    // A failed command must not empty a file.
    guard exitCode == 0 || !output.isEmpty else { return }
    var text: String = output
    do throws(ShellProblem) {
      for filter in filters { text = try filter.apply(to: text) }
    } catch {
      problem = error.message + "\n"
      return
    }
    guard let file else {
      shown = text
      return
    }
    do throws(FileProblem) {
      try file.write(text)
      shown = "wrote \(counted(text.utf8.count, "byte")) to \(file.path)\n"
    } catch {
      problem = error.description + "\n"
    }
  }
}
