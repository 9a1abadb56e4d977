import Basics

/// A CronJob's schedule: five cron fields, a descriptor such as `@hourly`, or `@every DURATION`.
package struct CronSchedule: Sendable {
  package struct Problem: Error { package let message: String }

  private struct Values: Sendable {
    var bits: UInt64 = 0
    /// Written as `*` or `?`.
    var isAny: Bool = false

    func contains(_ value: Int) -> Bool { bits >> UInt64(value) & 1 == 1 }
  }

  private static let descriptors: [String: String] = [
    "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *", "@monthly": "0 0 1 * *",
    "@weekly": "0 0 * * 0", "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@hourly": "0 * * * *",
  ]

  /// Minute, hour, day of the month, month and day of the week.
  private var fields: [Values] = []
  private var interval: Span?
  private let zone: TimeZoneRule

  package init(_ text: String, in zone: TimeZoneRule = .utc) throws(Problem) {
    self.zone = zone
    if text.hasPrefix("@every ") {
      let duration: String = String(text.dropFirst("@every ".count))
      guard let span: Span = Span(goDuration: duration) else {
        throw Problem(
          message: "failed to parse duration \(text): time: invalid duration \"\(duration)\"")
      }
      interval = .seconds(max(1, span.wholeSeconds))
      return
    }
    guard let expanded: String = text.hasPrefix("@") ? Self.descriptors[text] : text else {
      throw Problem(message: "unrecognized descriptor: \(text)")
    }
    let words: [Substring] = expanded.split(whereSeparator: \.isWhitespace)
    guard words.count == 5 else {
      throw Problem(
        message:
          "expected exactly 5 fields, found \(words.count): [\(words.joined(separator: " "))]"
      )
    }
    fields = [
      try Self.values(words[0], 0...59), try Self.values(words[1], 0...23),
      try Self.values(words[2], 1...31),
      try Self.values(words[3], 1...12, names: "jan feb mar apr may jun jul aug sep oct nov dec"),
      try Self.values(words[4], 0...6, names: "sun mon tue wed thu fri sat"),
    ]
  }

  /// The first scheduled time after `time`; nil if there is none within five years.
  package func next(after time: Timestamp) -> Timestamp? {
    if let interval { return time.truncatedToSeconds + interval }
    var candidate: Timestamp = Timestamp(
      microseconds: (max(0, time.microseconds) / 60_000_000 + 1) * 60_000_000)
    let limit: Timestamp = candidate + .hours(5 * 366 * 24)
    while candidate < limit {
      let local: CivilTime = CivilTime(candidate + zone.offset(at: candidate))
      let isDay: Bool = matchesDay(local)
      if isDay, fields[1].contains(local.hour),
        let minute: Int = (local.minute..<60).first(where: fields[0].contains)
      {
        return candidate + .minutes(minute - local.minute)
      }
      // Skip ahead, but stop before midnight, because daylight saving time may start in between.
      candidate = candidate + .minutes(60 * (isDay ? 1 : max(1, 22 - local.hour)) - local.minute)
    }
    return nil
  }

  /// The last scheduled time after `start` and up to `end`.
  package func latest(after start: Timestamp, upTo end: Timestamp)
    -> Timestamp?
  {
    guard var latest: Timestamp = next(after: start), latest <= end else { return nil }
    if let interval {
      let more: Int = Int((end - latest).microseconds / interval.microseconds)
      return latest + interval * more
    }
    for _ in 0..<100 {
      guard let time: Timestamp = next(after: latest), time <= end else { return latest }
      latest = time
    }
    // Bisect: nothing is scheduled after `bound` and up to `end`.
    var bound: Timestamp = end
    while bound - latest >= .minutes(1) {
      let middle: Timestamp = latest + (bound - latest) / 2
      if let time: Timestamp = next(after: middle), time <= end {
        latest = time
      } else {
        bound = middle
      }
    }
    return latest
  }

  /// If both the day of the month and the day of the week are restricted, either may match.
  private func matchesDay(_ time: CivilTime) -> Bool {
    let day: Bool = fields[2].contains(time.day)
    let weekday: Bool = fields[4].contains(time.weekday)
    return fields[3].contains(time.month)
      && (fields[2].isAny || fields[4].isAny ? day && weekday : day || weekday)
  }

  private static func values(_ field: Substring, _ allowed: ClosedRange<Int>, names: String = "")
    throws(Problem) -> Values
  {
    func value(_ text: Substring) throws(Problem) -> Int {
      guard let index: Int = names.split(separator: " ").firstIndex(of: text.lowercased()[...])
      else { return try number(text) }
      return allowed.lowerBound + index
    }
    var values: Values = Values()
    for item in field.split(separator: ",") {
      func require(_ condition: Bool, _ message: String) throws(Problem) {
        if !condition { throw Problem(message: "\(message): \(item)") }
      }
      let parts: [Substring] = item.split(separator: "/", omittingEmptySubsequences: false)
      let ends: [Substring] = parts[0].split(separator: "-", omittingEmptySubsequences: false)
      let isAny: Bool = ends[0] == "*" || ends[0] == "?"
      let low: Int = isAny ? allowed.lowerBound : try value(ends[0])
      try require(ends.count <= 2, "too many hyphens")
      try require(parts.count <= 2, "too many slashes")
      let isOpen: Bool = isAny || ends.count == 1 && parts.count == 2
      let high: Int = isOpen ? allowed.upperBound : try value(ends[ends.count - 1])
      let step: Int = parts.count == 2 ? try number(parts[1]) : 1
      try require(
        low >= allowed.lowerBound,
        "beginning of range (\(low)) below minimum (\(allowed.lowerBound))")
      try require(
        high <= allowed.upperBound, "end of range (\(high)) above maximum (\(allowed.upperBound))")
      try require(low <= high, "beginning of range (\(low)) beyond end of range (\(high))")
      try require(step > 0, "step of range should be a positive number")
      for value in low...high where (value - low) % step == 0 { values.bits |= 1 << UInt64(value) }
      if isAny, step == 1 { values.isAny = true }
    }
    return values
  }

  private static func number(_ text: Substring) throws(Problem) -> Int {
    guard let number: Int = Int(text) else {
      throw Problem(
        message: "failed to parse int from \(text): strconv.Atoi: parsing \"\(text)\": "
          + "invalid syntax")
    }
    return number
  }
}
