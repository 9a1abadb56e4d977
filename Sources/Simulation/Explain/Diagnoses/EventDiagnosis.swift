import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI
import SimulationKernel

/// Why an Event is missing.
struct EventDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  /// Why kubectl shows no Event about an object. Events are best effort: nothing waits for them, a
  /// writer that cannot reach an API server drops each after 12 tries, and they expire after the
  /// API server's `--event-ttl`.
  func whyNoEvent(_ object: ObjectReference) -> WhyNot {
    var chain = RequirementChain("why is there no Event about \(object.text)?")
    let events = world.allEvents(about: object.kind, object.key)
    guard events.isEmpty else {
      return chain.reached("it has \(counted(events.count, "Event"))")
    }
    // Search the trace for earlier Events, observations and decisions about the object.
    let prefix = object.key.name + "."
    let written = world.trace.newest(1, scanning: .max) { entry in
      let note = entry.record.note
      guard note.kind == .write, let event = note.subject, event.kind == .event else {
        return false
      }
      // One that still exists is about another object of that name.
      return event.key.name.hasPrefix(prefix) && world.object(.event, event.key) == nil
    }.first
    let said = world.trace.newest(1, scanning: .max) { entry in
      let note = entry.record.note
      return note.subject == object && note.kind != .write && note.kind != .input
    }.first
    let reporters = self.reporters(of: object)
    guard said != nil || written != nil else {
      return chain.excused("no component has reported anything about it recently")
    }
    if let said { chain.pass("last activity at \(said.at.clock): \(said.record.note.message)") }
    if let written {
      let ttl = world.spec.duration("kube-apiserver", "event-ttl") ?? .hours(1)
      let isOver = world.now - written.at > ttl
      let age = "\((world.now - written.at).brief) old; event-ttl \(ttl.brief)"
      return chain.observed(
        isOver
          ? "an Event under its name has expired (\(age))"
          : "an Event under its name is gone (\(age))",
        advice: isOver ? "Raise --event-ttl to keep Events longer" : "")
    }
    let down = reporters.filter { !$0.isRunning }
    chain.require(
      down.isEmpty, "its reporters are running",
      orObserve: "the component that would report it is down",
      down.map(ProcessDiagnosis(world).state))
    let writes = CommitDiagnosis(world).whyNotCommitted(
      isLocal: reporters.allSatisfy { world.localServer(of: $0.id) != nil })
    chain.require(writes, "writes are committed", else: "no Event can be written")
    if !down.isEmpty || writes.unmet != nil {
      let start = world.next { item in
        item.topic == .start && down.contains { $0.id == item.process }
      }
      return chain.answer(
        start.map {
          WhyNot.Waiter($0, suppressor: down.compactMap(ProcessDiagnosis(world).suppressor).first)
        }
          ?? .user(
            after: down.compactMap(ProcessDiagnosis(world).suppressor).first
              ?? writes.waiter?.suppressor))
    }
    for reporter in reporters {
      let held = heldEvents(reporter)
      guard held.failures > 0 else { continue }
      chain.observe(
        "\(world.name(of: reporter.id)) cannot reach an API server: \(held.count) Events wait, "
          + "the first was tried \(held.failures) of 12 times, 10s apart")
      let retry = world.next { $0.process == reporter.id && $0.topic == .retry }
      return chain.answer(
        retry.map { WhyNot.Waiter($0) }
          ?? WhyNot.Waiter(world.name(of: reporter.id), "waits for the API server to respond"))
    }
    if let held = reporters.compactMap({ eventsHeldUntil($0, about: object) }).max() {
      chain.observe("the spam filter is dropping its Events (25 at once, then one every 5m)")
      return chain.answer(
        WhyNot.Waiter(
          reporters.first.map { world.name(of: $0.id) }, "may write the next one", earliest: held))
    }
    chain.observe("nothing that happened to it has produced an Event")
    let message = world.next { $0.kind == .message && $0.subject?.kind == .event }
    return chain.answer(
      message.map { WhyNot.Waiter($0) }
        ?? WhyNot.Waiter(
          nil,
          "Look at the trace, which records more than Events do"))
  }

  /// The processes that write Events about an object of this kind.
  private func reporters(of object: ObjectReference) -> [Process] {
    func leader(_ role: Process.Role) -> Process? {
      ClusterFacts(world).leader(of: role).active.first
        ?? world.installedProcesses.first { $0.role == role }
    }
    func kubelet(_ node: String) -> Process? {
      world.host(named: node).flatMap { world.process(.kubelet, on: $0.id) }
    }
    switch object.kind {
    case .pod:
      let pod = world.object(.pod, object.key)?.pod
      let own = pod.flatMap { $0.spec.nodeName.isEmpty ? nil : kubelet($0.spec.nodeName) }
      return own.map { [$0] } ?? [leader(.scheduler)].compactMap { $0 }
    case .node: return [kubelet(object.key.name), leader(.controllerManager)].compactMap { $0 }
    case .service: return [leader(.cloudControllerManager)].compactMap { $0 }
    default: return [leader(.controllerManager)].compactMap { $0 }
    }
  }

  /// The number of unsent Events in a process, and the number of failed attempts to send one.
  private func heldEvents(_ process: Process) -> (count: Int, failures: Int) {
    switch process.role {
    case .kubelet: world.kubelets[process.index].heldEvents
    case .scheduler: world.schedulers[process.index].heldEvents
    case .controllerManager: world.controllerManagers[process.index].heldEvents
    case .cloudControllerManager: world.cloudControllerManagers[process.index].heldEvents
    default: (0, 0)
    }
  }

  /// Until when a process's spam filter drops its Events about an object; nil if it is not dropping
  /// them.
  private func eventsHeldUntil(_ process: Process, about object: ObjectReference) -> Tick? {
    guard let current = world.object(object.kind, object.key) else { return nil }
    let local = world.time(of: process.id).monotonic
    let next: Tick?
    switch process.role {
    case .kubelet: next = world.kubelets[process.index].eventsHeldUntil(about: current, at: local)
    case .controllerManager:
      next = world.controllerManagers[process.index].eventsHeldUntil(about: current, at: local)
    case .cloudControllerManager:
      next = world.cloudControllerManagers[process.index].eventsHeldUntil(about: current, at: local)
    default: next = nil
    }
    return next.map { world.now + ($0 - local) }
  }
}
