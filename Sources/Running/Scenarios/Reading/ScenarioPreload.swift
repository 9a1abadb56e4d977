import Engine
import KubeAPI
import Manifests

/// Parses a scenario's `objects:` and `pods:`, which the cluster holds from the start.
extension ScenarioParser {
  func preload(_ tree: YAMLTree, on cluster: ClusterSpec) throws(ManifestProblem) -> Preload {
    var preload = Preload()
    var seen: Set<ObjectReference> = []
    for item in try list(tree["objects"]) {
      let object = try decoded(item)
      guard ![.pod, .node, .customResourceDefinition].contains(object.kind) else {
        throw problem(
          item, "list a pod under pods, a node under cluster.machines, and a definition in a step")
      }
      guard seen.insert(object.reference).inserted else {
        throw problem(item, "\(object.reference.text) is listed twice")
      }
      preload.objects.append(object)
    }
    let nodes = Set(cluster.machines.filter { $0.role != .etcd }.map(\.name) + [""])
    for item in try list(tree["pods"]) {
      preload.pods.append(try pods(item, nodes: nodes, seen: &seen))
    }
    return preload
  }

  private func list(_ tree: YAMLTree?) throws(ManifestProblem) -> [YAMLTree] {
    guard let tree, tree.json.arrayValue == nil else { return tree?.items ?? [] }
    throw problem(tree, "expected a list")
  }

  private func decoded(_ tree: YAMLTree) throws(ManifestProblem) -> APIObject {
    let documents = try ManifestReader.objects(in: tree, file: file)
    guard documents.count == 1 else { throw problem(tree, "expected one object") }
    let object = documents[0].object.withMetadata {
      if $0.namespace.isEmpty, documents[0].object.kind.isNamespaced { $0.namespace = "default" }
    }
    if let words = Preload.problem(in: object) { throw problem(tree, words) }
    return object
  }

  private func pods(_ item: YAMLTree, nodes: Set<String>, seen: inout Set<ObjectReference>)
    throws(ManifestProblem) -> Preload.Pods
  {
    try check(item, ["owner", "nodes", "metadata", "spec"])
    guard let places = item["nodes"]?.fields, let first = places.first else {
      throw problem(item, "expected nodes: a mapping from each pod's name to its node")
    }
    var tree = item
    tree.json = Preload.Pods.pod(named: first.key, in: item.json)
    guard let template = try decoded(tree).pod else { throw problem(item, "expected a pod") }
    var group = Preload.Pods(template: template, owner: nil, places: [])
    if let owner = item["owner"] {
      try check(owner, ["apiVersion", "kind", "name"])
      let words = ["apiVersion", "kind", "name"].map(owner.json.string)
      guard !words.contains("") else { throw problem(owner, "expected apiVersion, kind and name") }
      group.owner = OwnerReference(apiVersion: words[0], kind: words[1], name: words[2], uid: .none)
      if let workload = group.workload,
        !seen.contains(workload) || !Workload.kinds.contains(workload.kind)
      {
        throw problem(owner, "\(workload.text) is not a workload under objects")
      }
    }
    for field in places {
      let node = try text(field.tree)
      guard nodes.contains(node) else {
        throw problem(field.tree, "\"\(node)\" is not a node under cluster.machines")
      }
      guard Preload.Pods.isName(field.key) else {
        throw problem(field.place, "expected a pod's name: lower-case letters, digits, - and .")
      }
      let key = ObjectKey(namespace: template.metadata.namespace, name: field.key)
      guard seen.insert(ObjectReference(.pod, key)).inserted else {
        throw problem(field.place, "pod/\(key.text) is listed twice")
      }
      group.places.append(Place(pod: field.key, node: node))
    }
    return group
  }

  private typealias Place = Preload.Pods.Place
}

extension Preload.Pods {
  /// An entry of `pods:`.
  var json: JSONValue {
    let pod = template.boxed.withMetadata { $0.name = "" }.json()
    return .fields([
      "owner": owner.map {
        JSONValue.fields(["apiVersion": $0.apiVersion, "kind": $0.kind, "name": $0.name])
      },
      "nodes": JSONValue.object(JSONObject(places.map { ($0.pod, .string($0.node)) })),
      "metadata": pod["metadata"], "spec": pod["spec"],
    ])
  }

  /// One of the pods of an entry of `pods:`.
  package static func pod(named name: String, in entry: JSONValue) -> JSONValue {
    var metadata = entry["metadata"]?.objectValue ?? JSONObject()
    metadata["name"] = .string(name)
    return .fields([
      "apiVersion": "v1", "kind": "Pod", "metadata": JSONValue.object(metadata),
      "spec": entry["spec"],
    ])
  }

  package static func isName(_ text: String) -> Bool {
    (1...253).contains(text.utf8.count)
      && text.utf8.allSatisfy {
        $0 >= 97 && $0 <= 122 || $0 >= 48 && $0 <= 57 || $0 == 45 || $0 == 46
      }
  }
}
