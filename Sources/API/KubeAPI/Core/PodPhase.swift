import Basics

/// Where a pod is in its life.
public enum PodPhase: Sendable, Hashable, CustomStringConvertible {
  /// Before the API server has stored the pod.
  case unset
  case pending, running, succeeded, failed, unknown
  /// The API server stores whatever a client writes into the status.
  case other(String)

  private static let known: [PodPhase] = [
    .unset, .pending, .running, .succeeded, .failed, .unknown,
  ]

  public init(text: String) { self = Self.known.first { $0.text == text } ?? .other(text) }

  /// As the API writes it.
  public var text: String {
    switch self {
    case .unset: ""
    case .pending: "Pending"
    case .running: "Running"
    case .succeeded: "Succeeded"
    case .failed: "Failed"
    case .unknown: "Unknown"
    case .other(let text): text
    }
  }

  public var description: String { text }

  /// Whether the pod will not run again.
  public var isFinished: Bool {
    switch self {
    case .succeeded, .failed: true
    case .unset, .pending, .running, .unknown, .other: false
    }
  }
}

extension PodPhase: FieldValue {
  package static var zero: PodPhase { .unset }
  package init(json: JSONValue) { self.init(text: String(json: json)) }
  package var json: JSONValue { .string(text) }
  package var isOmitted: Bool { self == .unset }
  package func digest(into digest: inout Digest) { digest.combine(text) }
}

extension PodStatus {
  public var isFinished: Bool { phase.isFinished }
  /// Whether its kubelet has evicted the pod.
  public var isEvicted: Bool { reason == "Evicted" }
  /// What the status says, which may be out of date.
  public var isReady: Bool { conditions.isTrue("Ready") }
}

extension Pod {
  public var isFinished: Bool { status.isFinished }
  public var isReady: Bool { status.isReady }
  /// Whether it counts as a replica: it is neither finished nor being deleted.
  public var isActive: Bool { !isFinished && metadata.deletionTimestamp == nil }
}
