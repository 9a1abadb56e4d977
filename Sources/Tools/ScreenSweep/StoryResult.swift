import Branching

/// One generated story, checked in one respect.
package struct StoryResult: Sendable {
  package enum Aspect: String, Sendable, CaseIterable { case steps, pictures, lessons }

  package private(set) var failures: [String] = []
  /// Its steps, or its lesson.
  package private(set) var details: String = ""
  package private(set) var shares: DecisionShares = DecisionShares()
  private let seed: UInt64
  private let aspect: Aspect
  private var name: String = "no story"

  package init(seed: UInt64, in application: Timeline, checking aspect: Aspect) {
    self.seed = seed
    self.aspect = aspect
    do {
      let story = try GeneratedStory(seed: seed, in: application)
      name = story.name
      check(story)
    } catch {
      failures = ["\(error)"]
    }
  }

  private mutating func check(_ story: GeneratedStory) {
    switch aspect {
    case .steps:
      let checks = RecordChecks(story)
      shares = checks.shares
      failures = checks.failures.map { "\($0.check.rawValue): \($0.text)" }
      details = checks.words.map { "    " + $0 }.joined(separator: "\n")
    case .pictures:
      failures = FrameChecks.failures(of: story, seed: seed)
    case .lessons:
      let checks = DraftChecks(story, seed: seed)
      failures = checks.failures
      details = checks.text
    }
  }

  package var text: String {
    "seed \(seed) \(aspect): \(failures.isEmpty ? "ok" : "FAILED"), \(name)"
      + failures.map { "\n  " + $0 }.joined()
  }
}
