import KubeAPI

/// Sets a pod's priority from its PriorityClass, or from the cluster's default class.
struct PriorityAdmission: PodAdmissionPlugin {
  func admit(pod: inout Pod, _ call: Call, _ server: APIServer) -> Outcome? {
    func refuse(_ reason: String) -> Outcome {
      .refuse(.forbidden(.pod, call.nameInAdmission, reason))
    }
    let name: String = pod.spec.priorityClassName
    var found: APIObject?
    if name.isEmpty {
      guard let classes: [APIObject] = server.policies(.priorityClass) else { return .awaitCaches }
      found = classes.filter(\.isGlobalDefault).min { $0.priority < $1.priority }
      if let found { pod.spec.priorityClassName = found.key.name }
    } else if DefaultPolicy.systemPriority(name) == nil {
      switch server.dependency(.priorityClass, ObjectKey(name: name), call) {
      case .unknown: return .lookUp(.priorityClass, ObjectKey(name: name))
      case .absent: return refuse("no PriorityClass with name \(name) was found")
      case .found(let object): found = object
      }
    }
    let value: Int32 = found?.priority ?? DefaultPolicy.systemPriority(name) ?? 0
    let policy: String = found?.fields["preemptionPolicy"]?.stringValue ?? "PreemptLowerPriority"
    if let given: Int32 = pod.spec.priority, given != value {
      return refuse(Self.mismatch("integer value of priority (\(given))", computed: String(value)))
    }
    if let given: String = pod.spec.preemptionPolicy, given != policy {
      return refuse(Self.mismatch("string value of PreemptionPolicy (\(given))", computed: policy))
    }
    pod.spec.priority = value
    pod.spec.preemptionPolicy = policy
    return nil
  }

  private static func mismatch(_ field: String, computed: String) -> String {
    "the \(field) must not be provided in pod spec; priority admission controller computed "
      + "\(computed) from the given PriorityClass name"
  }
}

/// Allows only one PriorityClass to be the default.
struct DefaultPriorityCheck: ValidatingPlugin {
  var name: String { "Priority" }

  func handles(_ kind: ResourceKind, _ call: Call, _ server: APIServer) -> Bool {
    kind == .priorityClass
  }

  func validate(_ object: APIObject, _ call: Call, _ server: APIServer, warnings: inout [String])
    -> Outcome?
  {
    guard object.isGlobalDefault else { return nil }
    guard let classes: [APIObject] = server.policies(.priorityClass) else { return .awaitCaches }
    return classes.first { $0.isGlobalDefault && $0.key != object.key }.map {
      .refuse(
        .forbidden(
          .priorityClass, object.key.name,
          "PriorityClass \($0.key.name) is already marked as default. Only one default can exist"))
    }
  }
}

extension APIObject {
  fileprivate var isGlobalDefault: Bool { fields["globalDefault"] == .bool(true) }
  fileprivate var priority: Int32 { Int32(json: fields["value"] ?? .null) }
}
