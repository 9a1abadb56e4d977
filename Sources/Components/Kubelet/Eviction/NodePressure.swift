import Basics
import KubeAPI

extension NodeResource {
  var signal: String { self == .memory ? "memory.available" : "nodefs.available" }

  func amount(in usage: ResourceUsage) -> Int64 {
    self == .memory ? usage.memoryBytes : usage.diskBytes
  }

  /// The reason and message of the condition and its Event.
  func report(isShort: Bool) -> (reason: String, message: String) {
    switch (self, isShort) {
    case (.memory, false): ("HasSufficientMemory", "kubelet has sufficient memory available")
    case (.memory, true): ("HasInsufficientMemory", "kubelet has insufficient memory available")
    case (.disk, false): ("HasNoDiskPressure", "kubelet has no disk pressure")
    case (.disk, true): ("HasDiskPressure", "kubelet has disk pressure")
    }
  }
}

/// The eviction manager's state.
struct NodePressure: Sendable {
  typealias Victim = (number: UInt64, message: String, isDisruption: Bool)

  /// How long a condition outlasts the shortage (`evictionPressureTransitionPeriod`).
  static let transitionPeriod: Span = .minutes(5)

  var exhausted: [NodeResource] = []
  /// The conditions that are true, each with the last time that its threshold was met.
  var conditions: [(resource: NodeResource, lastMet: Tick)] = []
  /// The next check; nil while there is nothing to watch.
  var checkDue: Tick?
  /// Identifies the timer of that check.
  var checkNumber: UInt64 = 0
  /// The pod being evicted. No other is chosen until it has stopped.
  var victim: Victim?

  func isShort(of resource: NodeResource) -> Bool {
    conditions.contains { $0.resource == resource }
  }

  func isReported(in status: NodeStatus) -> Bool {
    NodeResource.allCases.allSatisfy { status.conditions.isTrue($0.condition) == isShort(of: $0) }
  }

  /// Memory pressure alone rejects only BestEffort pods that do not tolerate it.
  func rejection(of pod: Pod) -> Rejection? {
    guard !conditions.isEmpty, !pod.isCritical else { return nil }
    let taint: Taint = Taint(key: Taint.memoryPressure, effect: "NoSchedule")
    let bearsMemoryPressure: Bool =
      pod.status.qosClass != "BestEffort" || pod.spec.tolerations.contains { $0.tolerates(taint) }
    if !isShort(of: .disk), bearsMemoryPressure { return nil }
    let names: String = conditions.map(\.resource.condition).joined(separator: " ")
    return Rejection(reason: "Evicted", message: "The node had condition: [\(names)]. ")
  }
}

extension Pod {
  /// The kubelet never evicts static pods, or pods of the two system priority classes.
  var isCritical: Bool { isMirror || spec.priority ?? 0 >= 2_000_000_000 }
}
