import Basics
import KubeAPI

/// What a run leaves behind, a step after the other.
extension ScenarioRunner {
  public enum Entry: Sendable {
    case act(Act)
    case outcome(Outcome)
  }

  /// Something that was done: a command, or what changed the cluster from outside.
  public struct Act: Sendable {
    /// The exit code of a command that was interrupted, as by Ctrl-C.
    public static let interrupted: Int32 = 130

    public let source: String
    public let text: String
    /// When it began, and when it was over.
    public let at: Tick
    public let end: Tick
    /// What a command printed on either stream.
    public internal(set) var output = ""
    /// Nil for what is no command.
    public internal(set) var exitCode: Int32?

    /// How a command ended, to those who expected another end.
    var ending: String {
      if exitCode == Self.interrupted { return "still running after \((end - at).brief)" }
      return output.isEmpty ? "exit code \(exitCode ?? 0), and nothing printed" : output
    }
  }

  /// What came of an expectation.
  public struct Outcome: Sendable {
    public let source: String
    public let text: String
    public let holds: Bool
    public let found: String
    public let at: Tick
    /// The nearest causes of what was found instead, newest first.
    public let causes: [String]
  }

  public var outcomes: [Outcome] {
    entries.compactMap { entry -> Outcome? in
      guard case .outcome(let outcome) = entry else { return nil }
      return outcome
    }
  }

  public var failed: [Outcome] { outcomes.filter { !$0.holds } }
}
