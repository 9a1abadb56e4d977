import Engine
import KubeAPI

/// Containers of pods whose names are drawn: `container/default/app=shop/web`. The selector stands
/// in the place of the pod's name, which can hold no `=`.
extension Fault.Target {
  /// Reads such a target; nil where the text has no selector in it.
  static func choosing(_ text: String) throws(SelectorProblem) -> Fault.Target? {
    let parts = text.split(separator: "/", maxSplits: 2, omittingEmptySubsequences: false)
    guard parts.count == 3, parts[0] == "container", !parts[1].isEmpty,
      let equals = parts[2].lastIndex(of: "=")
    else { return nil }
    // A label's key may have a slash in it, its value has none.
    let end = parts[2][equals...].firstIndex(of: "/") ?? parts[2].endIndex
    let selector = String(parts[2][..<end])
    _ = try LabelSelector(text: selector)
    return .container(
      pod: ObjectKey(namespace: String(parts[1]), name: selector),
      name: String(parts[2][end...].dropFirst()))
  }

  /// The pods it chooses by their labels; nil where it names what it means.
  var choice: PodsPredicate? {
    guard case .container(let pod, _) = self, pod.name.contains("="),
      let selector = try? LabelSelector(text: pod.name)
    else { return nil }
    var pods = PodsPredicate()
    pods.namespace = pod.namespace
    pods.selector = selector
    return pods
  }

  /// What is to fail now: itself, or the container of every pod it chooses where one runs. Where
  /// none does, the world refuses the fault and says why.
  func failing(in world: World) -> [Fault.Target] {
    let pods = choice?.matching(world) ?? []
    guard !pods.isEmpty else { return [self] }
    let running = pods.filter { runs(in: $0, world) }
    return (running.isEmpty ? pods : running).map { target(in: $0) }
  }

  /// What is to be healed now: itself, or of the containers it chooses those that suffer.
  public func healing(in world: World) -> [Fault.Target] {
    guard let pods = choice?.matching(world) else { return [self] }
    return pods.map { target(in: $0) }.filter { world.isFailed($0) }
  }

  /// The same container of one pod.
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
  /// The faults that `fault` of this step is now: one for each pod where it chooses them by labels.
  public func faults(_ fault: Fault, in world: World) -> [Fault] {
    fault.target.failing(in: world).prefix(count ?? .max).map { Fault($0, fault.effect) }
  }
}
