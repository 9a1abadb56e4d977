import Basics
import Engine
import KubeAPI

/// Knows which steps only say again what has been told.
///
/// Bad news is a repeat for as long as its cause lasts: until its object recovers, or the user acts.
/// Good news is one only if nothing else has happened to its object in between, or if its pod is in a
/// loop: a container has been restarted, and the same trouble has come again.
struct Repeats: Sendable {
  private struct Setback: Hashable, Sendable {
    let form: String
    /// Nil for a component's own trouble.
    let object: ObjectReference?
  }

  private struct PodHistory: Sendable {
    var forms: Set<String> = []
    var wasRestarted: Bool = false
    var isInLoop: Bool = false
    var backOffs: Int = 0
  }

  private var pods: [ObjectKey: PodHistory] = [:]
  /// When each lasting trouble was last seen.
  private var troubles: [Setback: Tick] = [:]
  /// The last step about each object.
  private var latest: [ObjectReference: Step] = [:]
  /// How often each form has been told since the user last acted.
  private var told: [String: Int] = [:]
  private var lastCommand: TraceID?
  private var memberExits: [String: Setback] = [:]
  private var swings: Set<Setback> = []
  /// When each member last asked for pre-votes. It goes on with that, whatever the user does.
  private var canvasses: [String: Tick]

  /// Only a controller's retry waits longer. A trouble that has not been seen for this time is over.
  static let longestBackoff: Span = .minutes(6)
  private static let longestWorkQueueBackoff: Span = .seconds(1_010)
  /// So many show that the delay doubles.
  private static let backOffsShown: Int = 3
  private static let mostRemembered: Int = 4_000

  /// Longer than an election timeout.
  private static let canvassGap: Span = .seconds(3)

  init(canvasses: [String: Tick] = [:]) { self.canvasses = canvasses }

  /// Returns whether the step is a repeat.
  mutating func note(_ step: Step) -> Bool {
    let isNewAction = step.command != nil && step.command != lastCommand
    if isNewAction, step.isTrouble, step.pods.isEmpty {
      // A command that has failed changes nothing.
      troubles = troubles.filter { $0.key.form != step.form }
    } else if isNewAction || troubles.count + latest.count > Self.mostRemembered {
      self = Repeats(canvasses: canvasses)
    }
    lastCommand = step.command ?? lastCommand
    forgetTroubles(endedBy: step)
    let isRepeat = step.isTrouble ? lasts(step) : isUnchanged(step) || swingsAgain(step)
    for target in step.targets { latest[target.reference] = step }
    let isPartOfLoop = followPods(step, isRepeat: isRepeat)
    guard step.kind == .delaysRestart, let pod = step.pods.first else {
      return isRepeat || isPartOfLoop
    }
    pods[pod]?.backOffs += 1
    return pods[pod]?.backOffs ?? 0 > Self.backOffsShown
  }

  /// Returns whether each of its pods is in a loop that has had such a step before.
  private mutating func followPods(_ step: Step, isRepeat: Bool) -> Bool {
    var isKnown = !step.pods.isEmpty
    for pod in step.pods {
      // A StatefulSet's next pod has the same name.
      var history = step.kind.isCreation ? PodHistory() : pods[pod] ?? PodHistory()
      let isNewForm = history.forms.insert(step.form).inserted
      if isRepeat, step.isTrouble, history.wasRestarted { history.isInLoop = true }
      if step.kind == .restarts { history.wasRestarted = true }
      if isNewForm || !history.isInLoop { isKnown = false }
      pods[pod] = history
    }
    return isKnown
  }

  /// Counts a step that is told, and returns how many like it came before.
  mutating func count(_ step: Step) -> Int {
    defer { told[step.form, default: 0] += 1 }
    return told[step.form, default: 0]
  }

  private mutating func lasts(_ step: Step) -> Bool {
    if step.kind == .asksForPreVotes,
      let last = canvasses.updateValue(step.at, forKey: step.host), step.at - last < Self.canvassGap
    {
      troubles[Setback(form: step.form, object: nil)] = last
    }
    var objects: [ObjectReference?] = step.targets.isEmpty ? [nil] : step.targets.map(\.reference)
    // A controller that cannot reach the cloud fails for one node after another.
    if case .failsToReconcile = step.kind, objects[0]?.kind == .node { objects = [nil] }
    let form =
      step.form + step.kind.startedComponents.map { " \($0.role.name) \($0.host)" }.joined()
    if step.role == .etcd, step.isOther {
      memberExits[step.host] = Setback(form: form, object: nil)
    }
    let seen = objects.map {
      troubles.updateValue(step.at, forKey: Setback(form: form, object: $0))
    }
    var lifetime = Self.longestBackoff
    if case .failsToReconcile = step.kind { lifetime = Self.longestWorkQueueBackoff }
    // A component may take minutes to fail again after its back-off.
    if step.targets.isEmpty { lifetime = Self.longestBackoff * 2 }
    return seen.allSatisfy { last in last.map { step.at - $0 < lifetime } ?? false }
  }

  /// Over a bad link, a member or an API server is lost and found for ever.
  private mutating func swingsAgain(_ step: Step) -> Bool {
    guard [.followsLeader, .skipsServer, .usesServer].contains(step.kind) else { return false }
    return !swings.insert(Setback(form: step.form, object: step.targets.first?.reference)).inserted
  }

  private func isUnchanged(_ step: Step) -> Bool {
    guard step.command == nil, !step.targets.isEmpty else { return false }
    // An eviction takes two writes, and a pod may have several containers.
    guard step.kind != .writes(.evict), !step.kind.isContainerStart else { return false }
    return step.targets.allSatisfy { target in
      guard let last = latest[target.reference] else { return false }
      // Each node's kube-proxy makes the same change.
      let isSameActor = step.role != .kubeProxy || last.host == step.host
      return isSameActor && last.kind == step.kind && last.because == step.because
        && last.cause == step.cause
    }
  }

  private mutating func forgetTroubles(endedBy step: Step) {
    guard !troubles.isEmpty else { return }
    switch step.kind {
    case .reportsReady, .createsPod, .reportsNodeReady:
      // After a restart, being ready does not show that the trouble is over.
      let objects = step.targets.map(\.reference).filter {
        step.kind.isCreation || pods[$0.key]?.wasRestarted != true
      }
      troubles = troubles.filter { !($0.key.object.map(objects.contains) ?? false) }
    case .followsLeader where !swings.contains(Setback(form: step.form, object: nil)):
      // It seems to have recovered, so its next exit is news.
      if let exit = memberExits[step.host] { troubles[exit] = nil }
    case .leads, .takesLease:
      canvasses[step.host] = nil
      // A member that is cut off goes on asking for votes, whoever leads.
      troubles = troubles.filter { $0.key.object != nil || !$0.key.form.hasSuffix(step.host) }
    default: break
    }
  }
}
