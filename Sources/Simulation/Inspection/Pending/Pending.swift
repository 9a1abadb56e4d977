import APIServer
import Basics
import ControllerRuntime
import Engine
import KubeAPI
import KubeProxy
import Kubelet
import SimulationKernel

/// A future event: a timer, a message in flight or a component's internal deadline.
public struct PendingItem: Sendable {
  public enum Kind: Sendable, Equatable {
    case timer
    case message
    /// A time that a component tracks internally, with no entry in the queue.
    case deadline
    /// A message that the user is holding.
    case held
  }

  public let kind: Kind
  public let topic: Deadline.Topic
  /// When it is due. For a held message, when it would have arrived.
  public let due: Tick
  /// The ID for delivering, holding or dropping it; nil for a deadline.
  public internal(set) var id: DeliveryID?
  public let process: ProcessID
  /// `kubelet@worker-2`.
  public let owner: String
  /// A message's sender, and when it sent it.
  public let from: ProcessID?
  public let sentAt: Tick?
  public let subject: ObjectReference?
  /// The controller that it belongs to, in a process that runs several.
  public internal(set) var controller: String?
  let text: String
  /// A description, for display only.
  public var words: String { Wording.rendered(text) }
  public let cause: TraceID
  /// Whether it recurs periodically in a healthy cluster.
  public let isRoutine: Bool
  /// The number of items with the same topic that were folded into this one.
  public internal(set) var count = 1
  /// Whether `count` is a lower bound, because only part of the queue was scanned.
  public internal(set) var isCountPartial = false
}

extension World {
  /// The queued timers and messages and the components' deadlines, soonest first. Items that their
  /// target will ignore are omitted.
  ///
  /// With `folding`, the routine items of each topic are merged into the next one, which has their
  /// `count`.
  ///
  /// - Parameter scanning: the maximum number of queue entries to scan, soonest first.
  public func pending(
    limit: Int = 200, folding: Bool = true, scanning: Int = .max
  ) -> [PendingItem] {
    let kept = deadlines(folding: folding) + heldItems()
    var queued: [PendingItem] = []
    var plain = 0
    var routine = [Int](repeating: 0, count: Deadline.Topic.allCases.count)
    let (standing, isWhole) = wheel.walk(
      classes: routine.count, scanning: scanning,
      // Thousands of nodes have the same periodic timers. Decode only the first of each topic.
      classOf: { folding ? standingTopic(of: $0).map { Int($0.rawValue) } : nil }
    ) { tick, delivery, order in
      guard var item = item(delivery, at: tick, order: 0) else { return true }
      if item.isRoutine && folding {
        routine[Int(item.topic.rawValue)] += 1
        // Only the first of a topic is kept; the rest is counted.
        if routine[Int(item.topic.rawValue)] > 1 { return true }
      } else {
        plain += 1
      }
      item.id = DeliveryID(due: tick, order: order(), process: item.process)
      queued.append(item)
      return plain < limit
    }
    let all = Self.merged(kept, queued)
    guard folding else { return Array(all.prefix(limit)) }
    // Subtract the first periodic timer of each topic, which the loop above already counted.
    for topic in routine.indices where standing[topic] > 0 { routine[topic] += standing[topic] - 1 }
    return fold(all, counted: routine, limit, isPartial: !isWhole)
  }

  /// Merges both lists by due time. `queued` is already sorted.
  private static func merged(_ kept: [PendingItem], _ queued: [PendingItem]) -> [PendingItem] {
    let order = kept.indices.sorted { (kept[$0].due, $0) < (kept[$1].due, $1) }
    var all: [PendingItem] = []
    all.reserveCapacity(kept.count + queued.count)
    var next = 0
    for at in order {
      while next < queued.count, queued[next].due < kept[at].due {
        all.append(queued[next])
        next += 1
      }
      all.append(kept[at])
    }
    return all + queued[next...]
  }

  private func fold(
    _ items: [PendingItem], counted: [Int], _ limit: Int, isPartial: Bool
  ) -> [PendingItem] {
    // Subtract the first item of each topic, which is in `items` and is counted below.
    var counts = counted.map { max(0, $0 - 1) }
    var first = [Int?](repeating: nil, count: counts.count)
    var folded: [PendingItem] = []
    for item in items {
      let topic = Int(item.topic.rawValue)
      if item.isRoutine {
        counts[topic] += item.count
        if first[topic] != nil { continue }
      }
      if folded.count >= limit { continue }
      if item.isRoutine { first[topic] = folded.count }
      folded.append(item)
    }
    for (topic, at) in first.enumerated() {
      guard let at else { continue }
      folded[at].count = counts[topic]
      folded[at].isCountPartial = isPartial && counted[topic] > 0
    }
    return folded
  }

  /// The timer or message that the next `step` delivers; nil if it will be ignored, such as a
  /// canceled timer.
  public var nextDelivery: PendingItem? {
    var next: PendingItem?
    wheel.walk { tick, order, delivery in
      next = item(delivery, at: tick, order: order)
      return false
    }
    return next
  }

  /// The time of this etcd process's next Raft tick, at which a leader sends heartbeats; nil unless
  /// it is running.
  public func nextRaftTick(of id: ProcessID) -> Tick? {
    guard processes.incarnations.indices.contains(id), processes.incarnations[id].role == .etcd,
      processes.incarnations[id].isRunning
    else {
      return nil
    }
    var found: Tick?
    wheel.walk { tick, _, delivery in
      if case .timer = delivery.payload, ProcessID(delivery.target) == id,
        delivery.isFor(processes.incarnations[id].number)
      {
        found = tick
      }
      return found == nil
    }
    return found
  }

  /// The messages in flight that arrive by `horizon`, soonest first.
  public func messagesInFlight(
    limit: Int = 500, through horizon: Tick = .distantFuture
  ) -> [PendingItem] {
    var all: [PendingItem] = []
    wheel.walk { tick, order, delivery in
      guard tick <= horizon else { return false }
      if case .message = delivery.payload, let item = item(delivery, at: tick, order: order) {
        all.append(item)
      }
      return all.count < limit
    }
    return all
  }

  func item(_ delivery: Delivery, at tick: Tick, order: Int) -> PendingItem? {
    let id = ProcessID(delivery.target)
    let isCurrent = delivery.isFor(processes[id].incarnation)
    let place = DeliveryID(due: tick, order: order, process: id)
    func make(
      _ kind: PendingItem.Kind, _ topic: Deadline.Topic, _ words: String,
      _ subject: ObjectReference? = nil, isRoutine: Bool = false, from: ProcessID? = nil,
      sentAt: Tick? = nil
    ) -> PendingItem {
      PendingItem(
        kind: kind, topic: topic, due: tick, id: place, process: id, owner: name(of: id),
        from: from, sentAt: sentAt, subject: subject, text: words, cause: settled(delivery.cause),
        isRoutine: isRoutine)
    }
    switch delivery.payload {
    case .timer(let raw):
      guard isCurrent, let purpose = purpose(of: raw, for: id) else { return nil }
      var timer: PendingItem = make(
        .timer, purpose.topic, purpose.words, purpose.subject, isRoutine: purpose.isRoutine)
      timer.controller = purpose.controller
      return timer
    case .message(let message):
      guard isCurrent else { return nil }
      let view = view(of: message, to: id)
      return make(
        .message, view.topic, view.words, view.subject, isRoutine: view.isRoutine,
        from: view.from, sentAt: message.sentAt == .zero ? nil : message.sentAt)
    case .diskDone:
      guard isCurrent else { return nil }
      return make(.timer, .disk, "fsync of the write-ahead log is done", isRoutine: true)
    case .control(let control):
      guard isCurrent || control.outlivesProcess else { return nil }
      switch control {
      case .start:
        let name = processes[id].role.name
        let words =
          processes[id].backoff > .zero
          ? "\(name) is started again (back-off \(processes[id].backoff.brief))"
          : "\(name) is started"
        return make(.timer, .start, words)
      case .dialFailed:
        return make(.timer, .connection, "its dial fails: \(api.dialFailures[id] ?? "refused")")
      case .commandDialFailed(let command):
        guard let error: String = dialError(ofCommand: command) else { return nil }
        return make(.timer, .connection, "its dial fails: " + error)
      case .connectionSilent(let connection):
        guard api.connections[Int(connection)]?.silentSince != nil, processes[id].isRunning,
          hosts[processes[id].host].isPowered
        else { return nil }
        return make(
          .timer, .connection,
          "closes its unresponsive connection (ReadIdleTimeout 30s, PingTimeout 15s)")
      case .powerOn(let host):
        return make(.timer, .start, "\(hosts[HostID(host)].name) is powered on")
      case .shutdownOver(let host):
        return make(
          .timer, .timeout,
          "\(hosts[HostID(host)].name) powers off: the shutdown grace period is over"
        )
      case .flap:
        return make(.timer, .connection, "a flapping link changes its state")
      case .kubeadm(let host):
        return make(.timer, .poll, "kubeadm takes its next step for \(hosts[HostID(host)].name)")
      case .installAddons:
        return make(.timer, .poll, "kubeadm installs CoreDNS and kube-proxy", isRoutine: true)
      case .nodeShell(let host):
        return make(
          .timer, .poll, "a command on \(hosts[HostID(host)].name) continues", isRoutine: true)
      case .etcdPurge: return make(.timer, .timeout, "etcd lists its data directory")
      case .launchFails:
        return make(.timer, .timeout, "\(processes[id].role.name) stops waiting to start")
      case .probe(let kind):
        return make(.timer, .poll, "the kubelet runs its \(kind.name) probe", isRoutine: true)
      case .gracePeriodOver:
        return make(.timer, .start, "is killed and started again: it has failed its probe")
      case .dialEtcd: return make(.timer, .retry, "tries again to connect to etcd")
      case .etcdPingDue(let member):
        guard isConnected(id, toPaused: ProcessID(member)) else { return nil }
        return make(.timer, .connection, "closes its unresponsive connection to etcd")
      case .startupHooksDue:
        guard !apiServers[processes[id].index].hasRunStartupHooks else { return nil }
        return make(.timer, .timeout, "exits unless it has read from etcd")
      case .hostReport:
        return make(.timer, .relist, "notices what has changed on its machine")
      case .turnCheck: return nil
      case .healthCheck:
        return make(.timer, .poll, "load balancer checks its backends", isRoutine: true)
      }
    }
  }

  /// The topic of a periodic timer, found without building its description.
  private func standingTopic(of delivery: Delivery) -> Deadline.Topic? {
    guard case .timer(let raw) = delivery.payload else { return nil }
    let id = Int(delivery.target)
    guard delivery.isFor(processes.incarnations[id].number) else { return nil }
    switch processes.incarnations[id].role {
    case .kubelet:
      let timer = timerID(raw)
      if let topic = Kubelet.standingTopic(of: timer) { return topic }
      let index = Int(processes.incarnations[id].index)
      if Kubelet.isTokenTimer(timer) { return tokenTimers[index] == raw ? .token : nil }
      return kubelets[index].isStatusWake(timer) ? .status : nil
    case .kubeProxy: return KubeProxy.standingTopic(of: timerID(raw))
    default: return nil
    }
  }

  private func purpose(of raw: UInt64, for id: ProcessID) -> Deadline? {
    let index = processes[id].index
    switch processes[id].role {
    case .etcd:
      return Deadline(.poll, "Raft tick of \(RaftTiming(spec).heartbeat.brief)", isRoutine: true)
    case .apiServer: return apiServers[index].purpose(of: APIServer.TimerID(rawValue: raw))
    case .scheduler: return schedulers[index].purpose(of: timerID(raw))
    case .controllerManager: return controllerManagers[index].purpose(of: timerID(raw))
    case .cloudControllerManager: return cloudControllerManagers[index].purpose(of: timerID(raw))
    case .containerRuntime: return runtimes[index].purpose(of: timerID(raw))
    case .kubelet: return kubelets[index].purpose(of: timerID(raw))
    case .kubeProxy: return proxies[index].purpose(of: timerID(raw))
    case .loadBalancer, .cloud, .user: return nil
    }
  }

  // MARK: What components keep in mind

  /// - Parameter folding: keep only the soonest routine deadline per process and topic, with a
  ///   count.
  func deadlines(folding: Bool = false) -> [PendingItem] {
    var all: [PendingItem] = []
    var silentNodes: Set<String> = []
    let isDisturbed = !activeFaults.isEmpty || !nodes.isEmpty
    for id in processes.incarnations.indices
    where processes.incarnations[id].role == .kubelet && !hosts[processes[id].host].isRemoved
      && (!processes.incarnations[id].isRunning || isDisturbed && isSilenced(processes[id].host))
    {
      silentNodes.insert(hosts[processes[id].host].name)
    }
    let members = processes.etcd.map { processes[$0].host }.filter { hosts[$0].role == .etcd }
    for host in members + masterHosts where hosts[host].isPowered {
      for id in hosts[host].processes where processes[id].isRunning {
        let index = processes[id].index
        switch processes[id].role {
        case .scheduler: add(schedulers[index].deadlines(), of: id, to: &all)
        case .controllerManager:
          add(
            controllerManagers[index].deadlines(folding: folding, silentNodes: silentNodes),
            of: id, to: &all)
        case .cloudControllerManager:
          add(cloudControllerManagers[index].deadlines(folding: folding), of: id, to: &all)
        case .etcd: add(etcdDeadlines(index, folding: folding), of: id, to: &all)
        default: break
        }
      }
    }
    return all
  }

  private func add(_ deadlines: [Deadline], of id: ProcessID, to all: inout [PendingItem]) {
    let clock = hosts[processes[id].host].clock
    let present = clock.read(at: now).monotonic
    for deadline in deadlines {
      let due = now + max(.zero, clock.worldSpan(deadline.due - present))
      all.append(
        PendingItem(
          kind: .deadline, topic: deadline.topic, due: due, id: nil, process: id,
          owner: name(of: id), from: nil, sentAt: nil, subject: deadline.subject,
          controller: deadline.controller, text: deadline.words, cause: settled(deadline.cause),
          isRoutine: deadline.isRoutine,
          count: deadline.count))
    }
  }

  /// A member's deadlines: its election timer, the leader's quorum check and lease expiries.
  private func etcdDeadlines(_ index: Int, folding: Bool) -> [Deadline] {
    let member = etcd.members[index]
    guard let view = member.view else { return [] }
    let present = time(of: etcdProcess(index)).monotonic
    let tick = member.config.tick
    var all = DeadlineList(folding: folding)
    if view.role == .leader {
      let left = member.config.electionTicks - view.electionElapsed
      all.add(
        Deadline(
          .election, due: present + tick * max(0, left),
          "steps down unless a majority responds (CheckQuorum)", isRoutine: true))
    } else if !view.isLearner {
      let left = view.randomizedElectionTimeout - view.electionElapsed
      let isWaiting = view.leader == 0 || view.electionElapsed > 3
      let leader = view.leader == 0 ? "a leader" : memberName(view.leader)
      all.add(
        Deadline(
          .election, due: present + tick * max(0, left),
          "asks for pre-votes unless \(leader) is heard (election timeout "
            + "\((tick * view.randomizedElectionTimeout).brief))", isRoutine: !isWaiting))
    }
    for lease in member.leaseExpiries(20) {
      let keys = member.store?.leases[lease.id]?.keys.count ?? 0
      all.add(
        Deadline(
          .lease, due: lease.at,
          "revokes lease \(String(lease.id, radix: 16)) with \(keys) keys", isRoutine: true))
    }
    return all.items
  }
}
