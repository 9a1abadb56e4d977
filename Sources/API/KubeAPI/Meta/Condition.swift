import Basics

/// A condition of a pod, node, namespace, Deployment or ReplicaSet. Fields that do not apply to the
/// kind stay nil and are not written.
public struct Condition: Sendable, Equatable {
  public var type = ""
  /// Nodes only: when the kubelet last posted the condition.
  @PackedTime public var lastHeartbeatTime: Timestamp?
  @Shared private var rest = Rest()

  /// The fields that a heartbeat does not change. Boxed, because each node posts its conditions
  /// every few minutes.
  private struct Rest: Sendable, Equatable {
    var status = ""
    var reason = ""
    var message = ""
    @PackedTime var lastTransitionTime: Timestamp?
    @PackedTime var lastUpdateTime: Timestamp?
    @PackedTime var lastProbeTime: Timestamp?
    var observedGeneration: Int64?
  }

  public init() {}
  public init(type: String, status: String, reason: String = "", message: String = "") {
    self.type = type
    rest.status = status
    rest.reason = reason
    rest.message = message
  }

  /// `True`, `False`, `Unknown`.
  public var status: String {
    get { rest.status }
    set { if newValue != rest.status { rest.status = newValue } }
  }
  public var reason: String {
    get { rest.reason }
    set { if newValue != rest.reason { rest.reason = newValue } }
  }
  public var message: String {
    get { rest.message }
    set { if newValue != rest.message { rest.message = newValue } }
  }
  public var lastTransitionTime: Timestamp? {
    get { rest.lastTransitionTime }
    set { if newValue != rest.lastTransitionTime { rest.lastTransitionTime = newValue } }
  }
  /// Deployments only.
  public var lastUpdateTime: Timestamp? {
    get { rest.lastUpdateTime }
    set { if newValue != rest.lastUpdateTime { rest.lastUpdateTime = newValue } }
  }
  /// Pods only.
  public var lastProbeTime: Timestamp? {
    get { rest.lastProbeTime }
    set { if newValue != rest.lastProbeTime { rest.lastProbeTime = newValue } }
  }
  public var observedGeneration: Int64? {
    get { rest.observedGeneration }
    set { if newValue != rest.observedGeneration { rest.observedGeneration = newValue } }
  }

  /// Reuses the storage of `other` if the contents are equal, and returns whether it did.
  public mutating func share(with other: Condition) -> Bool {
    guard $rest == other.$rest else { return false }
    $rest = other.$rest
    return true
  }
}

extension [Condition] {
  /// The condition of this type.
  public subscript(type: String) -> Condition? { first { $0.type == type } }

  /// Whether the condition of this type exists and has status `True`.
  public func isTrue(_ type: String) -> Bool { self[type]?.status == "True" }

  /// Replaces the condition of the same type, or appends it. The transition time is kept if the
  /// status is unchanged.
  public mutating func set(_ condition: Condition, now: Timestamp) {
    var condition = condition
    if let at = firstIndex(where: { $0.type == condition.type }) {
      let same = self[at].status == condition.status
      condition.lastTransitionTime = same ? self[at].lastTransitionTime : now
      self[at] = condition
    } else {
      condition.lastTransitionTime = condition.lastTransitionTime ?? now
      append(condition)
    }
  }
}
