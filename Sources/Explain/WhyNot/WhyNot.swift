import Basics
import Engine
import Etcd
import Inspection
import KubeAPI
import KubeScheduler
import Kubelet
import SimulationKernel

/// What can be asked "why not?" of.
public enum WhyNotGoal: Sendable, Hashable {
  /// The pod is not running and ready.
  case running(ObjectKey)
  /// The pod is not evicted from its node.
  case evicted(ObjectKey)
  /// What is being deleted is still there.
  case gone(ObjectReference)
  /// The pod is not back on the node it once was on.
  case rescheduled(ObjectKey)
  /// A node that is silent, or has no container runtime, still counts as ready.
  case markedNotReady(String)
  /// Nobody leads, by the binary's name.
  case leader(String)
  /// Writes are not carried out.
  case committed
  /// Nodes still send a service's connections to an address.
  case unrouted(service: ObjectKey, address: String)
  /// Nothing happens.
  case anything
  /// The load balancer sends nothing to the API server on a host.
  case balanced(String)
  /// The API server on a host runs and is not ready.
  case serving(String)
  /// kubectl's request is not answered yet.
  case answered
  /// A node's drain does not end.
  case drained(String)
  /// There is no Event about an object.
  case event(ObjectReference)
  /// A restore did not bring an object.
  case restored(ObjectReference)
  /// A deployment's rollout is not done.
  case rolledOut(ObjectKey)
  /// A service has no endpoint.
  case endpoints(ObjectKey)
  /// A controller, by its name, does nothing.
  case acting(String)
}

/// An answer to "why not?": what the goal requires, in order, the first thing that is missing, and
/// who would do something about it, on what evidence, and when at the earliest.
public struct WhyNot: Sendable {
  public struct Requirement: Sendable {
    public let words: String
    public let isMet: Bool
    /// One line each: nodes and what refused them, members and what struck them.
    public var details: [String] = []

    /// What an answer says of one that is not met.
    var lack: String { "not yet: " + words }
  }

  /// Who would act next.
  public struct Waiter: Sendable {
    /// `taint-eviction-controller@master-2`; nil where no component is responsible.
    public let who: String?
    /// On what it would act.
    public let evidence: String
    /// The earliest it can be; nil where it waits for an event and not for a time.
    public let earliest: Tick?
    /// The timer or message it would come with.
    public let item: PendingItem?
    /// What stands in the way.
    public let suppressor: RecordedInput?
  }

  public let question: String
  public let requirements: [Requirement]
  public let waiter: Waiter?

  /// The first thing missing; nil where all is there.
  public var unmet: Requirement? { requirements.first { !$0.isMet } }

  /// What is missing and what is known of it, as details of another answer.
  var obstacle: [String] { unmet.map { [$0.lack] + $0.details } ?? [] }

  /// A line for people, and what it says of the goal.
  public struct Line: Sendable {
    /// What holds, the first thing that does not and what is known of it, the input that keeps it
    /// away, and who acts next.
    public enum Part: Sendable { case met, missing, detail, heldUp, next }
    public let part: Part
    /// Its words, with the mark of its part before them.
    public let text: String
  }

  /// At most `limit` lines for people.
  public func answer(_ limit: Int = 6) -> [Line] {
    var lines: [Line] = []
    let met = requirements.prefix { $0.isMet }.map(\.words)
    if !met.isEmpty {
      lines.append(Line(part: .met, text: "ok: " + met.joined(separator: "; ")))
    }
    if let unmet {
      lines.append(Line(part: .missing, text: unmet.lack))
      lines += unmet.details.prefix(max(1, limit - lines.count - 2)).map {
        Line(part: .detail, text: "  " + $0)
      }
    }
    guard let waiter else { return Array(lines.prefix(limit)) }
    if let recorded = waiter.suppressor {
      lines = Array(lines.prefix(limit - 2))
      lines.append(
        Line(part: .heldUp, text: "held up by: \(recorded.at.clock) \(waiter.suppressedBy)"))
    }
    lines = Array(lines.prefix(limit - 1))
    var last = waiter.who.map { "next: \($0): " } ?? "nobody acts: "
    last += waiter.evidence
    if let at = waiter.earliest { last += ", at the earliest \(at.clock)" }
    return lines + [Line(part: .next, text: last)]
  }

  /// The same as text alone.
  public func lines(_ limit: Int = 6) -> [String] { answer(limit).map(\.text) }
}

extension WhyNot.Waiter {
  fileprivate var suppressedBy: String {
    switch suppressor?.input {
    case .fail(let fault): "FAULT \(fault.text)"
    case .kill(let host, let process): "FAULT \(process) on \(host) is killed"
    default: "an input"
    }
  }

  init(_ item: PendingItem, suppressor: RecordedInput? = nil) {
    self.init(
      who: item.owner, evidence: item.words, earliest: item.due, item: item,
      suppressor: suppressor)
  }

  init(
    _ who: String?, _ evidence: String, earliest: Tick? = nil, suppressor: RecordedInput? = nil
  ) {
    self.init(
      who: who, evidence: evidence, earliest: earliest, item: nil, suppressor: suppressor)
  }
}

extension World {
  /// Why a goal is not reached now. Read off the present state: nothing is changed.
  public func whyNot(_ goal: WhyNotGoal) -> WhyNot {
    switch goal {
    case .running(let key): return whyNotRunning(key)
    case .evicted(let key): return whyNotEvicted(key)
    case .gone(let object): return whyNotGone(object)
    case .markedNotReady(let node): return whyStillReady(node)
    case .rescheduled(let key): return whyNotRescheduled(key)
    case .leader(let component):
      return component == "etcd" ? whyNoEtcdLeader() : whyNoLeader(component)
    case .committed: return whyNotCommitted()
    case .unrouted(let service, let address): return whyStillRouted(service, address)
    case .anything: return whyNothing()
    case .balanced(let host): return whyNotBalanced(host)
    case .serving(let host): return whyServerNotReady(host)
    case .answered: return whyNotAnswered()
    case .drained(let node): return whyNotDrained(node)
    case .event(let object): return whyNoEvent(object)
    case .restored(let object): return whyNotRestored(object)
    case .rolledOut(let deployment): return whyNotRolledOut(deployment)
    case .endpoints(let service): return whyNoEndpoints(service)
    case .acting(let controller): return whyNotActing(controller)
    }
  }

  // MARK: Helpers

  /// The input that keeps a process from working now.
  func suppressor(of process: Process) -> RecordedInput? {
    suppressors(of: process, from: now, to: now).first { strikes($0, process) }
  }

  /// The input after which too few of some processes were left, of those that keep them from working
  /// now: what struck one before could still be borne.
  private func decisiveFault(against processes: [Process], needing needed: Int) -> RecordedInput? {
    let struck = processes.compactMap(suppressor).sorted { $0.record < $1.record }
    let borne = max(0, processes.count - needed)
    return struck.filter(\.silences).dropFirst(borne).first ?? struck.last
  }

  /// `etcd@master-1: FAULT master-1 loses power`.
  func state(of process: Process) -> String {
    let name = self.name(of: process.id)
    if let recorded = suppressor(of: process) { return "\(name): \(recorded.text(in: self))" }
    switch process.state {
    case .running: return "\(name): running"
    case .paused: return "\(name): paused"
    case .starting: return "\(name): being started"
    case .stopped: return "\(name): stopped"
    }
  }

  // MARK: Etcd

  func whyNoEtcdLeader() -> WhyNot {
    let question = "why does no etcd member lead?"
    let members = processes.etcd.map { processes[$0] }
    let voters = etcdVoters
    let quorum = voters / 2 + 1
    var majority = WhyNot.Requirement(
      words: "a majority (\(quorum) of \(voters)) runs and reaches one another: "
        + "\(healthyMembers())", isMet: healthyMembers() >= quorum)
    // Few details are shown: what is missing comes first.
    majority.details =
      members.filter { !$0.isRunning }.map(state) + members.filter(\.isRunning).map(state)
    let leaders = self.leaders(of: "etcd")
    let leads = WhyNot.Requirement(
      words: "a member leads" + (leaders.isEmpty ? "" : ": " + leaders.joined(separator: ", ")),
      isMet: !leaders.isEmpty)
    guard majority.isMet else {
      let struck = decisiveFault(against: members, needing: quorum)
      let restart = next { item in
        item.topic == .start && members.contains { $0.id == item.process }
      }
      let missing = quorum - healthyMembers()
      return WhyNot(
        question: question, requirements: [majority, leads],
        waiter: restart.map { WhyNot.Waiter($0, suppressor: struck) }
          ?? WhyNot.Waiter(
            nil, "\(missing) more member\(missing == 1 ? "" : "s") must come back",
            suppressor: struck))
    }
    guard leaders.isEmpty else {
      return WhyNot(question: question, requirements: [majority, leads], waiter: nil)
    }
    let election = next { item in
      item.topic == .election && members.contains { $0.id == item.process }
    }
    return WhyNot(
      question: question, requirements: [majority, leads],
      waiter: election.map { WhyNot.Waiter($0) })
  }

  /// - Parameter isLocal: whether it is about a master's own components, which ask the API server
  ///   beside them; everybody else goes through the load balancer.
  func whyNotCommitted(isLocal: Bool = false) -> WhyNot {
    let question = "why are writes not carried out?"
    let election = whyNoEtcdLeader()
    var requirements = election.requirements
    let alarms = newestEtcdState?.alarms ?? []
    let raised = alarms.map { "\($0.kind.name) of \(etcdMemberName($0.memberID))" }
    requirements.append(
      WhyNot.Requirement(
        words: "no alarm is raised"
          + (raised.isEmpty ? "" : ": " + raised.joined(separator: ", ")),
        isMet: raised.isEmpty))
    let (reach, between) = requiredServers(isLocal: isLocal)
    requirements.append(reach)
    requirements.append(requiredDisks())
    if election.unmet != nil {
      return WhyNot(question: question, requirements: requirements, waiter: election.waiter)
    }
    guard let unmet = requirements.firstIndex(where: { !$0.isMet }) else {
      let open = user.waiting.first
      return WhyNot(
        question: question, requirements: requirements,
        waiter: open.map {
          WhyNot.Waiter(
            "etcd", "\($0.asked.words), asked \((now - $0.asked.at).brief) ago, is under way")
        })
    }
    // What struck the thing that is missing: other faults hold up nothing here.
    let struck =
      switch unmet {
      case 2: faultOfDisk { alarms.contains { $0.kind == .corrupt } && $0.effect == .corruptValue }
      case 3:
        // One API server is enough, but the load balancer before them is the only one.
        decisiveFault(against: between, needing: 1 + between.count { $0.role != .apiServer })
      default: faultOfDisk { fault in hostsOfBadDisks.contains { fault.target == .disk($0) } }
      }
    let waiter =
      unmet == 3
      ? next { item in
        item.topic == .start && between.contains { $0.id == item.process }
      }.map { WhyNot.Waiter($0, suppressor: struck) } : nil
    let remedy = unmet == 2 ? Self.remedy(for: alarms) : "until it is healed or repaired"
    return WhyNot(
      question: question, requirements: requirements,
      waiter: waiter ?? WhyNot.Waiter(nil, remedy, suppressor: struck))
  }

  /// What ends alarms: they stay when their cause is gone, until somebody takes them back.
  private static func remedy(for alarms: [Alarm]) -> String {
    alarms.contains { $0.kind == .noSpace }
      ? "until there is room again: etcdctl compaction REV, then defrag, then alarm disarm"
      : "until the member whose data differ is replaced, then etcdctl alarm disarm"
  }

  /// Whether requests find an API server, and the processes that this rests on.
  private func requiredServers(isLocal: Bool) -> (WhyNot.Requirement, between: [Process]) {
    let servers: [Process] = processes.filter { $0.role == .apiServer }
    guard !isLocal, let balancer = process(.loadBalancer, on: 0) else {
      return (
        WhyNot.Requirement(
          "an API server runs", servers.contains(where: \.isRunning), servers.map(state)), servers
      )
    }
    // What it knew of its backends outlives it.
    let between = balancer.isRunning ? servers + [balancer] : [balancer]
    return (
      WhyNot.Requirement(
        "an API server runs and the load balancer sends to it",
        balancer.isRunning && loadBalancer.backends.contains(where: \.isUp), between.map(state)),
      between
    )
  }

  /// Slow members hold up no write that the others are enough for.
  private func requiredDisks() -> WhyNot.Requirement {
    let bad = hostsOfBadDisks
    if bad.isEmpty { return WhyNot.Requirement(words: "no disk is slow or full", isMet: true) }
    let full = etcd.disks.indices.filter { etcd.disks[$0].isFull }
      .map { hosts[processes[processes.etcd[$0]].host].name }
    let slow = bad.filter { !full.contains($0) }
    var words = "a majority of disks is neither slow nor full"
    if !slow.isEmpty { words += "; slow: " + slow.joined(separator: ", ") }
    if !full.isEmpty { words += "; full: " + full.joined(separator: ", ") }
    return WhyNot.Requirement(
      words: words, isMet: healthyMembers(without: bad) > etcdVoters / 2)
  }

  /// The newest input that struck a disk so, and is not healed.
  private func faultOfDisk(_ isMeant: (Fault) -> Bool) -> RecordedInput? {
    recordedInputs.last { recorded in
      guard case .fail(let fault) = recorded.input, case .disk = fault.target else { return false }
      return isMeant(fault) && end(of: recorded) == nil
    }
  }

  // MARK: Leader leases

  func whyNoLeader(_ component: String) -> WhyNot {
    let question = "why does no \(component) lead?"
    let candidates = processes.filter { $0.role.name == component }
    let running = candidates.filter(\.isRunning)
    var runs = WhyNot.Requirement(
      words: "one of \(candidates.count) runs: \(running.count)", isMet: !running.isEmpty)
    runs.details = candidates.map(state)
    let writes = whyNotCommitted(isLocal: true)
    let carriesOut = WhyNot.Requirement(
      words: "writes to its lease are carried out", isMet: writes.unmet == nil,
      details: writes.obstacle)
    let leaders = self.leaders(of: component)
    let leads = WhyNot.Requirement(
      words: leaders.isEmpty
        ? "the lease is free, or was not renewed for its duration" : "\(leaders[0]) leads",
      isMet: !leaders.isEmpty)
    let requirements = [runs, carriesOut, leads]
    if !runs.isMet {
      let start = next { item in
        item.topic == .start && candidates.contains { $0.id == item.process }
      }
      let struck = decisiveFault(against: candidates, needing: 1)
      return WhyNot(
        question: question, requirements: requirements,
        waiter: start.map { WhyNot.Waiter($0, suppressor: struck) }
          ?? WhyNot.Waiter(nil, "none of them is to be started", suppressor: struck))
    }
    if !carriesOut.isMet {
      return WhyNot(question: question, requirements: requirements, waiter: writes.waiter)
    }
    guard leaders.isEmpty else {
      return WhyNot(question: question, requirements: requirements, waiter: nil)
    }
    let takeover = next { item in
      item.topic == .lease && item.kind == .deadline && running.contains { $0.id == item.process }
    }
    return WhyNot(
      question: question, requirements: requirements,
      waiter: takeover.map { WhyNot.Waiter($0) })
  }

  // MARK: Nothing

  func whyNothing() -> WhyNot {
    let plain = next { !$0.isRoutine && $0.due > now }
    let routine = pending(limit: 1, folding: true).first
    let quiet = WhyNot.Requirement(
      words: plain == nil
        ? "something but heartbeats and periodic looks is to come: nothing is, the cluster is "
          + "quiescent" : "something but heartbeats and periodic looks is to come",
      isMet: plain != nil)
    return WhyNot(
      question: "why does nothing happen?", requirements: [quiet],
      waiter: (plain ?? routine).map { WhyNot.Waiter($0) })
  }
}
