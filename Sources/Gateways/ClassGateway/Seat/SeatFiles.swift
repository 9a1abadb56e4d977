import Dashboard
import FileAccess
import Screens
import Session

/// What a dashboard asks of its host, done in the page: the editor, files and the clipboard.
extension Seat {
  private static let rejectedName: String = "rejected-edit.yaml"

  mutating func handle(_ input: PageInput) {
    let name = input.name ?? ""
    switch input.type {
    case .view:
      page.show(width: input.x, height: input.y)
      showEditor()
    case .next, .back:
      loop.edit { $0.turnPage(isForward: input.type == .next) }
      page.redraw()
    case .dropped:
      loop.edit { $0.state.noteDropped(input.keys) }
      page.redraw()
    case .restarted:
      loop.edit { $0.state.guardTyping(because: .restarted) }
      page.redraw()
    case .upload:
      guard name.wholeMatch(of: /[\p{L}\p{N}_][\p{L}\p{N}._ ()+-]{0,99}/) != nil else {
        return say("Not uploaded: a name has up to 100 letters, digits and ._-", isProblem: true)
      }
      if put(input.text ?? "", named: name) { say("\(name) is on the workstation") }
    case .list: page.send(.files(names: loop.session.homeFileNames))
    case .download:
      guard let text = loop.session.homeFile(named: name) else {
        return say("The workstation has no such file", isProblem: true)
      }
      page.send(.download(name: Paths.name(of: name), text: text))
    case .select:
      let rows = input.text ?? ""
      let text = WrappedText(printed: loop.state.printedLines).unwrap(rows)
      page.send(.selection(rows: rows, text: text))
    case .save where editor == nil || input.number != editor: keep(rejected: input.text ?? "")
    case .save: finishEdit(input.text ?? "")
    case .cancel where editor != nil && input.number == editor: finishEdit(nil)
    default: break
    }
  }

  private mutating func put(_ text: String, named name: String) -> Bool {
    var problem: String?
    loop.edit { app in
      app.updateSession { session in
        do { try session.putHomeFile(text, named: name) } catch { problem = "\(error)" }
      }
    }
    if let problem { say(problem, isProblem: true) }
    return problem == nil
  }

  mutating func performEffects() {
    let effects = loop.hostEffects ?? []
    loop.hostEffects = []
    for effect in effects {
      switch effect {
      case .whatIf, .investigate: break
      case .copy(let text): page.copy(text)
      case .quit, .suspend: say("Close the tab to leave. Your work is saved")
      case .cast, .record, .save, .saveLesson:
        say("A seat in a class has no files on the server", isProblem: true)
      case .export(let path, let format, _):
        let text = loop.screenshot(as: format, size: page.size)
        page.send(.download(name: Paths.name(of: path), text: text))
      case .exportPane(let path, let format, _):
        let text = loop.screenshot(as: format, size: page.size, isPaneAlone: true)
        page.send(.download(name: Paths.name(of: path), text: text))
      case .shell:
        loop.edit { $0.handle(Intent.workstation) }
        page.redraw()
      }
    }
  }

  mutating func followEditor() {
    if loop.app.draft == nil {
      editor = nil
    } else if editor == nil {
      editor = .random(in: 1..<1 << 40)
      showEditor()
    }
    page.ignoresKeys = editor != nil || isHeld
    guard let text = editedText, loop.session.command?.isFinished ?? true else { return }
    editedText = nil
    if loop.session.command?.exitCode != 0 { _ = put(text, named: Self.rejectedName) }
  }

  private mutating func showEditor() {
    guard let editor, let draft = loop.app.draft else { return }
    guard draft.text.utf8.count <= Limits.text else {
      finishEdit(nil)
      return say("That is too large for the editor", isProblem: true)
    }
    page.send(
      .editor(
        number: editor, name: draft.name ?? "kubectl edit", text: draft.text, task: loop.state.task)
    )
  }

  /// - Parameter text: nil leaves the file as it was.
  private mutating func finishEdit(_ text: String?) {
    guard let draft = loop.app.draft else { return }
    editor = nil
    page.redraw()
    guard draft.name != nil else {
      editedText = text
      return loop.edit { $0.run([.finishEdit(text ?? draft.text, file: "~/" + Self.rejectedName)]) }
    }
    let fits = text?.utf8.count ?? 0 <= Limits.text
    loop.edit { $0.run([.finishNodeEdit(fits ? text ?? draft.text : nil)]) }
    if !fits, let text { keep(rejected: text) }
  }

  private mutating func keep(rejected text: String) {
    guard put(text, named: Self.rejectedName) else { return }
    say("The edit was not applied; a copy is in ~/\(Self.rejectedName)", isProblem: true)
  }
}
