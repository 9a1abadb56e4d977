import Basics
import KubeAPI

/// The defaults of fields that are kept as JSON in `Carried`, by type.
enum CarriedDefaults {
  /// A field's default.
  struct Rule: Sendable {
    let field: String
    let value: JSONValue
  }

  private static let rules: [(type: String, rules: [Rule])] = [
    ("PodSpec", [rule("dnsPolicy", "ClusterFirst"), Rule(field: "securityContext", value: empty)]),
    (
      "Container",
      [
        rule("terminationMessagePath", "/dev/termination-log"),
        rule("terminationMessagePolicy", "File"),
      ]
    ),
    (
      "EphemeralContainer",
      [
        rule("terminationMessagePath", "/dev/termination-log"),
        rule("terminationMessagePolicy", "File"),
      ]
    ),
    ("HTTPGetAction", [rule("path", "/"), rule("scheme", "HTTP")]),
    ("GRPCAction", [rule("service", "")]),
    ("ObjectFieldSelector", [rule("apiVersion", "v1")]),
    // 0644.
    ("SecretVolumeSource", [Rule(field: "defaultMode", value: .integer(420))]),
    ("ConfigMapVolumeSource", [Rule(field: "defaultMode", value: .integer(420))]),
    ("DownwardAPIVolumeSource", [Rule(field: "defaultMode", value: .integer(420))]),
    ("ProjectedVolumeSource", [Rule(field: "defaultMode", value: .integer(420))]),
    // One hour.
    (
      "ServiceAccountTokenProjection", [Rule(field: "expirationSeconds", value: .integer(3600))]
    ),
    ("HostPathVolumeSource", [rule("type", "")]),
    ("PersistentVolumeClaimSpec", [rule("volumeMode", "Filesystem")]),
    (
      "ISCSIVolumeSource", [rule("iscsiInterface", "default")]
    ),
    (
      "RBDVolumeSource",
      [rule("pool", "rbd"), rule("user", "admin"), rule("keyring", "/etc/ceph/keyring")]
    ),
    (
      "AzureDiskVolumeSource",
      [
        rule("cachingMode", "ReadWrite"), rule("kind", "Shared"), rule("fsType", "ext4"),
        Rule(field: "readOnly", value: .bool(false)),
      ]
    ),
    (
      "ScaleIOVolumeSource", [rule("storageMode", "ThinProvisioned"), rule("fsType", "xfs")]
    ),
  ]

  private static let empty = JSONValue.object(JSONObject())
  private static func rule(_ field: String, _ value: String) -> Rule {
    Rule(field: field, value: .string(value))
  }

  /// The defaulting steps for the `Carried` fields of one type.
  final class Plan: Sendable {
    let rules: [Rule]
    /// The fields that may contain nested defaults.
    let inner: [Schema.Field]
    let isEphemeralContainer: Bool

    init(_ type: Schema.Struct) {
      rules = CarriedDefaults.rules.first { $0.type == type.name }?.rules ?? []
      inner = type.fields.filter { $0.shape.leafType.map(reaching.contains) ?? false }
      isEphemeralContainer = type.name == "EphemeralContainer"
    }
  }

  /// The plan for `type`; nil if it has no defaults at any depth.
  static func plan(_ type: String) -> Plan? { plans[type] }

  private static let types: [Schema.Struct] = Schema.essentialTypes.sortedKeys.map {
    Schema.named($0)
  }

  private static let plans: LookupTable<String, Plan> = {
    var plans = LookupTable<String, Plan>()
    for type in types where reaching.contains(type.name) {
      plans[type.name] = Plan(type)
    }
    return plans
  }()

  /// The types that have rules or contain a type that does. Other types are skipped.
  private static let reaching: LookupSet<String> = {
    var found = LookupSet<String>()
    for entry in rules { found.insert(entry.type) }
    var grew = true
    while grew {
      grew = false
      for type in types where !found.contains(type.name) {
        let leads = type.fields.contains { field in
          field.shape.leafType.map(found.contains) ?? false
        }
        if leads {
          found.insert(type.name)
          grew = true
        }
      }
    }
    return found
  }()
}

extension CarriedDefaults {
  // These types also have typed fields, whose defaults are set elsewhere.
  static let podSpec = plan("PodSpec")
  static let container = plan("Container")
  static let probe = plan("Probe")
  static let volume = plan("Volume")
}

extension Carried {
  /// Applies `plan` recursively. Returns false, without copying, if no default was missing.
  mutating func applyDefaults(_ plan: CarriedDefaults.Plan?) -> Bool {
    guard let plan else { return false }
    var fresh: JSONObject?
    for rule in plan.rules where self[rule.field] == nil {
      fresh = fresh ?? object
      fresh?[rule.field] = rule.value
    }
    if !isEmpty {
      for field in plan.inner {
        guard let value = self[field.name]?.withDefaults(field.shape) else { continue }
        fresh = fresh ?? object
        fresh?[field.name] = value
      }
    }
    guard let fresh else { return false }
    object = fresh
    return true
  }
}

extension JSONValue {
  /// This value with all nested defaults applied; nil if none was missing.
  fileprivate func withDefaults(_ shape: Schema.Shape) -> JSONValue? {
    switch (self, shape) {
    case (_, .pointer(let inner)): return withDefaults(inner)
    case (.array(let items), .list(let inner)):
      var fresh: [JSONValue]?
      for (index, item) in items.enumerated() {
        guard let value = item.withDefaults(inner) else { continue }
        fresh = fresh ?? items
        fresh?[index] = value
      }
      return fresh.map { .array($0) }
    case (.object(let object), .named(.builtIn(let name))):
      guard let plan = CarriedDefaults.plan(name) else { return nil }
      return object.withDefaults(plan).map { .object($0) }
    default: return nil
    }
  }
}

extension JSONObject {
  fileprivate func withDefaults(_ plan: CarriedDefaults.Plan) -> JSONObject? {
    var fresh: JSONObject?
    for rule in plan.rules where self[rule.field].isAbsent {
      fresh = fresh ?? self
      fresh?[rule.field] = rule.value
    }
    if plan.isEphemeralContainer, self["imagePullPolicy"] == nil {
      fresh = fresh ?? self
      fresh?["imagePullPolicy"] = .string(
        Container.pullPolicy(image: self["image"]?.stringValue ?? ""))
    }
    for field in plan.inner {
      guard let value = self[field.name]?.withDefaults(field.shape) else { continue }
      fresh = fresh ?? self
      fresh?[field.name] = value
    }
    fresh?.sortFields()
    return fresh
  }
}

extension JSONValue? {
  fileprivate var isAbsent: Bool { self == nil || self == .null }
}
