import Engine
import KubeAPI
import Manifests
import Scenarios

extension ClusterCopy {
  private static let proxy: ObjectReference = ObjectReference(
    .daemonSet, ObjectKey(namespace: "kube-system", name: "kube-proxy"))

  /// The pods to copy, by namespace and name.
  mutating func livePods() throws(ManifestProblem) -> [DumpPod] {
    let all = dump.pods.values.sorted { $0.key < $1.key }
    let placed = all.filter { $0.state == .live && !$0.node.isEmpty }
    let strays = placed.filter { nodeLabels[$0.node] == nil }
    // A few pods may outlive their node, but not most of them.
    if let first = strays.first, strays.count * 2 > placed.count {
      throw ManifestProblem(
        first.place,
        "the dump is mixed or incomplete: \(strays.count) of \(placed.count) pods are on nodes that "
          + "it does not list, such as \(first.node)")
    }
    return all.filter { pod in
      switch pod.state {
      case .finished: report.skip("Pods that have finished", pod.key.text)
      case .terminating: report.skip("Pods that are being deleted", pod.key.text)
      case .mirror: report.skip("Static pods; the simulated cluster has its own", pod.key.name)
      case .live where !pod.node.isEmpty && nodeLabels[pod.node] == nil:
        report.skip("Pods on nodes that the dump does not list", pod.key.text)
      case .live where !Preload.Pods.isName(pod.key.name):
        report.skip("Invalid objects", "Pod \(pod.key.text)")
      // Its controller creates it again, with the affinity for its node.
      case .live: return !pod.node.isEmpty || pod.owner?.builtInKind != .daemonSet
      }
      return false
    }
  }

  mutating func copyWorkloads(_ pods: [DumpPod]) {
    report.assume("Containers start healthy, in the time that their status shows")
    var owned: [ObjectReference: [DumpPod]] = [:]
    var loose: [DumpPod] = []
    for pod in pods {
      if let owner = workload(of: pod) {
        owned[owner, default: []].append(pod)
      } else {
        loose.append(pod)
      }
    }
    let listed = dump.objects.keys.filter { Workload.kinds.contains($0.kind) }
    for reference in Set(listed).union(owned.keys).sorted() {
      let own = owned[reference] ?? []
      if dump.objects[reference]?.isOver == true {
        report.skip("Workloads that have finished or are being deleted", reference.text)
      } else if !copy(reference, pods: own) {
        loose += own
      }
    }
    for pod in loose {
      var owner = pod.owner
      var shape = pod.shape
      if let known = owner {
        shape.editMap(at: "metadata.annotations") {
          $0[Pod.unknownControllerAnnotation] = .string("\(known.kind)/\(known.name)")
        }
        // The garbage collector would look for an owner of a built-in kind.
        if known.builtInKind != nil || [known.apiVersion, known.kind, known.name].contains("") {
          owner = nil
        }
        report.assume(
          "Pods of unknown controllers are not replaceable", "\(pod.key.text) (\(known.kind))")
      } else {
        report.assume("Pods without a controller are not replaceable", pod.key.text)
      }
      add([(pod, shape)], owner: owner, StartupTimes([pod]))
    }
  }

  private func workload(of pod: DumpPod) -> ObjectReference? {
    guard let owner = pod.owner, let kind = owner.builtInKind, Workload.kinds.contains(kind),
      kind != .cronJob
    else { return nil }
    func reference(_ kind: ResourceKind, _ name: String) -> ObjectReference {
      ObjectReference(kind, ObjectKey(namespace: pod.key.namespace, name: name))
    }
    let direct = reference(kind, owner.name)
    guard kind == .replicaSet, dump.objects[direct] == nil else { return direct }
    let stem = owner.name.split(separator: "-", omittingEmptySubsequences: false).dropLast()
    let parent = reference(.deployment, dump.deployments[direct.key] ?? stem.joined(separator: "-"))
    let isDeployment =
      dump.deployments[direct.key] != nil || dump.objects[parent] != nil
      || owner.name == "\(parent.key.name)-\(pod.hash)"
    return isDeployment ? parent : direct
  }

  /// Returns false if the workload is invalid.
  private mutating func copy(_ reference: ObjectReference, pods all: [DumpPod]) -> Bool {
    let kind = reference.kind
    guard let path = kind.templatePath else { return false }
    // If there are too many, those that serve stay, and then the newest.
    var pods = all.sorted {
      ($0.isReady ? 1 : 0, $0.node.isEmpty ? 0 : 1, $0.created, $1.key)
        > ($1.isReady ? 1 : 0, $1.node.isEmpty ? 0 : 1, $1.created, $0.key)
    }
    var json = dump.objects[reference]?.json ?? rebuilt(reference, from: pods)
    var template = json[at: path] ?? .null
    let wanted = json[at: "spec.replicas"]?.integerValue ?? 1
    guard max(wanted, json[at: "spec.parallelism"]?.integerValue ?? 0) <= DumpLimits.pods else {
      report.skip("Workloads with more than \(DumpLimits.pods) replicas", reference.text)
      return false
    }
    if Set(pods.map(\.hash)).count > 1 {
      report.assume(
        "Rollouts under way have finished, with the pods where they are", reference.text)
      while kind == .deployment, pods.count > wanted, let surplus = pods.popLast() {
        report.skip("A rollout's surplus pods", surplus.key.text)
      }
    } else if let pod = pods.first {
      let claims = json.list(at: "spec.volumeClaimTemplates").map { $0.text(at: "metadata.name") }
      Self.takeAdmitted(from: pod.shape, into: &template, kind: kind, claims: claims)
    }
    let times = StartupTimes(pods, finishes: kind == .cronJob, isComponent: reference == Self.proxy)
    makeRunnable(&template, times, like: pods.first?.shape)
    if hasManagedMasters, reference != Self.proxy { Self.keepOffMasters(&template) }
    json[at: path] = template
    if kind == .job, !(json["spec"] ?? .null).isTrue("manualSelector") {
      json[at: "spec.selector"] = nil
      for labels in ["metadata.labels", path + ".metadata.labels"] {
        json.editMap(at: labels) { $0.fields.removeAll { $0.key.hasSuffix("controller-uid") } }
      }
    }
    if kind == .cronJob { json[at: "spec.suspend"] = .bool(true) }
    guard add(json) else { return false }
    if kind == .cronJob { report.assume("CronJobs are suspended", reference.key.text) }
    if kind == .job { report.assume("Jobs under way keep running", reference.key.text) }
    let owner = OwnerReference(
      apiVersion: kind.apiVersion, kind: kind.kind, name: reference.key.name, uid: .none)
    add(pods.map { ($0, $0.shape) }, owner: owner, times)
    return true
  }

  /// Adds pods to the scenario, with one entry for those that are alike.
  private mutating func add(
    _ pods: [(pod: DumpPod, shape: JSONValue)], owner: OwnerReference?, _ times: StartupTimes
  ) {
    var alike: [(shape: JSONValue, pods: [DumpPod])] = []
    for (pod, var shape) in pods {
      if pod.wasUnready, !pod.node.isEmpty, owner?.builtInKind != .job,
        !pod.key.name.hasPrefix("kube-proxy")
      {
        report.assume("Pods that were not ready stay so until they are replaced", pod.key.text)
        shape.setList(
          at: "spec.readinessGates", [.fields(["conditionType": "orrery/not-ready-in-dump"])])
      }
      if let index = alike.lastIndex(where: { $0.shape == shape }) {
        alike[index].pods.append(pod)
      } else {
        alike.append((shape, [pod]))
      }
    }
    for (var shape, members) in alike {
      makeRunnable(&shape, times, like: shape)
      admit(&shape, on: members.map(\.node), isDaemon: owner?.builtInKind == .daemonSet)
      if hasManagedMasters, members.contains(where: \.node.isEmpty) { Self.keepOffMasters(&shape) }
      guard var entry = accepted(Preload.Pods.pod(named: members[0].key.name, in: shape))?.json
      else { continue }
      for path in ["apiVersion", "kind", "status", "metadata.name"] { entry[at: path] = nil }
      entry[at: "nodes"] = .object(JSONObject(members.map { ($0.key.name, .string($0.node)) }))
      entry[at: "owner"] = owner.map {
        .fields(["apiVersion": $0.apiVersion, "kind": $0.kind, "name": $0.name])
      }
      groups.append(entry)
    }
  }

  /// The workload that would have made these pods. `cluster-info dump` lists no StatefulSets or Jobs.
  private mutating func rebuilt(_ reference: ObjectReference, from pods: [DumpPod]) -> JSONValue {
    report.assume("Workloads that the dump lacks were rebuilt from their pods", reference.text)
    let kind = reference.kind
    var template = JSONValue.fields(["spec": pods[0].shape["spec"]])
    for field in ["priority", "preemptionPolicy", "overhead", "hostname", "subdomain"] {
      template[at: "spec." + field] = nil
    }
    let generated = ["-hash", "controller-uid", "/pod-name", "-index", "pod-template-generation"]
    var labels = pods[0].shape[at: "metadata.labels"]?.objectValue ?? JSONObject()
    labels.fields.removeAll { label in
      generated.contains(where: label.key.hasSuffix)
        || label.key.hasPrefix("topology.kubernetes.io/")
        || pods.contains { $0.shape[at: "metadata.labels"]?[label.key] != label.value }
    }
    if labels.isEmpty { labels["orrery/workload"] = .string(String(reference.key.name.prefix(63))) }
    template[at: "metadata.labels"] = .object(labels)
    var spec = JSONValue.object(JSONObject())
    spec[at: kind == .replicationController ? "selector" : "selector.matchLabels"] = .object(labels)
    if kind != .daemonSet {
      spec[at: kind == .job ? "parallelism" : "replicas"] = .integer(Int64(pods.count))
    } else if pods.count < nodeLabels.count {
      let hosts = Set(pods.compactMap { nodeLabels[$0.node]?[Self.hostnameLabel] }).sorted()
      Self.require(Self.hostnameLabel, "In", hosts, of: &template)
    }
    if kind == .statefulSet {
      spec[at: "serviceName"] = pods[0].shape[at: "spec.subdomain"]
      let ordinals = pods.compactMap {
        $0.key.name.split(separator: "-").last.flatMap { Int32($0) }
      }
      spec[at: "replicas"] = .integer(Int64(ordinals.max() ?? 0) + 1)
      let volumes = template.list(at: "spec.volumes")
      let own = volumes.filter {
        $0.text(at: "persistentVolumeClaim.claimName") == "\($0.string("name"))-\(pods[0].key.name)"
      }
      template.setList(at: "spec.volumes", volumes.filter { !own.contains($0) })
      spec.setList(
        at: "volumeClaimTemplates",
        own.map {
          .fields([
            "metadata": JSONValue.fields(["name": $0.string("name")]), "spec": Self.claimSpec(),
          ])
        })
    }
    spec[at: "template"] = template
    return Self.made(kind, reference.key, .fields(["spec": spec]))
  }
}
