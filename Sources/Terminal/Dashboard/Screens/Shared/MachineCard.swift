import Basics
import Explain
import Inspection
import KubeAPI
import TerminalCore

extension Canvas {
  /// What is really wrong with a machine, in a word.
  func badge(of node: Observation.Node) -> String? {
    if !node.isPowered { return "OFF" }
    if context.cluster.network.isIsolated(node.host) { return "CUT" }
    // These have their own marks, and a badge beside etcd's would seem to be about etcd.
    let marked: [Process.Role?] = [.scheduler, .controllerManager]
    return faults(of: node).contains { !marked.contains($0.target.role) }
      ? "FAULT" : context.criticalMachines.contains(node.name) ? "RISK" : nil
  }

  /// A fault of a component that has its own mark on the card, or that is not drawn, is left out.
  private func faults(of node: Observation.Node) -> [Fault] {
    context.parts.isOverview ? node.faults : node.faults.filter { $0.target.role == nil }
  }

  /// Draws a node's frame and badge.
  mutating func machineCard(_ node: Observation.Node, in rect: Rect) -> Rect {
    let isCut = context.cluster.network.isIsolated(node.host)
    let isCritical = context.criticalMachines.contains(node.name)
    let badge = badge(of: node)
    defer {
      // The badge alone would not say what is wrong.
      if badge == "FAULT", node.isWorker, let fault = faults(of: node).first {
        let edge = rect.row(rect.height - 1).inset(horizontal: 1)
        line(fault.cardForms.fitting(edge.width), .error, in: edge)
      }
    }
    var border: Role = isCritical ? .warn : .border
    if context.parts.has(.nodeStatus), node.health != .ok { border = node.health }
    if !node.isPowered || isCut { border = .error }
    spot(.node(node.name), of: .nodes, in: rect)
    return card(
      node.name, in: rect,
      border: border,
      badge: badge,
      isSelected: isSelected(.node(node.name)),
      isLit: context.isActing(.kubelet, on: node.name)
        || badge == nil && context.isActedOn(.node, ObjectKey(name: node.name)))
  }
}

extension Canvas {
  /// Draws what the scheduler has found of a node. Returns the columns that it takes.
  @discardableResult
  mutating func verdict(on node: Observation.Node, of choice: SchedulingChoice?, in edge: Rect)
    -> Int
  {
    guard context.parts.has(.scheduler), let choice, let verdict = choice.verdicts[node.name] else {
      return 0
    }
    let span: Span
    switch verdict {
    case .ruledOut(let forms):
      span = Span(
        forms.fitting(edge.width > 14 ? edge.width - 2 : edge.width),
        colour(choice.chosen == nil ? .warn : .text))
    case .fits(let score):
      let isChosen = choice.chosen == node.name
      span = Span(
        score.map { "\(isChosen ? "best" : "score") \($0)" } ?? "fits",
        isChosen ? litStyle : colour(.ok))
    }
    line([span], in: edge)
    return min(span.width, edge.width)
  }
}

extension Fault {
  /// What is wrong with a machine, from the longest form to the shortest.
  fileprivate var cardForms: [String] {
    let effect = words.dropFirst().first ?? "down"
    guard case .process(_, let name) = target else { return [effect] }
    return effect == "stop" || effect == "down"
      ? ["\(name) is stopped", "no \(name)"] : ["\(name): \(effect)", name]
  }
}

extension Observation.Node {
  /// What the cluster believes about the node, from the longest form to the shortest. Nil if it is
  /// Ready and that is true.
  func belief(in context: ScreenContext) -> (forms: [String], role: Role)? {
    guard context.parts.has(.nodeStatus) else { return nil }
    if ready.isEmpty { return (["not registered", "no Node"], isPowered ? .pending : .dim) }
    if ready != "True", context.cluster.runsPodsUnseen(host) {
      return (["NotReady, but its pods run", "NotReady, pods run", "NotReady"], .error)
    }
    if ready != "True" { return (["NotReady"], isJoining ? .pending : .error) }
    // While nothing can be written, every heartbeat is late.
    let isSilent = heartbeatAge ?? .zero > .seconds(15) && context.snapshot.health.frozenBy == nil
    if !isPowered || isSilent
      || context.snapshot.health.waits.contains(where: { $0.kind == .heartbeat && $0.host == name })
    {
      return (["still marked Ready", "marked Ready", "Ready?"], .warn)
    }
    if isCordoned { return (["cordoned"], .warn) }
    if let taint = ownTaint {
      return (["taint " + taint.text, "taint " + taint.key, "tainted"], .warn)
    }
    return taints.first { $0.key.hasSuffix("-pressure") }.map { ([$0.shortKey], .warn) }
  }
}

extension Canvas {
  /// Lists what a bare machine has so far. Returns false once it is a node.
  mutating func installation(of node: Observation.Node, in rect: Rect) -> Bool {
    guard context.cluster.isBare, node.age == nil, node.isPowered else { return false }
    let (done, obstacles) = context.cluster.installation(on: node.host)
    let list = done.isEmpty ? "operating system only" : done.joined(separator: ", ")
    let short = done.isEmpty ? "OS only" : "+ " + done[done.count - 1]
    let own = TextWidth.wrapped(list, columns: rect.width)
    let trouble = obstacles.joined(separator: ", ")
    let warnings = trouble.count <= rect.width ? (obstacles.isEmpty ? [] : [trouble]) : obstacles
    let rows = (own.count + warnings.count <= rect.height ? own : [short]).map {
      ($0, done.isEmpty ? Role.dim : .text)
    }
    for (index, (text, role)) in (rows + warnings.map { ($0, .warn) }).prefix(rect.height)
      .enumerated()
    {
      line(text, role, in: rect.row(index))
    }
    return true
  }
}
