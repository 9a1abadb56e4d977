import Engine

/// An active fault and its effect on its target. A fault that has caused nothing yet appears in no
/// causal chain, so it is reported this way.
public struct FaultImpact: Sendable {
  public let fault: Fault
  /// The input that injected the fault; nil if it is no longer known.
  public let recordedInput: RecordedInput?
  /// The fault's current effect; empty if the fault's description already covers it.
  public let effect: String

  /// The fault and its effect in one sentence.
  public var summary: String { "A fault is active: \(fault.text)." }
}
