import Basics

/// A condition of a pod, node, namespace, deployment or replica set. One shape holds them all;
/// fields that a kind's condition does not have stay nil and are not written.
public struct Condition: Sendable, Equatable {
  public var type = ""
  /// Nodes: when the kubelet last posted it.
  @PackedTime public var lastHeartbeatTime: Timestamp?
  @Shared private var rest = Rest()

  /// What a heartbeat leaves as it is: in a box, as each node posts its conditions every few minutes.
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
  /// Deployments.
  public var lastUpdateTime: Timestamp? {
    get { rest.lastUpdateTime }
    set { if newValue != rest.lastUpdateTime { rest.lastUpdateTime = newValue } }
  }
  /// Pods.
  public var lastProbeTime: Timestamp? {
    get { rest.lastProbeTime }
    set { if newValue != rest.lastProbeTime { rest.lastProbeTime = newValue } }
  }
  public var observedGeneration: Int64? {
    get { rest.observedGeneration }
    set { if newValue != rest.observedGeneration { rest.observedGeneration = newValue } }
  }

  /// Uses `other`'s storage if it holds the same, and says whether it did.
  public mutating func share(with other: Condition) -> Bool {
    guard $rest == other.$rest else { return false }
    $rest = other.$rest
    return true
  }
}

extension [Condition] {
  /// The condition of this type.
  public subscript(type: String) -> Condition? { first { $0.type == type } }

  /// True when the condition of this type is there with status `True`.
  public func isTrue(_ type: String) -> Bool { self[type]?.status == "True" }

  /// Puts `condition` in the place of the one of its type, or at the end. The transition time of
  /// the old one stays while the status stays.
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
