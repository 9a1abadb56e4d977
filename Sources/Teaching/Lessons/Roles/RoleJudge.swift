import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Story

/// Judges a move by handing the role back on a copy, and watching the real component.
package struct RoleJudge {
  package struct Verdict: Sendable, Equatable {
    /// Nil if the real component gives no answer.
    package let isRight: Bool?
    package let reason: String
  }

  private let role: PlayedRole
  private let world: World

  /// The component hears that it is back within two seconds, and acts at once.
  private static let reactionTime: Span = .seconds(3)
  /// The node controller looks at the nodes only every five seconds.
  private static let monitorTime: Span = .seconds(12)
  /// It counts a node's silence from when it is back.
  private static let longestGrace: Span = .minutes(2)

  /// - Parameter world: the cluster before the move.
  package init(_ role: PlayedRole, in world: World) {
    self.role = role
    self.world = world
  }

  /// Nil for a wait, which is always allowed.
  package func verdict(on move: Move) -> Verdict? {
    switch move.action {
    case .wait: nil
    case .bind(let pod, let node): verdict(onBinding: pod, to: node)
    case .createPod(let replicaSet): verdict(onCounting: replicaSet, isCreating: true)
    case .deletePod(let replicaSet): verdict(onCounting: replicaSet, isCreating: false)
    case .reportStatus(let replicaSet): verdict(onStatusOf: replicaSet)
    case .markNotReady(let node, let silence): verdict(onMarking: node, after: silence)
    case .taint(let node): verdict(onTaintOf: node, isAdding: true)
    case .removeTaint(let node): verdict(onTaintOf: node, isAdding: false)
    }
  }

  /// Any node that passes the filters is right, whatever its score.
  private func verdict(onBinding pod: ObjectKey, to node: String) -> Verdict {
    var copy = Timeline(world)
    // The scheduler may not have heard of the pod yet.
    copy.advance(to: copy.now + .milliseconds(100))
    guard let choice = ClusterView(copy).schedulingChoice(for: pod) else { return noAnswer }
    switch choice.verdicts[node] {
    case .fits?:
      return Verdict(isRight: true, reason: "\(node) passes all of the scheduler's filters.")
    case .ruledOut(let forms)?:
      return Verdict(
        isRight: false, reason: "The scheduler would have refused \(node): \(forms[0]).")
    case nil:
      return Verdict(isRight: false, reason: "The scheduler would not have considered \(node).")
    }
  }

  private func verdict(onCounting key: ObjectKey, isCreating: Bool) -> Verdict {
    guard let replicaSet = world.object(.replicaSet, key) else { return noAnswer }
    let (after, step) = handBack(for: Self.reactionTime) { step in
      switch step.kind {
      case .createsPod, .deletesPod: step.subjects.contains { $0.key.name.hasPrefix(key.name) }
      default: false
      }
    }
    let change = after.activePods(of: replicaSet).count - world.activePods(of: replicaSet).count
    guard let step, change != 0 else { return noAnswer }
    return Verdict(isRight: (change > 0) == isCreating, reason: step.conditional)
  }

  private func verdict(onStatusOf key: ObjectKey) -> Verdict {
    let after = handBack(for: Self.reactionTime) { _ in false }.world
    guard
      after.object(.replicaSet, key)?.workload?.progress
        != world.object(.replicaSet, key)?.workload?.progress
    else { return noAnswer }
    return Verdict(isRight: true, reason: "The \(role.title) would write that status too.")
  }

  private func verdict(onMarking node: String, after silence: Span) -> Verdict {
    let step = handBack(for: Self.longestGrace, isDoneAtMatch: true) { step in
      guard case .marksNotReady = step.kind else { return false }
      return step.subjects.contains { $0.key.name == node }
    }.step
    guard case .time(let wait)? = step?.grounds?.comparison, case let grace = wait.elapsed else {
      return Verdict(isRight: false, reason: "The \(role.title) would not mark \(node) at all.")
    }
    let reason = "The \(role.title) waits for \(grace.wholeSeconds) seconds of silence."
    return Verdict(isRight: silence.wholeSeconds >= grace.wholeSeconds, reason: reason)
  }

  private func verdict(onTaintOf node: String, isAdding: Bool) -> Verdict {
    let after = handBack(for: Self.monitorTime) { _ in false }.world
    let isTainted = after.object(.node, ObjectKey(name: node))?.isTaintedUnreachable == true
    let action =
      switch (isAdding, isTainted) {
      case (true, true): "taint \(node) too"
      case (true, false): "not taint \(node) now"
      case (false, false): "remove the taint too"
      case (false, true): "leave the taint for now"
      }
    return Verdict(isRight: isAdding == isTainted, reason: "The \(role.title) would \(action).")
  }

  private var noAnswer: Verdict {
    Verdict(isRight: nil, reason: "The real \(role.title) gives no answer to compare with.")
  }

  /// Returns the copy afterwards, and the first of its steps that matches.
  private func handBack(
    for span: Span, isDoneAtMatch: Bool = false, matching matches: (Step) -> Bool
  )
    -> (world: World, step: Step?)
  {
    var copy = Timeline(world)
    var story = Storyteller(after: TraceID(world.trace.total))
    _ = try? copy.apply(.role(role, isTaken: false))
    var found: Step?
    while copy.now < world.now + span, found == nil || !isDoneAtMatch {
      copy.advance(to: copy.now + .seconds(1))
      found = found ?? (story.read(copy) + story.finish()).map(\.step).first(where: matches)
    }
    return (copy.world, found)
  }
}
