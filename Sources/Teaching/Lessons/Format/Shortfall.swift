import Basics
import Engine
import Inspection
import KubeAPI
import Scenarios

// Tells a learner what is missing for a condition that does not hold.
extension Condition {
  func shortfall(_ finding: Finding, in world: World) -> String {
    switch self {
    case .comparison(_, let bounds) where bounds.contains { $0.limit.text == finding.found }:
      // Such a limit is mostly an earlier reading of the same figure.
      "it is still " + finding.found
    case .comparison: "it is \(finding.found), and should be \(text)"
    case .predicate(let predicate): predicate.shortfall(in: world) ?? finding.found
    }
  }
}

extension Predicate {
  /// Nil where the finding says it well enough.
  fileprivate func shortfall(in world: World) -> String? {
    switch self {
    case .pods(let pods): return pods.shortfall(in: world)
    case .object(let kind, let key, let isPresent):
      return isPresent ? world.absence(kind, key) : "\(key.name) still exists"
    case .field(let kind, let key, let path, let expected):
      guard let object = world.object(kind, key) else { return world.absence(kind, key) }
      let value = (try? object.value(at: path)) ?? nil
      return expected.shortfall(of: value, named: String(path.split(separator: ".").last ?? ""))
    case .deployment(let key, let available):
      guard let status = world.object(.deployment, key)?.deployment?.status else {
        return world.absence(.deployment, key)
      }
      return "it has \(counted(Int(status.availableReplicas), "ready pod")), and needs \(available)"
    case .endpoints(let key, let ready):
      return world.absence(.service, key) ?? "it has \(evaluate(world).found), and needs \(ready)"
    case .node(let name, "Ready", let status):
      guard world.object(.node, ObjectKey(name: name)) != nil else { return nil }
      let isReady = Predicate.node(name, condition: "Ready", status: "True").evaluate(world).holds
      if isReady { return "\(name) is still marked Ready" }
      return status == "True" ? "\(name) is not Ready" : nil
    default: return nil
    }
  }
}

extension Predicate.Expected {
  fileprivate func shortfall(of value: JSONValue?, named field: String) -> String? {
    func words(_ value: JSONValue) -> String { value.stringValue ?? value.text() }
    let present = "\(field) is \(value.map(words) ?? "not set")"
    return switch self {
    case .equals(let wanted): "\(present), and should be \(words(wanted))"
    case .atLeast(let least): "\(present), and should be at least \(least)"
    case .exists(let isWanted): isWanted ? present : nil
    }
  }
}

extension PodsPredicate {
  fileprivate func shortfall(in world: World) -> String? {
    if let name, let problem = shortfall(ofPodNamed: name, in: world) { return problem }
    let staying = matching(world).filter { $0.metadata.deletionTimestamp == nil }
    let place = node.map { " on \($0)" } ?? ""
    func tally(_ found: Int, _ noun: String, _ wanted: Int) -> String {
      "there \(found == 1 ? "is" : "are") \(counted(found, noun))\(place), and should be \(wanted)"
    }
    if let count, phase == nil, count != staying.count { return tally(staying.count, "pod", count) }
    let readyCount = staying.count { $0.isReady }
    if let ready, ready != readyCount { return tally(readyCount, "ready pod", ready) }
    return nil
  }

  /// What keeps one pod from being ready where it is wanted.
  private func shortfall(ofPodNamed name: String, in world: World) -> String? {
    guard ready == 1 else { return nil }
    let key = ObjectKey(namespace: namespace, name: name)
    guard let pod = world.object(.pod, key)?.pod else { return world.absence(.pod, key) }
    let own = pod.spec.nodeName
    if own.isEmpty { return "\(name) has no node yet" }
    if let node, node != own { return "\(name) is on \(own), and not on \(node)" }
    return pod.isReady ? nil : "\(name) has a node, but is not ready"
  }
}

extension World {
  /// Nil if the object exists.
  fileprivate func absence(_ kind: ResourceKind, _ key: ObjectKey) -> String? {
    guard !isStored(ObjectReference(kind, key)) else { return nil }
    let isElsewhere = kind.isNamespaced && key.namespace != "default"
    let noun = kind == .pod ? "pod" : kind.kind
    return "there is no \(noun) named \(key.name)" + (isElsewhere ? " in \(key.namespace)" : "")
  }
}
