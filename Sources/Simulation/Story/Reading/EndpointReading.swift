import Basics
import Engine
import Inspection
import KubeAPI

// The writes of EndpointSlices that change where a Service's requests go.
extension RecordReading {
  func draft(from old: EndpointSlice?, to new: EndpointSlice) -> Draft? {
    guard let name = new.metadata.labels["kubernetes.io/service-name"] else { return nil }
    let service = ObjectKey(namespace: new.metadata.namespace, name: name)
    let before = old?.readyPods ?? []
    let after = new.readyPods
    // kube-proxy uses all slices of a Service.
    let siblings = objects.all(.endpointSlice, in: service.namespace).compactMap(\.endpointSlice)
      .filter {
        $0.key != new.key && $0.metadata.labels["kubernetes.io/service-name"] == name
      }
    let elsewhere = Set(siblings.flatMap(\.readyPods))
    let added = after.filter { !before.contains($0) }
    let removed = before.filter { !after.contains($0) && !elsewhere.contains($0) }
    guard let pod = added.first ?? removed.first else {
      return old == nil ? draft(ofNew: service) : nil
    }
    guard added.isEmpty || objects.pod(pod).map(isInCrashLoop) != true else { return nil }
    let kind: Step.Kind =
      switch (added.count, removed.count) {
      case (_, 0): .addsEndpoint(service: name)
      case (0, _): .removesEndpoint(service: name)
      default: .swapsEndpoints(service: name, removed: removed.count)
      }
    return Draft(
      kind, about: objects.targets(ofPods: added.isEmpty ? removed : added), comparing: compared,
      because: changeBehind(added, removed),
      claims: [Claim.endpoint(service, pod: pod.name).holding(!added.isEmpty)], by: "endpointslice")
  }

  /// The one change that accounts for all these pods; nil if the controller has seen no such change.
  private func changeBehind(_ added: [ObjectKey], _ removed: [ObjectKey]) -> Clause? {
    let sights = sights
    if sights.contains(where: \.isSelectorChange), case .labels(let selection)? = compared {
      let outcome = selection.matching == 0 ? ", which matches no pod" : ""
      return Clause("the selector is now \(selection.selector.text)" + outcome)
    }
    if case .labels(let selection)? = compared, selection.ignoresReadiness { return nil }
    guard added.isEmpty || removed.isEmpty else { return nil }
    let clauses = (added + removed).map { pod in
      sights.filter { sight in
        let isInDirection =
          sight.isLabelChange || (sight.event == .readiness(true)) == removed.isEmpty
        return sight.object == ObjectReference(.pod, pod) && sight.clause != nil && isInDirection
      }.mostTelling?.clause
    }
    return clauses.dropFirst().reduce(clauses[0]) { shared, clause in
      clause.flatMap { shared?.merged(with: $0, addsWorkload: false) }
    }
  }

  /// A Service that is only waiting for a workload's pods is no step.
  private func draft(ofNew service: ObjectKey) -> Draft? {
    let mayBeMoreToApply = user == .opening || note.circumstances?.isCommandUnderWay == true
    guard !mayBeMoreToApply, case .labels(let selection)? = compared, selection.matching == 0,
      !selection.selector.isEmpty
    else { return nil }
    let kinds: [ResourceKind] = [.deployment, .replicaSet, .statefulSet, .daemonSet]
    let templates = kinds.flatMap { objects.all($0, in: service.namespace) }
      .compactMap { $0.workload?.template.metadata.labels }
    guard !templates.contains(where: selection.selector.isSubset) else { return nil }
    return Draft(
      .findsNoPod(service: service.name), about: [Step.Target(ObjectReference(.service, service))],
      comparing: compared)
  }
}

extension EndpointSlice {
  fileprivate var readyPods: [ObjectKey] {
    endpoints.filter { $0.ready != false }.compactMap(\.targetRef?.name).map {
      ObjectKey(namespace: metadata.namespace, name: $0)
    }
  }
}
