import Basics
import ControllerRuntime
import KubeAPI

/// Deletes pods from nodes with NoExecute taints when their tolerations run out
/// (`pkg/controller/tainteviction`).
public struct TaintEvictionController: Controller {
  private enum Step {
    static let get = 1
    static let status = 2
    static let delete = 3
  }

  /// A scheduled or running deletion. It is dropped when it ends, so a pod that still exists is
  /// evaluated again when its node's taints change.
  struct Plan: Sendable {
    var createdAt: Tick
    var dueAt: Tick
    /// The number of attempts. The deletion cannot be canceled after the first.
    var tries = 0
    /// The toleration time, for the trace; zero if the taint is not tolerated.
    var tolerated: Span
    /// The taint that decides.
    var taint: Basis.Patience.Subject
    var node: String

    var outcome: ReconcileOutcome {
      guard tolerated > .zero else { return .done }
      return .waiting(.toleration(node: node, seconds: Int64(tolerated.wholeSeconds)))
    }
  }

  public let name = "taint-eviction-controller"
  /// The real controller runs all deletions concurrently, limited only by the client's rate limit.
  public let workers = 1000
  public let watches: [ResourceKind] = [.node, .pod]
  /// `retries`. After that, the pod stays until its node's taints or its own tolerations change.
  private static let maxTries = 5
  public let maxRetries: Int? = Self.maxTries - 1
  public let retryDelays = (base: Span.milliseconds(10), ceiling: Span.milliseconds(10))
  private var tainted = LookupTable<String, [Taint]>()
  private(set) var plans = LookupTable<ObjectKey, Plan>()

  public init() {}

  // MARK: Changes

  public var decidesWhileObserving: Bool { true }

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta.object.body {
    case .node(let node): observe(delta, node, &context)
    case .pod(let pod): observe(delta, pod, &context)
    default: break
    }
  }

  private mutating func observe(
    _ delta: Delta, _ node: Node, _ context: inout ControllerContext
  ) {
    let name = node.metadata.name
    if case .deleted = delta {
      tainted.removeValue(forKey: name)
      return
    }
    let taints = node.spec.taints.filter { $0.effect == "NoExecute" }
    if taints == tainted[name] ?? [] { return }
    tainted[name] = taints.isEmpty ? nil : taints
    for (key, object) in context[.pod].onNode(name) {
      if taints.isEmpty {
        cancel(key, .taintsRemoved(node: name), &context)
        context.conclude(.done, for: object.reference)
      } else if let pod = object.pod {
        judge(pod, taints, &context)
      }
    }
  }

  private mutating func observe(_ delta: Delta, _ pod: Pod, _ context: inout ControllerContext) {
    switch delta {
    case .deleted: return cancel(pod.key, .podGone, &context)
    case .updated(let old, _):
      guard let before = old.pod,
        before.spec.nodeName != pod.spec.nodeName
          || (before.$spec.isIdentical(to: pod.$spec) == false
            && before.spec.tolerations != pod.spec.tolerations)
      else { return }
    case .added: break
    }
    guard !pod.spec.nodeName.isEmpty, let taints = tainted[pod.spec.nodeName] else { return }
    judge(pod, taints, &context)
  }

  /// Schedules or cancels a pod's deletion (`processPodOnNode`).
  private mutating func judge(
    _ pod: Pod, _ taints: [Taint], _ context: inout ControllerContext
  ) {
    if let plan = plans[pod.key], plan.tries > 0 { return }
    switch Tolerance(of: pod.spec.tolerations, for: taints) {
    case .lacking(let taint):
      cancel(pod.key, .evictedNow, &context)
      plan(pod, under: .untoleratedTaint(key: taint), for: .zero, &context)
    case .endless:
      let outcome = ReconcileOutcome.waiting(.endlessToleration(node: pod.spec.nodeName))
      context.conclude(outcome, for: pod.reference)
      cancel(pod.key, .toleratedForever, &context)
      context.endPass(on: pod.reference, outcome, comparing: nil)
    case .limited(let tolerated, let taint):
      if let earlier = plans[pod.key] {
        // A deletion keeps its time, even if the pod is given a longer or a shorter toleration.
        if earlier.createdAt < context.now { return }
        cancel(pod.key, .rescheduled, &context)
      }
      plan(pod, under: .taint(key: taint), for: tolerated, &context)
    }
  }

  private mutating func plan(
    _ pod: Pod, under taint: Basis.Patience.Subject, for tolerated: Span,
    _ context: inout ControllerContext
  ) {
    let plan = Plan(
      createdAt: context.now, dueAt: context.now + tolerated, tolerated: tolerated, taint: taint,
      node: pod.spec.nodeName)
    plans[pod.key] = plan
    context.conclude(plan.outcome, for: pod.reference)
    if tolerated > .zero {
      let wait = Basis.Patience(taint, limit: tolerated, elapsed: .zero)
      context.notice(pod.reference, .schedulesEviction(node: plan.node, wait), basis(plan))
      context.endPass(on: pod.reference, plan.outcome, comparing: .time(wait))
    }
    context.enqueue(pod.reference, after: tolerated)
  }

  private func basis(_ plan: Plan) -> Basis {
    let node = plan.node
    let tolerated = plan.tolerated
    let taints = (tainted[node] ?? []).map { "\($0.key):\($0.effect)" }
    return Basis(
      "processPodOnNode",
      inputs: [
        Basis.Input(
          "spec.taints", taints.isEmpty ? "none" : taints.joined(separator: ", "),
          of: ObjectReference(.node, ObjectKey(name: node)))
      ],
      // The default that DefaultTolerationSeconds adds to every pod.
      parameters: [
        Basis.Parameter(
          "tolerationSeconds", .seconds(tolerated), isDefault: tolerated == .seconds(300)
        )
      ])
  }

  private mutating func cancel(
    _ key: ObjectKey, _ why: ControllerDecision.CancellationCause,
    _ context: inout ControllerContext
  ) {
    guard let plan = plans[key], plan.tries == 0 else { return }
    plans.removeValue(forKey: key)
    // Cancel the delayed key too, so that a later deletion is not traced to this one's cause.
    context.withdraw(ObjectReference(.pod, key))
    context.decide(
      ObjectReference(.pod, key), .cancelsEviction(why))
    context.event(
      target(key), reason: "TaintManagerEviction",
      message: "Cancelling deletion of Pod \(key.text)")
  }

  private func target(_ key: ObjectKey) -> TargetReference {
    var target = TargetReference()
    target.apiVersion = "v1"
    target.kind = "Pod"
    target.namespace = key.namespace
    target.name = key.name
    return target
  }

  // MARK: Deleting

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let plan = plans[key.key] else { return .done }
    if plan.dueAt > context.now {
      context.enqueue(key, after: plan.dueAt - context.now)
      return plan.outcome
    }
    if plan.tries == 0 { tell(key, plan, &context) }
    plans[key.key]?.tries += 1
    context.call(.get(.pod, key.key), step: Step.get)
    return .done
  }

  private func tell(
    _ key: ObjectReference, _ plan: Plan, _ context: inout ControllerContext
  ) {
    let elapsed = context.now - plan.createdAt
    let wait = Basis.Patience(plan.taint, limit: plan.tolerated, elapsed: elapsed)
    context.decide(key, .evicts(node: plan.node, wait), basis(plan))
    context.event(
      target(key.key), reason: "TaintManagerEviction",
      message: "Marking for deletion Pod \(key.key.text)")
  }

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key = call.key else { return .ok }
    switch call.step {
    case Step.get:
      guard let pod = response.object?.pod else { return .unlessGone(response) }
      var condition = Condition(
        type: "DisruptionTarget", status: "True", reason: "DeletionByTaintManager",
        message: "Taint manager: deleting due to NoExecute taint")
      condition.observedGeneration = pod.metadata.generation
      var copy = pod
      copy.status.conditions.set(condition, now: context.time.wall.truncatedToSeconds)
      if copy.status.conditions != pod.status.conditions {
        context.call(.patch(condition: condition.type, of: copy), step: Step.status)
      } else {
        context.call(.delete(.pod, key.key), step: Step.delete)
      }
      return .ok
    case Step.status:
      if response.refusal == nil { context.call(.delete(.pod, key.key), step: Step.delete) }
      return .unlessGone(response)
    default: return .unlessGone(response)
    }
  }

  public mutating func finished(
    _ key: ObjectReference, failed: Bool, _ context: inout ControllerContext
  ) {
    guard let plan = plans[key.key], plan.tries > 0 else { return }
    if !failed || plan.tries == Self.maxTries { plans.removeValue(forKey: key.key) }
  }

  public func digest(into digest: inout Digest) {
    digest.combine(table: tainted) { $0.combine(keys: $1.map(\.key)) }
    digest.combine(table: plans) {
      $0.combine($1.dueAt)
      $0.combine($1.tries)
    }
  }
}
