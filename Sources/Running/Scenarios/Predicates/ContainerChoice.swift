import Engine
import KubeAPI

/// Targets that select containers by pod label, because pod names are generated:
/// `container/default/app=shop/web`. The selector replaces the pod name, which cannot contain `=`.
extension Fault.Target {
  /// Parses a target with a label selector; nil if the text has no selector.
  static func choosing(_ text: String) throws(SelectorProblem) -> Fault.Target? {
    let parts = text.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: false)
    guard parts.count == 3, parts[0] == "container", !parts[1].isEmpty,
      let equals = parts[2].lastIndex(of: "=")
    else { return nil }
    // A label key may contain a slash, but a label value cannot.
    let end = parts[2][equals...].firstIndex(of: "/") ?? parts[2].endIndex
    let selector = String(parts[2][..<end])
    _ = try LabelSelector(text: selector)
    return .container(
      pod: ObjectKey(namespace: String(parts[1]), name: selector),
      name: String(parts[2][end...].dropFirst()))
  }

  /// The predicate for the selected pods; nil if the target has no label selector.
  var choice: PodsPredicate? {
    guard case .container(let pod, _) = self, pod.name.contains("="),
      let selector = try? LabelSelector(text: pod.name)
    else { return nil }
    var pods = PodsPredicate()
    pods.namespace = pod.namespace
    pods.selector = selector
    return pods
  }

  /// Expands a label selector to the matching running containers; other targets are returned as is.
  /// If none is running, it still returns targets, so that the world rejects the fault with a
  /// reason.
  func failing(in world: World) -> [Fault.Target] {
    let pods = choice?.matching(world) ?? []
    guard !pods.isEmpty else { return [self] }
    let running = pods.filter { runs(in: $0, world) }
    return (running.isEmpty ? pods : running).map { target(in: $0) }
  }

  /// Expands a label selector to the matching containers that have a fault; other targets are
  /// returned as is.
  public func healing(in world: World) -> [Fault.Target] {
    guard let pods = choice?.matching(world) else { return [self] }
    return pods.map { target(in: $0) }.filter { world.isFailed($0) }
  }

  /// This target with its selector replaced by the name of `pod`.
  private func target(in pod: Pod) -> Fault.Target {
    guard case .container(_, let name) = self else { return self }
    return .container(pod: pod.key, name: name)
  }

  private func runs(in pod: Pod, _ world: World) -> Bool {
    guard case .container(_, let name) = self, let host = world.host(named: pod.spec.nodeName),
      let runtime = world.process(.containerRuntime, on: host.id), runtime.isRunning,
      pod.metadata.deletionTimestamp == nil
    else { return false }
    return pod.status.containerStatuses.contains {
      $0.state.isRunning && (name.isEmpty || $0.name == name)
    }
  }
}

extension ScenarioStep {
  /// Expands a fault with a label selector into one fault per pod, up to `count`.
  public func faults(_ fault: Fault, in world: World) -> [Fault] {
    fault.target.failing(in: world).prefix(count ?? .max).map { Fault($0, fault.effect) }
  }
}
