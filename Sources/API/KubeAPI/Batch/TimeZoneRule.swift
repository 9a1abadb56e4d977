import Basics
import CKubeData

/// The calendar fields of a timestamp.
struct CivilTime {
  let year: Int
  let month: Int
  let day: Int
  let hour: Int
  let minute: Int
  /// 0 is Sunday.
  let weekday: Int

  init(_ time: Timestamp) {
    let time: Timestamp = max(time, Timestamp(microseconds: 0))
    let parts: [Int] = time.rfc3339.split { !$0.isNumber }.compactMap { Int($0) }
    (year, month, day, hour, minute) = (parts[0], parts[1], parts[2], parts[3], parts[4])
    weekday = Int(time.microseconds / 86_400_000_000 + 4) % 7
  }
}

/// The current rule of an IANA time zone. It is embedded, so runs do not depend on the host's data.
package struct TimeZoneRule: Sendable {
  package static let utc: TimeZoneRule = TimeZoneRule(numbers: [0])

  /// A line of `time-zones.txt`, which `CKubeData/README.md` describes.
  private let numbers: [Int]

  private static let byName: [Substring: TimeZoneRule] = {
    var rules: [Substring: TimeZoneRule] = [:]
    for line in String(cString: kube_data_time_zones()).split(separator: "\n") {
      let words: [Substring] = line.split(separator: " ")
      let rule: TimeZoneRule = TimeZoneRule(numbers: words.compactMap { Int($0) })
      for name in words.dropFirst(rule.numbers.count) { rules[name] = rule }
    }
    return rules
  }()

  package static func named(_ name: String) -> TimeZoneRule? { byName[name[...]] }

  /// How far local time is ahead of UTC.
  package func offset(at time: Timestamp) -> Span {
    guard numbers.count > 1 else { return .minutes(numbers[0]) }
    let year: Int = CivilTime(time).year
    guard let start: Timestamp = change(in: year, at: 2, offset: numbers[0]),
      let end: Timestamp = change(in: year, at: 6, offset: numbers[1])
    else { return .minutes(numbers[0]) }
    let isDaylight: Bool = start < end ? start <= time && time < end : time < end || start <= time
    return .minutes(numbers[isDaylight ? 1 : 0])
  }

  /// RFC 3339 in local time.
  package func text(of time: Timestamp) -> String {
    let offset: Span = offset(at: time)
    if offset == .zero { return time.rfc3339 }
    let clock: Substring = Timestamp(microseconds: abs(offset.microseconds)).rfc3339.suffix(9)
    return "\((time + offset).rfc3339.dropLast())\(offset < .zero ? "-" : "+")\(clock.prefix(5))"
  }

  private func change(in year: Int, at index: Int, offset: Int) -> Timestamp? {
    let month: Int = numbers[index]
    guard
      let first: Timestamp = Timestamp(
        rfc3339: "\(year)-\(month < 10 ? "0" : "")\(month)-01T00:00:00Z")
    else { return nil }
    let firstMatch: Int = (numbers[index + 2] - CivilTime(first).weekday + 7) % 7
    var day: Timestamp = first + .hours(24 * (firstMatch + 7 * (numbers[index + 1] - 1)))
    if CivilTime(day).month != month { day = day + .hours(-24 * 7) }
    return day + .minutes(numbers[index + 3] - offset)
  }
}
