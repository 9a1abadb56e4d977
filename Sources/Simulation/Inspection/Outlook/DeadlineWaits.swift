import Basics
import ControllerRuntime
import Controllers
import Engine
import KubeAPI

extension Deadline.Topic {
  /// Whether someone who watches would ask about such a deadline. The others recur all the time, or
  /// pass within milliseconds.
  package var isAwaited: Bool {
    switch self {
    case .grace, .toleration, .taint, .backoff, .requeue, .retry, .timeout, .probe, .container,
      .image, .volume, .start, .connection, .lease, .election:
      true
    case .heartbeat, .work, .scheduling, .token, .sync, .status, .relist, .rateLimit, .poll,
      .compaction, .raft, .api, .watch, .etcd, .runtime, .cloud, .disk:
      false
    }
  }
}

// Every awaited deadline becomes a wait. One that is not worded here keeps its component's words.
extension World {
  /// - Parameter known: the waits that have been found in other ways.
  func deadlineWaits(_ observation: Observation, besides known: [Wait], isCalm: Bool) -> [Wait] {
    let hasScalers = !objects(.horizontalPodAutoscaler).isEmpty
    let hasTimers = hasScalers || !objects(.job).isEmpty || !objects(.cronJob).isEmpty
    let isLarge = observation.pods.count + observation.nodes.count > 600
    guard hasTimers || !isCalm && (!isLarge || !objects(.volumeAttachment).isEmpty) else {
      return []
    }
    let items = isLarge ? deadlines(folding: true) : pending(limit: 200, scanning: 5_000)
    let waits = items.lazy.filter { item in
      item.topic.isAwaited && !item.isRoutine && (item.kind == .timer || item.kind == .deadline)
        && item.subject?.key.isSystemComponent != true
    }.compactMap { item -> Wait? in
      if let controller = item.controller { return self.wait(for: item, of: controller) }
      let isKnown = known.contains { $0.subject != nil && $0.subject == item.subject }
      return isKnown ? nil : self.wait(for: item)
    }
    return Array(waits.prefix(30)) + (hasScalers && !isLarge ? metricWaits : [])
  }

  /// What the leading controller manager's controllers wait for, without a time.
  var controllerWaits: [(controller: String, wait: ControllerWait)] {
    leadingControllerManager?.host.waits ?? []
  }

  private func wait(
    _ kind: Wait.Kind, _ item: PendingItem, by actor: Actor, on host: String = "",
    about subject: ObjectReference? = nil, length: Span? = nil, _ deed: String?,
    outcome: Claim? = nil
  ) -> Wait {
    let since = trace[item.cause].map { item.due - $0.at }
    var wait = Wait(
      kind, by: actor, host: host, about: subject ?? item.subject, due: item.due,
      length: max(length ?? since ?? Wait.usualLength(atLeast: item.due - now), item.due - now))
    (wait.deed, wait.outcome) = (deed, outcome)
    if deed == nil { wait.description = item.words }
    return wait
  }

  private func wait(for item: PendingItem, of controller: String) -> Wait? {
    let actor = Actor(controller: controller)
    guard let subject = item.subject else { return wait(.background, item, by: actor, nil) }
    let object = object(subject.kind, subject.key)
    let name = object.map { workload(of: $0).key.name } ?? subject.key.name
    func awaited(_ deed: String, _ outcome: Claim? = nil) -> Wait {
      wait(.deadline, item, by: actor, deed, outcome: outcome)
    }
    switch (subject.kind, item.topic) {
    // These have waits of their own.
    case (.node, .grace), (.pod, .toleration): return nil
    case (.node, .taint):
      // The queue may still hold a node that has become Ready.
      guard object?.node?.status.conditions.isTrue("Ready") == false else { return nil }
      return wait(.deadline, item, by: actor, on: name, "taint \(name), when its turn comes,")
    case (.node, .timeout): return awaited("delete the pods of the missing node \(name)")
    case (.horizontalPodAutoscaler, .grace): return object?.view().flatMap { scaling(item, $0) }
    case (.persistentVolume, .volume): return detachment(item, by: actor)
    case (_, .backoff):
      guard item.due - now > .milliseconds(500), object != nil else { return nil }
      return wait(
        object?.workload == nil ? .background : .deadline, item, by: actor, "try \(name) again")
    case (.cronJob, _): return wait(.background, item, by: actor, "run \(name)")
    case (.job, _):
      guard let job: Job = object?.view() else { return nil }
      guard job.outcome == nil else {
        return item.topic == .timeout
          ? wait(.background, item, by: actor, "delete the finished \(name)") : nil
      }
      if item.topic == .requeue { return awaited("count the pods of \(name)") }
      guard item.topic == .retry else {
        return awaited("fail \(name), unless it has finished,")
      }
      return awaited(
        "create another pod for \(name)", .jobPods(subject, atLeast: pods(of: subject).count + 1))
    case (.deployment, .requeue):
      guard let deployment = object?.deployment, !deployment.spec.paused,
        deployment.status.conditions["Progressing"]?.reason != "NewReplicaSetAvailable",
        deployment.status.conditions["Progressing"]?.status == "True"
      else { return nil }
      let seconds = object?.json()["spec"]?["progressDeadlineSeconds"]?.integerValue ?? 600
      var stall = wait(
        .stall, item, by: actor, length: .seconds(Int(min(seconds, 1 << 31))),
        "report \(name) as stalled")
      stall.isCertain = false
      // The timer may be from before the last progress.
      if let progress = deployment.status.conditions["Progressing"]?.lastUpdateTime {
        stall.due = max(stall.due, now + (progress + stall.length - wallClock))
      }
      return stall
    case (.replicaSet, .requeue), (.statefulSet, .requeue), (.daemonSet, .requeue):
      guard let progress = object?.workload?.progress, !progress.isComplete else { return nil }
      return progress.ready > progress.available
        ? awaited("count a pod of \(name) as available") : awaited("look at \(name) again")
    case (.namespace, _): return awaited("see whether \(name) is empty")
    default: return wait(.background, item, by: actor, nil)
    }
  }

  /// An autoscaler's stabilization window.
  private func scaling(_ item: PendingItem, _ scaler: HorizontalPodAutoscaler) -> Wait? {
    guard let held = controllerWaits.first(where: { $0.wait.subject == scaler.reference })?.wait,
      let target = scaler.target(in: registry), held.desired != held.current
    else { return nil }
    let isUp = held.desired > held.current
    return wait(
      .deadline, item, by: Actor(controller: item.controller ?? ""), about: target,
      length: scaler.window(isUp: isUp), "scale \(target.key.name) \(isUp ? "up" : "down")",
      outcome: loads.isEmpty ? .not(.wants(target, held.current)) : nil)
  }

  /// The autoscalers' next looks at their metrics.
  private var metricWaits: [Wait] {
    deadlines().compactMap { item in
      guard item.topic == .poll, let subject = item.subject, let controller = item.controller,
        subject.kind == .horizontalPodAutoscaler,
        let scaler: HorizontalPodAutoscaler = object(subject.kind, subject.key)?.view()
      else { return nil }
      return wait(
        .background, item, by: Actor(controller: controller), length: .seconds(15),
        "read the load of \(scaler.targetName)")
    }
  }

  /// The limit on the wait for a node to confirm an unmount.
  private func detachment(_ item: PendingItem, by actor: Actor) -> Wait {
    guard let holder = attachments(of: item.subject?.key).first(where: \.isAttached) else {
      return wait(.deadline, item, by: actor, "give up attaching a volume")
    }
    let isSilent = host(named: holder.node).map { isSilenced($0.id) } ?? true
    // A kubelet that is well confirms within seconds.
    var wait = wait(
      isSilent ? .deadline : .background, item, by: actor, on: holder.node, length: .minutes(6),
      "force a volume off \(holder.node)",
      outcome: .any([.terminating(holder.reference), .not(.exists(holder.reference))]))
    wait.isCertain = isSilent
    return wait
  }

  func attachments(of volume: ObjectKey?) -> [VolumeAttachment] {
    objects(.volumeAttachment).map(VolumeAttachment.init).filter { $0.volumeKey == volume }
  }

  /// A deadline of a component that is not a controller.
  private func wait(for item: PendingItem) -> Wait? {
    let process = processes[item.process]
    let (actor, host) = (Actor(process.role), hosts[process.host].name)
    let pod = item.subject.flatMap { $0.kind == .pod ? object(.pod, $0.key)?.pod : nil }
    switch (process.role, item.topic) {
    // It will only fail again.
    case (.apiServer, .start) where lacksEtcd(process): return nil
    case (_, .start):
      return wait(.start, item, by: actor, hosts[process.host].isPowered ? "start on \(host)" : nil)
    // A link's timer has no process of its own. The others of this topic are retries.
    case (.user, .connection): return wait(.background, item, by: .cluster, nil)
    case (.kubelet, .grace): return wait(.background, item, by: actor, nil)
    case (.containerRuntime, .image):
      return wait(.background, item, by: actor, "finish pulling an image on \(host)")
    case (.kubelet, .volume):
      guard let pod, pod.status.phase == "Pending" else { return nil }
      return wait(.background, item, by: actor, "try the volumes of \(pod.key.name) again")
    case (.containerRuntime, .container), (.kubelet, .container):
      guard let pod, !isSilenced(process.host) else { return nil }
      let isWork = pod.metadata.controller?.kind == "Job" || pod.status.phase == "Pending"
      return wait(isWork ? .deadline : .background, item, by: actor, nil)
    case (.scheduler, .volume): return wait(.background, item, by: actor, nil)
    // What remains are retries of watches and Events, and the probes of pods that are well.
    default: return nil
    }
  }
}
