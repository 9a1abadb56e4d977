import TerminalCore
import Widgets

/// The line at the bottom, for a command or a filter. While it is open, every key is its text.
struct PromptMode: Mode {
  static let name: String = "command line"

  /// Nil while it is closed.
  var input: TextInput?
  var kind: PromptKind = .command
  /// Whether its whole text is selected, so that typing replaces it.
  var isSelected: Bool = false
  /// Completions for the file path that is being typed.
  var fileChoices: [String] = []
  /// The completions that Tab and the arrow keys are stepping through.
  var completionCycle: CompletionCycle?
  /// Pasted commands that wait for Enter.
  var pastedLines: [String] = []

  func isActive(in state: AppState) -> Bool { input != nil }

  func keys(in state: AppState) -> [ModeKey<Self>] {
    [ModeKey(.reserved([.ctrl("z")]), "", .apply(.suspend))]
  }

  mutating func handle(_ key: Key, in state: AppState) -> [ModeAction]? {
    lookUp(key, in: state) ?? [.apply(.typed(key))]
  }
}
