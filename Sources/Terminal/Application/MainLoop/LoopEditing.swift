import Dashboard
import FileAccess
import Session
import SessionInterface

/// Runs the user's editor for `kubectl edit`, and for the files of a node.
extension DashboardLoop {
  /// Opens the text in the user's editor and passes the result to the waiting command.
  mutating func edit(_ text: String, on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    let result: SessionCommand = ExternalEditor().edit(text) { run($0, on: terminal, clock) }
    if case .finishEdit(let edited, _) = result { editedText = edited }
    app.run([result])
  }

  mutating func editNodeFile(on terminal: some DashboardTerminal, _ clock: () -> UInt64) {
    guard let draft = session.nodeDraft else { return }
    let (text, problem) = ExternalEditor(line: session.editorLine).edit(draft) {
      run($0, on: terminal, clock)
    }
    app.run([.finishNodeEdit(text)])
    guard let problem else { return }
    state.report(problem, isProblem: true)
    state.openLongNotice()
  }

  /// Once the command has ended, saves the edited text if it was not applied.
  mutating func settleDraft() {
    guard let text: String = editedText, session.command?.isFinished ?? true else { return }
    editedText = nil
    guard session.command?.exitCode != 0 else { return }
    do throws(FileProblem) { try ExternalEditor.keep(rejected: text) } catch {
      state.report("the edit was not saved: " + error.reasonFirst, isProblem: true)
    }
  }
}
