import KubeAPI
import Kubelet

/// How long the containers of a workload take to start: the median of its pods.
struct StartupTimes {
  let startup: Int
  /// The containers exit after their start, as those of a CronJob do.
  let finishes: Bool
  /// The pods are kube-proxy's, which is simulated as a process.
  let isComponent: Bool
  private let pods: [DumpPod]

  init(_ pods: [DumpPod], finishes: Bool = false, isComponent: Bool = false) {
    self.pods = pods
    self.finishes = finishes
    self.isComponent = isComponent
    startup = Self.median(pods.compactMap(\.startup)) ?? 0
  }

  func seconds(ofInit name: String) -> Int {
    max(1, Self.median(pods.prefix(100).compactMap { $0.initSeconds[name] }) ?? 1)
  }

  private static func median(_ values: [Int]) -> Int? {
    values.isEmpty ? nil : values.sorted()[values.count / 2]
  }
}

// Each function takes a pod or a pod template: anything with `metadata` and `spec`.
extension ClusterCopy {
  private static let lossTaints: [String] = [Taint.notReady, Taint.unreachable]

  /// Gives a template what the real cluster's admission added to its pods, such as sidecars, so
  /// that a replacement needs as much room as the pod did.
  static func takeAdmitted(
    from pod: JSONValue, into template: inout JSONValue, kind: ResourceKind, claims: [String]
  ) {
    var spec = template["spec"] ?? .null
    for field in ["containers", "initContainers", "nodeSelector"] {
      spec[at: field] = pod["spec"]?[field] ?? spec[field]
    }
    let usual = lossTaints.map { toleration(of: $0, seconds: 300) }
    let own = spec.items("tolerations")
    let added = pod.list(at: "spec.tolerations").filter { !(usual + own).contains($0) }
    if kind != .daemonSet { spec.setList(at: "tolerations", own + added) }
    Redaction.dropStrayMounts(&spec, claims: claims)
    template[at: "spec"] = spec
  }

  /// Makes the containers healthy, and supplies the PriorityClass if the dump lacks it.
  mutating func makeRunnable(_ pod: inout JSONValue, _ times: StartupTimes, like real: JSONValue?) {
    var spec = pod["spec"] ?? .null
    if let scheduler = spec["schedulerName"]?.stringValue, scheduler != "default-scheduler" {
      report.assume("The default scheduler stands in for", scheduler)
    }
    spec[at: "schedulerName"] = nil
    supplyPriorityClass(spec.string("priorityClassName"), like: real)
    if times.isComponent {
      let container = JSONValue.fields([
        "name": "kube-proxy", "image": "registry.k8s.io/kube-proxy:v1.36.2",
        "resources": spec.items("containers").first?["resources"],
      ])
      spec.setList(at: "containers", [container])
      // Every node needs it. On GKE the DaemonSet selects none, and static pods do its work.
      for field in ["initContainers", "nodeSelector", "affinity"] { spec[at: field] = nil }
      spec.setList(at: "tolerations", [.fields(["operator": "Exists"])])
      pod[at: "spec"] = spec
      return
    }
    spec.editContainers { container in
      let image = container.string("image")
      if case .failure = ImageCatalogue.resolve(image) {
        report.assume("Images that the simulated registry refuses have a stand-in", image)
        container[at: "image"] = .string("registry.example/stand-in:1")
      }
      // The real program may answer these probes before it is ready. The simulated one does not.
      for name in ["livenessProbe", "startupProbe"] where container[name] != nil {
        let delay = container[name]?["initialDelaySeconds"]?.integerValue ?? 0
        if delay < times.startup {
          container[at: name + ".initialDelaySeconds"] = .integer(Int64(times.startup))
        }
      }
    }
    pod[at: "spec"] = spec
    pod.editMap(at: "metadata.annotations") { annotations in
      // A Job's container that states no run time exits after a few seconds.
      let end =
        spec.string("restartPolicy").isEmpty || spec.string("restartPolicy") == "Always"
          || times.finishes ? "" : ", runFor: 8760h"
      annotations[Behavior.annotation] = .string("{startup: \(times.startup)s, ports: any\(end)}")
      for container in spec.items("initContainers") {
        let name = container.string("name")
        let key = "\(Behavior.annotation).\(name)"
        guard key.utf8.count <= 70 else { continue }
        annotations[key] = .string(
          container["restartPolicy"] == nil
            ? "{runFor: \(times.seconds(ofInit: name))s}" : "{ports: any}")
      }
    }
  }

  private mutating func supplyPriorityClass(_ name: String, like pod: JSONValue?) {
    let reference = ObjectReference(.priorityClass, ObjectKey(name: name))
    guard !name.isEmpty, DefaultPolicy.systemPriority(name) == nil, objects[reference] == nil else {
      return
    }
    let spec =
      (pod ?? dump.pods.values.first { $0.shape.text(at: "spec.priorityClassName") == name }?.shape)?[
        "spec"]
    report.assume("PriorityClasses that the dump lacks have their pods' priority", name)
    let fields = JSONValue.fields([
      "value": spec?["priority"] ?? .integer(0), "preemptionPolicy": spec?["preemptionPolicy"],
    ])
    add(Self.made(.priorityClass, reference.key, fields))
  }

  /// Adds what admission gives every pod, for a dump that was edited or generated. Also lets the pod
  /// stay on a node whose labels have changed since it was scheduled.
  func admit(_ pod: inout JSONValue, on nodes: [String], isDaemon: Bool) {
    let spec = PodSpec(json: pod["spec"] ?? .null)
    let missing = Self.lossTaints.filter { key in
      !spec.tolerations.contains { $0.tolerates(Taint(key: key, effect: "NoExecute")) }
    }
    pod.setList(
      at: "spec.tolerations",
      pod.list(at: "spec.tolerations")
        + missing.map { Self.toleration(of: $0, seconds: isDaemon ? nil : 300) })
    if spec.priority == nil {
      let name = spec.priorityClassName
      pod[at: "spec.priority"] =
        DefaultPolicy.systemPriority(name)?.json
        ?? objects[ObjectReference(.priorityClass, ObjectKey(name: name))]?["value"] ?? .integer(0)
    }
    let affinity = RequiredNodeAffinity(spec)
    if nodes.contains(where: { node in
      nodeLabels[node].map { !affinity.matches($0, name: node) } ?? false
    }) {
      pod[at: "spec.nodeSelector"] = nil
      pod[at: "spec.affinity.nodeAffinity"] = nil
    }
  }

  /// A managed cluster's masters are not nodes, so a pod that tolerates their taint cannot use them.
  static func keepOffMasters(_ pod: inout JSONValue) {
    let taint = Taint(key: Taint.controlPlane, effect: "NoSchedule")
    guard PodSpec(json: pod["spec"] ?? .null).tolerations.contains(where: { $0.tolerates(taint) })
    else { return }
    require(Taint.controlPlane, "DoesNotExist", nil, of: &pod)
  }

  /// Adds a requirement to each term of the pod's required node affinity.
  static func require(
    _ key: String, _ operation: String, _ values: [String]?, of pod: inout JSONValue
  ) {
    let path =
      "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms"
    let requirement = JSONValue.fields(["key": key, "operator": operation, "values": values])
    var terms = pod.list(at: path)
    if terms.isEmpty { terms = [.object(JSONObject())] }
    for index in terms.indices {
      terms[index].setList(
        at: "matchExpressions", terms[index].items("matchExpressions") + [requirement])
    }
    pod.setList(at: path, terms)
  }

  private static func toleration(of key: String, seconds: Int64?) -> JSONValue {
    .fields(["key": key, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds])
  }
}
