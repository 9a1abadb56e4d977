import Basics
import ControllerRuntime
import KubeAPI

// Node-pressure eviction at the default hard thresholds. The real manager checks every 10 s. This
// one keeps that rhythm, but only while a threshold or a limit is crossed.
extension KubeletWork {
  private static let monitoringPeriod: Span = .seconds(10)

  private struct Shortage {
    let resource: NodeResource
    let available: Int64
    let threshold: Int64
  }

  /// Memory comes first.
  private var shortages: [Shortage] {
    let usage: ResourceUsage = workers.values.reduce(ResourceUsage()) { $0 + $1.wrappedValue.usage }
    let allocatable: ResourceList = config.allocatable
    return NodeResource.allCases.compactMap { resource in
      let capacity: Int64 = config.capacity[resource.rawValue]?.value ?? 0
      let threshold: Int64 = capacity - (allocatable[resource.rawValue]?.value ?? 0)
      let available: Int64 =
        pressure.exhausted.contains(resource) ? 0 : max(0, capacity - resource.amount(in: usage))
      return available < threshold
        ? Shortage(resource: resource, available: available, threshold: threshold) : nil
    }
  }

  private var evictable: [PodWorker] {
    workers.values.map(\.wrappedValue).filter { $0.state == .syncing && !$0.isCritical }
  }

  private var needsEviction: Bool {
    !shortages.isEmpty || evictable.contains { $0.exceededDiskLimit != nil }
  }

  /// Schedules the next check that could change something.
  mutating func monitorPressure(_ step: inout Step) {
    if needsEviction {
      let period: Int64 = Self.monitoringPeriod.microseconds
      let wait: Int64 = period - max(0, (step.now - startedAt).microseconds) % period
      armPressureCheck(at: step.now + Span(microseconds: wait), &step)
    } else if let oldest: Tick = pressure.conditions.map(\.lastMet).min() {
      armPressureCheck(at: oldest + NodePressure.transitionPeriod, &step)
    }
  }

  private mutating func armPressureCheck(at due: Tick, _ step: inout Step) {
    guard due < pressure.checkDue ?? .distantFuture else { return }
    pressure.checkDue = due
    pressure.checkNumber += 1
    step.effects.arm(
      TimerID(tag: Timer.pressure, payload: pressure.checkNumber), after: max(.zero, due - step.now)
    )
  }

  mutating func pressureCheckDue(_ number: UInt64, _ step: inout Step) {
    guard number == pressure.checkNumber else { return }
    pressure.checkDue = nil
    let cause: TraceID = step.effects.cause
    let found: [Shortage] = shortages
    updateConditions(found, &step)
    if pressure.victim.flatMap({ workers[$0.number] })?.wrappedValue.hasRunning != true {
      pressure.victim = chooseVictim(found.first, &step)
      // Kill from a zero-delay timer, so that the trace shows the decision as the cause of the
      // kill.
      if pressure.victim != nil { step.effects.arm(TimerID(tag: Timer.eviction), after: .zero) }
    }
    step.effects.because(cause)
    if pressure.victim != nil { armPressureCheck(at: step.now + .seconds(1), &step) }
    monitorPressure(&step)
  }

  private mutating func updateConditions(_ found: [Shortage], _ step: inout Step) {
    let me: ObjectReference = ObjectReference(.node, ObjectKey(name: config.nodeName))
    let before: NodePressure = pressure
    pressure.conditions = found.map { ($0.resource, step.now) }
    for old in before.conditions where !pressure.isShort(of: old.resource) {
      if step.now - old.lastMet < NodePressure.transitionPeriod {
        pressure.conditions.append(old)
        continue
      }
      let period: Basis.Parameter = Basis.Parameter(
        "evictionPressureTransitionPeriod", .span(NodePressure.transitionPeriod))
      step.decide(
        me, .clearsPressure(old.resource), Basis("eviction manager", parameters: [period]))
    }
    for shortage in found where !before.isShort(of: shortage.resource) {
      let decision = ControllerDecision.detectsPressure(
        shortage.resource, available: size(shortage.available), threshold: size(shortage.threshold))
      step.decide(me, decision, basis(shortage))
    }
    guard let status: NodeStatus = node.object?.status, !pressure.isReported(in: status) else {
      return
    }
    step.heartbeat.rarelyChanged.unchanged = nil
    syncNodeStatus(&step)
  }

  private mutating func chooseVictim(
    _ shortage: Shortage?, _ step: inout Step
  ) -> NodePressure.Victim? {
    for worker in evictable {
      guard let (limit, message) = worker.exceededDiskLimit else { continue }
      step.decide(
        ObjectReference(.pod, worker.key),
        .evictsOverLimit(usage: size(worker.usage.diskBytes), limit: limit),
        Basis("eviction manager", inputs: [Basis.Input("limits.ephemeral-storage", limit)]))
      return (worker.number, message, false)
    }
    guard let shortage else { return nil }
    let resource: NodeResource = shortage.resource
    recordNodeEvent(
      "EvictionThresholdMet", "Attempting to reclaim \(resource.rawValue)", &step, type: "Warning")
    let ranked: [PodWorker] = evictable.sorted { $0.rank(resource) < $1.rank(resource) }
    guard let victim: PodWorker = ranked.first else { return nil }
    let decision = ControllerDecision.evictsForPressure(
      resource, node: config.nodeName, ranking(ranked, by: resource))
    step.decide(ObjectReference(.pod, victim.key), decision, basis(shortage, ranked: ranked))
    return (victim.number, message(evicting: victim, shortage), true)
  }

  mutating func evictionDue(_ step: inout Step) {
    guard let (number, message, isDisruption) = pressure.victim else { return }
    update(number, &step) { kubelet, worker, step in
      guard worker.state == .syncing else { return }
      kubelet.record(worker, "Evicted", message, type: "Warning", &step)
      worker.failure = ("Evicted", message)
      worker.isDisrupted = isDisruption
      kubelet.terminate(&worker, &step)
    }
  }

  func pressurePurpose(_ timer: TimerID) -> Deadline? {
    guard timer.payload == pressure.checkNumber else { return nil }
    let me: ObjectReference = ObjectReference(.node, ObjectKey(name: config.nodeName))
    if needsEviction {
      let noun: String = (shortages.first?.resource ?? .disk).noun
      return Deadline(.poll, me, "checks \(noun), and evicts a pod if too much is still in use")
    }
    guard let oldest = pressure.conditions.min(by: { $0.lastMet < $1.lastMet }),
      pressure.checkDue == oldest.lastMet + NodePressure.transitionPeriod
    else { return Deadline(.poll, me, "checks memory and disk space") }
    return Deadline(
      .grace, me, "clears \(oldest.resource.condition) (evictionPressureTransitionPeriod 5m)")
  }

  private func ranking(_ ranked: [PodWorker], by resource: NodeResource) -> Basis.Ranking {
    let entries = ranked.prefix(8).map { worker in
      Basis.Ranking.Entry(
        worker.key, priority: Int(worker.pod.spec.priority ?? 0),
        request: amount(worker.request(resource)),
        usage: amount(resource.amount(in: worker.usage)),
        isChosen: worker.number == ranked[0].number)
    }
    return Basis.Ranking(resource.rawValue, entries: entries)
  }

  private func basis(_ shortage: Shortage, ranked: [PodWorker] = []) -> Basis {
    let resource = shortage.resource
    return Basis(
      "eviction manager",
      inputs: [Basis.Input(resource.signal, amount(shortage.available), .memory)],
      parameters: [
        Basis.Parameter("evictionHard", "\(resource.signal)<\(size(shortage.threshold))")
      ],
      alternatives: ranked.prefix(8).map { worker in
        Basis.Alternative(
          worker.key.text, isChosen: worker.number == ranked[0].number,
          "uses \(size(resource.amount(in: worker.usage))), requests "
            + "\(size(worker.request(resource))), priority \(worker.pod.spec.priority ?? 0)")
      })
  }

  private func message(evicting worker: PodWorker, _ shortage: Shortage) -> String {
    func exact(_ bytes: Int64) -> String { Quantity(bytes, format: .binarySI).text }
    let name: String = shortage.resource.rawValue
    var text: String =
      "The node was low on resource: \(name). Threshold quantity: \(exact(shortage.threshold)), "
      + "available: \(exact(shortage.available)). "
    for at in worker.containers.indices {
      let usage: Int64 = shortage.resource.amount(in: worker.usage(at))
      let request: Quantity = worker.spec(at).resources.requests[name] ?? Quantity(0)
      guard usage > request.value else { continue }
      text +=
        "Container \(worker.spec(at).name) was using \(exact(usage)), request is \(request.text), "
        + "has larger consumption of \(name). "
    }
    return text
  }

  /// Rounded down to whole mebibytes.
  /// In whole mebibytes.
  private func amount(_ bytes: Int64) -> Basis.Value { .bytes((bytes >> 20) << 20) }

  private func size(_ bytes: Int64) -> String { amount(bytes).text }
}

extension PodWorker {
  /// An evicted pod gets no grace period.
  var isEvicted: Bool { failure?.reason == "Evicted" && !isRejected }

  /// Adds the condition that tells a Job the failure was not the pod's own.
  func addDisruptionTarget(to pod: inout Pod, at now: Timestamp) {
    guard pod.status.phase == .failed, pod.status.conditions["DisruptionTarget"] == nil
    else { return }
    var condition: Condition = Condition(
      type: "DisruptionTarget", status: "True", reason: "TerminationByKubelet",
      message: pod.status.message)
    condition.lastTransitionTime = now.truncatedToSeconds
    pod.status.conditions.insert(condition, at: 0)
  }

  fileprivate func request(_ resource: NodeResource) -> Int64 {
    resource == .memory ? requests.memory : requests.storage
  }

  /// Pods over their request go first, then those of lower priority, then those furthest over.
  fileprivate func rank(_ resource: NodeResource) -> (Int, Int32, Int64, UInt64) {
    let spare: Int64 = request(resource) - resource.amount(in: usage)
    return (spare < 0 ? 0 : 1, pod.spec.priority ?? 0, spare, number)
  }

  /// The first disk limit that it exceeds: an `emptyDir`'s, the pod's total, or a container's.
  fileprivate var exceededDiskLimit: (limit: String, message: String)? {
    if let name = containers.lazy.compactMap(\.report.fullVolume).first {
      let limit =
        pod.spec.volumes.first { $0.name == name }?.carried["emptyDir"]?.string("sizeLimit") ?? ""
      return (limit, "Usage of EmptyDir volume \"\(name)\" exceeds the limit \"\(limit)\". ")
    }
    let limits = pod.spec.containers.map { $0.resources.limits[NodeResource.disk.rawValue] }
    let total = limits.reduce(0) { min($0 + ($1?.value ?? 0), 1 << 60) }
    guard total > 0 else { return nil }
    if usage.diskBytes > total {
      let text = Quantity(total, format: .binarySI).text
      return (
        text, "Pod ephemeral local storage usage exceeds the total limit of containers \(text). "
      )
    }
    for case (let at, let limit?) in zip(regular, limits)
    where containers[at].report.layerBytes > limit.value {
      return (
        limit.text,
        "Container \(spec(at).name) exceeded its local ephemeral storage limit \"\(limit.text)\". "
      )
    }
    return nil
  }
}
