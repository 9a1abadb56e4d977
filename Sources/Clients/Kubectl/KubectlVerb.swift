import KubeAPI

/// A kubectl command, as a state machine over requests and responses.
protocol KubectlVerb: Sendable {
  /// Whether the command is read-only.
  static var isReading: Bool { get }
  var isReading: Bool { get }
  /// What it waits for if it sleeps now; nil if it only tries again.
  var awaited: KubectlWait? { get }
  mutating func begin(_ io: inout KubectlIO)
  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO)
  /// Handles an event of the `ObjectWatch` that the verb waits on.
  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO)
  /// Handles the events of `--watch`.
  mutating func follow(_ events: [WatchEvent], _ io: inout KubectlIO)
  /// Handles the text returned by the user's editor.
  mutating func edited(_ text: String, in file: String, _ io: inout KubectlIO)
  /// Handles the exit code of an exec or attach, or the reason why it did not open.
  mutating func streamEnded(_ result: Result<Int32, APIStatus>, _ io: inout KubectlIO)
}

extension KubectlVerb {
  mutating func streamEnded(_ result: Result<Int32, APIStatus>, _ io: inout KubectlIO) {}
  static var isReading: Bool { false }
  var isReading: Bool { Self.isReading }
  var awaited: KubectlWait? { .other }
  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {}
  mutating func follow(_ events: [WatchEvent], _ io: inout KubectlIO) {}
  mutating func edited(_ text: String, in file: String, _ io: inout KubectlIO) {}
}
