import KubeAPI

/// Checks a pod or a pod template against the Pod Security Standards.
struct SecurityChecks {
  private(set) var violations: [(reason: String, detail: String)] = []
  let spec: JSONValue
  let annotations: StringMap
  let containers: [JSONValue]
  let minor: Int
  let isRestricted: Bool

  init(_ pod: JSONValue, _ standard: SecurityStandard) {
    spec = pod.field("spec")
    annotations = pod.field("metadata", "annotations")
    containers = ["initContainers", "containers", "ephemeralContainers"].flatMap(spec.items)
    minor = standard.minor
    isRestricted = standard.level == .restricted
    if standard.level != .privileged { checkBaseline() }
    if isRestricted { checkRestricted() }
  }

  /// Nil if the pod meets the standard.
  var details: String? {
    violations.isEmpty
      ? nil : violations.map { "\($0.reason) (\($0.detail))" }.joined(separator: ", ")
  }

  /// Root in a user namespace is not root on the node, so some checks do not apply there.
  var hasUserNamespace: Bool { minor >= 35 && spec["hostUsers"] == .bool(false) }

  mutating func report(_ reason: String, _ detail: String?) {
    if let detail, !detail.isEmpty { violations.append((reason, detail)) }
  }

  /// The pod and the containers that have a forbidden setting.
  struct Offenders {
    let includesPod: Bool
    let names: [String]
    /// Sorted, without repeats.
    let values: [String]

    /// `pod and containers "a", "b"`.
    var text: String {
      let containers: [String] = names.isEmpty ? [] : [names.quoted(after: "container")]
      return ((includesPod ? ["pod"] : []) + containers).joined(separator: " and ")
    }

    var use: String { text + (names.count == 1 ? " uses" : " use") }
  }

  /// Nil if `forbidden` finds no value in any container, nor in the pod's spec.
  func offenders(includingPod: Bool = false, _ forbidden: (JSONValue) -> [String]) -> Offenders? {
    let own: [String] = includingPod ? forbidden(spec) : []
    let values: [String] = own + containers.flatMap(forbidden)
    guard !values.isEmpty else { return nil }
    return Offenders(
      includesPod: !own.isEmpty,
      names: containers.filter { !forbidden($0).isEmpty }.map { $0.string("name") },
      values: values.distinct)
  }

  /// Finds offenders by one field of the security context. An unset field is passed as null.
  func offenders(_ path: String, includingPod: Bool = false, where isForbidden: (JSONValue) -> Bool)
    -> Offenders?
  {
    offenders(includingPod: includingPod) {
      let value: JSONValue = $0["securityContext"]?.objectValue?[path: path] ?? .null
      return isForbidden(value) ? [value.stringValue ?? ""] : []
    }
  }

  func addedCapabilities(beyond allowed: [String]) -> String? {
    offenders {
      ($0.field("securityContext", "capabilities", "add") as [String]).filter {
        !allowed.contains($0)
      }
    }
    .map { "\($0.text) must not include \($0.values.quoted) in securityContext.capabilities.add" }
  }

  func unconfined(_ profile: String) -> Offenders? {
    offenders(profile + ".type", includingPod: true) {
      $0 != .null && $0 != .string("RuntimeDefault") && $0 != .string("Localhost")
    }
  }

  var unconfinedSeccomp: String? {
    unconfined("seccompProfile").map {
      "\($0.text) must not set securityContext.seccompProfile.type to \($0.values.quoted)"
    }
  }
}

extension [String] {
  var distinct: [String] { sorted().reduce(into: []) { if $0.last != $1 { $0.append($1) } } }
  var quoted: String { map { "\"\($0)\"" }.joined(separator: ", ") }

  func plural(_ noun: String) -> String { count == 1 ? noun : noun + "s" }
  func quoted(after noun: String) -> String { plural(noun) + " " + quoted }
}
