import Basics
import ControllerRuntime
import Controllers
import Engine
import Inspection
import KubeAPI

/// Explains any controller from what it reports about itself.
extension World {
  /// The role of the component that runs a controller.
  private func component(of controller: String) -> Process.Role? {
    if controllerManagers.flatMap(\.view.controllers).contains(where: { $0.name == controller }) {
      return .controllerManager
    }
    return controllerNames.contains(controller) ? .cloudControllerManager : nil
  }

  /// The names of all controllers, in the order of their managers.
  public var controllerNames: [String] {
    controllerHosts.flatMap { $0.controllers.map(\.name) }.unique
  }

  /// Why Orrery's own controller does not do its work, although a controller manager leads.
  func absence(of controller: String) -> Obstacle? {
    if let outsider = outsideLeader(of: .controllerManager) {
      return .controller(.outside(outsider))
    }
    if let role = playedRoles.first(where: { $0.controller == controller }) {
      return .controller(.playedByUser(role))
    }
    let isEnabled = leadingControllerManager?.config.selection.enables(controller) ?? true
    return isEnabled ? nil : .controller(.switchedOff(controller))
  }

  func whyNotActing(_ controller: String) -> WhyNot {
    var chain = RequirementChain("why does \(controller) do nothing?")
    if component(of: controller) != .cloudControllerManager, let absence = absence(of: controller) {
      return chain.blocked(absence)
    }
    guard let role = component(of: controller) else {
      return chain.blocked("there is no such controller", controllerNames, advice: "Check the name")
    }
    let election = whyNoLeader(role.name)
    guard election.unmet == nil, let leader = leaders(of: role.name).first,
      let host = host(named: leader), let process = process(role, on: host.id),
      let view = role == .controllerManager
        ? controllerManagerView(on: host.id) : cloudControllerManagerView(on: host.id),
      let lane = view.controllers.first(where: { $0.name == controller })
    else {
      return chain.blocked("the controller is not running", because: election)
    }
    chain.pass("\(name(of: process.id)) holds the lease")
    let unsynced = view.caches.filter { !$0.hasSynced }
    chain.require(
      lane.isStarted, "its caches have synced", else: "its caches have not synced yet",
      unsynced.map { "\($0.kind.plural): \($0.phase)" })
    guard lane.isStarted else {
      let sync = next { $0.process == process.id && !$0.isRoutine }
      return chain.answer(sync.map { WhyNot.Waiter($0) })
    }
    let lagging = view.caches.compactMap { cache -> String? in
      let newest = objects(cache.kind).map(\.resourceVersion).max() ?? 0
      // The event for a very recent write may still be in flight.
      let writtenAt = causeOf(revision: newest).flatMap { trace[$0]?.at } ?? .zero
      guard lane.watches.contains(cache.kind), newest > cache.resourceVersion,
        writtenAt + .seconds(1) < now
      else { return nil }
      return "\(cache.kind.plural): revision \(cache.resourceVersion), etcd has \(newest)"
    }
    chain.require(
      lagging.isEmpty, "they are up to date", else: "its caches are behind etcd", lagging)
    guard lagging.isEmpty else {
      let event = next { $0.process == process.id && $0.topic == .watch }
      return chain.answer(
        event.map { WhyNot.Waiter($0) }
          ?? WhyNot.Waiter(
            name(of: process.id), "receives a watch event from its API server",
            suppressor: suppressors(of: process, from: now, to: now).first))
    }
    chain.require(
      lane.heldBack == 0, "it is not rate limited",
      else: "its rate limit is delaying \(Wording.count(lane.heldBack, "request"))")
    let own = next { $0.process == process.id && $0.controller == controller }
    guard lane.heldBack == 0 else {
      let token = next { $0.process == process.id && $0.topic == .rateLimit }
      return chain.answer((token ?? own).map { WhyNot.Waiter($0) })
    }
    let busy = lane.queued + lane.inWork
    let unfinished = awaited(by: controller)
    var details: [String] = Array(unfinished.dropFirst().prefix(2))
    if !lane.lastDecision.isEmpty {
      details.append("last decision, at \(lane.lastDecisionAt.clock): \(lane.lastDecision)")
    }
    if busy > 0 {
      chain.pass(
        "it is working: \(lane.queued) queued, \(lane.inWork) active, \(lane.delayed) delayed")
    } else if let first: String = unfinished.first {
      chain.fail("it is waiting: " + first, details)
    } else if lane.delayed > 0 {
      chain.fail("it has \(Wording.count(lane.delayed, "item")) scheduled for later", details)
    } else {
      chain.excuse("it has nothing to do: its work queue is empty", details)
    }
    return chain.answer(.next(own, else: name(of: process.id)))
  }

  var controllerHosts: [ControllerHost] {
    controllerManagers.map(\.host) + cloudControllerManagers.map(\.host)
  }

  private var waits: [(controller: String, wait: ControllerWait)] {
    masterHosts.flatMap { hosts[$0].processes }.flatMap {
      id -> [(controller: String, wait: ControllerWait)] in
      let process: Process = processes[id]
      guard process.isRunning, believesToLead(process) else { return [] }
      switch process.role {
      case .controllerManager: return controllerManagers[process.index].host.waits
      case .cloudControllerManager: return cloudControllerManagers[process.index].host.waits
      default: return []
      }
    }
  }

  /// What a controller is waiting for, one line per object.
  public func awaited(by controller: String) -> [String] {
    waits.filter { $0.controller == controller }.map(\.wait.text)
  }

  /// The pending retry of a failed reconcile, and the error if the trace still has it.
  func failedReconcile(of object: ObjectReference) -> (
    retry: PendingItem, problem: Obstacle, error: String?
  )? {
    guard
      let retry: PendingItem = next({
        $0.topic == .backoff && $0.subject == object && $0.controller != nil
      }), let controller: String = retry.controller
    else { return nil }
    var last: String?
    _ = trace.newest(1, scanning: .max) { entry in
      guard entry.record.note.subject == object,
        case .controller(controller, .retries(let error)) = entry.record.note.reason
      else { return false }
      last = error
      return true
    }
    // The controller is about to try again with the newer object.
    guard last.flatMap(Complaint.init) != .conflict else { return nil }
    return (retry, .controller(.refused(controller: controller, object, error: last)), last)
  }

  func whyNotReconciled(_ object: ObjectReference) -> WhyNot {
    var chain: RequirementChain = RequirementChain(
      "why is \(object.text) not in its desired state?")
    if let claim: PersistentVolumeClaim = self.object(object.kind, object.key)?.view(),
      claim.phase != "Bound"
    {
      return whyNotBound(claim, chain)
    }
    if let budget: PodDisruptionBudget = self.object(object.kind, object.key)?.view(),
      budget.objection != nil
    {
      return whyNoDisruption(budget, chain)
    }
    if let (retry, problem, error) = failedReconcile(of: object) {
      if let error, let change = change(since: error, in: object.key.namespace) {
        // Any write to a ReplicaSet makes its controller look at it again.
        let nudge = object.kubectl(
          "annotate", with: ["retried=\(now.microseconds / 1_000_000)s", "--overwrite"])
        let obstacle = Obstacle.Controller.backingOff(
          controller: retry.controller ?? retry.owner, change: change,
          nudge: object.kind == .replicaSet ? nudge : nil)
        return chain.waiting(.controller(obstacle), [problem.long], for: WhyNot.Waiter(retry))
      }
      return chain.waiting(problem, for: WhyNot.Waiter(retry))
    }
    guard let (controller, wait) = waits.first(where: { $0.wait.subject == object }) else {
      return chain.reached("no controller is waiting on it")
    }
    chain.fail("the " + wait.text)
    return chain.answer(WhyNot.Waiter(controller, "acts on the next watch event"))
  }

  func whyNothing() -> WhyNot {
    var chain: RequirementChain = RequirementChain("why does nothing happen?")
    guard let event: PendingItem = nextEvent else {
      chain.excuse("only heartbeats and periodic checks are scheduled")
      return chain.answer(pending(limit: 1).first.map { WhyNot.Waiter($0) })
    }
    chain.pass("the next event other than a heartbeat is \((event.due - now).brief) away")
    return chain.answer(WhyNot.Waiter(event))
  }
}
