import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import SessionInterface
import TerminalCore

/// The programs that use the cluster through `--serve`.
extension AppState {
  /// The connected clients, from the longest form to the shortest.
  var clientLabels: [String] {
    let mostNames = 3
    let names = (status.clients ?? []).filter { !$0.connections.isEmpty }.map {
      Actor(outside: $0.program).name
    }
    guard !names.isEmpty else { return ["kubectl"] }
    let summary = counted(names.count, "client")
    return names.count > mostNames ? [summary] : [names.joined(separator: ", "), summary]
  }

}
