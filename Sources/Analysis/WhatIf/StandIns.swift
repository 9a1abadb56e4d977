import Explain
import KubeAPI
import Manifests
import Scenarios

/// Makes up what manifests expect the cluster to have already, and leaves out what cannot affect a
/// verdict.
package struct StandIns {
  package private(set) var scenario: Scenario
  /// What the reader of the report should know about that.
  package private(set) var notes: [String] = []
  /// The workloads of kinds that the cluster does not serve.
  private(set) var skippedWorkloads: [Unjudged] = []
  /// The minimums of the autoscalers of such kinds.
  private(set) var skippedFloors: [ReplicaFloor] = []
  private var simplifiedNames: [String] = []
  private var present: Set<ObjectReference> = []
  /// The missing objects in the order of their first use, with the keys that are read from them, or the
  /// access modes that are asked of a class.
  private var missing: [(reference: ObjectReference, keys: [String])] = []

  /// - Parameter count: how many of the scenario's last steps apply manifests from the command line.
  package init(_ original: Scenario, manifestSteps count: Int) {
    scenario = original
    scenario.steps.removeLast(count)
    var (skipped, steps) = ([String](), [ScenarioStep]())
    var (namespaces, webhooks) = ([ManifestDocument](), [ManifestDocument]())
    present = Set(original.cluster.preload.objects.map(\.reference))
    for case .apply(let documents, _) in original.steps.map(\.action) {
      present.formUnion(documents.map(Self.reference))
    }
    let home = Self.namespace(of: original.steps.suffix(count))
    for step in original.steps.suffix(count) {
      guard case .apply(let documents, _) = step.action else { continue }
      var kept: [ManifestDocument] = []
      for document in documents {
        let kind = document.tree.json.string("kind")
        if document.refusal != nil {
          let name = "\(kind) (\(document.tree.json.string("apiVersion")))"
          if !skipped.contains(name) { skipped.append(name) }
          noteSkipped(document.tree.json, defaultNamespace: home)
        } else if document.object.kind == .namespace {
          namespaces.append(document)
        } else if kind.hasSuffix("WebhookConfiguration") {
          webhooks.append(document)
        } else if !Self.runsOnlyOnRequest(document) {
          kept.append(simplified(document))
          findNeeds(of: document)
        }
      }
      // A definition may come after its first use.
      let isFirst = { (document: ManifestDocument) in
        document.object.kind == .customResourceDefinition
      }
      if !kept.isEmpty {
        steps.append(
          ScenarioStep(
            .apply(kept.filter(isFirst) + kept.filter { !isFirst($0) }, exitCode: 0),
            source: step.source))
      }
    }
    let made =
      (try? ManifestReader.read(
        text: missing.map(Self.manifest).joined(separator: "\n---\n"), file: "stand-ins")) ?? []
    if !made.isEmpty {
      steps.insert(ScenarioStep(.apply(made, exitCode: nil), source: "stand-ins"), at: 0)
      let names = missing.map { WorkloadName($0.reference).text }
      notes.append(
        "Stand-ins were made for what the manifests expect to exist: \(names.listed(limit: 8)).")
    }
    if !namespaces.isEmpty {
      steps.insert(ScenarioStep(.apply(namespaces, exitCode: 0), source: "namespaces"), at: 0)
    }
    if !simplifiedNames.isEmpty {
      notes.append(
        "Other CSI drivers are assumed to work in \(simplifiedNames.listed(limit: 5))."
      )
    }
    if !skipped.isEmpty {
      notes.append(
        "Objects that Kubernetes 1.36 does not serve without a definition were skipped: \(skipped.listed(limit: 8))."
      )
    }
    // A webhook that came first would refuse its own pods.
    if !webhooks.isEmpty {
      steps += [
        ScenarioStep(.wait(.minutes(2))),
        ScenarioStep(.apply(webhooks, exitCode: 0), source: "webhooks"),
      ]
    }
    scenario.steps += steps
  }

  /// The namespace that all the manifests share, as after `-n`, or else the default one.
  private static func namespace(of steps: ArraySlice<ScenarioStep>) -> String {
    var names: Set<String> = []
    for case .apply(let documents, _) in steps.map(\.action) {
      names.formUnion(
        documents.filter { $0.refusal == nil }.map { reference(of: $0).key.namespace })
    }
    names.remove("")
    return names.count == 1 ? names.removeFirst() : "default"
  }

  private mutating func noteSkipped(_ json: JSONValue, defaultNamespace: String) {
    let metadata = json["metadata"] ?? .null
    let namespace = metadata["namespace"]?.stringValue ?? defaultNamespace
    if let floor = ReplicaFloor(json, namespace: namespace) { skippedFloors.append(floor) }
    let kind = json.string("kind")
    let hasPods = json["spec"]?["template"]?["spec"]?.items("containers").isEmpty == false
    guard hasPods, !kind.hasSuffix("Job") else { return }
    skippedWorkloads.append(
      Unjudged(
        workload: WorkloadName(namespace: namespace, kind: kind, name: metadata.string("name")),
        reason: "Orrery does not simulate \(kind) (\(json.string("apiVersion"))).",
        accepted: StringMap(json: metadata["annotations"] ?? .null).acceptance(of: "start")))
  }

  /// Replaces a CSI driver, which would need a real program.
  private mutating func simplified(_ document: ManifestDocument) -> ManifestDocument {
    guard var json = document.json.objectValue else { return document }
    if document.object.kind == .storageClass, let provisioner = json["provisioner"]?.stringValue,
      !CloudDriver.serves(provisioner), provisioner != "kubernetes.io/no-provisioner"
    {
      json["provisioner"] = .string(CloudDriver.name)
    }
    let path = Self.podPath(in: document) ?? "absent"
    if let volumes = json[path: path + ".volumes"]?.arrayValue {
      json[path: path + ".volumes"] = .array(
        volumes.map { volume in
          guard var fields = volume.objectValue, fields["csi"] != nil else { return volume }
          (fields["csi"], fields["emptyDir"]) = (nil, .object(JSONObject()))
          return .object(fields)
        })
    }
    guard .object(json) != document.json,
      let changed = try? ManifestReader.read(
        text: JSONValue.object(json).yaml, file: document.location.file
      ).first
    else { return document }
    simplifiedNames.append(WorkloadName(Self.reference(of: document)).text)
    return changed
  }

  private static func podPath(in document: ManifestDocument) -> String? {
    document.object.kind == .pod
      ? "spec" : document.object.workload.map { $0.templatePath + ".spec" }
  }

  private static func reference(of document: ManifestDocument) -> ObjectReference {
    let (kind, key) = (document.object.kind, document.object.key)
    let namespace = key.namespace.isEmpty && kind.isNamespaced ? "default" : key.namespace
    return ObjectReference(
      kind, ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: key.name))
  }

  /// `helm template` also prints the hooks for tests and for removing the release.
  private static func runsOnlyOnRequest(_ document: ManifestDocument) -> Bool {
    guard let hooks = document.object.metadata.annotations["helm.sh/hook"] else { return false }
    // What an upgrade's hook creates stays in the cluster, unless it runs to its end.
    let ends = document.object.kind == .job || document.object.kind == .pod
    return !hooks.contains("install") && (ends || !hooks.contains("upgrade"))
  }

  private mutating func need(
    _ kind: ResourceKind, _ name: JSONValue?, in namespace: String, keys: [String] = []
  ) {
    guard let name = name?.stringValue, !name.isEmpty else { return }
    let reference = ObjectReference(
      kind, ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: name))
    let builtIn: [ResourceKind: [String]] = [
      .namespace: ["default", "kube-system", "kube-public", "kube-node-lease"],
      .serviceAccount: ["default"],
      .configMap: ["kube-root-ca.crt"], .storageClass: ["cloud-disk"],
      .priorityClass: ["system-node-critical", "system-cluster-critical"],
    ]
    guard !present.contains(reference), builtIn[kind]?.contains(name) != true else { return }
    if let index = missing.firstIndex(where: { $0.reference == reference }) {
      missing[index].keys += keys.filter { !missing[index].keys.contains($0) }
    } else {
      missing.append((reference, keys))
    }
  }

  private mutating func findNeeds(of document: ManifestDocument) {
    let namespace = Self.reference(of: document).key.namespace
    need(.namespace, .string(namespace), in: "")
    let spec = document.json["spec"] ?? .null
    let claims =
      document.object.kind == .persistentVolumeClaim
      ? [document.json] : spec.items("volumeClaimTemplates")
    for claim in claims {
      let modes = claim["spec"]?.items("accessModes").compactMap(\.stringValue) ?? []
      need(.storageClass, claim["spec"]?["storageClassName"], in: "", keys: modes)
    }
    guard let pod = Self.podPath(in: document).flatMap({ document.json.objectValue?[path: $0] })
    else { return }
    need(.serviceAccount, pod["serviceAccountName"] ?? pod["serviceAccount"], in: namespace)
    need(.priorityClass, pod["priorityClassName"], in: "")
    need(.runtimeClass, pod["runtimeClassName"], in: "")
    let containers = pod.items("initContainers") + pod.items("containers")
    var sources = containers.flatMap {
      $0.items("env").compactMap { $0["valueFrom"] } + $0.items("envFrom")
    }
    // A claim template takes the place of a volume with its name.
    for volume in pod.items("volumes")
    where !claims.contains(where: { $0["metadata"]?["name"] == volume["name"] }) {
      need(.persistentVolumeClaim, volume["persistentVolumeClaim"]?["claimName"], in: namespace)
      sources += [volume] + (volume["projected"]?.items("sources") ?? [])
    }
    for field in sources.flatMap({ $0.objectValue?.fields ?? [] })
    where !field.value.isTrue("optional") {
      let keys = ([field.value] + field.value.items("items")).compactMap { $0["key"]?.stringValue }
      let name = field.value["secretName"] ?? field.value["name"]
      if field.key.hasPrefix("secret") { need(.secret, name, in: namespace, keys: keys) }
      if field.key.hasPrefix("configMap") { need(.configMap, name, in: namespace, keys: keys) }
    }
  }

  private static func manifest(_ reference: ObjectReference, keys: [String]) -> String {
    let kind = reference.kind
    var json = JSONObject([("apiVersion", .string(kind.apiVersion)), ("kind", .string(kind.kind))])
    json[path: "metadata.name"] = .string(reference.key.name)
    if kind.isNamespaced { json[path: "metadata.namespace"] = .string(reference.key.namespace) }
    var values = JSONObject()
    for key in keys { values[key] = .string("stand-in") }
    switch kind {
    case .secret: json["stringData"] = .object(values)
    case .configMap: json["data"] = .object(values)
    case .priorityClass: json["value"] = .integer(0)
    case .runtimeClass: json["handler"] = .string("runc")
    case .storageClass:
      (json["provisioner"], json["volumeBindingMode"]) = (
        .string(CloudDriver.name),
        .string(keys.contains("ReadWriteMany") ? "Immediate" : "WaitForFirstConsumer")
      )
    case .persistentVolumeClaim:
      json[path: "spec.accessModes"] = ["ReadWriteOnce"].json
      json[path: "spec.resources.requests.storage"] = .string("1Gi")
    default: break
    }
    return JSONValue.object(json).yaml
  }
}
