import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import Troubleshooting

/// Additions to the engine's "why" answers: when a process restarts, which of a Service's endpoints
/// are dead, and what scheduled a timer or message.
extension WhyAnswers {
  func process(of row: RowID) -> Process? {
    let world = timeline.world
    switch row {
    case .member(let name):
      return observation.members.named(name).map { world.processes[$0.process] }
    case .control(let role, let host):
      return world.host(named: host).flatMap { world.process(role, on: $0.id) }
    default: return nil
    }
  }

  // MARK: Processes

  /// Explains what will restart a stopped process, and when.
  func restartLines(of row: RowID) -> [SheetLine] {
    guard let process = process(of: row), process.state == .stopped || process.state == .starting
    else { return [] }
    let host = timeline.world.hosts[process.host]
    return [
      .heading("when does \(process.role.name) on \(host.name) start again?"),
      SheetLine("  " + restartWords(process, host)), SheetLine(""),
    ]
  }

  private func restartWords(_ process: Process, _ host: Host) -> String {
    if !host.isPowered { return "when \(host.name) is powered on" }
    if host.isShuttingDown { return "after \(host.name) has shut down and is powered on" }
    if process.isHeldDown { return "when you heal it: press f" }
    if let wait = timeline.world.startWait(of: process) { return "when " + wait.condition }
    // Use a high limit, because many other items are due before a long back-off ends.
    let start = timeline.world.pending(limit: 5_000).first {
      $0.topic == .start && $0.process == process.id
    }
    guard let start else { return "no restart is scheduled" }
    let who: String = process.container == nil ? "systemd" : "the kubelet"
    return "\(who): \(start.words), at \(start.due.clock)"
  }

  // MARK: Services

  func unmet(_ goals: [WhyNotGoal]) -> [WhyNotGoal] {
    goals.filter { WhyNot($0, in: timeline.world).unmet != nil }
  }

  /// The Service's first unmet goal. Failing requests take priority over missing endpoints.
  func serviceGoals(of service: ObjectKey) -> [WhyNotGoal] {
    let hasSelector: Bool =
      timeline.world.object(.service, service)?.service?.spec.selector.isEmpty == false
    let goals: [WhyNotGoal] =
      [.reachable(service)] + (hasSelector ? [.endpoints(service)] : [])
      + deadEndpointGoals(of: service)
      + unreadyPods(of: service).prefix(1).map { WhyNotGoal.running($0) }
    return Array(unmet(goals).prefix(1))
  }

  /// Endpoints that are marked ready but don't respond, one per host. Returns those on hosts that
  /// are off or isolated, or else those that some node cannot reach.
  func deadEndpoints(of service: ObjectKey) -> [(host: Int, address: String)] {
    let world = timeline.world
    let dead = readyEndpoints(of: service) { host in
      !host.isPowered || world.network.isIsolated(host.id)
    }
    return dead.isEmpty
      ? readyEndpoints(of: service) { !RoutingDiagnosis(world).clients(cutOffFrom: $0).isEmpty }
      : dead
  }

  /// Why connections are still sent to endpoints that don't answer.
  func deadEndpointGoals(of service: ObjectKey) -> [WhyNotGoal] {
    deadEndpoints(of: service).prefix(2).map { .unrouted(service: service, address: $0.address) }
  }

  /// The Service's pods that get no connections because they are not ready.
  func unreadyPods(of service: ObjectKey) -> [ObjectKey] {
    timeline.world.objects(.endpointSlice).flatMap { object -> [ObjectKey] in
      guard object.metadata.namespace == service.namespace,
        object.metadata.labels["kubernetes.io/service-name"] == service.name
      else { return [] }
      return (object.endpointSlice?.endpoints ?? []).compactMap { endpoint in
        guard !(endpoint.ready ?? true), !(endpoint.terminating ?? false),
          let name = endpoint.targetRef?.name
        else { return nil }
        return ObjectKey(namespace: service.namespace, name: name)
      }
    }
  }

  /// The first ready endpoint on each host that matches the predicate.
  private func readyEndpoints(
    of service: ObjectKey, where isMeant: (Host) -> Bool
  ) -> [(host: Int, address: String)] {
    let world = timeline.world
    var found: [(host: Int, address: String)] = []
    for object in world.objects(.endpointSlice) {
      guard object.metadata.namespace == service.namespace,
        object.metadata.labels["kubernetes.io/service-name"] == service.name,
        let slice = object.endpointSlice
      else { continue }
      for endpoint in slice.endpoints where endpoint.ready ?? true {
        guard let node = endpoint.nodeName, let host = world.host(named: node),
          let address = endpoint.addresses.first, !found.contains(where: { $0.host == host.id }),
          isMeant(host)
        else { continue }
        found.append((host.id, address))
      }
    }
    return found
  }

  // MARK: What is to come

  /// Explains what scheduled a pending timer or message.
  func origin(of row: RowID) -> WhyAnswer {
    guard let item = context.settings(of: NextScreen.self).rows?.item(row) else {
      return WhyAnswer(summary: "It has already happened or was canceled.") { _ in [] }
    }
    let lines: [SheetLine] = [
      .heading("why is this scheduled: \(item.words)?"),
      SheetLine("  for \(item.owner), at \(preciseClockText(item.due))", .dim),
    ]
    let cause = WhySubject.record(item.cause)
    if item.cause != .none, !timeline.why(cause).steps.isEmpty {
      // Drop the answer's own heading, which names only the cause.
      var answer = answer([.why(cause)])
      answer.body = lines + answerLines(.why(cause)).dropFirst().dropLast()
      return answer
    }
    let summary: String =
      item.isRoutine ? "It repeats for as long as \(item.owner) runs." : "No cause is recorded."
    return WhyAnswer(summary: summary, body: lines) { world in
      item.subject.map(Checklist(world).symptoms(about:))
        ?? Checklist(world).symptoms(of: WhySubject.process(item.process))
    }
  }
}

extension Process.Role {
  /// Whether the component uses lease-based leader election.
  var electsLeader: Bool {
    switch self {
    case .scheduler, .controllerManager, .cloudControllerManager: true
    default: false
    }
  }
}
