import Inspection
import KubeAPI

extension NetworkStatus: RowSource {
  package func service(_ id: RowID?) -> Service? {
    guard case .object(let kind, let key)? = id else { return nil }
    return services.first { $0.reference == ObjectReference(kind, key) }
  }

  package func count(_ pane: Pane) -> Int? {
    switch pane {
    case .services: services.count
    case .proxies: proxies.count
    default: nil
    }
  }

  package func row(_ pane: Pane, _ index: Int) -> RowID? {
    switch pane {
    case .services where services.indices.contains(index):
      .object(services[index].reference.kind, services[index].key)
    case .proxies where proxies.indices.contains(index):
      .control(.kubeProxy, host: proxies.node(index))
    default: nil
    }
  }

  package func concern(of index: Int, in pane: Pane) -> RowConcern {
    guard pane == .services, services.indices.contains(index) else { return .other }
    let service = services[index]
    let hasNoPods =
      service.ready == 0 && service.reference.kind == .service && service.type != "ExternalName"
    return RowConcern(service.key, isFailing: hasNoPods || service.ready < service.endpoints)
  }

  package func index(of id: RowID, in pane: Pane) -> Int? {
    switch id {
    case .object(let kind, let key):
      services.firstIndex { $0.reference == ObjectReference(kind, key) }
    case .control(.kubeProxy, let host): proxies.indices.first { proxies.node($0) == host }
    default: nil
    }
  }
}

extension Ingress {
  package var lines: [SheetLine] {
    [.field("Address", addresses.first ?? "none yet")]
      + routes.map { route in
        guard let type: String = route.pathType else { return .field("Default", route.backendText) }
        return .field("Rule", "\(route.host)\(route.path) (\(type)) to \(route.backendText)")
      }
  }
}
