import Basics
import Engine
import Session

/// Injecting, confirming and healing faults: the keys `f`, `y` and `H`.
extension AppState {
  /// The target of `f`: the selected line of a details popup, or else the selected row.
  var failTarget: Fault.Target? {
    if let sheet = topSheet {
      if let target = sheet.selectedTarget { return target }
      guard case .details(let row) = sheet.content else { return nil }
      return failTarget(of: row)
    }
    if case .node(let name)? = selectedRow, screen == .overview, let stage = sceneStage,
      !stage.draws(machine: name, isWorker: !masters.contains(name))
    {
      return nil
    }
    return selectedRow.flatMap(failTarget)
  }

  /// A pod fails with its first container.
  private func failTarget(of row: RowID) -> Fault.Target? {
    guard case .pod(let uid) = row else { return Self.target(of: row) }
    guard let pod = observation.pods[uid], pod.phase == "Running",
      let container = timeline.world.object(.pod, pod.key)?.pod?.spec.containers.first
    else { return nil }
    return .container(pod: pod.key, name: container.name)
  }

  static func target(of row: RowID) -> Fault.Target? {
    switch row {
    case .node(let name): .host(name)
    case .member(let name): .process(host: name, name: Process.Role.etcd.name)
    case .control(let role, let host): .process(host: host, name: role.name)
    case .host(let name): .host(name)
    case .pod, .action, .group, .key, .object, .controller, .pending: nil
    }
  }

  func activeFault(of target: Fault.Target) -> Fault? {
    observation.faults.first { $0.target == target }
  }

  /// Whether `f` would heal the target: it has an active fault, or it is a node that lost power
  /// with its zone.
  func isBroken(_ target: Fault.Target) -> Bool {
    if activeFault(of: target) != nil { return true }
    guard case .host(let name) = target else { return false }
    return observation.nodes.named(name).map { !$0.isPowered } ?? false
  }

  mutating func failOrHeal() {
    guard !isBooting else { return sayBooting() }
    guard let target = failTarget else {
      if case .pod? = faultSubject {
        return say("this pod runs no container to crash; press F for its other faults", .warn)
      }
      if topSheet == nil, selectedRow == nil, !filter.isEmpty {
        return say("nothing is selected: Esc clears the filter", .warn)
      }
      return say("f works on a machine, a component or a pod; select one first", .warn)
    }
    if isBroken(target) { return send(healing(of: target)) }
    injectOrConfirm(Fault(target))
  }

  /// Injects the fault, or asks for confirmation first if etcd would lose its quorum.
  mutating func injectOrConfirm(_ fault: Fault) {
    if let question = question(before: fault) {
      overlays.append(.question(question))
    } else {
      send(injection(of: fault))
    }
  }

  mutating func confirm() {
    guard case .question(let question) = overlays.last else { return }
    overlays.removeLast()
    send(question.command)
  }

  func injection(of fault: Fault) -> SessionCommand {
    let cost: String = cost(of: fault)
    return .apply(.fail(fault), notice: fault.text + (cost.isEmpty ? "" : ": " + cost))
  }

  func healing(of target: Fault.Target) -> SessionCommand {
    guard case .host(let name) = target, timeline.world.host(named: name)?.isPowered == false else {
      return .heal(target)
    }
    return .apply(.heal(target), notice: "\(name) is powered on")
  }

  mutating func give(_ input: Input, said: String) { send(.apply(input, notice: said)) }

  /// The notice to show when there are no faults to heal. It mentions problems that healing cannot
  /// fix: stale caches, etcd alarms and processes that keep exiting.
  var nothingBroken: String {
    if let advice: String = staleCacheAdvice { return advice }
    let wrong = (observation.alarmText.map { ["etcd raised \($0)"] } ?? []) + exits.map { $0.words }
    return wrong.isEmpty
      ? "nothing is broken" : "no active faults; " + wrong.joined(separator: "; ")
  }

  mutating func healAll() {
    let count = observation.faults.count
    guard count > 0 else { return say(nothingBroken) }
    send(.healAll(count: count))
  }

}
