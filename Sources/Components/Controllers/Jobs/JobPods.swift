import Basics
import KubeAPI

/// Failures in a row, which delay the next pod by 10 s, 20 s, 40 s and so on, up to 10 minutes.
struct JobBackoff: Sendable {
  var failures: Int = 0
  var lastFailure: Timestamp = .powerOn

  /// It counts from the last failure.
  var length: Span { failures > 0 ? .seconds(min(600, 10 << min(failures - 1, 6))) : .zero }

  func remaining(at now: Timestamp) -> Span {
    guard failures > 0 else { return .zero }
    return max(.zero, (lastFailure + length) - now)
  }
}

extension Job {
  /// Keeps a pod from disappearing before the Job's status has counted it.
  static let finalizer: String = "batch.kubernetes.io/job-tracking"
  fileprivate static let indexKey: String = "batch.kubernetes.io/job-completion-index"
  fileprivate static let failuresKey: String = "batch.kubernetes.io/job-index-failure-count"

  /// Whether a terminating pod is replaced only once it has stopped.
  var awaitsTermination: Bool { spec.string("podReplacementPolicy") == "Failed" }

  func hasFailed(_ pod: Pod) -> Bool {
    pod.status.phase == .failed || !pod.isFinished && !pod.isActive && !awaitsTermination
  }

  /// Nil if the pod has no completion index that is valid for this Job.
  func index(of pod: Pod) -> Int? {
    guard let index: Int = pod.metadata.annotations[Self.indexKey].flatMap({ Int($0) }) else {
      return nil
    }
    return index >= 0 && index < Int(completions ?? 0) ? index : nil
  }

  /// How often the index of a failed pod has failed, including that pod.
  func indexFailures(after pod: Pod) -> Int {
    let before: Int32 = pod.metadata.annotations[Self.failuresKey].flatMap { Int32($0) } ?? 0
    return Int(before) + (failureRule(for: pod)?.action == "Ignore" ? 0 : 1)
  }

  func newPod() -> Pod {
    var pod: Pod = Pod(from: template, controller: object)
    if !pod.isTrackedByJob { pod.metadata.finalizers.append(Self.finalizer) }
    guard isIndexed else { return pod }
    pod.spec.initContainers = pod.spec.initContainers.map(Self.withIndexVariable)
    pod.spec.containers = pod.spec.containers.map(Self.withIndexVariable)
    return pod
  }

  func assign(_ index: Int, failures: Int, to prototype: Pod) -> Pod {
    var pod: Pod = prototype
    let suffix: String = "-\(index)-"
    pod.metadata.generateName = key.name.prefix(58 - suffix.count) + suffix
    pod.metadata.labels[Self.indexKey] = String(index)
    pod.metadata.annotations[Self.indexKey] = String(index)
    if backoffLimitPerIndex != nil { pod.metadata.annotations[Self.failuresKey] = String(failures) }
    pod.spec.carried["hostname"] = .string("\(key.name)-\(index)")
    return pod
  }

  private static func withIndexVariable(_ original: Container) -> Container {
    let name: String = "JOB_COMPLETION_INDEX"
    let variables: [JSONValue] = original.carried["env"]?.arrayValue ?? []
    if variables.contains(where: { $0.string("name") == name }) { return original }
    var variable: JSONObject = JSONObject([("name", name.json)])
    variable[path: "valueFrom.fieldRef"] = .fields([
      "apiVersion": "v1", "fieldPath": "metadata.labels['\(indexKey)']",
    ])
    var container: Container = original
    container.carried["env"] = .array(variables + [.object(variable)])
    return container
  }

  /// The first rule of the pod failure policy that matches a failed pod.
  func failureRule(for pod: Pod) -> (action: String, message: String)? {
    for (index, rule) in (spec["podFailurePolicy"]?.items("rules") ?? []).enumerated() {
      guard let finding: String = Self.match(rule, pod) else { continue }
      let action: String = rule.string("action")
      return (action, "\(finding) matching \(action) rule at index \(index)")
    }
    return nil
  }

  private static func match(_ rule: JSONValue, _ pod: Pod) -> String? {
    guard let codes: JSONValue = rule["onExitCodes"] else {
      return rule.items("onPodConditions")
        .first { pod.status.conditions[$0.string("type")]?.status == $0.string("status") }
        .map { "Pod \(pod.key.text) has condition \($0.string("type"))" }
    }
    let values: [Int32] = codes.field("values")
    for status in pod.status.containerStatuses + pod.status.initContainerStatuses {
      guard case .terminated(let end) = status.state, end.exitCode != 0,
        ["", status.name].contains(codes.string("containerName")),
        values.contains(end.exitCode) == (codes.string("operator") == "In")
      else { continue }
      return
        "Container \(status.name) for pod \(pod.key.text) failed with exit code \(end.exitCode)"
    }
    return nil
  }
}

extension Pod {
  var isTrackedByJob: Bool { metadata.finalizers.contains(Job.finalizer) }

  /// When its last container ended or, failing that, when it was deleted or stopped being ready.
  var finishTime: Timestamp {
    let ends: [Timestamp] = status.containerStatuses.compactMap {
      if case .terminated(let end) = $0.state { end.finishedAt } else { nil }
    }
    if ends.count == status.containerStatuses.count, let last: Timestamp = ends.max() {
      return last
    }
    if let deadline: Timestamp = metadata.deletionTimestamp {
      return deadline + (Span.zero - .seconds(Int(metadata.deletionGracePeriodSeconds ?? 0)))
    }
    return status.conditions["Ready"]?.lastTransitionTime ?? metadata.creationTimestamp ?? .powerOn
  }
}
