import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// One pass of a control loop, as a step with its decision.
package struct OpenedPass: Sendable, Equatable {
  package let decision: OpenedDecision
  package let pass: Pass
  /// The number of the last pass that it stands for. The kube-proxies of one turn are shown together.
  package let number: UInt64
  /// Whether it has decided on a write that is still on its way.
  package let awaitsWrite: Bool

  package var step: Step { decision.step }

  /// The number stands for the pass itself.
  package static func == (left: OpenedPass, right: OpenedPass) -> Bool {
    left.number == right.number && left.awaitsWrite == right.awaitsWrite
      && left.decision == right.decision
  }

  /// - Parameter explain: words the reason for which a controller waits.
  package init(_ first: PassLog.Entry, in world: World, explain: (ControllerWait) -> String) {
    func isProxys(_ entry: PassLog.Entry) -> Bool {
      world.processes[entry.process].role == .kubeProxy
    }
    let alike = world.passes.after(first.number).prefix {
      isProxys(first) && isProxys($0) && $0.at == first.at
    }
    let group = [first] + alike
    let lead = group.first { !$0.pass.actions.isEmpty } ?? first
    let peers = group.filter {
      $0.pass.subject == lead.pass.subject && $0.pass.actions == lead.pass.actions
    }
    .map { PassReading($0, in: world) }
    let reading = PassReading(lead, in: world)
    var reader = StepReader(after: reading.recordBefore)
    let told = reader.read(world, inputs: []) + reader.postponed.steps
    let stored = told.filter { step in peers.contains { $0.hasMade(step) } }
    let held = lead.pass.duration == .zero ? reader.heldSteps.filter(reading.hasMade) : []
    var opened: OpenedDecision
    if let step = Self.main(of: stored + held.map { $0.asAttempt() }) {
      opened = DecisionReading(step, in: world).decision
    } else {
      let words = PassWords(pass: lead.pass, name: reading.name)
      let steps = peers.map { $0.step(words.phrase) }
      opened =
        DecisionReading(Self.main(of: steps) ?? reading.step(words.phrase), in: world).decision
      words.fill(&opened, explain: explain)
    }
    pass = lead.pass
    number = group[group.count - 1].number
    awaitsWrite = !held.isEmpty
    opened.queued = QueuedWork(after: number, in: world)
    decision = opened
  }

  /// Of unlike actions, the first that has a comparison. The list of actions has the others.
  private static func main(of steps: [Step]) -> Step? {
    guard !steps.isEmpty else { return nil }
    let index = steps.firstIndex { $0.grounds?.comparison != nil } ?? 0
    var main = steps[index]
    for other in steps[(index + 1)...] where other.isLike(steps[index]) { main.merge(other) }
    return main
  }
}

/// Who has made a pass, about what, and which records are its own.
package struct PassReading {
  private let entry: PassLog.Entry
  private let world: World

  package init(_ entry: PassLog.Entry, in world: World) {
    self.entry = entry
    self.world = world
  }

  private var pass: Pass { entry.pass }
  private var role: Process.Role { world.processes[entry.process].role }
  private var host: String { world.hosts[world.processes[entry.process].host].name }
  var actor: Actor { pass.controller.map(Actor.init(controller:)) ?? Actor(role) }

  /// As in the story, the cluster's own pods are left out. So is a timer that has nothing to show.
  package var isShown: Bool {
    guard let subject = pass.subject else {
      return pass.comparison != nil || pass.actions.contains { $0 != .callsCloud }
    }
    return !subject.key.isSystemComponent
  }

  /// `web`, `web v2`, `a pod of web`, `the Service web`; empty for a periodic pass.
  var name: String {
    guard let subject = pass.subject else { return "" }
    let target = RecordedObjects(nil, in: world).target(subject)
    switch subject.kind {
    case .service: return "the Service " + subject.key.name
    case .replicaSet:
      guard let workload = target.workload else { return subject.key.name }
      let owner = world.object(
        .deployment, ObjectKey(namespace: subject.key.namespace, name: workload))
      guard let set = pass.reconciled, max(owner?.rolloutRevision ?? 0, set.rolloutRevision) > 1
      else { return workload }
      return "\(workload) v\(set.rolloutRevision)"
    default: return TargetNames([target], count: 1, naming: .byWorkload).objects
    }
  }

  private var start: Tick {
    entry.at - world.hosts[world.processes[entry.process].host].clock.worldSpan(pass.duration)
  }

  var recordBefore: TraceID {
    let start = start
    var id = entry.lastRecord
    while id.rawValue > 0, let record = world.trace[id], record.at >= start {
      id = TraceID(id.rawValue - 1)
    }
    return id
  }

  func hasMade(_ step: Step) -> Bool {
    guard step.actor.name == actor.name, step.record <= entry.lastRecord,
      let record = world.trace[step.record], record.at >= start
    else { return false }
    if case .updatesRules(let changes) = step.kind {
      return step.host == host && changes.contains { $0.service == pass.subject?.key }
    }
    guard let subject = pass.subject else { return step.grounds?.circumstances?.reconciled == nil }
    // What else a kubelet notes in that instant has only led to the sync.
    if role == .kubelet, step.kind != .delaysRestart {
      guard case .stopsContainer = step.kind else { return false }
    }
    return (step.grounds?.circumstances?.reconciled?.reference ?? step.grounds?.note.subject)
      == subject
  }

  /// For a pass of which the trace tells nothing.
  func step(_ phrase: Phrase) -> Step {
    var step = Step(
      .other(phrase, topic: phrase.object, isTrouble: pass.failure != nil), by: actor, on: host,
      about: pass.subject.map { [Step.Target($0)] } ?? [], at: entry.at)
    step.role = role
    return step
  }
}
