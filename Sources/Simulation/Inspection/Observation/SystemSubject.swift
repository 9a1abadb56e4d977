import Basics
import Engine
import KubeAPI

extension World {
  /// Whether the user's last action before a record was aimed at this system object, or at another of
  /// the same add-on. Otherwise the cluster's own pods stay out of the story.
  package func isUsersSubject(_ key: ObjectKey, before record: TraceID = TraceID(.max)) -> Bool {
    let aim: ObjectKey
    let earlier = recordedInputs.reversed().lazy.drop { $0.record > record }
    switch earlier.first?.input {
    case .request(let request)?:
      // A master runs none of the user's pods, so its taint can only be meant for CoreDNS.
      if request.kind == .node, request.verb != .delete {
        return host(named: request.name)?.role == .master && key.addOn == "DNS"
      }
      // A drain that evicts the user's own pods is about those.
      let evicted = earlier.prefix { $0.input.evictedPod != nil }.compactMap(\.input.evictedPod)
      guard evicted.allSatisfy(\.isSystemComponent) else { return false }
      aim = request.key
    case .fail(let fault)?:
      guard case .container(let pod, _) = fault.target else { return false }
      aim = pod
    default: return false
    }
    return aim.isSystemComponent && aim.addOn == key.addOn
  }
}

extension Input {
  fileprivate var evictedPod: ObjectKey? {
    if case .request(let request) = self, request.subresource == .eviction {
      request.key
    } else {
      nil
    }
  }
}

extension ObjectKey {
  /// A static pod stands for itself.
  fileprivate var addOn: String {
    if name.hasPrefix("coredns") || name.hasPrefix("kube-dns") { return "DNS" }
    return name.hasPrefix("kube-proxy") ? "kube-proxy" : name
  }
}
