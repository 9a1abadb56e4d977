import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

// Claims, budgets, autoscalers and deletions.
extension Triage {
  /// A claim that only waits for its first pod is no trouble, and one that a pod uses is that pod's.
  package var unboundClaims: [Trouble] {
    let claims = world.objects(.persistentVolumeClaim).map(PersistentVolumeClaim.init)
    let unbound = claims.filter { claim in
      guard claim.phase != "Bound" else { return false }
      let kind: StorageClass? = world.object(.storageClass, ObjectKey(name: claim.className))?
        .view()
      return kind?.waitsForConsumer != true
    }
    let pods = unbound.map(\.key.namespace).unique.flatMap(world.livePods(in:))
    let used = Set(pods.flatMap { $0.claims.map(\.key) })
    return unbound.filter { !used.contains($0.key) }.map { .unboundClaim($0.reference) }
  }

  /// Those of the first manifests that the API server has refused, and that still do not exist.
  package var refusedObjects: [Trouble] {
    let (longestApply, mostObjects): (Span, Int) = (.seconds(10), 500)
    let writes = world.recordedInputs.lazy.filter {
      if case .request = $0.input { true } else { false }
    }
    guard let first = writes.first else { return [] }
    return writes.prefix(mostObjects).prefix { $0.at - first.at < longestApply }.compactMap {
      given in
      guard case .request(let request) = given.input, request.verb == .create,
        case .object(let object)? = request.body,
        object.metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] != nil,
        case let key = ObjectKey(namespace: request.namespace, name: object.key.name),
        world.object(request.kind, key) == nil
      else { return nil }
      let subject = ObjectReference(request.kind, key)
      return refusal(of: given, about: subject).map { .refused(subject, message: $0) }
    }
  }

  /// Nil once an object of that kind and name exists.
  func trouble(ofUnsent object: ObjectReference) -> Trouble? {
    let kind = world.registry.kind(apiVersion: object.kind.apiVersion, kind: object.kind.kind)
    let exists = kind.map(world.objects)?.contains { $0.key.name == object.key.name } == true
    return exists ? nil : .refused(object, message: "the cluster did not know its kind")
  }

  private func refusal(of request: RecordedInput, about subject: ObjectReference) -> String? {
    var next = request.record.rawValue + 1
    while let entry = world.trace[TraceID(next)], entry.at - request.at < .seconds(1) {
      if entry.record.note.subject == subject,
        case .requestRefused(_, _, let message, _) = entry.record.note.reason
      {
        return message
      }
      next += 1
    }
    return nil
  }

  /// A budget that merely allows no eviction is doing its job.
  package var uncountableBudgets: [Trouble] {
    world.objects(.podDisruptionBudget).compactMap { budget in
      switch ControllerWaits(world).on(budget.reference).first?.reason {
      case .selectsNoPod?, .unknownScale?, .unmanagedPods?: .uncountableBudget(budget.reference)
      default: nil
      }
    }
  }

  package func blockedDrain(of node: Node) -> Trouble? {
    guard node.spec.unschedulable else { return nil }
    let name = node.key.name
    let pods = world.objects(.pod).compactMap(\.pod).filter { $0.spec.nodeName == name }
    return isAnyHeld(pods, by: budgets) ? .drainBlocked(node: name) : nil
  }

  func blockedDrains(_ observation: Observation) -> [Trouble] {
    let budgets = budgets
    guard !budgets.isEmpty else { return [] }
    return observation.nodes.filter(\.isCordoned).compactMap { node in
      let pods = observation.pods.pods(on: node.name).compactMap { world.object(.pod, $0.key)?.pod }
      return isAnyHeld(pods, by: budgets) ? .drainBlocked(node: node.name) : nil
    }
  }

  private var budgets: [PodDisruptionBudget] {
    world.objects(.podDisruptionBudget).map(PodDisruptionBudget.init)
  }

  private func isAnyHeld(_ pods: [Pod], by budgets: [PodDisruptionBudget]) -> Bool {
    pods.contains { pod in
      guard pod.isSubjectToBudgets, pod.metadata.controller?.kind != "DaemonSet" else {
        return false
      }
      let own = budgets.filter { $0.covers(pod) }
      // The API server evicts no pod that has two budgets.
      guard own.count == 1 else { return own.count > 1 }
      let isLetGo = own[0].exempts(pod) || own[0].disruptedPods[pod.key.name] != nil
      return own[0].objection != nil && !isLetGo
    }
  }

  var heldAutoscalers: [Trouble] {
    world.objects(.horizontalPodAutoscaler).map(HorizontalPodAutoscaler.init).compactMap { scaler in
      let own = scaler.reference
      guard let reason = ControllerWaits(world).on(own).first?.reason else {
        return scaler.lacksMetrics ? .notScaling(own) : nil
      }
      guard let target = scaler.target(in: world.registry) else { return .notScaling(own) }
      let metrics = scaler.metricsSummary
      switch reason {
      case .stabilizing(let current, let wanted):
        return .misscaled(target, by: own, has: current, needs: wanted, metrics: metrics)
      case .scalingLimited("TooFewReplicas", _): return nil
      case .scalingLimited("TooManyReplicas", _) where scaler.isCapped:
        return .atMaximum(target, by: own, Int(scaler.maxReplicas), metrics: metrics)
      default: return .notScaling(own)
      }
    }
  }

  /// Pods come last, because whatever else is being deleted may be waiting for them.
  func deletions(_ observation: Observation) -> TroubleList {
    let skipped: [ResourceKind] = [.namespace, .pod, .event, .lease]
    let others = observation.isLarge ? [] : world.kindsInUse.filter { !skipped.contains($0) }
    var list = TroubleList()
    for kind in [.namespace] + others {
      let deleted = world.objects(kind).filter { $0.metadata.deletionTimestamp != nil }
      guard let first = deleted.first else { continue }
      list.add(
        .deleting(deleted.count, example: first.reference), isOutstanding: kind == .namespace)
    }
    guard observation.pods.userTally.entries.contains(where: \.state.isTerminating) else {
      return list
    }
    let pods = observation.pods.userPods.filter(\.isTerminating)
    if let first = pods.first {
      let trouble = Trouble.deleting(pods.count, example: ObjectReference(.pod, first.key))
      list.add(trouble, isOutstanding: pods.contains(where: isAwaited))
    }
    return list
  }
}

extension HorizontalPodAutoscaler {
  /// A sync that only enforces the bounds reads no metrics, and leaves the last failure standing.
  var lacksMetrics: Bool { conditions.isEmpty || conditions["ScalingActive"]?.status == "False" }

  fileprivate var isCapped: Bool {
    desiredReplicas == maxReplicas && metrics.contains(where: \.isAboveTarget)
  }
}

extension AutoscalingMetric {
  /// Taken to be so for a metric that is not a utilization.
  fileprivate var isAboveTarget: Bool {
    utilization.map { (current.field("averageUtilization") as Int32) > $0 } ?? true
  }
}
