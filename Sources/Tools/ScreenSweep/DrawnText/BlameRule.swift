import Application
import Basics
import Branching
import Dashboard
import Inspection
import Screens

/// Where NOW blames a fault, the symptom must also come on a copy that has only that fault, and must not
/// come on one that has none.
struct BlameRule {
  private let story: RandomStory
  /// How many of its actions have happened.
  private let count: Int
  private var tried: Set<String> = []

  /// Without the other faults, a symptom may come later.
  private static let looks: [TimeSpan] = [.zero, .seconds(15), .seconds(45)]
  private static let widest: (width: Int, height: Int) = (400, 50)

  init(_ story: RandomStory, afterFirst count: Int) {
    self.story = story
    self.count = count
  }

  mutating func breaches(in now: String, at time: Tick) -> [String] {
    now.split(separator: ". ").compactMap { sentence -> String? in
      guard let parts = sentence.wholeMatch(of: /(.+?)(?::|,? because) (.+)/) else { return nil }
      let symptom = Self.withoutNumbers(parts.1)
      let blamed = (0..<count).filter { Self.names(story.actions[$0], in: parts.2) }
      guard !blamed.isEmpty, tried.insert("\(symptom) \(blamed)").inserted else { return nil }
      if comes(symptom, with: [], at: time, looks: [.zero]) {
        return "this comes without any fault too: \(sentence)"
      }
      let hasOtherFaults = (0..<count).contains {
        story.actions[$0].isFault && !blamed.contains($0)
      }
      guard hasOtherFaults, !comes(symptom, with: blamed, at: time, looks: Self.looks) else {
        return nil
      }
      return "this does not come of that fault alone: \(sentence)"
    }
  }

  /// A cause names a fault by its machine, its loop, or the certificates that it let expire.
  private static func names(_ action: RandomStory.Action, in cause: Substring) -> Bool {
    guard action.isFault else { return false }
    let machines = action.text.matches(of: /(?:master|worker|etcd|lb|zone)-\d+/).map(\.output)
    let loop = action.text.firstMatch(of: /loop\/([a-z]+)/).map { [$0.1] } ?? []
    let certificates: [Substring] = action.text.contains("expire") ? ["certificate"] : []
    return (machines + loop + certificates).contains { cause.lowercased().contains($0) }
  }

  private func comes(_ symptom: String, with faults: [Int], at time: Tick, looks: [TimeSpan])
    -> Bool
  {
    var copy = story.timeline(ofFirst: count) { !story.actions[$0].isFault || faults.contains($0) }
    return looks.contains { later in
      copy.advance(to: max(time + later, copy.now))
      var loop = DashboardLoop(pausedOn: copy.world)
      loop.look()
      let frame = loop.draw(width: Self.widest.width, height: Self.widest.height)
      return Self.withoutNumbers((frame.line(labelled: "NOW") ?? "")[...]).contains(symptom)
    }
  }

  private static func withoutNumbers(_ text: Substring) -> String {
    text.lowercased().replacing(/\d+/, with: "#")
  }
}
