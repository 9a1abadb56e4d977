import Basics

/// The effects that every component has.
public protocol ComponentEffect: Sendable {
  associatedtype Timer
  static func arm(_ timer: Timer, _ span: Span) -> Self
  static func note(_ note: Note) -> Self
  static func because(_ cause: TraceID) -> Self
}

/// The effects of a step, in order. The buffer is reused from step to step.
public struct EffectBuffer<Element: ComponentEffect>: Sendable {
  @usableFromInline var elements: [Element] = []
  @usableFromInline var lastCause: TraceID
  // A note replaces `cause` for later effects, but its trace ID is not known here.
  @usableFromInline var hasNoted: Bool = false
  /// Whether the owner wants to hear of the passes of a scheduler, a kubelet or a kube-proxy.
  public var recordsPasses: Bool = false

  public init(cause: TraceID = .none) { lastCause = cause }

  @inlinable public var list: [Element] { elements }
  /// The trace record that caused the current event, or the one last passed to `because`.
  @inlinable public var cause: TraceID { lastCause }

  /// Empties the buffer for an event caused by `cause`.
  @inlinable public mutating func reset(cause: TraceID) {
    elements.removeAll(keepingCapacity: true)
    lastCause = cause
    hasNoted = false
  }

  /// Adds one of the component's own effects. Notes and causes have their own methods.
  @inlinable public mutating func append(_ effect: Element) { elements.append(effect) }

  @inlinable public mutating func arm(_ timer: Element.Timer, after span: Span) {
    append(.arm(timer, max(span, .zero)))
  }

  @inlinable public mutating func note(_ note: Note) {
    append(.note(note))
    hasNoted = true
  }

  @inlinable public mutating func note(
    _ kind: Note.Kind, _ subject: ObjectReference? = nil, _ reason: Note.Reason
  ) {
    note(Note(kind, subject, reason))
  }

  @inlinable public mutating func because(_ cause: TraceID) {
    guard cause != lastCause || hasNoted else { return }
    lastCause = cause
    hasNoted = false
    append(.because(cause))
  }
}
