/// What a node's Ready condition says.
public enum NodeReadiness: Sendable, Hashable, CustomStringConvertible {
  /// There is no such condition yet.
  case unreported
  case ready
  /// The kubelet has reported a problem.
  case notReady
  /// The node controller no longer hears from the kubelet.
  case unknown
  /// The API server stores whatever a client writes into the status.
  case other(String)

  public init(_ condition: Condition?) {
    switch condition?.status {
    case nil: self = .unreported
    case "True"?: self = .ready
    case "False"?: self = .notReady
    case "Unknown"?: self = .unknown
    case let text?: self = .other(text)
    }
  }

  @inlinable public var isReady: Bool { if case .ready = self { true } else { false } }

  /// The condition's status as the API writes it; nil without a condition.
  public var text: String? {
    switch self {
    case .unreported: nil
    case .ready: "True"
    case .notReady: "False"
    case .unknown: "Unknown"
    case .other(let text): text
    }
  }

  public var description: String { text ?? "none" }

  /// The STATUS column of `kubectl get nodes`.
  public func column(isCordoned: Bool) -> String {
    let word =
      switch self {
      case .ready: "Ready"
      case .unreported: "Unknown"
      case .notReady, .unknown, .other: "NotReady"
      }
    return isCordoned ? word + ",SchedulingDisabled" : word
  }
}

extension Node {
  /// What the status says, which may be out of date.
  public var readiness: NodeReadiness { NodeReadiness(status.conditions["Ready"]) }
  public var isReady: Bool { readiness.isReady }
}
