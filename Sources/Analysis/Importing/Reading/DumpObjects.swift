import Basics
import KubeAPI
import Manifests

/// A redacted object other than a pod.
struct DumpObject {
  let reference: ObjectReference
  let place: SourceLocation
  let uid: String
  /// It is being deleted, or is a Job that has finished.
  let isOver: Bool
  let isReady: Bool
  /// Its kind of volume source keeps the data on one node.
  let isLocal: Bool
  var json: JSONValue

  init(_ full: JSONValue, _ reference: ObjectReference, at place: SourceLocation) {
    self.reference = reference
    self.place = place
    uid = String(full.text(at: "metadata.uid").prefix(64))
    isOver =
      Workload.kinds.contains(reference.kind) && full.isDeleted
      || reference.kind == .job
        && ["Complete", "Failed"].contains { full.condition($0)?.string("status") == "True" }
    isReady = full.condition("Ready").map { $0.string("status") == "True" } ?? true
    isLocal = full[at: "spec.local"] != nil || full[at: "spec.hostPath"] != nil
    json = Redaction.redacted(full, as: reference)
  }
}

/// A redacted pod, and what its status showed.
struct DumpPod {
  enum State { case live, finished, terminating, mirror }

  /// A start that seems longer is a later recovery of readiness.
  private static let longestStart: Span = .minutes(30)

  let key: ObjectKey
  let place: SourceLocation
  let node: String
  let owner: OwnerReference?
  let state: State
  let isReady: Bool
  /// Its status says so. A dump that was written by hand may have none.
  let wasUnready: Bool
  let created: String
  /// The seconds from a container's start until the pod was ready.
  let startup: Int?
  /// The seconds that each init container ran.
  let initSeconds: [String: Int]
  /// Its metadata and spec, without its name and node.
  var shape: JSONValue

  init(_ full: JSONValue, key: ObjectKey, at place: SourceLocation) {
    self.key = key
    self.place = place
    node = full.text(at: "spec.nodeName")
    owner = full.controller
    let isMirror =
      full[at: "metadata.annotations"]?[Pod.mirrorAnnotation] != nil || owner?.builtInKind == .node
    let isFinished = PodPhase(text: full.text(at: "status.phase")).isFinished
    state = isFinished ? .finished : full.isDeleted ? .terminating : isMirror ? .mirror : .live
    let ready = full.condition("ContainersReady") ?? full.condition("Ready")
    isReady = ready?.string("status") == "True"
    wasUnready = ready != nil && !isReady
    created = String(full.text(at: "metadata.creationTimestamp").prefix(32))
    let started = full.list(at: "status.containerStatuses").map {
      $0.text(at: "state.running.startedAt")
    }
    startup =
      isReady
      ? Self.seconds(
        from: started.max() ?? full.text(at: "status.startTime"),
        to: ready?.string("lastTransitionTime") ?? "") : nil
    var seconds: [String: Int] = [:]
    for status in full.list(at: "status.initContainerStatuses").prefix(100) {
      seconds[status.string("name")] = Self.seconds(
        from: status.text(at: "state.terminated.startedAt"),
        to: status.text(at: "state.terminated.finishedAt"))
    }
    initSeconds = seconds
    shape = Redaction.redacted(full, as: ObjectReference(.pod, key))
    shape[at: "metadata.name"] = nil
    // It names the pod's own node.
    if owner?.builtInKind == .daemonSet { shape[at: "spec.affinity.nodeAffinity"] = nil }
  }

  var hash: String {
    let labels = shape[at: "metadata.labels"]
    return (labels?[PodTemplateSpec.hashLabel] ?? labels?[ControllerRevision.podLabel])?.stringValue
      ?? ""
  }

  private static func seconds(from start: String, to end: String) -> Int? {
    guard let start = Timestamp(rfc3339: start), let end = Timestamp(rfc3339: end),
      end >= start, end - start <= longestStart
    else { return nil }
    return Int((end - start).microseconds / 1_000_000)
  }
}

extension OwnerReference {
  var builtInKind: ResourceKind? { ResourceKind(apiVersion: apiVersion, kind: kind) }
}

extension JSONValue {
  /// The value at a dotted path. Removing one creates nothing above it.
  subscript(at path: String) -> JSONValue? {
    get { objectValue?[path: path] }
    set {
      guard newValue != nil || self[at: path] != nil else { return }
      var object = objectValue ?? JSONObject()
      object[path: path] = newValue
      self = .object(object)
    }
  }

  func text(at path: String) -> String { self[at: path]?.stringValue ?? "" }
  func list(at path: String) -> [JSONValue] { self[at: path]?.arrayValue ?? [] }

  /// Replaces the items of a list. An empty list is removed.
  mutating func setList(at path: String, _ items: [JSONValue]) {
    self[at: path] = items.isEmpty ? nil : .array(items)
  }

  /// Edits a mapping whose keys may contain dots. An empty one is removed.
  mutating func editMap(at path: String, _ edit: (inout JSONObject) -> Void) {
    var map = self[at: path]?.objectValue ?? JSONObject()
    edit(&map)
    self[at: path] = map.isEmpty ? nil : .object(map)
  }

  var controller: OwnerReference? {
    list(at: "metadata.ownerReferences").first { $0.isTrue("controller") }.map {
      OwnerReference(
        apiVersion: $0.string("apiVersion"), kind: $0.string("kind"), name: $0.string("name"),
        uid: .none)
    }
  }

  fileprivate var isDeleted: Bool { !text(at: "metadata.deletionTimestamp").isEmpty }

  fileprivate func condition(_ type: String) -> JSONValue? {
    list(at: "status.conditions").first { $0.string("type") == type }
  }
}
