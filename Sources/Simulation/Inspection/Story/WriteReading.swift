import Basics
import Branching
import Engine
import KubeAPI
import MVCC

// The writes that are steps: those of clients, and the changes of state that matter.
extension RecordReading {
  // MARK: Clients

  func draft(of write: Note.Write, by client: Client) -> Draft? {
    guard let subject = note.subject else { return nil }
    let isUser = client.actor == user
    // A program's heartbeats, Events and counts are housekeeping, as a component's are.
    if !isUser, note.isRoutine { return nil }
    if !isUser, note.subresource == .status || subject.kind == .endpointSlice {
      return draftOfComponentsWrite(write, isOutside: true)
    }
    if note.subresource == .eviction { return Draft(.writes(.evict)) }
    switch write {
    case .created, .createdDefaults: return Draft(.writes(.create))
    case .deleted, .finalized, .markedTerminating, .markedForDeletion, .awaitsFinalizers:
      return Draft(.writes(.delete))
    case .bound(let node): return Draft(.writes(.bind(node: node)), machine: node)
    case .scaled(let replicas): return Draft(.writes(.scale(replicas: replicas)))
    case .updated, .patched, .applied:
      let change = changeOfCordon(subject).map(Step.Kind.writes)
      return Draft(change ?? command(of: client).map(Step.Kind.runsCommand) ?? .writes(.edit))
    }
  }

  private func changeOfCordon(_ subject: ObjectReference) -> Step.Change? {
    guard subject.kind == .node, let (old, new) = states(of: subject),
      let before = old?.node?.spec.unschedulable, let after = new.node?.spec.unschedulable,
      before != after
    else { return nil }
    return after ? .cordon : .uncordon
  }

  /// The line that the user typed, if one command made the request.
  private func command(of client: Client) -> String? {
    let longestLine = 70
    guard let request = client.request,
      let words = inputs.suffix(Self.recentInputs).last(where: { $0.record == request })?.command?
        .words
    else { return nil }
    let line = words.joined(separator: " ")
    return line.count > longestLine ? words.prefix(4).joined(separator: " ") + " …" : line
  }

  // MARK: Components

  func draftOfComponentsWrite(_ write: Note.Write, isOutside: Bool = false) -> Draft? {
    if note.subject?.kind == .replicaSet { return isOutside ? nil : draftOfRenumbering(write) }
    guard let subject = note.subject,
      [.pod, .deployment, .node, .endpointSlice, .event].contains(subject.kind),
      subject.kind != .event || write == .created
    else { return nil }
    let author = ActionText.author(of: note)
    let isControllers = author == .controllerManager || isOutside
    if subject.kind == .pod, write == .finalized || write == .deleted && author == .kubelet {
      return Draft(.removesPod)
    }
    let isStatus = note.subresource == .status
    guard isStatus || write == .created || subject.kind == .endpointSlice,
      let (earlier, new) = states(of: subject)
    else { return nil }
    let old = write == .created ? nil : earlier
    // After a compaction, what the write changed is no longer known.
    guard old != nil || write == .created else { return nil }
    if let event = new.event { return draft(of: event) }
    if let slice = new.endpointSlice {
      return isControllers ? draft(from: old?.endpointSlice, to: slice) : nil
    }
    if let pod = new.pod {
      guard let old = old?.pod else {
        return isControllers && !isStatus ? draft(created: pod) : nil
      }
      let isReport = author == .kubelet && pod.metadata.deletionTimestamp == nil
      return isReport ? draft(from: old, to: pod) : nil
    }
    if let old = old?.node, let node = new.node { return draft(from: old, to: node) }
    guard let old = old?.deployment, let deployment = new.deployment else { return nil }
    return draft(from: old, to: deployment)
  }

  /// An undo makes an old ReplicaSet the newest revision.
  private func draftOfRenumbering(_ write: Note.Write) -> Draft? {
    guard write != .created, note.subresource != .status, let subject = note.subject,
      let (earlier, new) = states(of: subject), let old = earlier,
      old.metadata.controller != nil, old.rolloutRevision < new.rolloutRevision
    else { return nil }
    return Draft(
      .returnsToVersion(old.rolloutRevision, renumbered: new.rolloutRevision), by: "deployment")
  }

  /// The object before and after the write.
  private func states(of subject: ObjectReference) -> (old: APIObject?, new: APIObject)? {
    let states = world.revisions(of: subject).filter { $0.revision <= note.revision }.suffix(2)
    return states.last?.object.map { (states.dropLast().last?.object, $0) }
  }

  /// Told at the write, because the controller notes it only after the scheduler may have acted.
  private func draft(created pod: Pod) -> Draft? {
    guard let owner = pod.metadata.controller else { return nil }
    let missing: Step.MissingPod?
    switch owner.kind {
    case "Job": missing = .completion
    case "StatefulSet": missing = .ordinal
    case "DaemonSet": missing = .daemon
    case "ReplicaSet": missing = tally(before: pod, in: .replicaSet).map { .replica($0) }
    case "ReplicationController":
      missing = tally(before: pod, in: .replicationController).map { .replica($0) }
    default: return nil
    }
    return Draft(
      .createsPod(missing), claims: [.exists(pod.reference)], by: owner.kind.lowercased())
  }

  /// What the pod's owner wanted and had just before the write.
  private func tally(before pod: Pod, in kind: ResourceKind) -> Step.Tally? {
    let mostCounted = 50
    let namespace = pod.key.namespace
    guard let owner = pod.metadata.controller,
      case let set = ObjectReference(kind, ObjectKey(namespace: namespace, name: owner.name)),
      let state = world.revisions(of: set).last(where: { $0.revision <= note.revision }),
      let desired = state.object?.workload?.desired.map(Int.init)
    else { return nil }
    let siblings = ObjectReference(
      .pod, ObjectKey(namespace: namespace, name: pod.metadata.generateName))
    var request = RangeRequest(prefix: Key(World.storageKey(of: siblings)), serializable: true)
    request.revision = note.revision - 1
    let found = desired > mostCounted ? nil : try? world.store?.range(request)
    let count = found?.kvs.count {
      let other = StoredObject.object(in: $0.value)?.pod
      return other?.isLive == true && other?.metadata.controller?.uid == owner.uid
    }
    return Step.Tally(
      desired: desired, current: count.flatMap { $0 < desired ? $0 : nil },
      version: world.version(ofPod: pod.reference))
  }

  private func draft(from old: EndpointSlice?, to new: EndpointSlice) -> Draft? {
    guard let name = new.metadata.labels["kubernetes.io/service-name"] else { return nil }
    let service = ObjectKey(namespace: new.metadata.namespace, name: name)
    func readyPods(in slice: EndpointSlice?) -> [ObjectKey] {
      (slice?.endpoints ?? []).filter { $0.ready != false }.compactMap(\.targetRef?.name).map {
        ObjectKey(namespace: service.namespace, name: $0)
      }
    }
    func targets(_ pods: [ObjectKey]) -> [Step.Target] {
      pods.map { world.target(ObjectReference(.pod, $0)) }
    }
    let before = readyPods(in: old)
    let after = readyPods(in: new)
    let added = after.filter { !before.contains($0) }
    let removed = before.filter { !after.contains($0) }
    if let pod = added.first {
      guard world.object(.pod, pod)?.pod?.mayCrashAgain != true else { return nil }
      let kind: Step.Kind =
        removed.isEmpty
        ? .addsEndpoint(service: name) : .swapsEndpoints(service: name, removed: removed.count)
      return Draft(
        kind, about: targets(added),
        claims: [.endpoint(service, pod: pod.name)], by: "endpointslice")
    }
    guard let pod = removed.first else { return old == nil ? draft(ofNew: service) : nil }
    let selector = world.object(.service, service)?.service?.spec.selector
    let loss: Step.EndpointLoss =
      switch (selector, world.object(.pod, pod)?.metadata.labels) {
      case (nil, _): .serviceDeleted
      case (let selector?, let labels?) where !selector.isSubset(of: labels): .notSelected
      case _
      where new.endpoints.contains { $0.targetRef?.name == pod.name && $0.terminating == true }:
        .deleted
      default: .notReady
      }
    return Draft(
      .removesEndpoint(service: name, reason: loss), about: targets(removed),
      claims: [.not(.endpoint(service, pod: pod.name))], by: "endpointslice")
  }

  /// A Service that is only waiting for a workload's pods is no step.
  private func draft(ofNew service: ObjectKey) -> Draft? {
    let mayBeMoreToApply = user == .opening || !world.user.waiting.isEmpty
    guard !mayBeMoreToApply else { return nil }
    guard let selector = world.object(.service, service)?.service?.spec.selector, !selector.isEmpty
    else { return nil }
    let kinds: [ResourceKind] = [.deployment, .replicaSet, .statefulSet, .daemonSet]
    let templates = kinds.flatMap { world.objects($0, in: service.namespace) }
      .compactMap { $0.workload?.template.metadata.labels }
    guard !templates.contains(where: selector.isSubset),
      !world.objects(.pod, in: service.namespace).contains(where: {
        selector.isSubset(of: $0.metadata.labels)
      })
    else { return nil }
    return Draft(
      .findsNoPod(service: service.name), about: [Step.Target(ObjectReference(.service, service))],
      by: "endpointslice")
  }

  /// A warning, or a call to the cloud, that no other step tells.
  private func draft(of event: KubeAPI.Event) -> Draft? {
    let toldOtherwise = [
      "FailedScheduling", "BackOff", "Failed", "FailedCreate", "NodeNotReady",
      "FailedToUpdateEndpoint", "FailedToUpdateEndpointSlices",
    ]
    let longestMessage = 110
    let involved = event.involvedObject
    let key = ObjectKey(namespace: involved.namespace, name: involved.name)
    if event.reason == "EnsuringLoadBalancer" {
      let phrase = Phrase("ask", "the cloud for a load balancer for \(key.name)")
      return Draft(
        .other(phrase, topic: phrase.object, isTrouble: false),
        about: [Step.Target(ObjectReference(.service, key))], by: "service-lb-controller")
    }
    // The Job controller's decision to fail a Job is a step, and gives this reason.
    let endsJob = ["BackoffLimitExceeded", "DeadlineExceeded"].contains(event.reason)
    if involved.kind == "Job", endsJob { return nil }
    guard event.type == "Warning", !toldOtherwise.contains(event.reason), !key.isSystemComponent,
      involved.kind != "Node"
    else { return nil }
    let kind = world.kindsInUse.first { $0.kind == involved.kind }
    var targets = [Step.Target(ObjectReference(kind ?? .event, key))]
    if involved.kind == "Pod" {
      guard let pod = world.object(.pod, key), pod.metadata.deletionTimestamp == nil else {
        return nil
      }
      targets = [world.target(pod.reference)]
    }
    let message = String(event.message.prefix { $0 != "\n" }).clipped(to: longestMessage)
    if event.reason == "Unhealthy", involved.kind == "Pod" {
      let (probe, output) = Complaint.probeFailure(in: message)
      return Draft(.seesProbeFail(probe: probe, output: output), about: targets)
    }
    // The rejection is a step of its own.
    guard !Complaint.isRejection(event.reason) else { return nil }
    return Draft(.warns(reason: event.reason, message: message), about: targets)
  }

  private func draft(from old: Pod, to new: Pod) -> Draft? {
    let wasReady = old.status.conditions.isTrue("Ready")
    let isReady = new.status.conditions.isTrue("Ready")
    let before = PodSummary(old)
    let after = PodSummary(new)
    let hasNewStatus = before.status != after.status
    let isProbed = new.spec.containers.contains { $0.readinessProbe != nil }
    let statusClaims = [Claim.podStatus(new.key, after.status)]
    // A restart has been told when the container started.
    guard after.restarts <= before.restarts else { return nil }
    if isReady, !wasReady {
      // Without a probe, a container that is about to crash again counts as ready for a moment.
      guard after.restarts == 0 || isProbed || !hasNewStatus else { return nil }
      return Draft(
        .reportsReady(isProbed: isProbed),
        claims: [.ready(new.reference), .containerRuns(new.key, on: new.spec.nodeName)])
    }
    if hasNewStatus, after.status == "Completed", new.status.phase == "Succeeded" {
      return Draft(.reportsCompleted, claims: statusClaims)
    }
    if hasNewStatus, PodHealth(status: after.status, isReady: isReady) == .failing {
      return kind(ofFailing: new, status: after.status).map { Draft($0, claims: statusClaims) }
    }
    guard wasReady, !isReady, after.status == "Running" else { return nil }
    return Draft(.reportsNotReady, claims: [.not(.ready(new.reference))])
  }

  private func kind(ofFailing pod: Pod, status: String) -> Step.Kind? {
    switch status.trimmingPrefix("Init:") {
    // The exit, the eviction and the failed pull are steps of their own.
    case "Error", "OOMKilled", "Unknown", "ContainerStatusUnknown", "Evicted", "ImagePullBackOff":
      nil
    case "ErrImagePull": .failsToPull(image: pod.unpulledImage ?? "the image")
    case "CrashLoopBackOff": .delaysRestart
    default: Complaint.isRejection(status) ? nil : .failsToStart(status: status)
    }
  }

  private func draft(from old: Node, to new: Node) -> Draft? {
    let longestMessage = 100
    guard old.status.conditions.isTrue("Ready") else {
      let isReady = new.status.conditions.isTrue("Ready")
      return isReady ? Draft(.reportsNodeReady, claims: [.ready(new.reference)]) : nil
    }
    let worsened = new.status.conditions.first { condition in
      let badStatus = condition.type == "Ready" ? "False" : "True"
      return condition.status == badStatus
        && old.status.conditions[condition.type]?.status != badStatus
    }
    guard let worsened else { return nil }
    let isAboutReady = worsened.type == "Ready"
    return Draft(
      .reportsNodeProblem(
        condition: isAboutReady ? "NotReady" : worsened.type,
        message: worsened.message.clipped(to: longestMessage)),
      claims: isAboutReady ? [.not(.ready(new.reference))] : [])
  }

  private func draft(from old: Deployment, to new: Deployment) -> Draft? {
    let reason = new.status.conditions["Progressing"]?.reason
    switch reason {
    case old.status.conditions["Progressing"]?.reason: return nil
    case "NewReplicaSetAvailable"
    where !world.pods(of: new.reference).contains(where: \.mayCrashAgain):
      return Draft(.reportsRolledOut, claims: [.rolledOut(new.reference)], by: "deployment")
    case "ProgressDeadlineExceeded":
      return Draft(.reportsStalled, claims: [.not(.rolledOut(new.reference))], by: "deployment")
    default: return nil
    }
  }
}

extension Pod {
  /// Without a probe, a container that is about to crash again counts as ready for a moment.
  var mayCrashAgain: Bool {
    spec.containers.allSatisfy { $0.readinessProbe == nil }
      && status.containerStatuses.contains { $0.restartCount > 0 || !$0.state.isRunning }
  }

  fileprivate var unpulledImage: String? {
    let failed = (status.initContainerStatuses + status.containerStatuses).first {
      if case .waiting("ErrImagePull", _) = $0.state { true } else { false }
    }
    return (spec.initContainers + spec.containers).first { $0.name == failed?.name }?.image
  }
}
