import Engine
import Explain
import KubeAPI

/// Taking one thing away. That is rarely the right repair, but if it cures a copy, it shows where to
/// look.
struct Removal {
  /// `its readinessProbe`.
  let what: String
  let repair: Repair
  /// Words in a message that point to it.
  let marks: [String]
}

extension World {
  private static let podFields: KeyValuePairs<String, String> = [
    "nodeSelector": "selector,needs", "affinity": "affinity",
    "topologySpreadConstraints": "topology",
    "schedulerName": "scheduler", "schedulingGates": "gated", "priorityClassName": "priority",
    "runtimeClassName": "runtimeclass", "securityContext": "root,permission,podsecurity",
    "dnsConfig": "dns", "hostNetwork": "dns,ports", "readinessGates": "ready",
  ]
  private static let containerFields: KeyValuePairs<String, String> = [
    "readinessProbe": "readiness", "livenessProbe": "liveness", "startupProbe": "startup",
    "resources": "insufficient,oom,quota,maximum,minimum,evicted",
    "securityContext": "root,permission,read-only,podsecurity", "imagePullPolicy": "neverpull",
    "lifecycle": "hook", "envFrom": "not found", "volumeMounts": "no such file,read-only",
  ]
  private static let obstacleKinds: [String] = [
    "NetworkPolicy", "ResourceQuota", "LimitRange", "PodDisruptionBudget", "APIService",
    "ValidatingWebhookConfiguration", "MutatingWebhookConfiguration",
  ]

  /// Those that `messages` point to come first.
  func removals(for symptom: Symptom, messages: String) -> [Removal] {
    let namespace = symptom.subject?.key.namespace ?? ""
    let obstacles = kindsInUse.filter { Self.obstacleKinds.contains($0.kind) }.flatMap(objects)
      .filter {
        // The built-in APIServices have no Service behind them.
        $0.kind == .apiService
          ? $0.json()["spec"]?["service"] != nil
          : ["", namespace].contains($0.key.namespace) || messages.contains($0.key.name)
      }
    let all =
      obstacles.map {
        Removal(
          what: "\($0.kind.kind) \($0.key.name)", repair: Repair([$0.reference.kubectl("delete")]),
          marks: [
            $0.key.name, $0.kind.singular, String($0.key.name.drop { $0 != "." }.dropFirst()),
          ].filter { !$0.isEmpty })
      } + (suspect(of: symptom).map(fieldRemovals(of:)) ?? [])
    let text = messages.lowercased()
    let isPointedTo = { (removal: Removal) in removal.marks.contains { text.contains($0) } }
    return all.filter(isPointedTo) + all.filter { !isPointedTo($0) }
  }

  private func fieldRemovals(of owner: APIObject) -> [Removal] {
    let base =
      ((owner.workload?.templatePath).map { $0.split(separator: ".").map(String.init) } ?? []) + [
        "spec"
      ]
    guard let spec = owner.json().objectValue?[path: base.joined(separator: ".")] else { return [] }
    func isSet(_ value: JSONValue?) -> Bool {
      value != nil && value?.objectValue?.isEmpty != true
        && !["default-scheduler", "IfNotPresent", "Always"].contains(value?.stringValue)
    }
    func removal(_ what: String, _ path: [String], _ marks: String) -> Removal? {
      var repair = Repair([
        owner.reference.patch(
          "json", #"[{"op":"remove","path":"/\#((base + path).joined(separator: "/"))"}]"#)
      ])
      // The spec of these cannot be changed.
      if owner.kind == .pod || owner.kind == .job {
        guard
          let changed = try? APIObject(
            json: owner.json().removing((base + path)[...]), as: owner.kind)
        else { return nil }
        repair.steps = [.recreate(changed, words: "")]
      }
      return Removal(
        what: what, repair: repair, marks: marks.split(separator: ",").map(String.init))
    }
    var found = Self.podFields.filter { isSet(spec[$0.key]) }.compactMap {
      removal("the \($0.key) of \(owner.reference.phrase)", [$0.key], $0.value)
    }
    for (index, container) in spec.items("containers").enumerated() {
      found += Self.containerFields.filter { isSet(container[$0.key]) }.compactMap {
        removal(
          "the \($0.key) of container \(container.string("name"))",
          ["containers", String(index), $0.key], $0.value)
      }
    }
    return found
  }
}

extension JSONValue {
  fileprivate func removing(_ path: ArraySlice<String>) -> JSONValue {
    guard let key = path.first else { return self }
    if var items = arrayValue, let index = Int(key) {
      items[index] = items[index].removing(path.dropFirst())
      return .array(items)
    }
    guard var object = objectValue else { return self }
    object[key] = path.count == 1 ? nil : object[key]?.removing(path.dropFirst())
    return .object(object)
  }
}
