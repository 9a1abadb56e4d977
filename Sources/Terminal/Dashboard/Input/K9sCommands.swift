import Screens
import SessionInterface

extension AppState {
  /// Takes one of k9s's own commands to what answers the same question here. Returns false if the
  /// line is not one of them.
  mutating func submitK9s(_ words: [String]) -> Bool {
    switch words[0] {
    case "qa" where words.count == 1, "Q" where words.count == 1: submit("quit")
    case "h" where words.count == 1, "?" where words.count == 1: apply(.help)
    case "ctx", "context", "contexts": submit("config get-contexts")
    case "a" where words.count == 1, "aliases": submit("api-resources")
    case "pu", "pulse", "pulses": apply(.view(.overview))
    case "xray", "wk", "workload", "workloads":
      let isShown = screen == .overview && self[OverviewScreen.self].layout == .application
      if !isShown { apply(OverviewScreen.toggle) }
    default: return false
    }
    return true
  }
}
