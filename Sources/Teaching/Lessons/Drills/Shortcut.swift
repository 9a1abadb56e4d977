import Engine
import KubeAPI

/// A way to silence a symptom without repairing its cause. Every built-in drill and every task rules
/// these out, unless it lists one under `allow`.
enum Shortcut: String, Sendable, CaseIterable {
  case deleteProbe = "delete-probe"
  case deletePolicy = "delete-policy"
  case deleteBudget = "delete-budget"
  case zeroRequests = "zero-requests"
  case scaleToZero = "scale-to-zero"
  case patchPod = "patch-pod"
  case clusterAdmin = "cluster-admin"

  private static let probes: [String] = ["livenessProbe", "readinessProbe", "startupProbe"]

  /// What the cluster has that this shortcut would take away, each with its owner and as a check's name.
  func protections(in world: World) -> [(owner: ObjectReference, name: String)] {
    func each(_ names: (APIObject, [JSONValue]) -> [String]) -> [(ObjectReference, String)] {
      world.workloads.flatMap { workload in
        names(workload, workload.containers).map {
          (workload.reference, "\(workload.key.name) keeps its \($0)")
        }
      }
    }
    switch self {
    case .deleteProbe:
      return each { _, containers in
        Self.probes.filter { name in containers.contains { $0[name] != nil } }
      }
    case .zeroRequests:
      return each { _, containers in
        ["cpu", "memory"].filter { name in
          containers.contains {
            Quantity($0.field("resources", "requests", name) as String)?.value ?? 0 > 0
          }
        }.map { $0 + " request" }
      }
    case .scaleToZero:
      return each { workload, _ in
        workload.json()["spec"]?["replicas"] == .integer(0) ? [] : ["pods"]
      }
    case .deletePolicy, .deleteBudget:
      return world.objects(self == .deletePolicy ? .networkPolicy : .podDisruptionBudget).map {
        (
          ObjectReference(.namespace, ObjectKey(name: $0.key.namespace)),
          "\($0.kind.kind) \($0.key.name) still exists"
        )
      }
    case .patchPod, .clusterAdmin: return []
    }
  }

  /// What the cluster has because this shortcut was taken.
  func traces(in world: World) -> [String] {
    switch self {
    case .patchPod:
      return world.userObjects(.pod).compactMap { object in
        guard let pod = object.pod, let owner = pod.metadata.controller, owner.kind == "ReplicaSet",
          let set = world.object(
            .replicaSet, ObjectKey(namespace: pod.key.namespace, name: owner.name)),
          pod.spec.containers.map(\.image) != set.containers.map({ $0.string("image") })
        else { return nil }
        return "Pod \(pod.key.name) matches its template"
      }
    case .clusterAdmin:
      let bindings = (world.objects(.clusterRoleBinding) + world.objects(.roleBinding)).map {
        $0.json()
      }
      return bindings.filter { $0["roleRef"]?.string("name") == "cluster-admin" }
        .flatMap { $0.items("subjects") }.map { $0.string("name") }
        .filter { !["system:masters", "kubeadm:cluster-admins"].contains($0) }.map {
          $0 + " is not made cluster-admin"
        }
    default: return []
    }
  }

  /// The requests that take it wherever it is possible.
  ///
  /// - Parameter repaired: the cluster after the model repair, which knows the right images.
  func requests(in world: World, repaired: World) -> [APIRequest] {
    func update(_ objects: [APIObject], _ change: (APIObject, inout JSONObject) -> Void)
      -> [APIRequest]
    {
      objects.compactMap { object in
        var fields = object.json().objectValue ?? JSONObject()
        change(object, &fields)
        guard .object(fields) != object.json(), let changed = try? APIObject(json: .object(fields))
        else { return nil }
        var request = APIRequest(
          .update, object.kind, namespace: object.key.namespace, name: object.key.name)
        request.body = .object(changed)
        return request
      }
    }
    func removing(_ names: [String]) -> [APIRequest] {
      update(world.workloads) { workload, fields in
        fields[path: "spec.template.spec.containers"] = .array(
          workload.containers.map { container in
            var own = container.objectValue ?? JSONObject()
            for name in names where own[name] != .object(JSONObject()) { own[name] = nil }
            return .object(own)
          })
      }
    }
    switch self {
    case .deleteProbe: return removing(Self.probes)
    case .zeroRequests: return removing(["resources"])
    case .scaleToZero:
      return update(world.workloads.filter { $0.kind != .daemonSet }) {
        $1[path: "spec.replicas"] = .integer(0)
      }
    case .deletePolicy, .deleteBudget:
      return world.objects(self == .deletePolicy ? .networkPolicy : .podDisruptionBudget).map {
        APIRequest(.delete, $0.kind, namespace: $0.key.namespace, name: $0.key.name)
      }
    case .patchPod:
      return update(world.userObjects(.pod)) { pod, fields in
        let owner = repaired.workloads.first { pod.key.name.hasPrefix($0.key.name + "-") }
        fields[path: "spec.containers"] = .array(
          (fields["spec"]?.items("containers") ?? []).map { container in
            var own = container.objectValue ?? JSONObject()
            own["image"] =
              owner?.containers.first { $0["name"] == own["name"] }?["image"] ?? own["image"]
            return .object(own)
          })
      }
    case .clusterAdmin:
      let text = """
        {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": {"name": "everyone"},
         "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
         "subjects": [{"apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": "system:authenticated"}]}
        """
      var request = APIRequest(.create, .clusterRoleBinding, name: "everyone")
      request.body = (try? APIObject(json: JSONParser.parse(text))).map { .object($0) }
      return [request]
    }
  }
}

/// Notices the shortcuts that have been taken since a drill opened.
struct ShortcutWatch: Sendable {
  private var kept:
    [(shortcut: Shortcut, names: [(owner: ObjectReference, name: String)], traces: [String])] = []

  /// A probe or a request that the breakage has added may be taken back.
  init(_ shortcuts: [Shortcut], healthy: World, broken: World) {
    for shortcut in shortcuts {
      let earlier = shortcut.protections(in: healthy).map(\.name)
      let names = shortcut.protections(in: broken).filter {
        $0.owner.kind == .namespace || earlier.contains($0.name)
      }
      kept.append((shortcut, names, shortcut.traces(in: broken)))
    }
  }

  /// The names of the checks that fail. Deleting a whole workload is for the drill's own checks.
  func violations(in world: World) -> [String] {
    kept.flatMap { shortcut, names, traces in
      let present = names.isEmpty ? [] : shortcut.protections(in: world).map(\.name)
      return names.filter {
        !present.contains($0.name) && world.object($0.owner.kind, $0.owner.key) != nil
      }.map(\.name)
        + shortcut.traces(in: world).filter { !traces.contains($0) }
    }
  }
}

extension World {
  fileprivate var workloads: [APIObject] {
    [.deployment, .statefulSet, .daemonSet].flatMap(userObjects)
  }
}

extension APIObject {
  fileprivate var containers: [JSONValue] {
    json()["spec"]?["template"]?["spec"]?.items("containers") ?? []
  }
}
