import FileAccess
import KubeAPI
import Manifests
import Platform

/// The objects of a real cluster. Each is redacted as it is read, so a large dump needs little memory.
public struct Dump {
  /// Called with the number of objects read so far.
  public var onProgress: ((Int) -> Void)?
  private(set) var objects: [ObjectReference: DumpObject] = [:]
  private(set) var pods: [ObjectKey: DumpPod] = [:]
  /// The number of objects of each kind that is not copied.
  private(set) var skipped: [String: Int] = [:]
  /// The Deployment of each ReplicaSet that has one.
  private(set) var deployments: [ObjectKey: String] = [:]
  /// The volume that is bound to each claim.
  private(set) var volumes: [ObjectKey: String] = [:]
  /// The files of a folder that hold no Kubernetes objects.
  private(set) var otherFiles: [String] = []
  /// How many objects with a kind have been seen, complete or not.
  private var recognised: Int = 0
  /// The distinct pod descriptions, which replicas share.
  private var shapes: [String: JSONValue] = [:]
  private var totals: (bytes: Int, kept: Int, objects: Int, nodes: Int) = (0, 0, 0, 0)

  public init() {}

  /// Reads a file, standard input (`-`), or the files in and below a folder.
  public mutating func read(path: String) throws(ManifestProblem) {
    var firstProblem: ManifestProblem?
    for file in ManifestReader.paths(path, isRecursive: true) {
      let location = SourceLocation(file: file)
      guard file == "-" || totals.bytes + (FileStatus(file)?.size ?? 0) <= DumpLimits.bytes else {
        throw ManifestProblem(location, DumpLimits.tooLarge)
      }
      let descriptor = file == "-" ? dup(STDIN_FILENO) : open(file, O_RDONLY | O_CLOEXEC)
      guard descriptor >= 0 else {
        throw ManifestProblem(location, "cannot be read: " + FileProblem(file).goReason)
      }
      defer { close(descriptor) }
      let before = recognised
      do { try read(descriptor: descriptor, name: file) } catch {
        // Support bundles also hold versions, logs and results.
        guard file != path, recognised == before, !error.message.hasPrefix(DumpLimits.cutOff) else {
          throw error
        }
        otherFiles.append(String(file.dropFirst(path.count).drop { $0 == "/" }))
        firstProblem = firstProblem ?? error
      }
    }
    if recognised == 0, let firstProblem { throw firstProblem }
  }

  mutating func read(descriptor: Int32, name: String) throws(ManifestProblem) {
    let text = DumpText(descriptor: descriptor, file: name, after: totals.bytes)
    guard let first = try text.next() else { return }
    // An incomplete object is reported after the next one, because a cut is the likelier cause.
    var incomplete: ManifestProblem?
    var last: (line: Int, hasStatus: Bool) = (0, true)
    func take(_ json: JSONValue, _ list: String, _ line: Int) throws(ManifestProblem) {
      if let incomplete { throw incomplete }
      let place = SourceLocation(file: name, line: line)
      let kind = Self.kind(of: json, in: list)
      if !kind.isEmpty { recognised += 1 }
      if kind.hasSuffix("List"), let items = json["items"] {
        for item in items.arrayValue ?? [] { try take(item, kind, line) }
      } else if let field = Self.missingField(of: json, kind: kind) {
        incomplete = ManifestProblem(place, "an object has no \(field); the dump may be cut off")
      } else {
        last = (line, json["status"] != nil || !["Pod", "Deployment", "Service"].contains(kind))
        try add(json, kind: kind, at: place)
      }
    }
    if first.first(where: { $0 > 0x20 }).map({ $0 | 0x20 }) == UInt8(ascii: "{") {
      var reader = JSONDump(text)
      try reader.read(first: first, take: take)
    } else {
      let reader = YAMLDump(text, first: first)
      try reader.read(take: take)
      if !reader.isClosed, !text.endsWithNewline, !last.hasStatus {
        throw text.problem(DumpLimits.cutOff + "; expected this object's status", line: last.line)
      }
    }
    if let incomplete { throw incomplete }
    totals.bytes = text.total
  }

  /// The items of `cluster-info dump` have no kind, and in YAML that of their list comes last.
  private static func kind(of json: JSONValue, in list: String) -> String {
    if let kind = json["kind"]?.stringValue { return kind }
    if list != "List", list.hasSuffix("List") { return String(list.dropLast(4)) }
    let marks = [
      ("involvedObject", "Event"), ("status.allocatable", "Node"), ("spec.containers", "Pod"),
      ("spec.type", "Service"), ("spec.strategy", "Deployment"),
      ("spec.podManagementPolicy", "StatefulSet"), ("spec.updateStrategy", "DaemonSet"),
      ("spec.selector.matchLabels", "ReplicaSet"), ("spec.selector.matchExpressions", "ReplicaSet"),
      ("spec.template", "ReplicationController"), ("status.nodeInfo", "Node"),
    ]
    return marks.first { json[at: $0.0] != nil }?.1 ?? ""
  }

  private static func missingField(of json: JSONValue, kind: String) -> String? {
    if kind.isEmpty { return "kind" }
    guard let known = Redaction.kind(named: kind, json.string("apiVersion")) else { return nil }
    var required = ["metadata.name"]
    if known == .pod { required.append("spec.containers") }
    if known == .node, json[at: "status.capacity"] == nil { required.append("status.allocatable") }
    if Workload.kinds.contains(known), known != .cronJob {
      required.append("spec.template.spec.containers")
    }
    return required.first { json[at: $0] ?? .null == .null }
  }

  private mutating func add(_ json: JSONValue, kind name: String, at place: SourceLocation)
    throws(ManifestProblem)
  {
    func check(_ count: Int, _ limit: Int, _ what: String) throws(ManifestProblem) {
      guard count > limit else { return }
      throw ManifestProblem(place, "the dump has more than the limit of \(limit) \(what)")
    }
    totals.objects += 1
    try check(totals.objects, DumpLimits.objects, "objects")
    if totals.objects % 100 == 0 { onProgress?(totals.objects) }
    guard json.string("apiVersion") != "orrery/v1" else {
      throw ManifestProblem(place, "expected a cluster's dump, found one of Orrery's own files")
    }
    guard let kind = Redaction.kind(named: name, json.string("apiVersion")) else {
      skipped[skipped.count < 500 ? String(name.prefix(63)) : "other", default: 0] += 1
      return
    }
    let namespace = json[at: "metadata.namespace"]?.stringValue ?? "default"
    let key = ObjectKey(
      namespace: kind.isNamespaced ? namespace : "", name: json.text(at: "metadata.name"))
    totals.kept += key.text.utf8.count
    if kind == .pod {
      var pod = DumpPod(json, key: key, at: place)
      let text = pod.shape.text()
      if shapes[text] == nil {
        (shapes[text], totals.kept) = (pod.shape, totals.kept + text.utf8.count)
      }
      pod.shape = shapes[text] ?? pod.shape
      totals.kept += pod.node.utf8.count + (pod.owner?.name.utf8.count ?? 0)
      pods[key] = pod
    } else if kind == .replicaSet, let owner = json.controller, owner.builtInKind == .deployment {
      deployments[key] = owner.name
    } else {
      let object = DumpObject(json, ObjectReference(kind, key), at: place)
      let earlier = objects.updateValue(object, forKey: object.reference)
      if let earlier, earlier.uid != object.uid, !earlier.uid.isEmpty, !object.uid.isEmpty {
        throw ManifestProblem(
          place,
          "the dump mixes two clusters: \(object.reference.text) has another UID at \(earlier.place)"
        )
      }
      if let claim = object.json[at: "spec.claimRef"] {
        volumes[ObjectKey(namespace: claim.string("namespace"), name: claim.string("name"))] =
          key.name
      }
      if kind == .node, earlier == nil { totals.nodes += 1 }
      totals.kept += object.json.text().utf8.count
    }
    try check(totals.nodes, DumpLimits.nodes, "nodes")
    try check(pods.count, DumpLimits.pods, "pods")
    try check(totals.kept >> 20, DumpLimits.keptBytes >> 20, "MiB to keep")
  }
}
