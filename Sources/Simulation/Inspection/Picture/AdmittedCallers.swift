import Basics
import Engine
import KubeAPI

/// Puts into words who the NetworkPolicies let call a pod.
package struct AdmittedCallers {
  private let world: World

  package init(world: World) { self.world = world }

  /// `role=teller`. Nil if the policies admit everybody.
  package func of(_ pod: Pod) -> [String]? {
    let isolating = world.networkPolicies.filter { $0.isolates(pod, .ingress) }
    guard !isolating.isEmpty else { return nil }
    let rules = isolating.flatMap { $0.rules(.ingress) }.map { $0["from"]?.arrayValue ?? [] }
    guard !rules.contains(where: \.isEmpty) else { return nil }
    return rules.joined().map(Self.caller).unique
  }

  private static func caller(_ peer: JSONValue) -> String {
    func labels(_ selector: JSONValue?) -> String? {
      guard selector?["matchExpressions"] == nil else { return "some" }
      let pairs = selector?["matchLabels"]?.objectValue?.fields.map {
        "\($0.key)=\($0.value.stringValue ?? "")"
      }
      return pairs?.isEmpty == false ? pairs?.joined(separator: ",") : nil
    }
    if let block = peer["ipBlock"] { return block.string("cidr") }
    let pods = labels(peer["podSelector"]).map { $0 == "some" ? "some pods" : $0 }
    guard let namespaces = peer["namespaceSelector"] else { return pods ?? "its namespace" }
    let place = labels(namespaces)?.replacing("kubernetes.io/metadata.name=", with: "")
    return
      "\(pods ?? "pods") in \(place.map { $0 == "some" ? "some namespaces" : $0 } ?? "any namespace")"
  }
}
