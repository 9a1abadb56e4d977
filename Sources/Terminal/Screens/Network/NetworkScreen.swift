import Inspection
import KubeAPI
import TerminalCore

/// Services and Ingresses with their traffic, and each node's rules.
struct NetworkScreen: Screen {
  package static let id: ScreenID = .network

  var rows: NetworkStatus?

  var watchedServices: [ObjectReference] {
    rows?.services.prefix(NetworkStatus.trafficLimit).map(\.reference) ?? []
  }

  mutating func read(_ context: ScreenContext) {
    rows = context.cluster.networkStatus(RowFilter(context.filter))
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    if let rows { NetworkView(model: rows).render(&canvas, in: rect) }
  }
}

extension ScreenID {
  package static let network: ScreenID = ScreenID(
    "network", "Network", key: "7", panes: [.services, .proxies],
    question: ["Do requests reach the pods?", "Do requests arrive?"])
}

extension Pane {
  package static let services: Pane = Pane(title: "Services", isFilterable: true)
  package static let proxies: Pane = Pane(title: "Proxies")
}
