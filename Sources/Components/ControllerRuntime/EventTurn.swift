import Basics
import KubeAPI

/// A request that an Event broadcaster needs its owner to send now.
public struct EventRequest: Sendable {
  /// Identifies the request if the broadcaster sends several at once; otherwise 0.
  public var number: UInt64 = 0
  public let request: APIRequest
  /// The trace record that caused the Event; nil for the current cause.
  public let cause: TraceID?

  /// What the owner must do after a response.
  public enum Next: Sendable {
    case nothing
    case send(EventRequest)
    /// The server is unreachable. Call `retry` after this delay.
    case wait(Span)
  }
}

/// Generates Event names from the object's name and the time in hexadecimal nanoseconds. Virtual
/// time has microsecond resolution, so a counter keeps the names unique.
struct EventNames: Sendable {
  private var sequence: UInt64 = 0

  mutating func next(about target: TargetReference, at wall: Timestamp) -> String {
    sequence = (sequence + 1) % 1000
    let nanoseconds = UInt64(bitPattern: wall.microseconds) &* 1000 &+ sequence
    return target.name + "." + String(nanoseconds, radix: 16)
  }
}

extension TargetReference {
  /// A reference as `reference.GetReference` makes it.
  package init(_ object: APIObject, fieldPath: String = "") {
    self.init()
    let metadata = object.metadata
    apiVersion = object.kind.apiVersion
    kind = object.kind.kind
    namespace = metadata.namespace
    name = metadata.name
    uid = metadata.uid
    resourceVersion = String(object.resourceVersion)
    self.fieldPath = fieldPath
  }

  /// Hashes the object's identity, excluding its revision.
  func combineIdentity(into digest: inout Digest) {
    digest.combine(kind)
    digest.combine(namespace)
    digest.combine(name)
    digest.combine(uid.high)
    digest.combine(uid.low)
  }
}
