import KubeAPI
import KubeRegistry

/// Gives containers the default requests and limits of their namespace's LimitRanges.
struct LimitRangerAdmission: PodAdmissionPlugin {
  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome? {
    guard let ranges: [APIObject] = server.policies(.limitRange, namespace: call.request.namespace)
    else { return .awaitCaches }
    for item in ranges.flatMap({ LimitRange($0).items }) where item.type == "Container" {
      var changes: [String] = fill(&pod.spec.containers, from: item, noun: "container")
      changes += fill(&pod.spec.initContainers, from: item, noun: "init container")
      guard !changes.isEmpty else { continue }
      pod.metadata.annotations["kubernetes.io/limit-ranger"] =
        "LimitRanger plugin set: " + changes.joined(separator: "; ")
      pod.status.qosClass = pod.spec.computedQOSClass
    }
    return nil
  }

  private func fill(_ containers: inout [Container], from item: LimitRange.Item, noun: String)
    -> [String]
  {
    var changes: [String] = []
    for index in containers.indices {
      let name: String = containers[index].name
      func fill(_ list: inout ResourceList, _ defaults: ResourceList, _ part: String) {
        let added: String = defaults.names.filter { list[$0] == nil }.joined(separator: ", ")
        if !added.isEmpty { changes.append("\(added) \(part) for \(noun) \(name)") }
        list = list.filled(from: defaults)
      }
      fill(&containers[index].resources.requests, item.defaultRequest, "request")
      fill(&containers[index].resources.limits, item.defaultLimit, "limit")
    }
    return changes
  }
}

/// Refuses pods and claims outside the bounds of their namespace's LimitRanges.
struct LimitRanger: ValidatingPlugin {
  var name: String { "LimitRanger" }

  func handles(_ kind: ResourceKind, _ call: Call, _ server: APIServer) -> Bool {
    guard server.slots[.limitRange] >= 0, call.current?.metadata.deletionTimestamp == nil else {
      return false
    }
    return kind == .pod ? call.current == nil : kind.groupResource == "persistentvolumeclaims"
  }

  func validate(_ object: APIObject, _ call: Call, _ server: APIServer, warnings: inout [String])
    -> Outcome?
  {
    guard let ranges: [APIObject] = server.policies(.limitRange, namespace: object.key.namespace)
    else { return .awaitCaches }
    for range in ranges {
      let problems: [String] = LimitRange(range).items.flatMap { $0.problems(of: object) }
      if !problems.isEmpty {
        return .refuse(.forbidden(object.kind, object.key.name, problems.aggregated))
      }
    }
    return nil
  }
}

extension LimitRange.Item {
  fileprivate func problems(of object: APIObject) -> [String] {
    switch (type, object.pod) {
    case ("Container", let pod?):
      (pod.spec.containers + pod.spec.initContainers).flatMap {
        problems($0.resources.requests, $0.resources.limits)
      }
    case ("Pod", let pod?): problems(PodResources.requests(of: pod), PodResources.limits(of: pod))
    case ("PersistentVolumeClaim", nil):
      problems(JSONValue.object(object.fields).field("spec", "resources", "requests"), nil)
    default: []
    }
  }

  /// - Parameter limits: nil for a claim, which has only requests.
  private func problems(_ requests: ResourceList, _ limits: ResourceList?) -> [String] {
    var found: [String] = []
    /// The first of `parts` must specify each bounded resource; the others are optional.
    func check(
      _ bounds: ResourceList, _ word: String, _ parts: [(name: String, list: ResourceList)]
    ) {
      for bound in bounds.entries {
        let rule: String = "\(word) \(bound.name) usage per \(type) is \(bound.quantity.text)"
        guard parts[0].list[bound.name] != nil else {
          found.append("\(rule).  No \(parts[0].name) is specified")
          continue
        }
        for part in parts {
          guard let value: Quantity = part.list[bound.name],
            word == "minimum" ? value < bound.quantity : value > bound.quantity
          else { continue }
          found.append("\(rule), but \(part.name) is \(value.text)")
          break
        }
      }
    }
    var parts: [(name: String, list: ResourceList)] = [("request", requests)]
    if let limits { parts.append(("limit", limits)) }
    check(min, "minimum", parts)
    check(max, "maximum", parts.reversed())
    for bound in maxRatio.entries where limits != nil {
      let rule: String =
        "\(bound.name) max limit to request ratio per \(type) is \(bound.quantity.text)"
      let amounts: [Double] = parts.map { Double($0.list[bound.name]?.milliValue ?? 0) }
      if let part: String = amounts.firstIndex(where: { $0 <= 0 }).map({ parts[$0].name }) {
        found.append("\(rule), but no \(part) is specified or \(part) is 0")
      } else if amounts[1] / amounts[0] * 1000 > Double(bound.quantity.milliValue) {
        let millionths: Int64 = Int64(Swift.min(amounts[1] / amounts[0] * 1e6, 9e18).rounded())
        let fraction: Substring = String(1_000_000 + millionths % 1_000_000).dropFirst()
        found.append("\(rule), but provided ratio is \(millionths / 1_000_000).\(fraction)")
      }
    }
    return found
  }
}
