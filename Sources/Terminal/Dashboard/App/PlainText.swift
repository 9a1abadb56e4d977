import Screens

/// What plain mode prints in the place of the overlays and the live lists.
extension AppState {
  /// What does not happen if the open question is canceled. Nil if none is open.
  package var cancellation: String? { (overlays.last as? QuestionBox)?.cancellation }

  package mutating func closeOverlays() { overlays = [] }

  /// The lines of each overlay. All but a question are closed.
  package mutating func takeOverlays() -> [(lines: [String], isQuestion: Bool)] {
    defer { overlays.removeAll { !($0 is QuestionBox) } }
    return overlays.map { ($0.narration, $0 is QuestionBox) }
  }

  /// There is no screen for a live list, so its command prints it once.
  package mutating func printOpenList() {
    guard screen == .resources else { return }
    show(.overview)
    send(.run(self[ResourcesScreen.self].settings.command))
  }
}
