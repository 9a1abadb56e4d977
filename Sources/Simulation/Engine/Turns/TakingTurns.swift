import Basics
import ControllerRuntime
import Controllers
import KubeAPI
import KubeProxy
import KubeScheduler
import Kubelet

// Passes the turn among the components. None of this runs unless the cluster takes turns.
extension World {
  // MARK: Following the calls

  mutating func followTurn(sent request: APIRequest, _ call: Turns.Call) {
    guard request.verb != .watch, request.kind != .lease, request.kind != .event,
      let actor = turnTaker(of: request, call)
    else { return }
    if request.isMutating, turns.current?.actor != actor {
      if actor == .user { endTurn() }
      // The kubelets are given their turn, and never take it.
      if turns.current == nil, actor != .kubelets {
        turns.begin(actor, at: now)
        armTurnCheck(at: now + Turns.quietTime)
      }
    }
    if turns.current?.actor == actor { turns.noteSent(call, at: now) }
  }

  mutating func followTurn(delivering payload: Payload, to id: ProcessID) {
    guard case .message(let message) = payload,
      case .apiResponse(_, let request, _) = message.content,
      case let call = Turns.Call(process: id, request: request),
      turns.current?.callsInFlight.contains(call) == true
    else { return }
    turns.noteAnswered(call, at: now)
  }

  /// Nil for a request that is routine.
  private func turnTaker(of request: APIRequest, _ call: Turns.Call) -> TurnTaker? {
    switch processes[call.process].role {
    case .user: .user
    case .scheduler: .scheduler
    case .kubelet: request.kind == .pod ? .kubelets : nil
    default:
      controllerHost(of: call.process)?.controller(calling: call.request).map(TurnTaker.controller)
    }
  }

  package func controllerHost(of id: ProcessID) -> ControllerHost? {
    switch processes[id].role {
    case .controllerManager: controllerManagers[processes[id].index].host
    case .cloudControllerManager: cloudControllerManagers[processes[id].index].host
    default: nil
    }
  }

  // MARK: Passing the turn

  /// For a kubelet or a kube-proxy that has held work back.
  mutating func askForTurn() {
    if turns.current == nil { armTurnCheck(at: now) }
  }

  private mutating func armTurnCheck(at time: Tick) {
    guard time < turns.checkAt ?? .distantFuture else { return }
    turns.checkAt = time
    schedule(.control(.turnCheck), to: processes.balancer, at: time, cause: .none)
  }

  mutating func checkTurn() {
    guard turns.checkAt == now else { return }
    turns.checkAt = nil
    if let turn = turns.current {
      let isCutShort = turn.isOverLimit(at: now) && !isPlanted(.turnHasNoLimit)
      guard turn.isQuiet(at: now) || isCutShort else {
        let quietAt = (turn.callsInFlight.isEmpty ? turn.lastCallAt : now) + Turns.quietTime
        return armTurnCheck(at: quietAt)
      }
    }
    endTurn()
    passTurn()
  }

  private mutating func endTurn() {
    let wasKubelets = turns.current?.actor == .kubelets
    turns.end()
    guard wasKubelets else { return }
    for id in processIDs(.kubelet) where processes[id].isAlive {
      kubelets[processes[id].index].endTurn()
    }
  }

  /// Lets each waiting actor look at its work, until one acts on it.
  private mutating func passTurn() {
    noteHeldWork()
    for actor in turns.queue(waitingActors, at: now) {
      let records = trace.total
      turns.begin(actor, at: now)
      prompt(actor)
      // A kubelet begins with its runtime, and calls the API server only afterwards.
      let hasActed = turns.current?.callsInFlight.isEmpty == false || trace.total > records
      if hasActed || actor == .kubelets { return armTurnCheck(at: now + Turns.quietTime) }
      turns.end()
    }
    if let since = turns.readinessHeldSince { armTurnCheck(at: since + Turns.longestGathering) }
    if let since = turns.deletionHeldSince { armTurnCheck(at: since + Turns.longestWaitForRules) }
  }

  private func running(_ role: Process.Role) -> [ProcessID] {
    processIDs(role).filter { processes[$0].isRunning }
  }

  private var managers: [ProcessID] {
    running(.controllerManager) + running(.cloudControllerManager)
  }

  private var waitingActors: [TurnTaker] {
    let names = managers.flatMap { controllerHost(of: $0)?.controllersAwaitingTurn ?? [] }
    var actors = names.unique.map(TurnTaker.controller)
    if running(.scheduler).contains(where: { schedulers[processes[$0].index].awaitsTurn }) {
      actors.append(.scheduler)
    }
    if running(.kubeProxy).contains(where: { proxies[processes[$0].index].awaitsTurn }) {
      actors.append(.proxies)
    }
    let held = heldByKubelets
    if isReadinessDue || held.contains(.other) || held.contains(.deletion) && mayStopPods {
      actors.append(.kubelets)
    }
    return actors
  }

  private mutating func prompt(_ actor: TurnTaker) {
    switch actor {
    case .user: preconditionFailure("the user never waits for a turn")
    case .controller:
      let event = ClientEvent.timer(ControllerHost.turnTimer)
      for id in managers where controllerHost(of: id)?.isLeader == true {
        if processes[id].role == .controllerManager {
          stepClient(id, event, cause: .none)
        } else {
          stepCloudControllerManager(id, event, cause: .none)
        }
      }
    case .scheduler:
      for id in running(.scheduler) {
        stepClient(id, .timer(SchedulerProcess.turnTimer), cause: .none)
      }
    case .proxies:
      for id in running(.kubeProxy) { stepClient(id, .timer(KubeProxy.turnTimer), cause: .none) }
    case .kubelets:
      let reportsReadiness = isReadinessDue
      if reportsReadiness { turns.readinessHeldSince = nil }
      let stopsPods = mayStopPods
      if stopsPods { turns.deletionHeldSince = nil }
      for id in running(.kubelet) {
        stepKubelet(
          id, .turn(reportsReadiness: reportsReadiness, stopsPods: stopsPods), cause: .none)
      }
    }
  }

  // MARK: What the kubelets hold back

  private var heldByKubelets: [Kubelet.HeldWork] {
    running(.kubelet).flatMap { kubelets[processes[$0].index].heldWork }
  }

  private mutating func noteHeldWork() {
    let held = heldByKubelets
    turns.readinessHeldSince = held.contains(.readiness) ? turns.readinessHeldSince ?? now : nil
    turns.deletionHeldSince = held.contains(.deletion) ? turns.deletionHeldSince ?? now : nil
  }

  /// A deleted pod leaves the nodes' rules before it is stopped.
  private var mayStopPods: Bool {
    if let since = turns.deletionHeldSince, now - since >= Turns.longestWaitForRules { return true }
    let areEndpointsBehind = managers.contains {
      controllerHost(of: $0)?.controllersAwaitingTurn.contains("endpointslice-controller") == true
    }
    return !areEndpointsBehind
      && !running(.kubeProxy).contains { proxies[processes[$0].index].isBehind }
  }

  /// Pods that are started together are reported ready together.
  private var isReadinessDue: Bool {
    guard let since = turns.readinessHeldSince else { return false }
    let isAnyStarting = running(.kubelet).contains {
      kubelets[processes[$0].index].isStartingPod(at: time(of: $0).monotonic)
    }
    return !isAnyStarting || now - since >= Turns.longestGathering
  }
}
