import Basics
import Engine
import KubeAPI

/// Finds the objects that belong beside each workload, and then those that belong to none.
struct AttachmentFinder {
  private let world: World
  private let policies: [NetworkPolicy]
  private let scalers: [HorizontalPodAutoscaler]
  private let budgets: [PodDisruptionBudget]
  private var placed: Set<ObjectReference> = []

  private static let systemNamespaces: [String] = ["kube-system", "kube-public", "kube-node-lease"]
  private static let mostLoose: Int = 40
  private static let defaultAccount: String = "default"

  init(_ world: World) {
    self.world = world
    policies = world.networkPolicies
    scalers = world.objects(.horizontalPodAutoscaler).map(HorizontalPodAutoscaler.init)
    budgets = world.objects(.podDisruptionBudget).map(PodDisruptionBudget.init)
  }

  /// - Parameter isDenied: whether a policy blocks the requests to its pods.
  mutating func attachments(of workload: ObjectReference, pods: [Pod], isDenied: Bool)
    -> [Attachment]
  {
    let template = world.object(workload.kind, workload.key)?.workload?.template.spec
    let namespace = workload.key.namespace
    let live = pods.filter(\.isActive)
    var found: [Attachment] = []
    // A pod of each template stands for the others.
    let samples = live.grouped { $0.metadata.controller?.name }.map(\.members[0].spec)
    let specs = samples.isEmpty ? [template ?? pods.first?.spec].compactMap(\.self) : samples
    let references = specs.flatMap { PodReference.all(in: $0, namespace: namespace) }
    found += references.grouped(by: \.object).map { settings($0.key, $0.members, in: live) }
    found += specs.map(\.serviceAccountName).unique.map {
      account($0, in: namespace, of: live.first)
    }
    found += pods.flatMap(\.claims).map(\.key).unique.map(claim)
    found += policies.compactMap { Self.policy($0, over: pods, isDenied: isDenied) }
    found += budgets.filter { budget in pods.contains { budget.covers($0) } }.map(Self.budget)
    found += scalers.filter { $0.target(in: world.registry) == workload }.map(Self.autoscaler)
    placed.formUnion(found.flatMap(\.links).compactMap(\.reference))
    return found
  }

  /// What no workload has: a new claim, a ConfigMap that nothing reads, a namespace's quota.
  mutating func rest(besides routed: Set<ObjectReference>) -> [Attachment] {
    placed.formUnion(routed)
    let unused = ["no pod uses it", "unused"]
    var found = unplaced(.resourceQuota).map { Self.quota(ResourceQuota($0)) }
    found += unplaced(.persistentVolumeClaim).map { claim($0.key) }
    placed.formUnion(found.flatMap(\.links).compactMap(\.reference))
    found += unplaced(.persistentVolume).map(PersistentVolume.init).map {
      Attachment(.claim, $0.reference, remarks: ["\($0.capacity.text), \($0.phase)"])
    }
    found += unplaced(.configMap).filter { $0.key.name != PodReference.rootCertificates }.map {
      Attachment(.configMap, $0.reference, remarks: unused)
    }
    found += unplaced(.secret).map { Attachment(.secret, $0.reference, remarks: unused) }
    found += unplaced(.serviceAccount).filter { $0.key.name != Self.defaultAccount }.map {
      Attachment(.account, $0.reference, remarks: unused)
    }
    found += unplaced(.serviceAccount).filter {
      $0.key.name == Self.defaultAccount && $0.key.namespace != "default"
    }.map {
      let place = "in the namespace \($0.key.namespace)"
      return Attachment(.defaultAccount, $0.reference, remarks: [place, $0.key.namespace])
    }
    found += unplaced(.networkPolicy).map {
      Attachment(.policy, $0.reference, remarks: ["selects no pod"])
    }
    found += unplaced(.podDisruptionBudget).map {
      Attachment(.budget, $0.reference, remarks: ["selects no pod"])
    }
    found += unplaced(.horizontalPodAutoscaler).map { Self.autoscaler(HorizontalPodAutoscaler($0)) }
    found += unplaced(.ingress).map { ingress in
      let missing = ingress.routedServices.first { world.object(.service, $0) == nil }
      return Attachment(
        .ingress, ingress.reference, missing == nil ? .well : .trouble,
        remarks: missing.map { ["its Service \($0.name) is missing", "no Service"] } ?? [""])
    }
    return found
  }

  private func unplaced(_ kind: ResourceKind) -> [APIObject] {
    Array(
      world.objects(kind).lazy
        .filter {
          !Self.systemNamespaces.contains($0.key.namespace) && !placed.contains($0.reference)
        }
        .prefix(Self.mostLoose))
  }

  private func missing(_ topic: Attachment.Topic, _ reference: ObjectReference) -> Attachment {
    let state: Attachment.State = world.isPlanted(.missingObjectSeemsPresent) ? .well : .missing
    return Attachment(topic, reference, state, remarks: ["does not exist", "missing"])
  }

  // MARK: ConfigMaps and Secrets

  private func settings(_ reference: ObjectReference, _ uses: [PodReference], in pods: [Pod])
    -> Attachment
  {
    let topic: Attachment.Topic = reference.kind == .secret ? .secret : .configMap
    guard let object = world.object(reference.kind, reference.key) else {
      guard uses.allSatisfy(\.isOptional) else { return missing(topic, reference) }
      return Attachment(
        topic, reference, .missing, remarks: ["does not exist, but is optional", "optional"])
    }
    let states = world.revisions(of: reference).filter {
      $0.object?.metadata.uid == object.metadata.uid
    }
    let version = states.last?.version ?? 1
    let hasFiles = uses.contains { $0.use == .files }
    guard uses.contains(where: { $0.use == .environment }) else {
      let how = hasFiles ? "as files" : "to pull images"
      return Attachment(
        topic, reference, remarks: [version > 1 ? "v\(version), \(how)" : how, how])
    }
    let outdated = version > 1 ? pods.compactMap { earlierState(among: states, readBy: $0) } : []
    guard let oldest = outdated.min() else {
      let how = hasFiles ? "as variables and files" : "as variables"
      return Attachment(
        topic, reference, remarks: [version > 1 ? "v\(version), \(how)" : how, how])
    }
    let who = pods.count == 1 ? "the pod" : counted(outdated.count, "pod")
    let start = oldest > 0 ? "with v\(oldest)" : "before that"
    let remarks = ["v\(version), but \(who) started \(start)", "\(who) started \(start)"]
    return Attachment(topic, reference, .trouble, remarks: remarks + ["changed since"])
  }

  /// The version that a pod's containers started with, if its data differ from today's. It is 0 if a
  /// compaction has dropped that version.
  private func earlierState(among states: [ObjectRevision], readBy pod: Pod) -> Int64? {
    let containers = pod.status.containerStatuses.filter(\.state.isRunning).map(\.containerID)
    let start = world.revisions(of: pod.reference).first { state in
      let statuses = state.object?.pod?.status.containerStatuses ?? []
      return statuses.contains { containers.contains($0.containerID) }
    }
    guard let start, let newest = states.last, newest.revision > start.revision else { return nil }
    guard let read = states.last(where: { $0.revision < start.revision }) else { return 0 }
    func data(_ state: ObjectRevision) -> JSONValue? { state.object?.json()["data"] }
    return data(read) == data(newest) ? nil : read.version
  }

  // MARK: Accounts

  private func account(_ given: String, in namespace: String, of pod: Pod?) -> Attachment {
    let name = given.isEmpty ? Self.defaultAccount : given
    let topic: Attachment.Topic = name == Self.defaultAccount ? .defaultAccount : .account
    let reference = ObjectReference(.serviceAccount, ObjectKey(namespace: namespace, name: name))
    guard world.object(.serviceAccount, reference.key) != nil else {
      return missing(topic, reference)
    }
    guard let pod, let host = world.host(named: pod.spec.nodeName),
      let kubelet = world.process(.kubelet, on: host.id), kubelet.isRunning
    else { return Attachment(topic, reference, remarks: [""]) }
    guard let renewal = world.kubelets[kubelet.index].tokenRenewal(ofPod: pod.key) else {
      return Attachment(topic, reference, remarks: ["the pod has no token", "no token"])
    }
    let minutes = max((renewal - world.time(of: kubelet.id).monotonic).wholeSeconds / 60, 1)
    let isElsewhere = topic == .defaultAccount && namespace != "default"
    let token = isElsewhere ? "in \(namespace), token" : "token"
    return Attachment(topic, reference, remarks: ["\(token), renewed in \(minutes)m", token])
  }

  // MARK: Storage

  private func claim(_ key: ObjectKey) -> Attachment {
    let reference = ObjectReference(.persistentVolumeClaim, key)
    guard let claim = world.object(reference.kind, key).map(PersistentVolumeClaim.init) else {
      return missing(.claim, reference)
    }
    let isLeaving = claim.metadata.deletionTimestamp != nil
    guard claim.isBound,
      let volume = world.object(.persistentVolume, claim.volumeKey).map(PersistentVolume.init)
    else {
      let remarks = ["asks for \(claim.request.text), and has no volume", "has no volume"]
      return Attachment(
        .claim, reference, .trouble, remarks: isLeaving ? ["is being deleted"] : remarks)
    }
    var links = [Attachment.Link(label: "volume", reference: volume.reference)]
    var remarks = [volume.capacity.text]
    if volume.csi != nil {
      links.append(Attachment.Link(label: "disk", reference: nil))
      let nodes = world.objects(.volumeAttachment).map(VolumeAttachment.init)
        .filter { $0.volumeKey == volume.key && $0.isAttached }.map(\.node)
      let place =
        nodes.isEmpty ? ["not attached"] : ["attached to \(nodes.listed)", "on \(nodes.listed)"]
      remarks = ["\(volume.capacity.text), \(place[0])"] + place
    }
    return Attachment(
      .claim, reference, isLeaving ? .trouble : .well, leadingTo: links,
      remarks: isLeaving ? ["the claim is being deleted", "being deleted"] : remarks)
  }

  // MARK: What governs pods

  /// Policies only ever allow, so that no single one can be said to block.
  private static func policy(_ policy: NetworkPolicy, over pods: [Pod], isDenied: Bool)
    -> Attachment?
  {
    let reference = policy.object.reference
    if pods.contains(where: { policy.isolates($0, .ingress) }) {
      return Attachment(
        .policy, reference, isDenied ? .trouble : .well,
        remarks: isDenied
          ? ["does not admit the blocked requests", "does not admit them"] : ["says who may call"])
    }
    guard pods.contains(where: { policy.isolates($0, .egress) }) else { return nil }
    return Attachment(.policy, reference, remarks: ["says what the pods may call"])
  }

  private static func autoscaler(_ scaler: HorizontalPodAutoscaler) -> Attachment {
    let reference = scaler.object.reference
    guard scaler.conditions["ScalingActive"]?.status != "False",
      scaler.conditions["AbleToScale"]?.status != "False"
    else { return Attachment(.autoscaler, reference, .trouble, remarks: ["cannot scale"]) }
    guard scaler.desiredReplicas > 0, let metric = scaler.metrics.first else {
      return Attachment(.autoscaler, reference, remarks: ["has not decided yet"])
    }
    let load = "\(metric.currentText) of \(metric.targetText)"
    let wish = "wants \(scaler.desiredReplicas)"
    let range = "\(scaler.minReplicas) to \(scaler.maxReplicas)"
    return Attachment(
      .autoscaler, reference,
      remarks: ["\(metric.name) \(load), \(wish) (\(range))", "\(load), \(wish)", wish])
  }

  private static func budget(_ budget: PodDisruptionBudget) -> Attachment {
    let loss = "may lose \(budget.disruptionsAllowed)"
    return Attachment(
      .budget, budget.object.reference,
      budget.currentHealthy < budget.desiredHealthy ? .trouble : .well,
      remarks: ["needs \(budget.desiredHealthy), has \(budget.currentHealthy), \(loss)", loss])
  }

  private static func quota(_ quota: ResourceQuota) -> Attachment {
    let limits = quota.enforced.entries.map { limit in
      let used = quota.used[limit.name] ?? Quantity(0)
      return (
        text: "\(limit.name) \(used.text) of \(limit.quantity.text)", isFull: used >= limit.quantity
      )
    }
    let fullFirst = (limits.filter(\.isFull) + limits.filter { !$0.isFull }).map(\.text)
    return Attachment(
      .quota, quota.object.reference, limits.contains(where: \.isFull) ? .trouble : .well,
      remarks: [fullFirst.joined(separator: ", "), fullFirst.first ?? ""])
  }
}
