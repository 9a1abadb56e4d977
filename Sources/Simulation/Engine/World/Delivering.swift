import APIServer
import Basics
import ControllerRuntime
import Controllers
import Etcd
import KubeAPI
import KubeProxy
import KubeScheduler
import Kubelet
import SimulationKernel

extension World {
  /// Performs one delivery: steps the target process and routes its effects.
  package mutating func deliver(_ delivery: Delivery) {
    let id = ProcessID(delivery.target)
    events += 1
    // Without this, a long run without keyframes would hold one copy of the data per replica.
    if events & 0x3_FFFF == 0 { shareReplicas() }
    if events >= monitor.nextTimerCheck {
      checkTimers()
      checkPodEnds()
    }
    rolling.combine(now.microseconds)
    rolling.combine(UInt64(id) << 8 | delivery.payload.code)

    if case .control(let control) = delivery.payload {
      guard control.outlivesProcess || delivery.isFor(processes[id].incarnation) else {
        return
      }
      // A client must hear of a failed dial, or it waits for its lost requests forever.
      if case .dialFailed = control, processes[id].state == .paused {
        return processes[id].backlog.append(delivery)
      }
      // A pause that the user holds stays held.
      if case .gracePeriodOver = control, processes[id].state == .paused {
        return processes[id].backlog.append(delivery)
      }
      perform(control, on: id, cause: delivery.cause)
      return
    }
    guard delivery.isFor(processes[id].incarnation) else {
      return timeOutCloudCall(delivery.payload, cause: delivery.cause)
    }
    switch processes[id].state {
    case .running: break
    case .paused:
      processes[id].backlog.append(delivery)
      return
    case .stopped, .starting: return timeOutCloudCall(delivery.payload, cause: delivery.cause)
    }
    hand(delivery.payload, to: id, cause: delivery.cause)
  }

  /// Gives `payload` to a running process.
  private mutating func hand(_ payload: Payload, to id: ProcessID, cause: TraceID) {
    if spec.takesTurns { followTurn(delivering: payload, to: id) }
    switch processes[id].role {
    case .etcd: stepEtcd(id, payload, cause: cause)
    case .apiServer: stepAPIServer(id, payload, cause: cause)
    case .containerRuntime: stepRuntime(id, payload, cause: cause)
    case .cloud: stepCloud(id, payload, cause: cause)
    case .loadBalancer: stepLoadBalancer(payload, cause: cause)
    case .kubelet:
      if case .message(let outer) = payload, case .criMessage(let message) = outer.content {
        stepKubelet(id, .runtime(message), cause: cause)
      } else if case .message(let message) = payload, case .runtimeGone = message.content {
        stepKubelet(id, .runtimeConnectionLost, cause: cause)
      } else if case .message(let message) = payload, case .runtimeSilent = message.content {
        stepKubelet(id, .runtimeSilent, cause: cause)
      } else if case .message(let message) = payload, case .kubeletCall(let call) = message.content
      {
        stepKubelet(id, .call(call), cause: cause)
      } else if let event = clientEvent(payload, to: id) {
        stepKubelet(id, .client(event), cause: cause)
      }
    case .cloudControllerManager:
      if case .message(let message) = payload, case .cloudResponse(let response) = message.content {
        stepCloudControllerManager(id, response, cause: cause)
      } else if let event = clientEvent(payload, to: id) {
        stepCloudControllerManager(id, event, cause: cause)
      }
    case .user:
      if case .message(let message) = payload,
        case .etcdClientEvent(let client, let epoch, let event, let header) = message.content
      {
        hearEtcd(client, epoch, event, header)
      } else if case .message(let message) = payload,
        case .etcdClientPing(let client) = message.content
      {
        pingEtcd(client)
      } else if let event = externalResponse(in: payload) ?? clientEvent(payload, to: id) {
        stepClient(id, event, cause: cause)
      } else if case .message(let message) = payload {
        receiveForCommand(message.content, cause: cause)
      }
    case .scheduler, .controllerManager, .kubeProxy:
      if let event = clientEvent(payload, to: id) { stepClient(id, event, cause: cause) }
    }
  }

  /// Converts a payload to an API client event; nil if it arrived on a connection that the client
  /// has closed.
  private mutating func clientEvent(_ payload: Payload, to id: ProcessID) -> ClientEvent? {
    switch payload {
    case .timer(let raw): return .timer(timerID(raw))
    case .message(let message):
      switch message.content {
      case .apiResponse(let connection, let request, let response):
        return processes[id].connection == connection ? .response(request, response) : nil
      case .watchEvents(let connection, let request, let events):
        return processes[id].connection == connection ? .watch(request, events) : nil
      case .watchClosed(let connection, let request, let status):
        return processes[id].connection == connection ? .watchClosed(request, status) : nil
      case .disconnected(let connection, let reason):
        guard processes[id].connection == connection else { return nil }
        processes[id].connection = 0
        return .disconnected(reason)
      default: return nil
      }
    case .diskDone, .control: return nil
    }
  }

  package func time(of id: ProcessID) -> HostTime { hosts[processes[id].host].clock.read(at: now) }

  // MARK: API clients

  mutating func stepClient(_ id: ProcessID, _ event: ClientEvent, cause: TraceID) {
    effects.reset(cause: cause)
    effects.recordsPasses = spec.recordsCircumstances
    let index = processes[id].index
    let time = time(of: id)
    switch processes[id].role {
    case .scheduler:
      schedulers[index].kindsInUse = activatedKinds
      schedulers[index].standsAside = playedRoles.contains(.scheduler) || faultState.holdsScheduler
      if spec.takesTurns { schedulers[index].hasTurn = turns.allows(.scheduler) }
      schedulers[index].step(event, at: time, into: &effects)
    case .controllerManager:
      if !activatedKinds.isEmpty { controllerManagers[index].kindsInUse = activatedKinds }
      let held = faultState.heldControllers(of: controllerManagers[index].host)
      controllerManagers[index].standingAside = playedRoles.compactMap(\.controller) + held
      if spec.takesTurns { controllerManagers[index].turn = turns.ofControllers }
      controllerManagers[index].step(event, at: time, into: &effects)
    case .kubeProxy:
      proxies[index].step(event, at: time, into: &effects)
      if spec.takesTurns, proxies[index].awaitsTurn { askForTurn() }
    case .user: user.step(event, at: now, into: &effects)
    default: preconditionFailure("\(processes[id].role) is no plain API client")
    }
    route(id, cause: cause)
  }

  mutating func stepKubelet(_ id: ProcessID, _ event: KubeletEvent, cause: TraceID) {
    effects.reset(cause: cause)
    effects.recordsPasses = spec.recordsCircumstances
    criRequests.removeAll(keepingCapacity: true)
    let index = processes[id].index
    let host = processes[id].host
    if nodes.contains(host) { kubelets[index].see(volumeFiles[node: hosts[host].name]) }
    let hasWorked = kubelets[index].step(
      event, at: time(of: id), into: &effects, runtime: &criRequests)
    if hasWorked { noteTokens(of: index) }
    if hasWorked, spec.takesTurns, !kubelets[index].heldWork.isEmpty { askForTurn() }
    let cause = route(id, cause: cause)
    if hasWorked { carryOutComponentCommands(of: id, cause: cause) }
    if hasWorked, kubelets[index].hasReplies { sendReplies(of: id, cause: cause) }
    guard !criRequests.isEmpty,
      let runtime = processes.find(.containerRuntime, among: hosts[processes[id].host].processes)
    else { return }
    if processes[runtime].isAlive {
      for request in criRequests { sendLocally(.cri(request), to: runtime, cause: cause) }
    } else {
      sendLocally(.runtimeGone, to: id, cause: cause)
    }
  }

  private mutating func noteTokens(of kubelet: Int) {
    let timer = kubelets[kubelet].tokens?.rawValue ?? 0
    if tokenTimers[kubelet] != timer { tokenTimers[kubelet] = timer }
  }

  mutating func stepCloudControllerManager(
    _ id: ProcessID, _ event: ClientEvent, cause: TraceID
  ) {
    effects.reset(cause: cause)
    cloudRequests.removeAll(keepingCapacity: true)
    cloudControllerManagers[processes[id].index].kindsInUse = activatedKinds
    let held = faultState.heldControllers(of: cloudControllerManagers[processes[id].index].host)
    cloudControllerManagers[processes[id].index].standingAside = held
    if spec.takesTurns { cloudControllerManagers[processes[id].index].turn = turns.ofControllers }
    cloudControllerManagers[processes[id].index].step(
      event, at: time(of: id), into: &effects, cloud: &cloudRequests)
    routeCloud(id, cause: cause)
  }

  private mutating func stepCloudControllerManager(
    _ id: ProcessID, _ response: CloudResponse, cause: TraceID
  ) {
    effects.reset(cause: cause)
    cloudRequests.removeAll(keepingCapacity: true)
    cloudControllerManagers[processes[id].index].step(
      response, at: time(of: id), into: &effects, cloud: &cloudRequests)
    routeCloud(id, cause: cause)
  }

  private mutating func routeCloud(_ id: ProcessID, cause: TraceID) {
    let cause = route(id, cause: cause)
    guard !cloudRequests.isEmpty else { return }
    for request in cloudRequests {
      send(.cloud(id, request), to: processes.cloud, after: cloudLatency(id), cause: cause)
    }
  }

  /// Routes the effects of an API client's step. Returns the cause in effect after the last one.
  @discardableResult
  mutating func route(_ id: ProcessID, cause: TraceID) -> TraceID {
    var cause = cause
    // Move the buffer out of the world while applying the effects, to avoid copying it.
    var taken = Effects()
    swap(&taken, &effects)
    defer { swap(&taken, &effects) }
    for effect in taken.list {
      switch effect {
      case .request(let request, let body):
        sendToServer(id, .apiRequest(0, request, body), cause: cause)
      case .cancel(let request): sendToServer(id, .apiCancel(0, request), cause: cause)
      case .hangUp: hangUp(id)
      case .pass(let pass): passes.append(pass, by: id, at: now, after: TraceID(trace.total))
      case .arm(let timer, let span): arm(id, timer.rawValue, after: span, cause: cause)
      case .note(let note): cause = record(note, by: id, cause: cause)
      case .because(let other): cause = other
      case .exit(let code, let reason): exit(id, code: code, reason: reason, cause: cause)
      }
    }
    return cause
  }

  // MARK: API servers

  mutating func stepAPIServer(_ id: ProcessID, _ payload: Payload, cause: TraceID) {
    let event: APIServer.Event
    var sender: ProcessID?
    var cause = cause
    switch payload {
    case .timer(let raw): event = .timer(APIServer.TimerID(rawValue: raw))
    case .message(let message):
      switch message.content {
      case .apiRequest(let connection, let request, let body):
        if !body.kind.isEssential, body.kind == .componentStatus {
          let delay: Span = runHealthChecks(for: body, on: id)
          guard delay == .zero else {
            let errors = apiServers[processes[id].index].componentErrors
            return send(
              .checked(connection, request, body, componentErrors: errors), to: id, after: delay,
              cause: cause)
          }
        }
        event = .request(connection, request, body)
      case .checked(let connection, let request, let body, let errors):
        runHealthChecks(for: body, on: id, askedAt: message.sentAt)
        // The components were asked when the request arrived.
        apiServers[processes[id].index].componentErrors = errors
        event = .request(connection, request, body)
      case .apiCancel(let connection, let request): event = .cancel(connection, request)
      case .rejected(let connection, let request, _):
        return turnAway(connection, request, cause: cause)
      case .kubeletReply(let call, let node, let response):
        event = .kubeletResponse(call, node: node, response)
      case .connectionClosed(let connection): event = .connectionClosed(connection)
      case .etcdEvent(let inner, let revision, let member):
        let index = processes[id].index
        guard let seen = etcd.pools[index].receive(inner, from: member) else { return }
        event = seen
        sender = member
        if revision > 0 {
          cause =
            causeOf(revision: revision)
            ?? TraceID(writeOf: revision, otherwise: settled(cause))
        }
      case .etcdDisconnected(let member, let reason):
        return leaveEtcd(member, of: id, reason, cause: cause)
      default: return
      }
    case .diskDone, .control: return
    }
    stepAPIServer(id, event, from: sender, cause: cause)
  }

  /// - Parameter member: the etcd member that has sent the event, if one has.
  mutating func stepAPIServer(
    _ id: ProcessID, _ event: APIServer.Event, from member: ProcessID? = nil, cause: TraceID
  ) {
    if case .etcdResponse(_, .failure(let error)) = event {
      let text = "apiserver received an error that is not an metav1.Status: " + error.message
      logRoutine("\"Unhandled Error\" err=\(text.goQuoted)", by: id)
    }
    if mayHaveEncrypted { apiServers[processes[id].index].mayBeEncrypted = true }
    var taken = APIServer.Effects()
    swap(&taken, &serverEffects)
    defer { swap(&taken, &serverEffects) }
    taken.reset(cause: cause)
    let index = processes[id].index
    let time = time(of: id)
    if apiServers[index].kindsInUse.count != activatedKinds.count {
      apiServers[index].kindsInUse = activatedKinds
    }
    apiServers[index].exchange(&recentObjects)
    apiServers[index].step(event, at: time, into: &taken)
    apiServers[index].exchange(&recentObjects)
    var cause = cause
    for effect in taken.list {
      switch effect {
      case .respond(let connection, let request, let response):
        sendToClient(connection, .apiResponse(connection, request, response), cause: cause)
      case .watchEvents(let connection, let request, let events):
        let events = planted == nil ? events : withPlantedBug(events)
        monitor.watchSent(connection, request, events, at: now)
        sendToClient(connection, .watchEvents(connection, request, events), cause: cause)
      case .watchClosed(let connection, let request, let status):
        monitor.watchEnded(connection, request)
        sendToClient(connection, .watchClosed(connection, request, status), cause: cause)
      case .kubelet(let call, let node, let request):
        sendToKubelet(KubeletCall(server: id, id: call, request: request), node: node, cause: cause)
      case .etcd(let request, let body): sendToEtcd(id, request, body, cause: cause)
      case .arm(let timer, let span): arm(id, timer.rawValue, after: span, cause: cause)
      case .note(let note): cause = record(locating(note, answeredBy: member), by: id, cause: cause)
      case .because(let other): cause = other
      case .exit(code: 0, reason: _): return finishTermination(of: id, cause: cause)
      case .exit(let code, let reason): exit(id, code: code, reason: reason, cause: cause)
      }
    }
  }

  // MARK: Helpers of all steps

  mutating func arm(_ id: ProcessID, _ timer: UInt64, after span: Span, cause: TraceID) {
    let wait = hosts[processes[id].host].clock.worldSpan(span)
    schedule(.timer(timer), to: id, at: now + wait, cause: cause)
    if planted != nil { applyPlantedTimerBug(id, timer, at: now + wait) }
  }

  mutating func schedule(_ payload: Payload, to id: ProcessID, at tick: Tick, cause: TraceID) {
    wheel.schedule(
      Delivery(
        target: Int32(id), incarnation: processes[id].incarnation, cause: cause, payload: payload),
      at: tick)
  }

  mutating func send(
    _ content: Message.Content, to id: ProcessID, after span: Span, cause: TraceID
  ) {
    schedule(.message(Message(content, at: now)), to: id, at: now + span, cause: cause)
  }

  /// Sends a message to a process on the sender's own host.
  mutating func sendLocally(_ content: Message.Content, to id: ProcessID, cause: TraceID) {
    let host: HostID = processes[id].host
    let span: Span = network.transit(from: host, to: host, at: now)
    send(content, to: id, after: span, cause: cause)
  }

  // Inlined, because a call in the middle of a step would copy the world.
  @inline(__always) func loopback(on host: HostID) -> Span {
    network.transit(from: host, to: host, at: now)
  }

  /// Random values keyed by process, purpose and the current time.
  func draws(_ purpose: Purpose, _ id: ProcessID) -> Draws {
    Draws(hardwareSeed, purpose.rawValue << 32 | UInt64(id), now.microseconds)
  }

  /// Adds a note to the trace and updates the engine's bookkeeping.
  mutating func record(_ note: Note, by id: ProcessID?, cause: TraceID) -> TraceID {
    var note = note
    if note.kind == .write, let subject = note.subject, subject.kind == .lease,
      subject.key.namespace == "kube-node-lease", let host = hostNumbers[subject.key.name]
    {
      if let last = heartbeats.notes[host] { note.share(with: last) }
      if heartbeats.notes[host].map({ !note.isIdentical(to: $0) }) ?? true {
        heartbeats.notes[host] = note
      }
    }
    if let circumstances = Bystanders.circumstances(of: note, by: id, in: self) {
      note.circumstances = circumstances
    }
    let trace = enter(TraceRecord(process: id, note: note), cause: cause)
    if note.kind == .write {
      if note.revision > 0 {
        remember(trace, revision: note.revision)
        monitor.acknowledge(revision: note.revision, at: now)
        // Turns take the race with the kubelet away.
        if note.subject?.kind == .endpointSlice, !spec.takesTurns {
          endpointLag.note(revision: note.revision, at: now)
        }
      }
      switch note.subject?.kind {
      case .lease, .event, nil: break
      // Periodic node status updates count as heartbeats. Each kubelet posts one every 5 min ± 50 %
      // (nodeStatusReportFrequency), so a large cluster would never be quiet.
      case .node where note.subresource == .status: break
      default: lastWorkAt = now
      }
    }
    return trace
  }

  /// Appends a record with its cause. If the cause is a write that is not recorded yet, the two are
  /// linked later.
  private mutating func enter(_ record: TraceRecord, cause: TraceID) -> TraceID {
    guard let awaited = cause.awaited else { return trace.append(record, at: now, cause: cause) }
    if let write = revisionCauses[awaited.revision] {
      return trace.append(record, at: now, cause: write)
    }
    let id = trace.append(record, at: now, cause: awaited.otherwise)
    // A revision below the tracked range was recorded long ago, so there is nothing to wait for.
    if awaited.revision >= revisionCauses.first {
      // If the API server died before etcd replied, the write is never recorded, so bound the list.
      if earlyRecords.count == Self.earlyRecordLimit { earlyRecords.removeFirst() }
      earlyRecords.append((awaited.revision, id))
    }
    return id
  }

  private static let earlyRecordLimit = 256

  /// Resolves a cause that refers to a revision to that write's record, or to its fallback if there
  /// is none yet.
  package func settled(_ cause: TraceID) -> TraceID {
    guard let awaited = cause.awaited else { return cause }
    return causeOf(revision: awaited.revision) ?? awaited.otherwise
  }

  /// Records a Lease renewal as soon as it is written, even if the API server has no response yet.
  mutating func noteRenewal(of key: ObjectKey) {
    let now = now
    if key.namespace == "kube-node-lease" {
      if let host = hostNumbers[key.name] { heartbeats.nodes[host].wrappedValue = now }
    } else if key.namespace == "kube-system", Self.leaderLeases.contains(key.name) {
      heartbeats.leaders[key.name] = now
    }
  }

  mutating func remember(_ cause: TraceID, revision: Int64) {
    revisionCauses.insert(cause, revision: revision)
    if !earlyRecords.isEmpty, cause != .none {
      for early in earlyRecords where early.revision == revision && early.record != cause {
        trace.link(early.record, to: cause)
      }
      earlyRecords.removeAll { $0.revision == revision }
    }
  }

  /// The record of the write that made `revision`, when it is recent.
  package func causeOf(revision: Int64) -> TraceID? { revisionCauses[revision] }
}

/// Decodes a timer ID from the raw value stored in the timing wheel.
package func timerID(_ raw: UInt64) -> TimerID {
  TimerID(tag: UInt8(raw >> 56), payload: raw & ((1 << 56) - 1))
}

extension Payload {
  /// A small number for the digest.
  var code: UInt64 {
    switch self {
    case .timer: 1
    case .message: 2
    case .diskDone: 3
    case .control: 4
    }
  }
}

extension Control {
  /// Whether the control concerns a machine or a connection, and so applies to any incarnation of
  /// its process.
  package var outlivesProcess: Bool {
    switch self {
    case .connectionSilent, .powerOn, .shutdownOver, .flap, .installAddons, .kubeadm, .nodeShell,
      .turnCheck:
      true
    case .start, .dialFailed, .commandDialFailed, .hostReport, .healthCheck, .launchFails,
      .etcdPurge, .probe, .gracePeriodOver, .dialEtcd, .startupHooksDue, .etcdPingDue:
      false
    }
  }
}
