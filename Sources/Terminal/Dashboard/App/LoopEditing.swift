import FileAccess
import Session

/// Runs the user's editor for `kubectl edit`, and for the files of a node.
extension DashboardLoop {
  /// Opens the text in the user's editor and passes the result to the waiting command.
  mutating func edit(_ text: String, on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    let result: SessionCommand = ExternalEditor().edit(text) { run($0, on: terminal, clock) }
    if case .finishEdit(let edited, _) = result { editedText = edited }
    state.run([result])
  }

  mutating func editNodeFile(on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    guard let draft = state.session.nodeDraft else { return }
    let (text, problem) = ExternalEditor(line: state.session.editorLine).edit(draft) {
      run($0, on: terminal, clock)
    }
    state.run([.finishNodeEdit(text)])
    guard let problem else { return }
    state.report(problem, isProblem: true)
    state.openLongNotice()
  }

  /// Once the command has ended, saves the edited text if it was not applied.
  mutating func settleDraft() {
    guard let text: String = editedText, state.command?.isFinished ?? true else { return }
    editedText = nil
    guard state.command?.exitCode != 0 else { return }
    do throws(FileProblem) { try ExternalEditor.keep(rejected: text) } catch {
      state.report("the edit was not saved: " + error.reasonFirst, isProblem: true)
    }
  }
}
