import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Session
import TerminalCore

/// The programs that use the cluster through `--serve`.
extension AppState {
  /// The connected clients, from the longest form to the shortest.
  var clientLabels: [String] {
    let mostNames = 3
    let names = session.clients.filter { !$0.connections.isEmpty }.map {
      Actor(outside: $0.program).name
    }
    guard !names.isEmpty else { return ["kubectl"] }
    let summary = counted(names.count, "client")
    return names.count > mostNames ? [summary] : [names.joined(separator: ", "), summary]
  }

  var clientLines: [SheetLine] {
    let connectedFirst: [ExternalClient] = session.clients.sorted {
      !$0.connections.isEmpty && $1.connections.isEmpty
    }
    return connectedFirst.flatMap { client -> [SheetLine] in
      let connections: [String] = client.connections.sorted { $0.key < $1.key }
        .map { "\($0.value) to \($0.key)" }
      return [
        SheetLine(""), .heading("External client: \(Actor(outside: client.program).name)"),
        .field("User", client.user),
        .field("Connections", connections.isEmpty ? "none" : connections.joined(separator: ", ")),
        .field("Requests", "\(client.requests)"), .field("Last request", client.lastRequest),
      ]
    }
  }
}
