import Basics
import Engine
import Inspection
import KubeAPI

/// What the user has last changed or broken, with the workloads that it owns, selects, serves or runs.
package struct StorySubject: Sendable {
  /// The record of the user's step.
  package let id: TraceID
  /// The objects and machines that the user has acted on.
  package let objects: [ObjectReference]
  package private(set) var workloads: [ObjectReference] = []
  /// The Service that the user has changed, or that the user's workload shares with another.
  private(set) var service: ObjectReference?
  /// What the user's write has done to the first object.
  package let change: ObjectChange?
  /// The most telling first.
  let fields: [ChangedField]

  /// Whether a step makes a new subject. A refused request changes nothing.
  package static func begins(with step: Step) -> Bool {
    step.actor == .user && step.parts.contains { !$0.isTrouble }
  }

  /// Nil if the subject is the whole cluster, as after the fault of a master.
  package init?(of step: Step, in world: World) {
    let parts = step.parts.filter { !$0.isTrouble }
    let machines = parts.flatMap(\.subjects).filter { $0.kind == .node }
    objects = parts.flatMap { $0.faultedPod.map { [$0] } ?? $0.subjects }.unique
    guard !objects.isEmpty, !objects.contains(where: \.key.isSystemComponent),
      machines.allSatisfy({ world.host(named: $0.key.name)?.role == .worker })
    else { return nil }
    id = step.record
    change = parts.first?.grounds?.written
    if let before = change?.before, let after = change?.after,
      after.metadata.deletionTimestamp == nil
    {
      fields = ChangedField.between(before, after).filter { !$0.isIncidental }
    } else {
      fields = []
    }
    let known = objects.compactMap(world.lastKnown) + [change?.before].compactMap(\.self)
    let finder = Relations(world)
    workloads = known.flatMap(finder.workloads).unique
    if let pod = change?.after?.pod, changesLabels {
      // It may be released, and be a workload of its own, or be adopted.
      workloads = (workloads + finder.workloads(selecting: pod) + [pod.reference]).unique
    }
    let attracted = finder.workloads(wantingNodeLabels: changedNodeLabels)
    if !attracted.isEmpty { workloads = attracted }
    service = objects.only.flatMap { $0.kind == .service ? $0 : nil }
    guard service == nil, !objects.contains(where: { $0.kind == .node }) else { return }
    for candidate in world.userObjects(.service) {
      let served = finder.workloads(of: candidate)
      let isOwn = objects.contains(candidate.reference)
      guard served.count > 1 || isOwn && !served.isEmpty,
        served.contains(where: objects.contains) || isOwn
      else { continue }
      service = candidate.reference
      workloads = (workloads + served).unique
      return
    }
  }

  /// The key of a node's label that the user has changed.
  package var changedNodeLabels: [String] {
    guard change?.object.kind == .node else { return [] }
    let prefix = "metadata.labels."
    return fields.filter { $0.path.hasPrefix(prefix) }.map {
      String($0.path.dropFirst(prefix.count))
    }
  }

  package var changesLabels: Bool { fields.contains { $0.path.hasPrefix("metadata.labels") } }
  package var changesRequestedCPU: Bool { fields.contains { $0.path.hasSuffix("requests.cpu") } }

  /// Whether a step is about workloads, and about none of the subject's.
  func isBeside(_ step: Step) -> Bool {
    let kinds: [ResourceKind] = [.pod, .replicaSet, .deployment, .statefulSet, .daemonSet, .job]
    guard !objects.contains(where: { $0.kind == .node }), !step.targets.isEmpty else {
      return false
    }
    return step.targets.allSatisfy { target in
      let name = target.workload ?? target.reference.key.name
      // A CronJob's Jobs have its name, and more.
      let isOwn = workloads.contains {
        $0.key.name == name || $0.kind == .cronJob && name.hasPrefix($0.key.name)
      }
      return kinds.contains(target.reference.kind) && !isOwn
    }
  }
}

/// Finds the workloads that an object is, selects, scales, configures or runs.
struct Relations {
  private let world: World

  private static let kinds: [ResourceKind] = [
    .deployment, .statefulSet, .daemonSet, .replicaSet, .replicationController, .job, .cronJob,
  ]

  init(_ world: World) { self.world = world }

  func workloads(of object: APIObject) -> [ObjectReference] {
    let namespace = object.key.namespace
    switch object.kind {
    case .pod: return [world.workload(of: object)]
    case let kind where Self.kinds.contains(kind): return [world.workload(of: object)]
    case .service:
      guard let selector = object.service?.spec.selector, !selector.isEmpty else { return [] }
      return workloads(in: namespace) { selector.isSubset(of: $0.metadata.labels) }
    case .ingress, .httpRoute:
      return object.routedServices.compactMap { world.object(.service, $0) }.flatMap(workloads)
    case .horizontalPodAutoscaler:
      return [HorizontalPodAutoscaler(object).target(in: world.registry)].compactMap(\.self)
    case .podDisruptionBudget:
      return workloads(in: namespace, where: PodDisruptionBudget(object).covers)
    case .networkPolicy:
      let selector = NetworkPolicy(object).podSelector
      return workloads(in: namespace) { selector.matches($0.metadata.labels) }
    case .configMap, .secret:
      return workloads(in: namespace) { pod in
        PodReference.all(in: pod.spec, namespace: namespace).contains {
          $0.object == object.reference
        }
      }
    case .persistentVolumeClaim: return workloads(in: namespace) { $0.uses(claim: object.key) }
    case .serviceAccount:
      return workloads(in: namespace) { $0.spec.serviceAccountName == object.key.name }
    case .resourceQuota, .limitRange: return workloads(in: namespace) { _ in true }
    case .namespace: return workloads(in: object.key.name) { _ in true }
    case .node:
      let pods = world.userObjects(.pod).filter { $0.pod?.spec.nodeName == object.key.name }
      return pods.map(world.workload(of:)).unique
    default: return []
    }
  }

  func workloads(selecting pod: Pod) -> [ObjectReference] {
    Self.kinds.flatMap { world.objects($0, in: pod.key.namespace) }
      .filter { $0.workload?.selector?.matches(pod.metadata.labels) == true }
      .map(world.workload(of:))
  }

  func workloads(wantingNodeLabels keys: [String]) -> [ObjectReference] {
    guard !keys.isEmpty else { return [] }
    let wanting = world.objects(.namespace).flatMap { namespace in
      workloads(in: namespace.key.name) { pod in
        pod.wantedLabels.contains { keys.contains($0.key) }
      }
    }
    return wanting.filter { !$0.key.isSystemComponent }
  }

  /// By their pods, and by the pods that they are yet to have.
  private func workloads(in namespace: String, where matches: (Pod) -> Bool) -> [ObjectReference] {
    let existing = world.livePods(in: namespace).filter(matches).map {
      world.workload(of: $0.boxed)
    }
    let planned = [ResourceKind.deployment, .statefulSet, .daemonSet]
      .flatMap { world.objects($0, in: namespace) }.filter { object in
        guard let template = object.workload?.template else { return false }
        var pod = Pod()
        pod.metadata = template.metadata
        pod.metadata.namespace = namespace
        pod.spec = template.spec
        return matches(pod)
      }
    return (existing + planned.map(\.reference)).unique
  }
}

extension Step {
  fileprivate var faultedPod: ObjectReference? {
    guard case .injectsFault(let fault) = kind, case .container(let pod, _) = fault.target else {
      return nil
    }
    return ObjectReference(.pod, pod)
  }
}
