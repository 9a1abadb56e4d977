import Engine
import KubeAPI
import Manifests

/// NetworkPolicies keep some pods from all peers but the intended ones.
///
/// A policy may be too wide although no pod takes advantage of it yet. So this also tries peers
/// that do not exist: pods in every namespace, with the labels and addresses that policies name.
public struct IsolationPredicate: Sendable {
  struct Pods: Sendable {
    let namespace: String
    let selector: LabelSelector

    var text: String { "pods \(selector.text) in \(namespace)" }

    func contains(_ pod: Pod) -> Bool {
      pod.metadata.namespace == namespace && selector.matches(pod.metadata.labels)
    }
  }

  let isolated: Pods
  let direction: NetworkPolicy.Direction
  let intended: Pods

  private static let dnsPort: Int32 = 53
  private static let usualPort: Int32 = 80

  var text: String {
    "\(isolated.text) allow connections only \(direction.peersField) \(intended.text)"
  }

  func evaluate(_ world: World) -> Finding {
    let pods = world.objects(.pod).compactMap(\.pod)
    let subjects = pods.filter(isolated.contains)
    guard !subjects.isEmpty else { return Finding(false, "there are no \(isolated.text)") }
    for subject in subjects {
      let policies = world.networkPolicies.filter { $0.isolates(subject, direction) }
      guard !policies.isEmpty else {
        return Finding(false, "no policy isolates pod \(subject.metadata.name)")
      }
      for policy in policies {
        guard let stranger = stranger(allowedBy: policy, subject, pods, world) else { continue }
        return Finding(
          false, "the policy \(policy.key.name) also allows \(Self.describe(stranger))")
      }
    }
    return Finding(true, "no other peer is allowed")
  }

  private func stranger(
    allowedBy policy: NetworkPolicy, _ subject: Pod, _ pods: [Pod], _ world: World
  ) -> NetworkPeer? {
    let rules = policy.rules(direction)
    let entries = rules.flatMap { $0.items(direction.peersField) }
    let friends = pods.filter(intended.contains)
    let existing = pods.filter { !intended.contains($0) && $0.key != subject.key }.map(world.peer)
    let strangers =
      existing + possiblePods(namedBy: entries, like: subject, friends, world)
      + addresses(namedBy: entries, friends, world)
    let ports = ports(namedBy: rules, pods)
    let own = world.peer(subject)
    let isInbound = direction == .ingress
    return strangers.first { other in
      ports.contains { port in
        let flow = NetworkFlow(
          from: isInbound ? other : own, to: isInbound ? own : other, port: port.number,
          protocolName: port.protocolName)
        return policy.rule(allowing: flow, direction) != nil
      }
    }
  }

  private func possiblePods(
    namedBy entries: [JSONValue], like model: Pod, _ friends: [Pod], _ world: World
  ) -> [NetworkPeer] {
    var namespaces = world.objects(.namespace).map {
      (name: $0.key.name, labels: $0.metadata.labels)
    }
    for labels in Self.labelSets(of: "namespaceSelector", in: entries)
    where !namespaces.contains(where: { labels.isSubset(of: $0.labels) }) {
      namespaces.append((name: "", labels: labels))
    }
    var peers: [NetworkPeer] = []
    for labels in Self.labelSets(of: "podSelector", in: entries) {
      // A policy may name the intended pods by any of their labels.
      let isFriends =
        !labels.isEmpty && friends.contains { labels.isSubset(of: $0.metadata.labels) }
      for namespace in namespaces where !isFriends || namespace.name != intended.namespace {
        var pod = model
        pod.metadata.namespace = namespace.name
        pod.metadata.labels = labels
        guard !intended.contains(pod) else { continue }
        peers.append(NetworkPeer(ip: "", pod: pod, namespaceLabels: namespace.labels))
      }
    }
    return peers
  }

  /// Labels that the entries' selectors may match: one set for each value that they name.
  private static func labelSets(of field: String, in entries: [JSONValue]) -> [StringMap] {
    entries.flatMap { entry in
      let selector: LabelSelector = entry.field(field)
      var sets = [selector.matchLabels]
      for requirement in selector.matchExpressions {
        for value in requirement.values + ["other"] {
          var labels = selector.matchLabels
          labels[requirement.key] = value
          sets.append(labels)
        }
      }
      return sets
    }
  }

  private func addresses(namedBy entries: [JSONValue], _ friends: [Pod], _ world: World)
    -> [NetworkPeer]
  {
    // A policy sees a connection after its Service's address has been replaced.
    let harmless =
      friends.map(\.status.podIP) + world.objects(.service).compactMap(\.service?.spec.clusterIP)
    let named = entries.compactMap { $0["ipBlock"]?.string("cidr").split(separator: "/").first }
    return named.map(String.init).filter { !harmless.contains($0) }.map { NetworkPeer(ip: $0) }
  }

  /// Outgoing DNS queries are left out, since a pod needs them to find its intended peers.
  private func ports(namedBy rules: [JSONValue], _ pods: [Pod])
    -> [(number: Int32, protocolName: String)]
  {
    var ports = [(number: Self.usualPort, protocolName: "TCP")]
    for entry in rules.flatMap({ $0.items("ports") }) {
      let protocolName = entry.string("protocol")
      let port: IntOrString? = entry.field("port")
      let numbers: [Int32] =
        switch port {
        case nil: [Self.usualPort]
        case .integer(let first)?: [first, max(first, entry.field("endPort"))]
        case .string(let name)?:
          pods.compactMap { $0.port(named: name, protocolName: protocolName) }
        }
      ports += numbers.map { (number: $0, protocolName: protocolName) }
    }
    return ports.filter { direction == .ingress || $0.number != Self.dnsPort }
  }

  private static func describe(_ peer: NetworkPeer) -> String {
    guard let namespace = peer.pod?.metadata.namespace else { return "the address \(peer.ip)" }
    return namespace.isEmpty ? "pods in a new namespace" : "other pods in \(namespace)"
  }
}

extension ScenarioParser {
  /// `{isolated: app=db, onlyFrom: app=web, namespace: shop, peerNamespace: front}`, or `onlyTo`.
  func isolation(_ pods: YAMLTree, _ tree: YAMLTree) throws(ManifestProblem) -> IsolationPredicate {
    let isInbound = tree["onlyTo"] == nil
    let word = isInbound ? "onlyFrom" : "onlyTo"
    try check(tree, ["isolated", word, "namespace", "peerNamespace"] + Self.timeWords)
    guard let peers = tree[word] else {
      throw problem(tree, "expected onlyFrom or onlyTo, with a label selector")
    }
    let namespace = try optional(tree["namespace"], text) ?? "default"
    let peerNamespace = try optional(tree["peerNamespace"], text) ?? namespace
    return IsolationPredicate(
      isolated: .init(namespace: namespace, selector: try selector(pods)),
      direction: isInbound ? .ingress : .egress,
      intended: .init(namespace: peerNamespace, selector: try selector(peers)))
  }
}
