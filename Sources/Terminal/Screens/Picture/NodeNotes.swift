import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// What there is to say about a node besides its components and its pods. Each note is one row.
struct NodeNotes {
  let node: Observation.Node
  let rows: MachineRows
  let picture: PictureContext

  private var context: ScreenContext { picture.context }
  private var isCutOff: Bool { context.cluster.isCutOff(node.host) }

  /// Whether the current step changes the Node itself, or is that of a component without a box.
  func isLit(besides drawn: [Process.Role]) -> Bool {
    guard node.isPowered, !isCutOff else { return false }
    if context.isActedOn(.node, ObjectKey(name: node.name)) { return true }
    guard context.parts.isOverview, let role = context.step?.role else { return false }
    let hasBox = drawn.contains(role) || role == .cloudControllerManager
    return !hasBox && context.isActing(role, on: node.name)
  }

  /// What is really wrong with the machine, in a word or two.
  func badge(columns: Int) -> Box? {
    let alarm = picture.theme[.boxAlarm]
    let words = NodeMark(context.facts.facts(of: node)).badge
    if !words.isEmpty { return picture.badge(words, alarm, columns: columns) }
    if unseenFault != nil, !context.rules.isPuzzling {
      return picture.badge(["FAULT", "!"], alarm, columns: columns)
    }
    guard context.criticalMachines.contains(node.name) else { return nil }
    return picture.badge(["RISK"], picture.theme[.boxWaiting], columns: max(columns, "RISK".count))
  }

  /// The most important first. That is the Node's status, which so keeps its line at every step.
  ///
  /// - Parameter drawn: the components that have a place of their own on the card.
  func all(besides drawn: [Process.Role]) -> [Box] {
    [belief].compactMap(\.self) + components(besides: drawn) + besideBelief
  }

  var ofMachine: [Box] { [belief].compactMap(\.self) + besideBelief }

  private var besideBelief: [Box] {
    [taints, wait, deletedPods, rules, verdict, fault, labels, shortage].compactMap(\.self)
  }

  /// For a stage that asks for countdowns, and has a single line: a countdown implies the status.
  func forOneLine(besides drawn: [Process.Role]) -> [Box] {
    let wantsCountdown = !context.parts.isOverview && picture.has(.nodeStatus)
    return (wantsCountdown ? [wait].compactMap(\.self) : []) + all(besides: drawn)
  }

  /// Those that are worth more than the names of the node's pods.
  func urgent(besides drawn: [Process.Role]) -> [Box] {
    [belief].compactMap(\.self) + components(besides: drawn)
      + [wait, deletedPods, fault].compactMap(\.self)
  }

  // MARK: The machine

  func components(besides drawn: [Process.Role]) -> [Box] {
    guard node.isPowered, context.parts.isOverview else { return [] }
    // Its agents come up one after another.
    let host = context.cluster.hosts[node.host]
    let isNewlyOn = host.poweredAt > .zero && context.now - host.poweredAt < .seconds(40)
    if isNewlyOn, node.faults.isEmpty, !node.isWorker { return [] }
    let roles: [Process.Role] = [.kubelet, .containerRuntime, .kubeProxy, .cloudControllerManager]
    return roles.filter { !drawn.contains($0) }
      .compactMap { ComponentBox($0, on: node.host, rows.wiring, picture) }
      .filter(\.isNotable).map { $0.box(rows: 1) }
  }

  /// A machine that has been powered on is one box until its kubelet runs.
  var booting: Box? {
    guard node.isPowered, !context.isBooting,
      let kubelet = context.cluster.process(.kubelet, on: node.host),
      kubelet.state == .starting, kubelet.backoff == .zero,
      kubelet.startedAt <= context.cluster.hosts[node.host].poweredAt
    else { return nil }
    let label = picture.label(["machine boots", "booting", "boots"], picture.theme[.boxWaiting])
    return .column([.spacer, label, .spacer])
  }

  /// A fault that no component's box shows.
  private var unseenFault: Fault? {
    node.faults.first { fault in
      guard let role = fault.target.role else { return true }
      return context.parts.stage == nil
        && context.cluster.process(role, on: node.host)?.isRunning == true
    }
  }

  private var fault: Box? {
    guard node.isPowered, !isCutOff, !context.rules.isPuzzling, let fault = unseenFault else {
      return nil
    }
    let effect = fault.wording.label
    guard case .process(_, let name) = fault.target else { return picture.note([effect], .error) }
    return picture.note(["\(name): \(effect)", effect], .error)
  }

  /// What a bare machine has been given so far; nil once it is a node.
  var installation: Box? {
    guard context.cluster.isBare, node.age == nil, node.isPowered else { return nil }
    let (done, obstacles) = context.cluster.installation(on: node.host)
    return .sized { width, height in
      let list = done.isEmpty ? "operating system only" : done.joined(separator: ", ")
      let whole = TextWidth.wrapped(list, columns: width)
      let trouble = obstacles.joined(separator: ", ")
      let warnings = obstacles.count > 1 && trouble.count <= width ? [trouble] : obstacles
      let short = done.last.map { "+ " + $0 } ?? "OS only"
      let lines = whole.count + warnings.count <= height ? whole : [short]
      return .column(
        lines.map { picture.note([$0], done.isEmpty ? .dim : .text) }
          + warnings.map { picture.note([$0], .warn) })
    }
  }

  // MARK: What the cluster makes of it

  /// While the lead changes hands, the wait for a master's Node is not the story.
  private var isUpstaged: Bool {
    let isHandover = context.step.map { $0.isElection || $0.kind == .takesLease } ?? false
    return !node.isWorker && (isHandover || context.hop != nil)
  }

  var wait: Box? {
    guard !isUpstaged else { return nil }
    // In a rollout, a bar for each pod that stops would come and go all the time.
    let own = rows.picture.waits.filter {
      $0.host == node.name && $0.kind != .election && ($0.kind != .termination || isCrawling($0))
        && $0.kind.labels.allSatisfy(context.isUnderstood)
    }
    // A Lease matters more than the node's own status.
    let lease = own.first { if case .lease = $0.kind { true } else { false } }
    return (lease ?? own.first).map(picture.waitBar)
  }

  private func isCrawling(_ wait: Wait) -> Bool {
    wait.countdown.length - wait.countdown.remaining(at: context.now) >= .seconds(2)
  }

  var belief: Box? {
    guard let belief = node.belief(in: context) else { return nil }
    // Red words on a red card vanish on a projector.
    return picture.note(
      belief.forms, belief.role == .error && !node.isPowered ? .title : belief.role)
  }

  /// What the scheduler has found of the node.
  private var verdict: Box? {
    guard picture.has(.scheduler), !context.rules.isPuzzling, let choice = rows.choice?.choice,
      let verdict = choice.verdicts[node.name]
    else { return nil }
    switch verdict {
    case .ruledOut(let forms):
      // Masters take no pods as a rule, which is worth saying only when nothing else does either.
      let isUsual = !node.isWorker && choice.chosen != nil && context.parts.isOverview
      guard !isUsual, node.isPowered, forms != node.belief(in: context)?.forms else { return nil }
      let isUnderText = context.rules.isUnderNarration && context.parts.isOverview
      let isBrief = !node.isWorker || choice.chosen != nil || isUnderText
      return picture.note(
        isBrief ? Array(forms.suffix(forms.count > 2 ? 2 : 1)) : forms,
        choice.chosen == nil ? .warn : .dim)
    case .fits(let score):
      let isChosen = choice.chosen == node.name && rows.choice?.step != nil
      let word = isChosen ? "chosen" : "fits"
      let scored = score.map { ["score \($0): \(word)"] } ?? []
      return .text(
        (picture.has(.scores) ? scored : []) + [word],
        picture.colour(.text).adding(isChosen ? .bold : []), .center)
    }
  }

  /// In a rollout, a note for each pod that is about to get its signal would come and go all the time.
  private var deletedPods: Box? {
    let isUnwell = !node.faults.isEmpty || !node.isReady
    let count = rows.picture.tiles(on: node.name).count {
      $0?.mark == .deleted && (isUnwell || $0?.facts.stored == .absent)
    }
    guard count > 0 else { return nil }
    let whole = count == 1 ? "a deleted pod still runs" : "\(count) deleted pods still run"
    return picture.note([whole, "deleted, but runs", "deleted"], .warn)
  }

  /// The node's values of the labels that pods ask for, or on a stage all that the user has set.
  private var labels: Box? {
    let hasAll = picture.has(.labels)
    let wanted = (rows.picture.wantedLabels + (rows.subject?.changedNodeLabels ?? []))
      .unique
    guard hasAll || !wanted.isEmpty && context.parts.stage == nil,
      let own = context.cluster.object(.node, ObjectKey(name: node.name))?.metadata.labels
    else { return nil }
    // A label with a prefix is one of the cluster's own.
    let keys = hasAll ? own.entries.map(\.key).filter { !$0.contains("/") } : wanted
    let found = keys.filter { $0 != "kubernetes.io/hostname" }.compactMap { key in
      own[key].map { (key: key, value: $0) }
    }
    guard !found.isEmpty else { return nil }
    let forms = [
      found.map { "\($0.key)=\($0.value)" },
      found.map { "\($0.key.split(separator: "/").last ?? "")=\($0.value)" }, found.map(\.value),
    ]
    return picture.note(forms.map { $0.joined(separator: " ") }, .info)
  }

  private var taints: Box? {
    guard picture.has(.taints), let taint = node.evictingTaints.first else { return nil }
    let forms = ["taint \(taint.shortKey):NoExecute", "taint " + taint.shortKey, "tainted"]
    return picture.note(forms, .warn)
  }

  private var rules: Box? { RulesNote(node: node, picture: picture).box }

  /// The CPU, once little of it is left, or on a stage that asks for it.
  private var shortage: Box? {
    let shortPercent: Int64 = 85
    let isShort = node.cpuRequested * 100 >= node.cpuAllocatable * shortPercent
    let isSubject = node.isWorker && rows.subject?.changesRequestedCPU == true
    let isWanted =
      context.parts.stage.map { $0.has(.cpu) && node.isWorker } ?? (isShort || isSubject)
    guard isWanted, node.cpuAllocatable > 0 else { return nil }
    let share = "\(coresText(node.cpuRequested)) of \(coresText(node.cpuAllocatable))"
    let forms = [share + " CPUs requested", share + " CPUs", isShort ? "CPU is short" : share]
    return picture.note(forms, isShort ? .warn : .info)
  }
}

extension Observation.Node {
  var evictingTaints: [Taint] { taints.filter { $0.effect == "NoExecute" } }

  /// What the cluster believes about the node, from the longest form to the shortest. Nil if it is
  /// Ready and that is true.
  func belief(in context: ScreenContext) -> (forms: [String], role: Role)? {
    guard context.parts.has(.nodeStatus) || context.parts.has(.nodeReadiness) else { return nil }
    let facts = context.facts.facts(of: self)
    if facts.stored == .notReady, isJoining { return (["NotReady"], .pending) }
    let mark = NodeMark(facts)
    if !mark.words.isEmpty { return (mark.words, mark.role) }
    guard !context.rules.isPuzzling else { return nil }
    if isCordoned { return (["cordoned"], .warn) }
    if let taint = ownTaint {
      return (["taint " + taint.text, "taint " + taint.key, "tainted"], .warn)
    }
    return taints.first { $0.key.hasSuffix("-pressure") }.map {
      (["taint " + $0.shortKey, "tainted"], .warn)
    }
  }
}
