import Basics
import KubeAPI

// The words for kube-proxy's new rules.
extension [Note.RouteChange] {
  var phrase: Phrase {
    if let only { return only.phrase }
    let mostNamed = 2
    let reason = "it follows their EndpointSlices"
    guard count == mostNamed, let first = self[0].pods, let second = self[1].pods, first > 0,
      second > 0
    else {
      return Phrase("update", "its rules for \(counted(count, "Service"))", because: reason)
    }
    let names = map(\.service.name)
    let routes = "\(names[0]) to \(counted(first, "pod")), and for \(names[1]) to \(second)"
    return Phrase("route", "requests for " + routes, because: reason)
  }
}

extension Note.RouteChange {
  fileprivate var phrase: Phrase {
    switch pods {
    case nil: Phrase("drop", "its rules for \(service.name)", because: "the Service is gone")
    case 0?: Phrase("reject", "requests for \(service.name)", because: "no pod of it is ready")
    case let count?:
      Phrase("route", "requests for \(service.name) to \(counted(count, "pod"))", because: reason)
    }
  }

  private var reason: String {
    func some(_ pods: [ObjectKey]) -> String { pods.count == 1 ? "one has" : "\(pods.count) have" }
    // A kube-proxy that starts finds all of them new.
    if added.count == pods, removed.isEmpty { return "it follows the EndpointSlice" }
    if removed.isEmpty { return "\(some(added)) joined the Service" }
    if added.isEmpty { return "\(some(removed)) left the Service" }
    return "\(some(added)) joined the Service, and \(some(removed)) left"
  }
}
