/// A decision that a controller defines for itself, usually an enum next to it.
public protocol ControllerDecision: Sendable, Equatable {
  /// The text after the controller's name in the trace, such as `deletes pod web-2: want 2, have
  /// 3`.
  func text(about subject: ObjectReference?) -> String
  /// The desired and current state that the Controller actions pane shows.
  var comparison: (desired: String, current: String)? { get }
  /// Whether to record the decision only after its write succeeds, when the object's name is known.
  var followsWrite: Bool { get }
}

extension ControllerDecision {
  public var comparison: (desired: String, current: String)? { nil }
  public var followsWrite: Bool { false }

  fileprivate func equals(_ other: any ControllerDecision) -> Bool { self == other as? Self }
}

public struct AnyControllerDecision: Sendable, Equatable {
  public let base: any ControllerDecision

  public init(_ base: some ControllerDecision) { self.base = base }

  public static func == (a: Self, b: Self) -> Bool { a.base.equals(b.base) }
}
