import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import Troubleshooting

/// What Why can tell at once: what is blocked, the chain of causes, and a replay without the root cause.
struct WhyAnswers: ContextReader {
  let context: LayerContext

  /// The "why" questions for a row, most informative first.
  func whySubjects(of row: RowID) -> [WhySubject] {
    switch row {
    case .node(let name): whySubjects(ofNode: ObjectKey(name: name))
    case .pod(let uid): observation.pods[uid].map { whySubjects(of: $0) } ?? []
    case .member(let name):
      member(name).map { [.process($0)] + (leads(name) ? [.leader("etcd")] : []) } ?? []
    case .control(let role, let host):
      process(of: row).map { [.process($0.id)] + (leads(role, host) ? [.leader(role.name)] : []) }
        ?? []
    case .action(let id): [.record(id)]
    case .object(let kind, let key): [.object(ObjectReference(kind, key))]
    case .host(let name):
      timeline.world.host(named: name)?.role == .loadBalancer
        ? skipped.map { .backend($0) } : []
    default: []
    }
  }

  func questions(about row: RowID) -> [WhyQuestion] {
    let subjects: [WhySubject] = whySubjects(of: row).filter { subject in
      // Most terminating pods have no duplicate to explain.
      if case .copies = subject { !timeline.why(subject).steps.isEmpty } else { true }
    }
    return whyNotGoals(of: row).map { .whyNot($0) } + subjects.map { .why($0) }
  }

  func questions(about object: ObjectReference) -> [WhyQuestion] {
    let row: RowID
    switch object.kind {
    case .pod:
      guard let uid = observation.pods[object.key]?.uid else {
        return [.whyNot(.running(object.key)), .why(.object(object))]
      }
      row = .pod(uid)
    case .node where timeline.world.host(named: object.key.name) != nil, .node where exists(object):
      row = .node(object.key.name)
    default: row = .object(object.kind, object.key)
    }
    return questions(about: row)
  }

  private func exists(_ object: ObjectReference) -> Bool {
    timeline.world.object(object.kind, object.key) != nil
  }

  /// The row that `w` explains. For a heading over grouped pods, this is their node, namespace or
  /// owner, or nil if they have none.
  func subject(of row: RowID) -> RowID? {
    guard case .group(let name) = row else { return row }
    switch context.listSettings?.group {
    case .node: return observation.nodes.named(name).map { RowID.node($0.name) }
    case .namespace: return .object(.namespace, ObjectKey(name: name))
    case .owner:
      let words = name.split(separator: " ").map(String.init)
      guard words.count == 2,
        let kind = timeline.world.registry.kind(commandLineName: words[0].lowercased()),
        let pod = observation.pods.first(where: { $0.owner == name })
      else { return nil }
      if kind == .node { return .node(words[1]) }
      return .object(kind, ObjectKey(namespace: pod.key.namespace, name: words[1]))
    case .zone, nil: return nil
    }
  }

  private func whySubjects(ofNode key: ObjectKey) -> [WhySubject] {
    let node: Node? = timeline.world.object(.node, key)?.node
    let pressures: [String] = ["MemoryPressure", "DiskPressure"].filter {
      node?.status.conditions.isTrue($0) == true
    }
    return (pressures.isEmpty ? ["Ready"] : pressures).map {
      .field(ObjectReference(.node, key), "status.conditions[\($0)].status")
    }
  }

  private func whySubjects(of pod: Observation.Pod) -> [WhySubject] {
    let reference = ObjectReference(.pod, pod.key)
    if pod.isTerminating {
      return [.field(reference, "metadata.deletionTimestamp"), .copies(reference)]
    }
    // A pod has no Ready condition until a kubelet picks it up.
    let conditions = timeline.world.object(.pod, pod.key)?.pod?.status.conditions ?? []
    return conditions["Ready"] == nil
      ? [] : [.field(reference, "status.conditions[Ready].status")]
  }

  /// The host names of the API servers that the load balancer skips.
  var skipped: [String] {
    let world = timeline.world
    return world.loadBalancer.backends.filter { !$0.isUp }.map {
      world.hosts[world.processes[$0.server].host].name
    }
  }

  /// Whether a node appears to be draining: it is cordoned and still has pods.
  private func isDraining(_ name: String) -> Bool {
    observation.nodes.named(name)?.isCordoned ?? false && observation.pods.count(on: name) > 0
  }

  /// Whether a node is still marked Ready although its kubelet, or a process that the kubelet
  /// needs, is not responding.
  private func isDownButMarkedReady(_ name: String) -> Bool {
    observation.nodes.named(name)?.isReady == true
      && EvictionDiagnosis(timeline.world).silentProcess(ofNode: name) != nil
  }

  /// Whether a master's API server is running but not ready.
  private func isUnready(_ host: String) -> Bool {
    observation.control.contains {
      $0.role == .apiServer && $0.host == host && $0.state == .running && !$0.isReady
    }
  }

  private func member(_ name: String) -> ProcessID? {
    observation.members.named(name)?.process
  }

  private func leads(_ name: String) -> Bool {
    observation.members.contains { $0.name == name && $0.role == .leader && $0.state == .running }
  }

  private func leads(_ role: Process.Role, _ host: String) -> Bool {
    observation.control.contains { $0.role == role && $0.host == host && $0.isLeader }
  }

  /// The "why not" questions that apply to a row's current state.
  func whyNotGoals(of row: RowID?) -> [WhyNotGoal] {
    guard let row else { return [.anything] }
    switch row {
    case .pod(let uid):
      guard let pod = observation.pods[uid] else { return [] }
      if pod.isTerminating { return [.gone(ObjectReference(.pod, pod.key))] }
      let node = observation.nodes.named(pod.node)
      if let goal = componentGoal(of: pod.key, isNodeReady: node?.isReady == true) { return [goal] }
      if let node, !node.isReady { return [.evicted(pod.key)] }
      // A pod stays marked ready until its node is marked NotReady.
      return (isDownButMarkedReady(pod.node) ? [.markedNotReady(pod.node)] : [])
        + (pod.isReady ? [] : [.running(pod.key)])
    case .node(let name):
      if !observation.hasQuorum {
        // Without a quorum no node can heartbeat, so ask about the stale Ready status only if the
        // node is really down.
        let isDown =
          EvictionDiagnosis(timeline.world).silentProcess(ofNode: name)?.isRunning == false
        return isDown && isDownButMarkedReady(name) ? [.markedNotReady(name)] : [.committed]
      }
      return (isDownButMarkedReady(name) ? [.markedNotReady(name)] : [])
        + (isDraining(name) ? [.drained(name)] : [])
    case .member(let name):
      guard observation.hasQuorum else { return [.committed] }
      // If a member has no leader, the API server on its host is unready for that reason.
      let isLost = observation.members.named(name).map { $0.state == .running && $0.leader.isEmpty }
      return isLost ?? false && isUnready(name) ? [.serving(name)] : []
    case .control(let role, _):
      if role == .apiServer, case .control(_, let host) = row {
        return (isUnready(host) ? [.serving(host)] : [])
          + (skipped.contains(host) ? [.balanced(host)] : [])
      }
      let isLed = observation.control.contains { $0.role == role && $0.isLeader }
      return isLed || !role.electsLeader ? [] : [.leader(role.name)]
    case .controller(_, let name): return [.acting(name)]
    case .host(let name) where timeline.world.host(named: name)?.role == .loadBalancer:
      return skipped.map { .balanced($0) }
    case .object(let kind, let key)
    where timeline.world.object(kind, key)?.metadata.deletionTimestamp != nil:
      return [.gone(ObjectReference(kind, key))]
    case .object(.deployment, let key):
      return WhyNot(.rolledOut(key), in: timeline.world).unmet == nil ? [] : [.rolledOut(key)]
    case .object(.service, let key):
      return serviceGoals(of: key)
    case .object(let kind, let key) where [.ingress, .httpRoute, .gateway].contains(kind):
      return [.served(TrafficProbe(ObjectReference(kind, key)))]
    case .object(.horizontalPodAutoscaler, let key): return [.autoscaled(key)]
    case .object(let kind, let key) where timeline.world.object(kind, key) == nil:
      let object = ObjectReference(kind, key)
      if timeline.world.restores.last?.loss(of: object) != nil { return [.restored(object)] }
      // A deletion says more than that the object is missing, unless it should have come back.
      let isExpected = AbsenceDiagnosis(timeline.world).maker(of: object) != nil
      return isExpected || timeline.why(.object(object)).steps.isEmpty ? [.reconciled(object)] : []
    case .object(let kind, let key): return unmet([.reconciled(ObjectReference(kind, key))])
    default: return []
    }
  }

  /// A component's pod is never evicted, and its status may be stale, so the process comes first.
  private func componentGoal(of pod: ObjectKey, isNodeReady: Bool) -> WhyNotGoal? {
    let world = timeline.world
    guard let process = world.object(.pod, pod)?.pod.flatMap(world.process(runBy:)) else {
      return nil
    }
    guard process.isRunning else { return .running(pod) }
    guard process.role == .apiServer || !isNodeReady else { return nil }
    // A master's kubelet reports through the API server on its own machine.
    let host = world.hosts[process.host]
    if host.role == .master, !world.isAPIServerReady(on: host.name) { return .serving(host.name) }
    return isNodeReady ? nil : .running(pod)
  }

  /// The active faults that affect a row.
  private func activeFaults(on row: RowID) -> [FaultImpact] {
    let world = timeline.world
    switch row {
    case .node(let name), .host(let name):
      return world.host(named: name).map { ActiveFaults(world).faultImpacts(toHost: $0.id) } ?? []
    case .member, .control:
      return process(of: row).map { ActiveFaults(world).faultImpacts(to: $0.id) } ?? []
    case .object(.service, let key):
      return deadEndpoints(of: key).prefix(2).flatMap {
        ActiveFaults(world).faultImpacts(toHost: $0.host)
      }
    case .pod(let uid):
      return observation.pods[uid].map { ActiveFaults(world).faultImpacts(toPod: $0.key) } ?? []
    default: return []
    }
  }

  /// The active faults on a row that `answer` does not already lead to.
  private func activeFaults(on row: RowID, besides answer: [SheetLine]) -> [FaultImpact] {
    let told = answer.compactMap { line -> TraceID? in
      if case .step(_, let record)? = line.opens { record } else { nil }
    }
    return activeFaults(on: row).filter { fault in
      !told.contains { $0 == fault.recordedInput?.record }
    }
  }

  private func faultLines(_ faults: [FaultImpact]) -> [SheetLine] {
    guard !faults.isEmpty else { return [] }
    var lines: [SheetLine] = [.heading("active faults")]
    for one in faults {
      lines.append(
        SheetLine([
          TextRun("  \(padded(one.recordedInput?.at.clock ?? "", 10)) ", .dim),
          TextRun("you: ", .changed),
          TextRun("FAULT " + one.fault.text, .changed),
        ]))
      if !one.effect.isEmpty {
        lines.append(SheetLine("  \(padded("", 10)) " + one.effect, .warn))
      }
    }
    return lines + [SheetLine("")]
  }

  /// The full "why" answer for a row.
  func whyAnswer(about row: RowID) -> WhyAnswer? {
    if case .pending = row { return origin(of: row) }
    let questions: [WhyQuestion] = self.questions(about: row)
    var lines: [SheetLine] = questions.flatMap(answerLines) + restartLines(of: row)
    let faults: [FaultImpact] = activeFaults(on: row, besides: lines)
    lines = faultLines(faults) + lines
    guard !lines.isEmpty else {
      return snapshot.newestRecord(about: row, in: timeline.world).map(whyAnswer(from:))
    }
    var answer = answer(questions, faults: faults)
    answer.body = lines.dropLast()
    if case .host(let name) = row {
      answer.symptoms = { Checklist($0).symptoms(aboutMachine: name) }
    }
    return answer
  }

  /// A question, its answer and an empty line. Returns no lines if nothing is known.
  func answerLines(_ question: WhyQuestion) -> [SheetLine] {
    switch question {
    case .whyNot(let goal): obstacleLines(goal)
    case .why(let subject): chainLines(subject)
    }
  }

  /// Explains what blocks a goal.
  private func obstacleLines(_ goal: WhyNotGoal) -> [SheetLine] {
    let answer = WhyNot(goal, in: timeline.world)
    var lines: [SheetLine] = [.heading(answer.question)]
    for line in answer.answer() {
      let isMissing = line.part == .missing || line.part == .heldUp
      lines.append(SheetLine("  " + line.text, isMissing ? .warn : .text))
    }
    if let due = answer.waiter?.earliest, due > timeline.now {
      lines.append(SheetLine("  that is in \((due - timeline.now).brief)", .dim))
    }
    return lines + [SheetLine("")]
  }

  /// The chain of causes, with a link on each step.
  private func chainLines(_ subject: WhySubject) -> [SheetLine] {
    let answer = timeline.why(subject)
    guard !answer.steps.isEmpty || answer.gap != nil else { return [] }
    var lines: [SheetLine] = [.heading(answer.question)]
    for step in answer.lines(6) {
      lines.append(
        SheetLine(
          [
            TextRun("  \(padded(step.clock, 10)) ", .dim),
            TextRun(step.who + ": ", step.isRoot ? .changed : .info),
            TextRun(step.words, step.isRoot ? .changed : .text),
          ], opens: .step(subject, step.record)))
    }
    if let gap = answer.gap { lines.append(SheetLine("  " + gap, .dim)) }
    if let root = answer.steps.last(where: { $0.recordedInput != nil }) {
      lines.append(
        SheetLine(
          [
            TextRun("  Did that cause it? ", .dim),
            TextRun("\(replayKeyName) replays without it", .hintKey),
          ], opens: .butFor(subject, root.record)))
    }
    return lines + [SheetLine("")]
  }

  /// Opens a sheet with one step of a chain and its evidence.
  func step(_ subject: WhySubject, _ record: TraceID) -> LayerAction {
    // Take the last match: a step that explains an input has the same record and precedes the
    // input's own step.
    guard let step = timeline.why(subject).steps.last(where: { $0.record == record }) else {
      return .say("that step is no longer known")
    }
    var lines = [
      SheetLine([TextRun("\(step.who): ", .info), TextRun(step.words)]),
      SheetLine("at \(step.clock)", .dim),
    ]
    if let basis = step.basis {
      lines += [SheetLine(""), .heading("Based on")]
      lines += basis.lines.map { SheetLine("  " + $0) }
    }
    let also = step.also.compactMap { timeline.world.trace[$0] }.map { timeline.world.action($0) }
    if !also.isEmpty {
      lines += [SheetLine(""), .heading("Contributing causes")]
      lines += also.map { DetailLines.line(of: $0) }
    }
    lines += [SheetLine(""), .heading("Full chain")]
    lines += causeLines(from: record)
    return .open(WhySheet("A step", lines))
  }

  /// The name of the replay key. If it is unbound, Enter on the replay line does the same.
  private var replayKeyName: String {
    context.keys.keys(for: .runWithout).first?.name ?? "Enter"
  }

  /// The label for a field's value, such as `deletionTimestamp ` or `Ready `.
  private static func valueName(of subject: WhySubject) -> String {
    guard case .field(_, let path) = subject else { return "" }
    let inner = path.split(separator: "[").dropFirst().first?.split(separator: "]").first
    return (inner ?? path.split(separator: ".").last ?? "") + " "
  }

  /// Replays the simulation without an input, and shows the result in a sheet.
  func replay(_ subject: WhySubject, without record: TraceID) -> LayerAction {
    guard let answer = timeline.butFor(record, of: subject) else {
      return .say("this answer cannot be checked by a replay")
    }
    var lines = [SheetLine(answer.text)]
    var last = answer
    let others = timeline.why(subject).steps.last { $0.record == record }?.also ?? []
    let together = [record] + others.filter { timeline.world.recordedInput(of: $0) != nil }
    if answer.verdict == .no, together.count > 1,
      let set = timeline.butFor(together, of: subject)
    {
      lines.append(SheetLine("There were other causes. With all \(together.count) left out:"))
      lines.append(SheetLine(set.text))
      for input in set.recordedInputs {
        lines.append(SheetLine("  " + input.text(in: timeline.world), .dim))
      }
      last = set
    }
    let input = timeline.world.recordedInput(of: record)?.text(in: timeline.world) ?? "your action"
    let name = Self.valueName(of: subject)
    if let actual = last.actual { lines.append(.field("Actual", name + actual)) }
    if let without = last.without { lines.append(.field("Without", name + without, .changed)) }
    lines.append(SheetLine("  checked at \(clockText(last.at)), by replay", .dim))
    return .open(WhySheet("Did that cause it? \(input)", lines))
  }
}
