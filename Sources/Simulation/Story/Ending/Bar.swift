import Basics

extension Chart {
  /// A time for which one thing was wrong in a lane.
  package struct Bar: Sendable, Equatable {
    package private(set) var period: Range<Tick>
    package let subject: String?
    package private(set) var cause: String?
    /// Whether it reaches the present. It then has only one level.
    package let lasts: Bool
    /// Whether it was there before the chart's first action.
    let isFromBefore: Bool
    /// Whether it is the time until a new Service has first served.
    var isStart: Bool = false
    /// Each level that it has had, in order. Never empty.
    private(set) var levels: [Level]

    struct Level: Sendable, Equatable {
      let harm: Reading.Harm
      let length: Span
    }

    /// Pods and rules change one by one within this time, so a shorter level is only a transition.
    static let transition: Span = .seconds(1)

    package var length: Span { period.upperBound - period.lowerBound }

    /// Its harms, without those that are only transitions.
    private var steady: [Reading.Harm] {
      let harms = levels.map(\.harm).unique
      let long = harms.filter { harm in
        levels.filter { $0.harm == harm }.reduce(.zero) { $0 + $1.length } >= Self.transition
      }
      return long.isEmpty ? harms : long
    }

    var worst: Reading.Harm { steady.max { $0.severity < $1.severity } ?? levels[0].harm }

    /// Whether it was at its worst all the time.
    var isEven: Bool { steady.count == 1 }

    /// What lasts is worse than what is over.
    func isMilder(than other: Bar) -> Bool {
      lasts == other.lasts ? weight < other.weight : other.lasts
    }

    private var weight: Int64 { Int64(worst.severity) * length.microseconds }

    var extent: Extent { Extent(of: steady) }

    /// A sample follows its step within this time.
    private static let lag: Span = .milliseconds(1500)

    func includes(_ time: Tick) -> Bool { period.contains(time) || ends(at: time) }

    func ends(at time: Tick) -> Bool {
      max(time - period.upperBound, period.upperBound - time) < Self.lag
    }

    /// The bars of any series of readings.
    static func all(in points: [Point], until end: Tick, reading: (Sample) -> Reading?) -> [Bar] {
      var changes: [(at: Tick, reading: Reading?)] = []
      for point in points {
        let read = reading(point.sample)
        if changes.isEmpty || changes.last?.reading != read { changes.append((point.at, read)) }
      }
      var bars: [Bar] = []
      for (index, change) in changes.enumerated() {
        let lasts = index == changes.count - 1
        let period = change.at..<(lasts ? end : changes[index + 1].at)
        guard let read = change.reading, lasts || !period.isEmpty else { continue }
        var bar = Bar(
          period: period, subject: read.subject, cause: read.cause, lasts: lasts,
          isFromBefore: period.lowerBound == changes[0].at && changes[0].reading != nil,
          levels: [Level(harm: read.harm, length: period.upperBound - period.lowerBound)])
        if read.harm == .failing(percent: 100), !lasts, let name = read.subject {
          bar.isStart =
            !points.contains { $0.at <= change.at && $0.sample.serves(name) }
            && !points[0].sample.requests.contains { $0.name == name }
        }
        if let joined = bars.last?.joined(to: bar) {
          bars[bars.count - 1] = joined
        } else {
          bars.append(bar)
        }
      }
      return bars
    }

    /// Nil if the two stay apart.
    private func joined(to next: Bar) -> Bar? {
      guard period.upperBound == next.period.lowerBound else { return nil }
      let isAlike =
        subject == next.subject && levels[0].harm.hasDegrees && !next.lasts
        && isStart == next.isStart
      var joined: Bar
      if isAlike {
        joined = self
        joined.levels += next.levels
        joined.cause = cause ?? next.cause
      } else if length < Self.transition, next.length > length {
        joined = next
      } else if next.length < Self.transition, !next.lasts {
        joined = self
      } else {
        return nil
      }
      joined.period = period.lowerBound..<next.period.upperBound
      return joined
    }
  }
}

extension Reading.Harm {
  var hasDegrees: Bool { self != .unreliable && self != .down }

  /// In percent.
  fileprivate var severity: Int {
    switch self {
    case .failing(let percent): percent
    case .short(let ready, let wanted): 100 * (wanted - ready) / max(wanted, 1)
    case .unreliable: 50
    case .down: 100
    }
  }
}

/// The figures of a bar.
enum Extent: Sendable, Equatable {
  case failing(ClosedRange<Int>)
  case short(ready: ClosedRange<Int>, wanted: Int)
  /// The number of wanted pods has changed too.
  case lacking(ClosedRange<Int>)
  case unreliable, down

  /// - Parameter harms: at least one.
  init(of harms: [Reading.Harm]) {
    assert(!harms.isEmpty, "only what has happened has an extent")
    self = Self.spanning(harms)
  }

  private static func spanning(_ harms: [Reading.Harm]) -> Extent {
    var percents: [Int] = []
    var counts: [(ready: Int, wanted: Int)] = []
    for harm in harms {
      switch harm {
      case .failing(let percent): percents.append(percent)
      case .short(let ready, let wanted): counts.append((ready, wanted))
      case .unreliable: return .unreliable
      case .down: return .down
      }
    }
    func range(_ values: [Int]) -> ClosedRange<Int> { (values.min() ?? 0)...(values.max() ?? 0) }
    guard percents.isEmpty else { return .failing(range(percents)) }
    guard let wanted = counts.map(\.wanted).unique.only else {
      return .lacking(range(counts.map { $0.wanted - $0.ready }))
    }
    return .short(ready: range(counts.map(\.ready)), wanted: wanted)
  }
}
