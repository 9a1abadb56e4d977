import Basics
import Engine
import Explain
import KubeAPI

/// What an act did to one object.
struct ObjectChange {
  let reference: ObjectReference
  let before: APIObject?
  let after: APIObject?

  /// The fields that differ, each with its earlier value. The status is nobody's doing.
  var fields: [(path: [String], old: JSONValue?, new: JSONValue?)] {
    var found: [(path: [String], old: JSONValue?, new: JSONValue?)] = []
    func compare(_ path: [String], _ old: JSONValue?, _ new: JSONValue?) {
      guard old != new, path != ["status"],
        path.first != "metadata" || path.count == 1
          || ["labels", "annotations", "finalizers"].contains(path[1]),
        !["kubectl.kubernetes.io/", "deployment.kubernetes.io/", "deprecated."].contains(where: {
          path.last?.hasPrefix($0) == true
        })
      else { return }
      if let a = old?.arrayValue, let b = new?.arrayValue, a.count == b.count {
        for index in a.indices { compare(path + [String(index)], a[index], b[index]) }
      } else if let a = old?.objectValue ?? (path.last == "annotations" ? JSONObject() : nil),
        let b = new?.objectValue
      {
        for key in a.fields.map(\.key) + b.fields.map(\.key).filter({ a[$0] == nil }) {
          compare(path + [key], a[key], b[key])
        }
      } else {
        found.append((path, old, new))
      }
    }
    if let before, let after { compare([], before.json(), after.json()) }
    return found
  }

  /// `changed image of deployment web`.
  var phrase: String? {
    guard before != nil, after != nil else {
      return "\(before == nil ? "created" : "deleted") \(reference.phrase)"
    }
    let names = fields.map { field in
      let words = field.path.filter { Int($0) == nil }
      return words.suffix(["name", "value", "key", "type"].contains(words.last) ? 2 : 1).joined(
        separator: ".")
    }
    return names.isEmpty
      ? nil : "changed \(names.prefix(3).joined(separator: ", ")) of \(reference.phrase)"
  }

  /// The steps that take the object back, in the world as it is now.
  func undo(in world: World) -> [Repair.Step] {
    let current = world.object(reference.kind, reference.key)
    guard let before else {
      // Deleting these would lose data.
      let isPrecious = [.namespace, .persistentVolume, .persistentVolumeClaim].contains(
        reference.kind)
      return current == nil || isPrecious ? [] : [.command(reference.kubectl("delete"))]
    }
    guard after?.metadata.uid == before.metadata.uid, after?.metadata.deletionTimestamp == nil
    else {
      // A controller replaces what it owns, and a kubelet its node.
      guard before.metadata.controller == nil, reference.kind != .node,
        current?.metadata.uid != before.metadata.uid
      else { return [] }
      return [.recreate(before, words: "creating \(reference.phrase) again as it was")]
    }
    let fields = fields
    guard let first = fields.first, current != nil else { return [] }
    if fields.count == 1 || reference.kind == .node,
      let command = ownCommand(first.path, first.old, first.new)
    {
      return [.command(command)]
    }
    let operations = fields.map { field -> JSONValue in
      let pointer = field.path.map {
        "/" + $0.replacing("~", with: "~0").replacing("/", with: "~1")
      }.joined()
      guard let old = field.old else { return .fields(["op": "remove", "path": pointer]) }
      return .fields(["op": field.new == nil ? "add" : "replace", "path": pointer, "value": old])
    }
    let patch = JSONValue.array(operations).text()
    if reference.kind == .deployment,
      fields.allSatisfy({ $0.path.starts(with: ["spec", "template"]) }),
      current?.workload?.template == after?.workload?.template,
      current?.deployment?.spec.paused == false
    {
      return [.command(reference.kubectl("rollout", "undo"))]
    }
    guard patch.count < 400 else {
      return [.recreate(before, words: "putting \(reference.phrase) back as it was")]
    }
    return [.command(reference.patch("json", patch))]
  }

  /// The verb that kubectl has for this field, if any.
  private func ownCommand(_ path: [String], _ old: JSONValue?, _ new: JSONValue?) -> Command? {
    switch path {
    case ["spec", "replicas"]:
      return reference.kubectl("scale", with: ["--replicas=\(old?.text() ?? "1")"])
    case ["spec", "paused"] where old == nil: return reference.kubectl("rollout", "resume")
    case _
    where reference.kind == .node && after?.node?.spec.unschedulable == true
      && before?.node?.spec.unschedulable == false:
      return .kubectl(["uncordon", reference.key.name])
    case ["spec", "taints"]:
      let added = (after?.node?.spec.taints ?? []).filter {
        before?.node?.spec.taints.contains($0) != true
      }
      return added.first.map { .kubectl(["taint", "node", reference.key.name, $0.key + "-"]) }
    case _ where path.count == 3 && path.starts(with: ["metadata", "labels"]):
      let restored = old?.stringValue.map { ["\(path[2])=\($0)", "--overwrite"] }
      return reference.kubectl("label", with: restored ?? [path[2] + "-"])
    default: return nil
    }
  }
}
