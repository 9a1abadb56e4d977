import Inspection
import TerminalCore

/// Reads the keyboard while a filter or a search takes long, so that Esc or Ctrl-C can stop it.
/// It is only ever used on the loop's own thread.
final class SearchWatch: SearchSupervisor, @unchecked Sendable {
  /// What has been typed meanwhile.
  private(set) var keys: [Key] = []
  private(set) var hasStopped: Bool = false
  private let nextKey: () -> Key?
  /// How long a search may take before the keyboard is read.
  private let patience: Duration
  private var nextLook: ContinuousClock.Instant?

  private static let interval: Duration = .milliseconds(50)

  init(patience: Duration = .milliseconds(500), nextKey: @escaping () -> Key?) {
    self.patience = patience
    self.nextKey = nextKey
  }

  /// Called for each text that is searched.
  func shouldStop() -> Bool {
    guard !hasStopped else { return true }
    let now = ContinuousClock.now
    let due = nextLook ?? now + patience
    nextLook = now < due ? due : now + Self.interval
    while now >= due, !hasStopped, let key = nextKey() {
      hasStopped = key == .escape || key == .ctrl("c")
      // What comes before the stop was meant for the search.
      keys = hasStopped ? [] : keys + [key]
    }
    return hasStopped
  }
}
