import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Manifests
import Screens
import TerminalCore

/// The details of a row: fields, processes, events and YAML.
struct DetailLines: ContextReader {
  let context: LayerContext
  /// The revision that the user has marked, for others to be compared with.
  var diffBase: DiffBase?

  func title(of row: RowID) -> String {
    switch row {
    case .node(let name): name
    case .pod(let uid): observation.pods[uid]?.key.text ?? "deleted pod"
    case .member(let name): "etcd on \(name)"
    case .control(let role, let host): "\(role.name) on \(host)"
    case .action(let id):
      timeline.world.trace[id].map { $0.record.note.message }
        ?? "expired record"
    case .group(let name), .host(let name), .key(let name): name
    case .pending: context.settings(of: NextScreen.self).rows?.item(row)?.words ?? "past event"
    case .object(let kind, let key): "\(kind.singular) \(key.text)"
    case .controller(_, let name): name
    case .loop(let role): role.name
    }
  }

  /// What a component or machine does. Outside the map, a node's details do without.
  func purpose(of row: RowID) -> String? {
    if case .node = row, context.screen != .topology {
      nil
    } else {
      ClusterView(timeline).purpose(of: row)
    }
  }

  func lines(of row: RowID) -> [SheetLine] {
    let opening = [purpose(of: row), mirrorSource(of: row)?.text].compactMap(\.self)
    return opening.flatMap { [SheetLine($0), SheetLine("")] } + stateLines(of: row)
  }

  private func mirrorSource(of row: RowID) -> StaticPodSource? {
    let world = timeline.world
    let pod = context.reference(of: row).flatMap { world.object($0.kind, $0.key)?.pod }
    return pod.flatMap { StaticPodSource(mirror: $0, in: world) }
  }

  private func sourceLines(of id: ProcessID) -> [SheetLine] {
    let source = StaticPodSource(timeline.world.processes[id], in: timeline.world)
    return source.map { [SheetLine(""), SheetLine($0.text)] } ?? []
  }

  private func stateLines(of row: RowID) -> [SheetLine] {
    switch row {
    case .node(let name): nodeLines(name)
    case .pod(let uid):
      podLines(uid)
        + (observation.pods[uid].map { objectLines(.pod, $0.key) } ?? [])
    case .member(let name): memberLines(name)
    case .control(let role, let host): processLines(role, host)
    case .action(let id): WhyAnswers(context: context).whyAnswer(from: id).body
    case .object(let kind, let key): objectLines(kind, key)
    case .key(let key): keyLines(key)
    case .host(let name): externalHostLines(name)
    case .controller(let process, let name): controllerLines(process, name)
    case .loop(let role):
      timeline.world.leaders(of: role.name).first.map { processLines(role, $0) } ?? []
    case .group, .pending: []
    }
  }

  // MARK: Nodes

  private func nodeLines(_ name: String) -> [SheetLine] {
    guard let node = observation.nodes.named(name) else {
      return [SheetLine("no such node", .dim)]
    }
    let key = ObjectKey(name: name)
    var lines = nodeFields(node) + processSection(on: node.host)
    if let object = timeline.world.object(.node, key)?.node {
      lines += Self.conditionsAndTaints(object)
    }
    return lines + podsSection(on: name) + objectLines(.node, key)
  }

  private func nodeFields(_ node: Observation.Node) -> [SheetLine] {
    var lines: [SheetLine] = [
      .field("Machine", node.isPowered ? "powered on" : "no power", node.isPowered ? .ok : .error),
      .field("API says", node.status, node.isReady ? .ok : .error),
    ]
    if let age = node.heartbeatAge {
      lines.append(.field("Heartbeat", "\(age.humanDuration) ago (lease, renewed every 10 s)"))
    }
    lines += [
      .field("Roles", node.roles), .field("Address", node.ip), .field("Zone", node.zone),
      .field("Pods", "\(node.pods) of yours"),
      .field(
        "CPU", "\(coresText(node.cpuRequested)) of \(coresText(node.cpuAllocatable)) requested"),
      .field(
        "Memory",
        "\(bytesText(node.memoryRequested)) of \(bytesText(node.memoryAllocatable)) requested"
      ),
    ]
    for fault in node.faults { lines.append(.field("Fault", fault.text, .error)) }
    let refusals = Triage(timeline.world).manifestTroubles(on: timeline.world.hosts[node.host])
    return lines + refusals.map { .field("Static pod", $0.clause, .error) }
  }

  private static func conditionsAndTaints(_ node: Node) -> [SheetLine] {
    var lines: [SheetLine] = [SheetLine(""), .heading("Conditions")]
    for condition in node.status.conditions {
      lines.append(
        SheetLine([
          TextRun("  " + padded(condition.type + " ", 20), .dim),
          TextRun(condition.status, condition.nodeRole),
          TextRun("  \(condition.reason)  "), TextRun(condition.message, .dim),
        ]))
    }
    lines += [SheetLine(""), .heading("Taints")]
    if node.spec.taints.isEmpty { lines.append(SheetLine("  none", .dim)) }
    for taint in node.spec.taints { lines.append(SheetLine("  \(taint.text)", .warn)) }
    return lines
  }

  private func podsSection(on name: String) -> [SheetLine] {
    let pods = observation.pods.pods(on: name, limit: 200)
    var lines: [SheetLine] = [SheetLine(""), .heading("Pods on it")]
    if pods.isEmpty { lines.append(SheetLine("  none", .dim)) }
    for pod in pods {
      lines.append(
        SheetLine(
          [TextRun("  \(pod.key.text)  "), TextRun(pod.summary.status.text, pod.role)],
          opens: .row(.pod(pod.uid))))
    }
    return lines
  }

  /// Lists a machine's processes. Set `isNamed` to put the machine's name in the heading.
  func processSection(on host: Int, isNamed: Bool = false) -> [SheetLine] {
    let machine = timeline.world.hosts[host]
    let place = isNamed ? " on \(machine.name)" : ""
    let heading = SheetLine.heading("Processes\(place) (j/k select, f stops or starts one)")
    let table = machine.processes.map { id in
      let process = timeline.world.processes[id]
      let name = process.role.name
      let target = Fault.Target.process(host: machine.name, name: name)
      let isLeader = process.isRunning && timeline.world.believesToLead(process)
      var runs = [
        TextRun("  " + padded(name + " ", 26)),
        TextRun(
          ProcessStatus(of: process, in: timeline.world).word,
          process.state == .running ? .ok : .error),
      ]
      if isLeader { runs.append(TextRun("  leader", .leader)) }
      if process.restarts > 0 {
        runs.append(TextRun("  " + counted(process.restarts, "restart"), .dim))
      }
      if process.isHeldDown { runs.append(TextRun("  stopped by you", .warn)) }
      return SheetLine(runs, target: target)
    }
    return [SheetLine(""), heading] + table
  }

  // MARK: Pods

  func podLines(_ uid: UID) -> [SheetLine] {
    guard let pod = observation.pods[uid] else {
      return [SheetLine("This pod is gone.", .dim)]
    }
    let object = timeline.world.object(.pod, pod.key)?.pod
    var lines: [SheetLine] = [
      .field("Status", pod.summary.status.text, pod.role),
      .field(
        "Ready", "\(pod.summary.readyContainers) of \(pod.summary.totalContainers) containers"),
      .field("Restarts", "\(pod.summary.restarts)"),
      .field("Node", pod.node.isEmpty ? "none yet" : pod.node),
      .field("IP", pod.ip.isEmpty ? "none yet" : pod.ip), .field("Age", pod.age.humanDuration),
    ]
    if !pod.isReady, !pod.isTerminating,
      let waiter = WhyNot(.running(pod.key), in: timeline.world).waiter
    {
      let due = waiter.earliest.map { ", in \(max(.zero, $0 - timeline.now).brief)" } ?? ""
      lines.append(.field("Waits for", waiter.evidence + due, .warn))
    }
    if let owner = object?.metadata.controller {
      lines.append(.field("Owner", "\(owner.kind) \(owner.name)"))
    }
    if let object {
      lines += containerLines(of: object) + Self.conditionLines(object.status.conditions)
    }
    return lines
  }

  /// The newest events about an object, in the order they happened.
  func eventLines(of row: RowID) -> [SheetLine] {
    switch row {
    case .node(let name): eventLines(.node, ObjectKey(name: name))
    case .pod(let uid):
      observation.pods[uid].map { eventLines(.pod, $0.key) } ?? []
    case .object(let kind, let key): eventLines(kind, key)
    default: []
    }
  }

  // MARK: Processes

  private func memberLines(_ name: String) -> [SheetLine] {
    guard let member = observation.members.named(name) else {
      return [SheetLine("no such member", .dim)]
    }
    let fields: [SheetLine] = [
      .field("State", member.status.word, member.state == .running ? .ok : .error),
      .field("Role", member.state == .running ? EtcdPane.word(member) : "-"),
      .field("Term", "\(member.term)"),
      .field("Leader", member.leader.isEmpty ? "none known" : member.leader),
      .field(
        "Log", "up to \(member.lastIndex), committed \(member.commit), applied \(member.applied)"),
      .field("Revision", "\(member.revision)"), .field("Data", bytesText(Int64(member.dbSize))),
      .field("Quorum", observation.quorumText, observation.hasQuorum ? .text : .error),
    ]
    let host = timeline.world.host(named: name)
    let processes = host.map { processSection(on: $0.id, isNamed: true) } ?? []
    return fields + processes + sourceLines(of: member.process) + recordLines(of: .etcd, on: name)
  }

  private func processLines(_ role: Process.Role, _ host: String) -> [SheetLine] {
    guard let machine = timeline.world.host(named: host),
      let process = timeline.world.process(role, on: machine.id)
    else { return [SheetLine("no such process", .dim)] }
    var lines: [SheetLine] = [
      .field(
        "State", ProcessStatus(of: process, in: timeline.world).word,
        process.state == .running ? .ok : .error),
      .field("Up since", process.state == .running ? clockText(process.startedAt) : "-"),
      .field("Restarts", "\(process.restarts)"),
    ]
    if let lease = observation.leases.first(where: { $0.lease == role.name }) {
      lines += [
        .field("Lease", "held by \(lease.holderHost), renewed \(lease.renewAge.humanDuration) ago"),
        .field("Transitions", "\(lease.transitions)"),
      ]
    }
    return lines + processSection(on: machine.id, isNamed: true) + sourceLines(of: process.id)
      + recordLines(of: role, on: host)
  }

  /// The latest trace records of a process.
  private func recordLines(of role: Process.Role, on host: String) -> [SheetLine] {
    let who = "\(role.name)@\(host)"
    return newestRecords("Recent activity", 12) { $0.who == who }
  }

  /// The newest matching records under a heading, or no lines if none match.
  func newestRecords(
    _ heading: String, _ count: Int, where isMeant: (Observation.Action) -> Bool
  ) -> [SheetLine] {
    let records = snapshot.actions.map(\.action).filter(isMeant).suffix(count)
    guard !records.isEmpty else { return [] }
    return [SheetLine(""), .heading(heading)] + records.reversed().map { Self.line(of: $0) }
  }

  static func line(of action: Observation.Action) -> SheetLine {
    let text = ActionText(action)
    return SheetLine([
      TextRun("  \(preciseClockText(action.at))  ", .dim), TextRun(text.text, action.note.role),
      TextRun(text.tail.isEmpty ? "" : "  \(text.tail)", .dim),
    ])
  }

  // MARK: Events and YAML

  private func eventLines(_ kind: ResourceKind, _ key: ObjectKey) -> [SheetLine] {
    var lines: [SheetLine] = [SheetLine(""), .heading("Events")]
    // Most Event timestamps have whole seconds, so break ties by resource version.
    func place(_ event: Event) -> (Timestamp, Int64) {
      ((event.lastSeen ?? .powerOn).truncatedToSeconds, event.resourceVersion)
    }
    let events = snapshot.events.about(kind, key, in: timeline.world)
      .sorted { place($0) < place($1) }
    if events.isEmpty { lines.append(SheetLine("  none", .dim)) }
    let now = timeline.world.wallClock
    for event in events.suffix(12) {
      // All ages turn with the clock's second, which is as long as a frame is kept.
      let age = event.lastSeen.map { (now - $0.truncatedToSeconds).humanDuration } ?? "?"
      lines.append(
        SheetLine([
          TextRun("  \(age) ago  ", .dim),
          TextRun(event.reason, event.type == "Warning" ? .warn : .text),
          TextRun("  \(event.message)", .dim),
        ]))
    }
    return lines
  }

  private func objectLines(_ kind: ResourceKind, _ key: ObjectKey) -> [SheetLine] {
    let reference = ObjectReference(kind, key)
    let lines = ownerLines(reference) + eventLines(kind, key) + revisionLines(reference)
    guard let object = timeline.world.object(kind, key) else { return lines }
    return factLines(of: object) + lines + [SheetLine(""), .heading("YAML")]
      + SheetLine.block(object.json().yaml)
  }
}
