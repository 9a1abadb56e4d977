import SessionInterface

extension AppState {
  /// Closes whatever a question from the room has left open, since a clicker has no Esc.
  mutating func clearWayForClicker() {
    if overlays.last is QuestionBox { send(.cancelScript) }
    if let menu = overlays.last as? Menu { act(menu.close) }
    if !hasTerminal { closeTerminal() }
    overlays = []
    prompt = nil
    modes.typingGuard = TypingGuard()
  }
}
