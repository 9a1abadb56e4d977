import Branching
import Lessons

/// The call of the command that the speaker has typed last, for a stage that shows the API server's
/// checks. It takes a rerun, so it is read once.
struct SpeakersCall: Sendable {
  private(set) var call: RESTCall?
  /// The inputs that have been looked at.
  private var seen: Int

  init(after timeline: Timeline) { seen = timeline.seen }

  mutating func follow(_ timeline: Timeline) {
    guard timeline.seen != seen else { return }
    call = timeline.seen > seen ? RESTCall(among: seen..<timeline.seen, of: timeline) : nil
    seen = timeline.seen
  }
}
