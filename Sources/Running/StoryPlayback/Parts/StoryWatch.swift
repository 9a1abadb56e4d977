import Basics
import Branching
import Engine
import Explain
import Story

/// Decides whether a story is over, on the copy that runs ahead. It looks at fixed times after the
/// last news, so its verdict does not depend on how far the copy has got.
struct StoryWatch: Sendable {
  enum Verdict: Sendable, Equatable {
    /// Nothing is known yet of a story that began before the copy did.
    case unknown
    case goesOn
    /// The cluster has converged, or is stuck. What settles without a step has done so by this time.
    case isOver(at: Tick)
  }

  private enum Question: Sendable { case hasConverged, isStuck }

  private(set) var verdict: Verdict
  private var question: Question? = .hasConverged
  private let quietSince: Tick

  /// A standby takes a Lease, and a kubelet reconnects, within this time.
  private static let quietTime: TimeSpan = .seconds(60)

  init(quietSince: Tick, _ verdict: Verdict) {
    self.quietSince = quietSince
    self.verdict = verdict
  }

  /// When the copy is next looked at; nil once the story is over.
  var nextLook: Tick? {
    let quiet = question.map { $0 == .isStuck ? Storyteller.longestBackoff : Self.quietTime }
    return quiet.map { quietSince + $0 + LookAhead.decisionTime }
  }

  /// Returns whether the story is over. The copy has reached `nextLook` without any news.
  mutating func look(at copy: World) -> Bool {
    guard question == .hasConverged else { return true }
    let troubles = Triage(copy).list
    if troubles.outstanding.isEmpty, !troubles.lasting.contains(where: \.failsRequests) {
      return true
    }
    question = .isStuck
    return false
  }

  mutating func end(at time: Tick) {
    verdict = .isOver(at: time)
    question = nil
  }

  /// The copy has found news before its next look.
  mutating func goOn() { if question != nil { verdict = .goesOn } }
}

extension Trouble {
  /// No controller may have anything to do about it, and yet it often ends by itself.
  fileprivate var failsRequests: Bool {
    switch self {
    case .requests, .notUpYet, .callsFail, .noDNS, .lookupsFail: true
    default: false
    }
  }
}

extension StoryWatch.Verdict {
  var hasEnd: Bool { if case .isOver = self { true } else { false } }
}
