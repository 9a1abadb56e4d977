import Basics
import ControllerRuntime
import Controllers
import Engine
import Inspection
import KubeAPI

/// Explains any controller from what it reports about itself.
package struct ControllerDiagnosis {
  private let world: World

  package init(_ world: World) { self.world = world }

  /// The role of the component that runs a controller.
  private func component(of controller: String) -> Process.Role? {
    if world.controllerManagers.flatMap(\.view.controllers).contains(where: {
      $0.name == controller
    }) {
      return .controllerManager
    }
    return controllerNames.contains(controller) ? .cloudControllerManager : nil
  }

  /// The names of all controllers, in the order of their managers.
  package var controllerNames: [String] {
    controllerHosts.flatMap { $0.controllers.map(\.name) }.unique
  }

  /// Why Orrery's own controller does not do its work, although a controller manager leads.
  func absence(of controller: String) -> Obstacle? {
    if let outsider = world.outsideLeader(of: .controllerManager) {
      return .controller(.outside(outsider))
    }
    if let role = world.playedRoles.first(where: { $0.controller == controller }) {
      return .controller(.playedByUser(role))
    }
    if let hold = hold(on: controller) { return hold }
    let isEnabled = world.leadingControllerManager?.config.selection.enables(controller) ?? true
    return isEnabled ? nil : .controller(.switchedOff(controller))
  }

  private func hold(on controller: String) -> Obstacle? {
    let loop: Fault.Target = .loop(of: controller)
    return world.isFailed(loop) ? .controller(.held(loop)) : nil
  }

  func whyNotActing(_ controller: String) -> WhyNot {
    var chain = RequirementChain("why does \(controller) do nothing?")
    let isClouds = component(of: controller) == .cloudControllerManager
    if let absence = isClouds ? hold(on: controller) : absence(of: controller) {
      return chain.blocked(absence)
    }
    guard let role = component(of: controller) else {
      return chain.observed(
        "there is no such controller", controllerNames, advice: "Check the name")
    }
    let election = CommitDiagnosis(world).whyNoLeader(role.name)
    guard election.unmet == nil, let leader = world.leaders(of: role.name).first,
      let host = world.host(named: leader), let process = world.process(role, on: host.id),
      let view = role == .controllerManager
        ? world.controllerManagerView(on: host.id) : world.cloudControllerManagerView(on: host.id),
      let lane = view.controllers.first(where: { $0.name == controller })
    else {
      return chain.blocked("the controller is not running", because: election)
    }
    chain.pass("\(world.name(of: process.id)) holds the lease")
    let unsynced = view.caches.filter { !$0.hasSynced }
    chain.require(
      lane.isStarted, "its caches have synced", orObserve: "its caches have not synced yet",
      unsynced.map { "\($0.kind.plural): \($0.phase)" })
    guard lane.isStarted else {
      let sync = world.next { $0.process == process.id && !$0.isRoutine }
      return chain.answer(sync.map { WhyNot.Waiter($0) })
    }
    let lagging = view.caches.compactMap { cache -> String? in
      let newest = world.objects(cache.kind).map(\.resourceVersion).max() ?? 0
      // The event for a very recent write may still be in flight.
      let writtenAt = world.causeOf(revision: newest).flatMap { world.trace[$0]?.at } ?? .zero
      guard lane.watches.contains(cache.kind), newest > cache.resourceVersion,
        writtenAt + .seconds(1) < world.now
      else { return nil }
      return "\(cache.kind.plural): revision \(cache.resourceVersion), etcd has \(newest)"
    }
    chain.require(
      lagging.isEmpty, "they are up to date", orObserve: "its caches are behind etcd", lagging)
    guard lagging.isEmpty else {
      let event = world.next { $0.process == process.id && $0.topic == .watch }
      return chain.answer(
        event.map { WhyNot.Waiter($0) }
          ?? WhyNot.Waiter(
            world.name(of: process.id), "receives a watch event from its API server",
            suppressor: FaultSearch(world).suppressors(of: process).first))
    }
    chain.require(
      lane.heldBack == 0, "it is not rate limited",
      orObserve: "its rate limit is delaying \(counted(lane.heldBack, "request"))")
    let own = world.next { $0.process == process.id && $0.controller == controller }
    guard lane.heldBack == 0 else {
      let token = world.next { $0.process == process.id && $0.topic == .rateLimit }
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
      chain.observe("it has not finished with " + first, details)
    } else if lane.delayed > 0 {
      chain.observe("it has \(counted(lane.delayed, "item")) scheduled for later", details)
    } else {
      chain.excuse("it has nothing to do: its work queue is empty", details)
    }
    return chain.answer(.next(own, else: world.name(of: process.id)))
  }

  var controllerHosts: [ControllerHost] {
    world.controllerManagers.map(\.host) + world.cloudControllerManagers.map(\.host)
  }

  /// What a controller is waiting for, one line per object.
  package func awaited(by controller: String) -> [String] {
    ControllerWaits(world).of(controller).map { "\($0.subject.text): \($0.long)" }
  }

  func whyNothing() -> WhyNot {
    var chain: RequirementChain = RequirementChain("why does nothing happen?")
    guard let event: PendingItem = world.nextEvent else {
      chain.excuse("only heartbeats and periodic checks are scheduled")
      return chain.answer(world.pending(limit: 1).first.map { WhyNot.Waiter($0) })
    }
    chain.pass("the next event other than a heartbeat is \((event.due - world.now).brief) away")
    return chain.answer(WhyNot.Waiter(event))
  }
}
