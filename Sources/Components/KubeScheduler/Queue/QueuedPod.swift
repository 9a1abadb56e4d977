import Basics
import KubeAPI

/// A pod in the scheduling queue, with the results of its earlier attempts (`QueuedPodInfo`).
struct QueuedPod: Sendable {
  enum Place: UInt8, Sendable {
    case active, backoff, errorBackoff, unschedulable
  }

  var info: PodInfo
  /// When it was put into the queue (again).
  var timestamp: Tick
  /// Breaks ties between equal timestamps.
  var sequence: UInt64
  var place = Place.active
  var attempts = 0
  /// The number of unschedulable attempts, and the number of consecutive errors.
  var unschedulableCount = 0
  var consecutiveErrors = 0
  /// The plugins that rejected the pod in its last attempt.
  var rejectors: PluginSet = []
  /// The plugin in `rejectors` that rejected the most nodes.
  var mainRejector: Plugin?
  var gate: Plugin?
  /// When its back-off ends; nil until computed.
  var backoffUntil: Tick?
  /// The trace record that caused it to be queued.
  var cause: TraceID

  init(_ info: PodInfo, timestamp: Tick, sequence: UInt64, cause: TraceID) {
    self.info = info
    self.timestamp = timestamp
    self.sequence = sequence
    self.cause = cause
  }
}

/// The order of the active queue (PrioritySort): priority, then time.
struct ActiveKey: Comparable, Sendable {
  var priority: Int32
  var timestamp: Tick
  var sequence: UInt64

  init(_ pod: QueuedPod) {
    priority = pod.info.priority
    timestamp = pod.timestamp
    sequence = pod.sequence
  }

  static func < (a: ActiveKey, b: ActiveKey) -> Bool {
    if a.priority != b.priority { return a.priority > b.priority }
    return a.timestamp == b.timestamp ? a.sequence < b.sequence : a.timestamp < b.timestamp
  }
}

/// The order of the back-off queues: by the window in which the back-off ends, then as in the
/// active queue.
struct BackoffKey: Comparable, Sendable {
  var until: Tick
  var active: ActiveKey

  static func < (a: BackoffKey, b: BackoffKey) -> Bool {
    a.until == b.until ? a.active < b.active : a.until < b.until
  }
}
