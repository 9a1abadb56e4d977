import Basics
import Engine
import Explain
import Inspection
import KubeAPI

/// What `w` says beyond the engine's chains: who starts a process again, where a service's clients
/// still run into silence, and what a timer or a message comes from.
extension AppState {
  /// The process that a row stands for.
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

  /// Who starts a process again that is down, and when.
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
    if let condition: String = timeline.world.startCondition(of: process) {
      return "when " + condition
    }
    // Behind a long back-off many other things wait.
    let start = timeline.world.pending(limit: 5_000).first {
      $0.topic == .start && $0.process == process.id
    }
    guard let start else { return "no restart is scheduled" }
    let who: String = process.container == nil ? "systemd" : "the kubelet"
    return "\(who): \(start.words), at \(start.due.clock)"
  }

  // MARK: Services

  func unmet(_ goals: [WhyNotGoal]) -> [WhyNotGoal] {
    goals.filter { timeline.world.whyNot($0).unmet != nil }
  }

  /// Failing requests come first, then anything that leaves the service short of endpoints.
  func serviceGoals(of service: ObjectKey) -> [WhyNotGoal] {
    let hasSelector: Bool =
      timeline.world.object(.service, service)?.service?.spec.selector.isEmpty == false
    let goals: [WhyNotGoal] =
      [.reachable(service)] + (hasSelector ? [.endpoints(service)] : [])
      + deadEndpointGoals(of: service)
      + unreadyPods(of: service).prefix(1).map { WhyNotGoal.running($0) }
    return Array(unmet(goals).prefix(1))
  }

  /// Endpoints that count as ready though connections to them get no answer, one of each machine:
  /// those whose machine is off or cut off, or else those that some node has no way to.
  func deadEndpoints(of service: ObjectKey) -> [(host: Int, address: String)] {
    let world = timeline.world
    let dead = readyEndpoints(of: service) { host in
      !host.isPowered || world.network.isIsolated(host.id)
    }
    return dead.isEmpty
      ? readyEndpoints(of: service) { !world.clients(cutOffFrom: $0).isEmpty } : dead
  }

  /// Why connections are still sent to endpoints that don't answer.
  func deadEndpointGoals(of service: ObjectKey) -> [WhyNotGoal] {
    deadEndpoints(of: service).prefix(2).map { .unrouted(service: service, address: $0.address) }
  }

  /// The pods behind a service that get no connections as they are not ready.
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

  /// The first endpoint that counts as ready on each machine that is meant.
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

  /// What a timer or message that waits comes from.
  func originLines(of row: RowID) -> [SheetLine] {
    guard let item = (model as? NextModel)?.item(row) else {
      return [SheetLine("It has already happened or was canceled.", .dim)]
    }
    let lines: [SheetLine] = [
      .heading("why is this scheduled: \(item.words)?"),
      SheetLine("  for \(item.owner), at \(preciseClockText(item.due))", .dim),
    ]
    let cause = WhySubject.record(item.cause)
    if item.cause != .none, !timeline.why(cause).steps.isEmpty {
      // The heading of the answer names the cause alone.
      return openingLines([.why(cause)]) + lines + answerLines(.why(cause)).dropFirst().dropLast()
    }
    let summary: String =
      item.isRoutine ? "It repeats for as long as \(item.owner) runs." : "No cause is recorded."
    return Self.opening(summary, "No action is needed.") + lines
  }
}

extension Process.Role {
  /// Whether one of several leads, by a lease.
  var electsLeader: Bool {
    switch self {
    case .scheduler, .controllerManager, .cloudControllerManager: true
    default: false
    }
  }
}
