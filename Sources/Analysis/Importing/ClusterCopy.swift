import Engine
import FileAccess
import KubeAPI
import Manifests
import Scenarios

/// A scenario that is a copy of the cluster in a dump.
public struct ClusterCopy {
  public var report: ImportReport = ImportReport()
  var machines: [ClusterSpec.Machine] = []
  /// The labels of the dump's nodes, by name.
  var nodeLabels: [String: StringMap] = [:]
  var objects: [ObjectReference: JSONValue] = [:]
  /// The entries of the scenario's `pods:`.
  var groups: [JSONValue] = []
  /// They are applied once the cluster runs. During its boot they would refuse their own backends.
  var webhooks: [JSONValue] = []
  let dump: Dump
  /// The first value of a wrong type. An API server prints none, so the dump is damaged.
  private var damage: String?

  /// - Parameter source: the name of the dump in errors.
  public init(_ dump: Dump, source: String) throws(ManifestProblem) {
    self.dump = dump
    try copyNodes(source: source)
    let pods = try livePods()
    copyPolicies()
    copyServices()
    copyWorkloads(pods)
    copyVolumes()
    copyWebhooks()
    fitNodes()
    if let damage {
      throw ManifestProblem(SourceLocation(file: source), "the dump is damaged: " + damage)
    }
    for (kind, count) in dump.skipped { report.skip(kind: kind, count) }
    for file in dump.otherFiles { report.skip("Files without Kubernetes objects", file) }
    report.countKept(self)
  }

  /// The scenario's file.
  public func text(name: String) -> String {
    let order = Redaction.kinds
    let sorted = objects.sorted {
      (order.firstIndex(of: $0.key.kind) ?? 0, $0.key.key) < (
        order.firstIndex(of: $1.key.kind) ?? 0, $1.key.key
      )
    }
    let cluster = JSONValue.fields(["machines": machines.map(Recording.machine)])
    let sections: [(String, JSONValue)] = [
      ("metadata", .fields(["name": name])),
      ("timeline", .array(webhooks.isEmpty ? [] : [.fields(["apply": JSONValue.array(webhooks)])])),
      ("cluster", cluster),
      ("objects", .array(sorted.map(\.value))), ("pods", .array(groups)),
    ]
    return OutputType.importMark + sections.map { JSONValue.object(JSONObject([$0])).yaml }.joined()
  }

  /// The dump's objects of one kind, by namespace and name.
  func listed(_ kind: ResourceKind) -> [DumpObject] {
    dump.objects.values.filter { $0.reference.kind == kind }.sorted { $0.reference < $1.reference }
  }

  /// Adds an object to the copy, unless an API server would refuse it.
  @discardableResult
  mutating func add(_ json: JSONValue) -> Bool {
    guard let (object, json) = accepted(json) else { return false }
    objects[object.reference] = json
    return true
  }

  /// The object, without any fields that Kubernetes 1.36 lacks. A refusal is reported.
  mutating func accepted(_ json: JSONValue) -> (object: APIObject, json: JSONValue)? {
    var unknown: [String]? = []
    func described(_ problem: String) -> String {
      let key = ObjectKey(
        namespace: json.text(at: "metadata.namespace"), name: json.text(at: "metadata.name"))
      return "\(json.string("kind")) \(key.text) (\(problem.prefix(200)))"
    }
    do {
      let object = try APIObject(json: json, as: nil, unknown: &unknown)
      guard let problem = Preload.problem(in: object) else {
        return (object, unknown == [] ? json : object.json())
      }
      report.skip("Invalid objects", described(problem))
    } catch {
      damage = damage ?? described(error.reason)
    }
    return nil
  }

  /// An object that the dump refers to, but does not list.
  static func made(_ kind: ResourceKind, _ key: ObjectKey, _ fields: JSONValue) -> JSONValue {
    var json = fields
    json[at: "apiVersion"] = .string(kind.apiVersion)
    json[at: "kind"] = .string(kind.kind)
    json[at: "metadata.name"] = .string(key.name)
    if kind.isNamespaced { json[at: "metadata.namespace"] = .string(key.namespace) }
    return json
  }

  private mutating func copyPolicies() {
    for namespace in listed(.namespace) {
      var json = namespace.json
      // Security contexts are left out, so Pod Security admission would refuse every pod.
      json.editMap(at: "metadata.labels") {
        $0.fields.removeAll { $0.key.hasPrefix("pod-security.kubernetes.io/") }
      }
      add(json)
    }
    for kind in [ResourceKind.priorityClass, .limitRange, .resourceQuota, .podDisruptionBudget] {
      for object in listed(kind)
      where kind != .priorityClass || DefaultPolicy.systemPriority(object.reference.key.name) == nil
      {
        add(object.json)
      }
    }
  }

  private mutating func copyServices() {
    for service in listed(.service) {
      let key = service.reference.key
      // The simulated cluster has its own, at fixed addresses.
      if key.text == "default/kubernetes" || key.text == "kube-system/kube-dns" { continue }
      var json = service.json
      guard json[at: "spec.selector"]?.objectValue?.isEmpty == false,
        json.text(at: "spec.type") != "ExternalName"
      else {
        report.skip("Services that select no pods", key.text)
        continue
      }
      if json.text(at: "spec.clusterIP") != "None" { json[at: "spec.clusterIP"] = nil }
      add(json)
    }
  }
}
