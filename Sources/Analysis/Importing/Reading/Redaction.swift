import KubeAPI

/// The only fields that an import copies. None holds free text, apart from names, labels, images and
/// the reasons that are written for `orrery what-if`.
enum Redaction {
  /// A field and those to keep inside it; with none listed, all are kept.
  private struct Rule: Sendable {
    let name: String
    var inner: [Rule] = []
  }

  private static let probe: String = """
    (httpGet(port) tcpSocket(port) grpc(port) initialDelaySeconds periodSeconds timeoutSeconds \
    successThreshold failureThreshold)
    """
  private static let container: String = """
    (name image restartPolicy resources(requests limits) ports(name containerPort hostPort protocol) \
    volumeMounts(name mountPath) volumeDevices(name devicePath) lifecycle(preStop(sleep(seconds))) \
    readinessProbe\(probe) livenessProbe\(probe) startupProbe\(probe))
    """
  private static let pod: String = """
    containers\(container) initContainers\(container) resources(requests limits) affinity \
    nodeSelector tolerations topologySpreadConstraints priorityClassName schedulingGates \
    schedulerName restartPolicy terminationGracePeriodSeconds hostNetwork hostname subdomain \
    volumes(name emptyDir(medium sizeLimit) persistentVolumeClaim(claimName))
    """
  private static let template: String = "template(metadata(labels) spec(\(pod) nodeName))"
  private static let job: String =
    "parallelism completions completionMode backoffLimit suspend manualSelector selector \(template)"
  private static let claim: String = "accessModes resources(requests) storageClassName volumeMode"
  private static let replicas: String = "replicas selector minReadySeconds \(template)"

  private static let webhooks: String = """
    webhooks(name rules failurePolicy matchPolicy namespaceSelector objectSelector sideEffects \
    timeoutSeconds admissionReviewVersions clientConfig(service(namespace name port)) matchConditions(name))
    """
  static let webhookKinds: [ResourceKind] = ["Mutating", "Validating"].compactMap {
    ResourceKind(apiVersion: "admissionregistration.k8s.io/v1", kind: $0 + "WebhookConfiguration")
  }

  private static let table: [(kind: ResourceKind, fields: String)] =
    [
      (.node, "spec(unschedulable taints(key value effect)) status(capacity allocatable)"),
      (.pod, "spec(\(pod) priority preemptionPolicy overhead)"),
      (.namespace, ""),
      (.priorityClass, "value globalDefault preemptionPolicy"),
      (.limitRange, "spec(limits)"),
      (.resourceQuota, "spec(hard scopes scopeSelector)"),
      (.storageClass, "provisioner volumeBindingMode reclaimPolicy allowedTopologies"),
      (
        .persistentVolume,
        "spec(accessModes capacity storageClassName volumeMode nodeAffinity claimRef(name namespace))"
      ),
      (.persistentVolumeClaim, "spec(\(claim) volumeName)"),
      (
        .service,
        """
        spec(type clusterIP selector ports(name port protocol targetPort) publishNotReadyAddresses \
        externalTrafficPolicy internalTrafficPolicy sessionAffinity)
        """
      ),
      (.deployment, "spec(\(replicas) strategy paused)"),
      (.replicaSet, "spec(\(replicas))"),
      (.replicationController, "spec(\(replicas))"),
      (
        .statefulSet,
        """
        spec(\(replicas) serviceName podManagementPolicy updateStrategy ordinals \
        volumeClaimTemplates(metadata(name) spec(\(claim))))
        """
      ),
      (.daemonSet, "spec(selector minReadySeconds updateStrategy \(template))"),
      (.job, "spec(\(job))"),
      (.cronJob, "spec(schedule concurrencyPolicy jobTemplate(spec(\(job))))"),
      (
        .podDisruptionBudget,
        "spec(selector minAvailable maxUnavailable unhealthyPodEvictionPolicy)"
      ),
    ] + webhookKinds.map { ($0, webhooks) }

  /// The kinds that are copied, in the order of the written file.
  static let kinds: [ResourceKind] = table.map(\.kind)

  private static let rules: [[Rule]] = table.map {
    var text = "metadata(labels) \($0.fields)"[...]
    return parse(&text)
  }

  /// Nil for a kind that is not copied. Any version of the kind's API group is accepted.
  static func kind(named name: String, _ apiVersion: String) -> ResourceKind? {
    func group(_ version: String) -> [Substring] { version.split(separator: "/").dropLast() }
    // Until 1.16, kubectl printed workloads in the group `extensions`.
    let own = apiVersion.hasPrefix("extensions/") ? ["apps"] : group(apiVersion)
    return kinds.first {
      $0.kind == name && (apiVersion.isEmpty || own == group($0.apiVersion))
    }
  }

  static func redacted(_ full: JSONValue, as reference: ObjectReference) -> JSONValue {
    let kind = reference.kind
    var json = keep(kinds.firstIndex(of: kind).map { rules[$0] } ?? [Rule(name: "")], of: full)
    json[at: "apiVersion"] = .string(kind.apiVersion)
    json[at: "kind"] = .string(kind.kind)
    json[at: "metadata.name"] = .string(reference.key.name)
    if kind.isNamespaced { json[at: "metadata.namespace"] = .string(reference.key.namespace) }
    let isDefault = full[at: "metadata.annotations"]?[StorageAnnotation.defaultClass]
    if kind == .storageClass, isDefault == .string("true") {
      json.editMap(at: "metadata.annotations") { $0[StorageAnnotation.defaultClass] = isDefault }
    }
    for field in full[at: "metadata.annotations"]?.objectValue?.fields ?? []
    where field.key.hasPrefix("orrery/accept") || field.key == "orrery/may-lose" {
      json.editMap(at: "metadata.annotations") { $0[field.key] = field.value }
    }
    if let path = kind == .pod ? "spec" : kind.templatePath.map({ $0 + ".spec" }),
      var spec = json[at: path]
    {
      let claims = json.list(at: "spec.volumeClaimTemplates").map { $0.text(at: "metadata.name") }
      repair(&spec, original: full[at: path] ?? .null, claims: claims)
      json[at: path] = spec
    }
    return json
  }

  /// Makes a pod's spec valid again without what was left out.
  private static func repair(_ spec: inout JSONValue, original: JSONValue, claims: [String]) {
    spec.setList(
      at: "volumes", spec.items("volumes").filter { ($0.objectValue?.fields.count ?? 0) > 1 })
    let grace = spec["terminationGracePeriodSeconds"]?.integerValue ?? 30
    for list in ["containers", "initContainers"] {
      let containers = zip(spec.items(list), original.items(list)).map { kept, original in
        var container = kept
        for name in ["readinessProbe", "livenessProbe", "startupProbe"] {
          guard let probe = container[name],
            ["httpGet", "tcpSocket", "grpc"].allSatisfy({ probe[$0] == nil })
          else { continue }
          container[at: name + ".exec.command"] = ["true"].json
        }
        // A pause before stopping decides whether a drain loses requests.
        let words = original.list(at: "lifecycle.preStop.exec.command").flatMap {
          ($0.stringValue ?? "").split { " ;\n".contains($0) }
        }
        let pause =
          container[at: "lifecycle.preStop.sleep.seconds"]?.integerValue
          ?? zip(words, words.dropFirst()).first { $0.0.hasSuffix("sleep") }.flatMap { Int64($0.1) }
        container[at: "lifecycle"] = nil
        if let pause, min(pause, grace) > 0 {
          container[at: "lifecycle.preStop.sleep.seconds"] = .integer(min(pause, grace))
        }
        return container
      }
      spec.setList(at: list, containers)
    }
    dropStrayMounts(&spec, claims: claims)
  }

  static func dropStrayMounts(_ spec: inout JSONValue, claims: [String]) {
    let names = spec.items("volumes").map { $0.string("name") } + claims
    spec.editContainers { container in
      for list in ["volumeMounts", "volumeDevices"] {
        container.setList(
          at: list, container.items(list).filter { names.contains($0.string("name")) })
      }
    }
  }

  private static func keep(_ rules: [Rule], of value: JSONValue) -> JSONValue {
    if rules.isEmpty { return value }
    if let items = value.arrayValue { return .array(items.map { keep(rules, of: $0) }) }
    var kept = JSONObject()
    for rule in rules {
      guard let inner = value[rule.name], inner != .null else { continue }
      kept.fields.append(JSONObject.Field(key: rule.name, value: keep(rule.inner, of: inner)))
    }
    return .object(kept)
  }

  private static func parse(_ text: inout Substring) -> [Rule] {
    var rules: [Rule] = []
    while true {
      let name = text.prefix { $0.isLetter }
      if !name.isEmpty { rules.append(Rule(name: String(name))) }
      text = text[name.endIndex...]
      guard let next = text.popFirst(), next != ")" else { return rules }
      if next == "(" { rules[rules.count - 1].inner = parse(&text) }
    }
  }
}

extension ResourceKind {
  /// Where a workload has its pod template.
  var templatePath: String? {
    guard Workload.kinds.contains(self) else { return nil }
    return self == .cronJob ? "spec.jobTemplate.spec.template" : "spec.template"
  }
}

extension JSONValue {
  /// Edits each container and init container of a pod's spec.
  mutating func editContainers(_ edit: (inout JSONValue) -> Void) {
    for list in ["containers", "initContainers"] {
      var containers = items(list)
      for index in containers.indices { edit(&containers[index]) }
      setList(at: list, containers)
    }
  }
}
