import Screens

/// A layer for something that the user is in the middle of, such as a lesson or a shell.
protocol Mode: Layer {
  /// As a sentence has it: "reserved in a lesson".
  static var name: String { get }

  func isActive(in context: LayerContext) -> Bool
  /// What becomes of one of the dashboard's own hints while it is active.
  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change
}

extension Mode {
  var level: LayerLevel { .activity }

  func hint(for intent: Intent, in context: LayerContext) -> ModeHint.Change { .keep }

}

/// How the footer shows a key.
struct ModeHint {
  enum Change {
    case keep, drop
    case raise(to: Int)
    case show(String, priority: Int)
  }

  let title: String
  let priority: Int
  /// In place of the first key's own label.
  let label: String?

  init(_ title: String, priority: Int = 20, label: String? = nil) {
    self.title = title
    self.priority = priority
    self.label = label
  }
}
