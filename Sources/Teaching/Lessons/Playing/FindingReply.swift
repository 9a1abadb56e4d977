/// What a learner is told about a finding. Nothing in it gives the right one away.
public enum FindingReply: Sendable, Equatable {
  case right
  case wrong(feedback: String?)
  /// The step's checkpoint does not hold yet, for this reason. That is no wrong try.
  case tooEarly(String)
  case notAsked

  public var text: String {
    switch self {
    case .right: "Right."
    case .wrong(let feedback):
      "That is not it. " + (feedback ?? "Look again, or press Ctrl-G for a hint.")
    case .tooEarly(let reason): "Not yet. " + reason
    case .notAsked: "No step asks for an answer now."
    }
  }
}
