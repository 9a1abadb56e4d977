import Session

/// Texts that commands want edited: `kubectl edit`.
extension DashboardLoop {
  /// Gives a text to the person's editor, and what became of it to the command.
  mutating func edit(_ text: String, on terminal: some DashboardTerminal) {
    let editor = OutsideFiles.editor
    guard let path = files.draft(text) else {
      return state.run([.cancelEdit(problem: "the file to be edited can't be made")])
    }
    let code = terminal.run(editor.launching(path))
    guard code == 0, let edited = files.text(path) else {
      files.remove(path)
      let problem =
        code == nil ? "unable to launch the editor" : "there was a problem with the editor"
      return state.run([.cancelEdit(problem: "\(problem) \"\(editor.name)\"")])
    }
    if let old = draftPath { files.remove(old) }
    draftPath = path
    state.run([.finishEdit(edited, file: path)])
  }

  /// Forgets the file once its command has made use of it; one that could not, has said where it is.
  mutating func settleDraft() {
    guard let path = draftPath, state.command?.isFinished ?? true else { return }
    if state.command?.exitCode == 0 { files.remove(path) }
    draftPath = nil
  }
}

extension AppState {

  /// `e`: what is selected, or what the popup is about, in the person's editor.
  mutating func edit() {
    guard !isBooting else { return sayBooting() }
    var about = selectedRow
    if let sheet = topSheet {
      guard case .details(let row) = sheet.content else { return say("press Esc first, then e") }
      about = row
    }
    guard let object = reference(of: about) else {
      return say("select an API object to edit, such as a node, pod or Service")
    }
    let place = object.key.namespace.isEmpty ? "" : " -n \(object.key.namespace)"
    send(.run("kubectl edit \(object.kind.singular) \(object.key.name)\(place)"))
  }
}
