import Basics
import KubeAPI

/// A level of the Pod Security Standards, as of one Kubernetes version.
struct SecurityStandard: Equatable {
  enum Level: String, CaseIterable { case privileged, baseline, restricted }

  static let labelPrefix: String = "pod-security.kubernetes.io/"

  let level: Level
  /// `Int.max` for `latest`.
  let minor: Int

  /// Reads the standard for a mode from a namespace's labels; nil if they set none.
  init?(_ mode: String, _ labels: StringMap) {
    guard let name: String = labels[Self.labelPrefix + mode] else { return nil }
    level = Level(rawValue: name) ?? .restricted
    minor = labels[Self.labelPrefix + mode + "-version"].flatMap(Self.minor) ?? .max
  }

  static func minor(of version: String) -> Int? {
    if version == "latest" { return .max }
    return Int(version.dropFirst(3)).flatMap { $0 >= 0 && version == "v1.\($0)" ? $0 : nil }
  }

  var text: String { "\"\(level.rawValue):\(minor == .max ? "latest" : "v1.\(minor)")\"" }
}

/// Applies the `enforce` and `warn` labels of a namespace to its pods and pod templates.
struct PodSecurity: ValidatingPlugin {
  var name: String { "PodSecurity" }

  func handles(_ kind: ResourceKind, _ call: Call, _ server: APIServer) -> Bool {
    kind == .pod || kind == .namespace || kind == .deployment || kind == .replicaSet
      || !kind.isEssential && Self.templatePath(kind) != nil
  }

  private static func templatePath(_ kind: ResourceKind) -> String? {
    switch kind.groupResource {
    case "podtemplates": "template"
    case "cronjobs.batch": "spec.jobTemplate.spec.template"
    case "deployments.apps", "replicasets.apps", "statefulsets.apps", "daemonsets.apps",
      "jobs.batch",
      "replicationcontrollers":
      "spec.template"
    default: nil
    }
  }

  func validate(_ object: APIObject, _ call: Call, _ server: APIServer, warnings: inout [String])
    -> Outcome?
  {
    if object.kind == .namespace { return validate(namespace: object, call, server, &warnings) }
    // Every namespace has a name label, so a policy requires more than one label.
    guard
      case .found(let namespace) = server.dependency(
        .namespace, ObjectKey(name: object.key.namespace), call),
      case let labels = namespace.metadata.labels, labels.count > 1
    else { return nil }
    let enforced: SecurityStandard? = SecurityStandard("enforce", labels)
    guard let warned: SecurityStandard = SecurityStandard("warn", labels) ?? enforced else {
      return nil
    }
    if let old: Pod = call.current?.pod, object.pod?.images == old.images { return nil }
    let json: JSONValue = object.json()
    let pod: JSONValue =
      Self.templatePath(object.kind).flatMap { json.objectValue?[path: $0] } ?? json
    if object.kind == .pod, let enforced, let text: String = SecurityChecks(pod, enforced).details {
      return .refuse(
        .forbidden(.pod, object.key.name, "violates PodSecurity \(enforced.text): \(text)"))
    }
    if let text: String = SecurityChecks(pod, warned).details {
      warnings.append("would violate PodSecurity \(warned.text): \(text)")
    }
    return nil
  }

  /// Checks the labels, and warns of existing pods that a new level would not admit.
  private func validate(
    namespace: APIObject, _ call: Call, _ server: APIServer, _ warnings: inout [String]
  ) -> Outcome? {
    let (name, labels): (String, StringMap) = (namespace.key.name, namespace.metadata.labels)
    let old: StringMap = call.current?.metadata.labels ?? StringMap()
    let causes: [APIStatus.Cause] = Self.problems(labels)
    if !causes.isEmpty, causes != Self.problems(old) {
      return .refuse(.invalid(.namespace, name, causes))
    }
    guard let new: SecurityStandard = SecurityStandard("enforce", labels) else { return nil }
    if let before: SecurityStandard = SecurityStandard("enforce", old), before.minor == new.minor,
      before.level == new.level || before.level == .restricted
    {
      return nil
    }
    var groups: [(reasons: String, pod: String, others: Int)] = []
    // The real plugin has the same limit.
    for pod in server.cached(.pod, in: name).prefix(3000) {
      let reasons: String = SecurityChecks(pod.json(), new).violations.map(\.reason).joined(
        separator: ", ")
      if let index: Int = groups.firstIndex(where: { $0.reasons == reasons }) {
        groups[index].others += 1
      } else if !reasons.isEmpty {
        groups.append((reasons, pod.key.name, 0))
      }
    }
    guard !groups.isEmpty else { return nil }
    warnings.append(
      "existing pods in namespace \"\(name)\" violate the new PodSecurity enforce level \(new.text)"
    )
    for (reasons, pod, others) in groups {
      warnings.append(
        pod + (others == 0 ? "" : " (and \(counted(others, "other pod")))") + ": " + reasons)
    }
    return nil
  }

  private static func problems(_ labels: StringMap) -> [APIStatus.Cause] {
    ["enforce", "audit", "warn"].flatMap { [$0, $0 + "-version"] }.compactMap { suffix in
      let key: String = SecurityStandard.labelPrefix + suffix
      let isVersion: Bool = suffix.hasSuffix("-version")
      guard let value: String = labels[key],
        isVersion
          ? SecurityStandard.minor(of: value) == nil
          : SecurityStandard.Level(rawValue: value) == nil
      else { return nil }
      let expected: String =
        isVersion ? "\"latest\" or \"v1.x\"" : "one of privileged, baseline, restricted"
      return APIStatus.Cause(
        reason: "FieldValueInvalid", message: "Invalid value: \"\(value)\": must be \(expected)",
        field: "metadata.labels[\(key)]")
    }
  }
}

extension Pod {
  /// An update is checked again only if it changes these.
  fileprivate var images: [String] { (spec.initContainers + spec.containers).map(\.image) }
}
