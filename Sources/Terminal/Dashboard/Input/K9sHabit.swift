import KubeAPI
import Screens
import TerminalCore

/// What a key does in one of k9s's lists, where it does something else here.
struct K9sHabit {
  private let goal: String

  init?(_ key: Key, in kind: ResourceKind) {
    let canRestart = [.deployment, .statefulSet, .daemonSet].contains(kind)
    switch key {
    case .ctrl("d"): goal = "delete"
    case .char("r") where kind == .node: goal = "drain"
    case .char("r") where canRestart: goal = "restart"
    case .char("c") where kind == .node: goal = "cordon"
    default: return nil
    }
  }

  var advice: String { "press F to " + goal }
}

extension AppState {
  func habit(of key: Key) -> K9sHabit? {
    guard overlays.isEmpty, !isOnCall, let list = openScreen as? any ListScreen else { return nil }
    return K9sHabit(key, in: list.settings.kind)
  }
}
