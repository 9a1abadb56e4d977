import Basics
import ControllerRuntime
import KubeAPI

/// Every 15 seconds, for each autoscaler: reads the target's scale, then its pods' metrics, and
/// writes a new replica count if they call for one.
struct HorizontalPodAutoscalerController: Controller {
  let name: String = "horizontal-pod-autoscaler"
  let workers: Int = 5
  let watches: [ResourceKind] = [.horizontalPodAutoscaler]
  let reads: [ResourceKind] = [.pod]
  let activatedBy: [ResourceKind] = [.horizontalPodAutoscaler]

  private enum Step: Int { case writeStatus, readScale, readMetrics, writeScale }
  /// `--horizontal-pod-autoscaler-sync-period`
  private static let syncPeriod: Span = .seconds(15)

  private var syncs: LookupTable<ObjectKey, AutoscalerSync> = LookupTable()
  private var histories: LookupTable<ObjectKey, ScalingHistory> = LookupTable()
  /// Each target's selector as last read, to find autoscalers that share pods.
  private var selectors: LookupTable<ObjectKey, LabelSelector> = LookupTable()
  private var bySelector: LabelIndex = LabelIndex()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    guard case .deleted = delta else {
      return context.enqueue(delta.object.reference, after: Self.syncPeriod)
    }
    context.withdraw(delta.object.reference)
    syncs[delta.object.key] = nil
    histories[delta.object.key] = nil
    setSelector(nil, of: delta.object.key)
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let autoscaler: HorizontalPodAutoscaler = context.view(key.key) else { return .done }
    var sync: AutoscalerSync = AutoscalerSync(autoscaler, now: context.time.wall)
    sync.target = autoscaler.target(in: context.registry)
    if let target: ObjectReference = sync.target {
      var request: APIRequest = .get(target.kind, target.key)
      request.subresource = .scale
      context.call(request, step: Step.readScale.rawValue)
    } else {
      let kind: String = "kind \"\(autoscaler.targetKind)\" in group \"\(autoscaler.targetGroup)\""
      scaleUnknown("no matches for " + kind, &sync, &context)
    }
    syncs[key.key] = sync
    return sync.outcome
  }

  mutating func finished(_ key: ObjectReference, failed: Bool, _ context: inout ControllerContext) {
    guard let sync: AutoscalerSync = syncs.removeValue(forKey: key.key) else { return }
    if sync.proposal == nil { histories[key.key]?.release() }
    context.enqueue(key, after: Self.syncPeriod)
  }

  /// A failed call is not retried: the next period does everything again.
  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key: ObjectKey = call.key?.key, var sync: AutoscalerSync = syncs[key] else {
      return .ok
    }
    switch Step(rawValue: call.step) {
    case .readScale: scaleRead(response, &sync, &context)
    case .readMetrics: metricsRead(response, &sync, &context)
    case .writeScale: scaleWritten(response.refusal, &sync, &context)
    case .writeStatus, nil: break
    }
    syncs[key] = sync
    context.conclude(sync.outcome)
    return .ok
  }

  private func scaleUnknown(
    _ cause: String, _ sync: inout AutoscalerSync, _ context: inout ControllerContext
  ) {
    sync.fail(
      "AbleToScale", "FailedGetScale", cause,
      prefix: "the HPA controller was unable to get the target's current scale: ", &context)
    sync.warn("FailedGetScale", cause, &context)
    sync.writeStatus(&context)
  }

  private mutating func scaleRead(
    _ response: APIResponse, _ sync: inout AutoscalerSync, _ context: inout ControllerContext
  ) {
    guard let scale: ScaleTarget = response.object.map(ScaleTarget.init) else {
      return scaleUnknown(response.refusal?.message ?? "", &sync, &context)
    }
    let key: ObjectKey = sync.autoscaler.key
    sync.set(
      "AbleToScale", true, "SucceededGetScale",
      "the HPA controller was able to get the target's current scale")
    sync.current = Int(scale.replicas)
    sync.desired = sync.current == 0 ? 0 : sync.autoscaler.clamped(sync.current)
    sync.status["currentReplicas"] = scale.replicas.json
    sync.status["currentMetrics"] = nil
    setSelector(scale.selector, of: key)
    histories[key] = histories[key] ?? ScalingHistory(replicas: sync.current, now: context.now)
    if sync.current == 0 {
      sync.fail(
        "ScalingActive", "ScalingDisabled",
        "scaling is disabled since the replica count of the target is zero", &context)
      rescale(&sync, &context)
    } else if sync.desired != sync.current {
      let bound: String = sync.desired < sync.current ? "above Spec.Max" : "below Spec.Min"
      sync.reason = "Current number of replicas \(bound)Replicas"
      rescale(&sync, &context)
    } else if let selector: LabelSelector = scale.selector {
      sync.selector = selector
      var request: APIRequest = APIRequest(.list, .podMetrics, namespace: key.namespace)
      request.options.labelSelector = selector
      context.call(request, step: Step.readMetrics.rawValue)
    } else {
      sync.fail(
        "ScalingActive", "InvalidSelector", "the HPA target's scale is missing a selector", &context
      )
      sync.warn("SelectorRequired", "selector is required", &context)
      sync.writeStatus(&context)
    }
  }

  private mutating func setSelector(_ selector: LabelSelector?, of key: ObjectKey) {
    let old = selectors[key]
    guard old != selector else { return }
    if let old { bySelector.set(key.name, in: key.namespace, selector: old, isPresent: false) }
    if let selector {
      bySelector.set(key.name, in: key.namespace, selector: selector, isPresent: true)
    }
    selectors[key] = selector
  }

  private mutating func metricsRead(
    _ response: APIResponse, _ sync: inout AutoscalerSync, _ context: inout ControllerContext
  ) {
    let (key, selector): (ObjectKey, LabelSelector) = (sync.autoscaler.key, sync.selector)
    let pods: [Pod] = context.pods(in: key.namespace, matching: selector).compactMap(\.pod)
    var claimants = LookupSet<ObjectKey>()
    for labels in pods.map(\.metadata.labels) {
      for name in bySelector.candidates(selecting: labels, in: key.namespace) {
        let other = ObjectKey(namespace: key.namespace, name: name)
        if selectors[other]?.matches(labels) == true { claimants.insert(other) }
      }
    }
    let owners: [ObjectKey] = claimants.sorted
    guard owners.count < 2 else {
      let names: String = owners.map(\.text).joined(separator: " ")
      let cause: String =
        "pods by selector \(selector.text) are controlled by multiple HPAs: [\(names)]"
      sync.fail("ScalingActive", "AmbiguousSelector", cause, &context)
      sync.warn("AmbiguousSelector", cause, &context)
      return sync.writeStatus(&context)
    }
    let calculator: ReplicaCalculator = ReplicaCalculator(
      autoscaler: sync.autoscaler, currentReplicas: sync.current, pods: pods, podMetrics: response,
      now: context.time.wall)
    sync.read(calculator, &context)
    guard let wanted: Int = sync.proposal?.replicas, var history: ScalingHistory = histories[key]
    else { return sync.writeStatus(&context) }
    let wasHeld: Bool = history.held != nil
    sync.normalize(wanted, &history, now: context.now)
    histories[key] = history
    context.compare(.scaling(sync.figures))
    if !wasHeld, let (replicas, until) = history.held {
      let decision = ControllerDecision.putsOffScaling(
        sync.autoscaler.targetName, to: replicas, for: until - context.now, sync.figures)
      context.decide(sync.autoscaler.reference, decision, sync.basis)
    }
    rescale(&sync, &context)
  }

  private func rescale(_ sync: inout AutoscalerSync, _ context: inout ControllerContext) {
    sync.status["desiredReplicas"] = .integer(Int64(sync.desired))
    guard sync.desired != sync.current, let target: ObjectReference = sync.target else {
      return sync.writeStatus(&context)
    }
    let decision = ControllerDecision.scales(target.name, to: sync.desired, sync.figures)
    context.decide(sync.autoscaler.reference, decision, sync.basis)
    var request: APIRequest = APIRequest(
      .update, target.kind, namespace: target.key.namespace, name: target.name)
    request.subresource = .scale
    request.body = .scale(replicas: Int32(clamping: sync.desired), resourceVersion: 0)
    context.call(request, step: Step.writeScale.rawValue)
  }

  private mutating func scaleWritten(
    _ refusal: APIStatus?, _ sync: inout AutoscalerSync, _ context: inout ControllerContext
  ) {
    let message: String = "New size: \(sync.desired); reason: \(sync.reason)"
    if let refusal {
      sync.fail(
        "AbleToScale", "FailedUpdateScale", refusal.message,
        prefix: "the HPA controller was unable to update the target scale: ", &context)
      sync.warn("FailedRescale", "\(message); error: \(refusal.message)", &context)
    } else {
      sync.set(
        "AbleToScale", true, "SucceededRescale",
        "the HPA controller was able to update the target scale to \(sync.desired)")
      sync.status["lastScaleTime"] = context.time.wall.json
      context.event(sync.autoscaler.object, reason: "SuccessfulRescale", message: message)
      histories[sync.autoscaler.key]?.record(
        change: sync.desired - sync.current, by: sync.autoscaler, now: context.now)
    }
    sync.writeStatus(&context)
  }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? {
    Deadline(
      .poll, key, "\(name) reads the metrics for \(key.name) (every \(Self.syncPeriod.brief))",
      isRoutine: true)
  }

  func addDeadlines(to list: inout DeadlineList, _ context: ControllerContext) {
    for autoscaler in context.views(of: HorizontalPodAutoscaler.self) {
      guard let (replicas, until) = histories[autoscaler.key]?.held else { continue }
      let isUp: Bool = replicas > autoscaler.currentReplicas
      list.add(
        Deadline(
          .grace, due: until, autoscaler.reference,
          "\(name) may scale \(autoscaler.targetName) \(isUp ? "up" : "down") "
            + "(stabilization window \(autoscaler.window(isUp: isUp).brief))"))
    }
  }

  func digest(into digest: inout Digest) {
    digest.combine(table: syncs) {
      $0.combine($1.current)
      $0.combine($1.desired)
    }
    digest.combine(table: histories) { $1.digest(into: &$0) }
    digest.combine(table: selectors)
  }
}
