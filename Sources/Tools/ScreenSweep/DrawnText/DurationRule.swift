import Basics
import Engine

/// A duration of something that goes on must keep up with the clock.
enum DurationRule {
  private struct Duration {
    let seconds: Int
    /// That of its smallest unit, by which it may lag.
    let precision: Int

    init?(_ text: Substring) {
      let units: [Substring: Int] = ["h": 3_600, "m": 60, "s": 1]
      let parts = text.matches(of: /(\d+)(?:\.\d+)?([hms])/).map {
        (count: Int($0.1) ?? 0, unit: units[$0.2] ?? 1)
      }
      guard let smallest = parts.last else { return nil }
      seconds = parts.reduce(0) { $0 + $1.count * $1.unit }
      precision = smallest.unit
    }
  }

  /// One that has become shorter belongs to something new.
  ///
  /// - Parameter hasSteps: whether anything was done in between, which may look like an earlier action.
  /// - Parameter newSilences: the seconds of each that has begun in between, after a last heartbeat.
  static func breaches(
    from earlier: DrawnScreen, to later: DrawnScreen, after passed: Span, hasSteps: Bool,
    newSilences: [Int]
  ) -> [String] {
    guard passed > .seconds(1) else { return [] }
    let before = durations(in: earlier).merging(hasSteps ? [:] : ages(in: earlier)) { old, _ in old
    }
    let after = durations(in: later).merging(ages(in: later)) { old, _ in old }
    return after.sorted { $0.key < $1.key }.compactMap { subject, new in
      guard let old = before[subject], new.seconds >= old.seconds else { return nil }
      let isNew =
        subject.hasPrefix("silence") && newSilences.contains { abs($0 - new.seconds) <= 1 }
      guard !isNew else { return nil }
      let lag = Int(passed.wholeSeconds) - (new.seconds - old.seconds)
      guard lag > max(old.precision, new.precision) else { return nil }
      return "\(subject) went from \(old.seconds)s to \(new.seconds)s in \(passed.wholeSeconds)s"
    }
  }

  /// Those of the nodes that were heard after `start`, and have missed a heartbeat since.
  static func silences(in world: World, begunAfter start: Tick) -> [Int] {
    let period = Span.seconds(10)
    return world.hosts.compactMap { world.heartbeats.nodes[$0.id].wrappedValue }
      .filter { $0 > start && world.now - $0 > period }.map { (world.now - $0).wholeSeconds }
  }

  private static func ages(in screen: DrawnScreen) -> [String: Duration] {
    var found: [String: Duration] = [:]
    for words in screen.actionRows.map({ $0.split(separator: " ") }) {
      guard let age = words.last, age.first?.isNumber == true, !words.contains("will") else {
        continue
      }
      found["the age of \"\(words.dropLast().joined(separator: " "))\""] = Duration(age)
    }
    return found
  }

  /// By what they measure: the chart's time so far, a silence on a wire, and what NOW says has lasted.
  private static func durations(in screen: DrawnScreen) -> [String: Duration] {
    var found: [String: Duration] = [:]
    for row in screen.rows where row.contains(where: "┼✗♡".contains) {
      // It counts from the last mark of the chart's axis.
      if let match = row.firstMatch(of: /(\d[\dhms.]*) so far/) {
        let stretches = row[..<match.range.lowerBound].matches(of: /\d[\dhms]*/).map(\.output)
        found["the time after \(stretches) on the chart"] = Duration(match.1)
      }
      let silences = row.matches(of: /(?:✗|♡ unheard) (?:[a-z]+ )*(\d[\dhms.]*)/)
      for (index, match) in silences.enumerated() {
        found["silence \(index + 1) of \(silences.count)"] = Duration(match.1)
      }
    }
    for match in screen.now.matches(of: /([^.:]*\b(?:has|have)\b[^.:]* for) (\d[\dhms]*)/) {
      found["\"\(match.1.drop { $0 == " " })\""] = Duration(match.2)
    }
    return found
  }
}
