import Basics
import KubeAPI

// The words for kube-proxy's new rules.
extension [Note.RouteChange] {
  var phrase: Phrase {
    if let only { return only.phrase }
    let mostNamed = 2
    if count == mostNamed, allSatisfy({ $0.pods == 0 }) {
      return Phrase("reject", "requests for " + map(\.service.name).listed)
    }
    guard count == mostNamed, let first = self[0].pods, let second = self[1].pods, first > 0,
      second > 0
    else { return Phrase("update", "its rules for \(counted(count, "Service"))") }
    let names = map(\.service.name)
    let routes = "\(names[0]) to \(counted(first, "pod")), and for \(names[1]) to \(second)"
    return Phrase("route", "requests for " + routes)
  }
}

extension Note.RouteChange {
  fileprivate var phrase: Phrase {
    switch pods {
    case nil: Phrase("drop", "its rules for \(service.name)")
    case 0?: Phrase("reject", "requests for \(service.name)")
    case let count?: Phrase("route", "requests for \(service.name) to \(counted(count, "pod"))")
    }
  }
}
