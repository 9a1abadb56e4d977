import Basics
import Engine
import Inspection

// The words on a chart, and the same values as plain lines.

extension Chart.Lane {
  /// From the longest form to the shortest.
  package var names: [String] {
    switch self {
    case .users: ["users' requests", "requests"]
    case .service(let name): [name.escapingControls + " requests", name.escapingControls]
    case .dns: ["DNS lookups", "DNS"]
    case .pods: ["app pods"]
    case .kubectl: ["kubectl"]
    case .selfRepair: ["self-repair"]
    }
  }
}

extension Chart.Bar {
  /// From the longest form to the shortest.
  package var labels: [String] {
    if isStart, let name = subject?.escapingControls {
      return [name + ": not up yet", "not up yet", "not up"]
    }
    let figure = extent.figure
    let states: [String] =
      switch extent {
      case .failing: [figure + " fail", figure]
      case .short: [figure + " ready", figure]
      case .lacking: [figure + " missing", "-" + figure]
      case .unreliable, .down: [figure]
      }
    if let cause { return ["\(states[0]): \(cause)", cause] + states }
    guard let name = subject?.escapingControls else { return states }
    return ["\(name): \(states[0])", "\(name) \(figure)"] + states
  }

  /// Whether nothing at all works there, or requests fail.
  package var isGrave: Bool {
    switch extent {
    case .failing: !isStart
    case .down: true
    case .short(let ready, _): ready.upperBound == 0 && lasts
    case .lacking, .unreliable: false
    }
  }
}

extension Extent {
  /// `17-50%`, `6 of 8`, `down`.
  fileprivate var figure: String {
    func text(_ range: ClosedRange<Int>) -> String {
      [range.lowerBound, range.upperBound].unique.map(String.init).joined(separator: "-")
    }
    return switch self {
    case .failing(let percents): text(percents) + "%"
    case .short(let ready, let wanted): "\(text(ready)) of \(wanted)"
    case .lacking(let missing): text(missing)
    case .unreliable: "unreliable"
    case .down: "down"
    }
  }
}

extension Chart {
  /// From the longest form to the shortest. In a lane that Services share, it says that they do.
  package func labels(of bar: Bar, in lane: Lane) -> [String] {
    // A Service's own lane has its name already.
    if case .service(let name) = lane {
      return bar.labels.filter { !$0.hasPrefix(name + ":") && !$0.hasPrefix(name + " ") }
    }
    guard lane == .users, harmed.count > 1 else { return bar.labels }
    let during = points.filter { bar.period.contains($0.at) || $0.at == bar.period.lowerBound }
    let failing = during.flatMap(\.sample.requests).filter { $0.failedPercent > 0 }
    let others = failing.map(\.name).unique.count - 1
    guard others > 0 else { return bar.labels }
    return ["\(bar.labels[0]), +\(others) more", "\(bar.labels[0]) +\(others)"]
      + bar.labels.dropFirst(2)
  }

  /// What a lane says where it has no bar, from the longest form to the shortest.
  package func calmLabels(of lane: Lane) -> [String] {
    switch lane {
    case .users where present.requests.isEmpty: ["no Service", "none"]
    case .pods where present.wantedPods == 0: ["none wanted now", "none"]
    case .pods where !gone.isEmpty || !resized.isEmpty: labelsOfWantedPods
    case .pods where present.allPods == nil:
      ["\(present.wantedPods) of \(present.wantedPods) ready", "ok"]
    default: ["ok"]
    }
  }

  /// A figure of today would be false of the time when another number was wanted.
  private var labelsOfWantedPods: [String] {
    let (before, now) = (points[0].sample.wantedPods, present.wantedPods)
    guard present.allPods == nil else { return ["ok"] }
    guard before != now, before > 0 else { return ["\(now) of \(now) ready", "ok"] }
    return ["all ready: \(before), now \(now)", "\(before), now \(now)", "ok"]
  }

  /// Whole seconds as counted from the left edge, so that the parts add up.
  package func time(from earlier: Tick, to later: Tick) -> String {
    Span.seconds((later - start).wholeSeconds - (earlier - start).wholeSeconds).chartText
  }

  /// What stands in for the chart where it cannot be drawn: each lane that has bars, with those.
  package var barList: String {
    let harmed = lanes.filter { !bars(in: $0).isEmpty }.map { lane in
      let told = bars(in: lane).map { bar in
        "\(labels(of: bar, in: lane)[0]) for \(bar.length.chartText)\(bar.lasts ? " so far" : "")"
      }
      return "\(lane.names[0]) (\(told.joined(separator: ", then ")))"
    }
    return (harmed.isEmpty ? "nothing" : harmed.joined(separator: "; ")) + "."
  }

  /// The marks and the lanes, for plain text.
  package var lines: [String] {
    let earlier = [start] + marks.map(\.at)
    let moments = zip(earlier, marks).map { before, mark in
      (mark.at > before ? time(from: before, to: mark.at) + " later " : "") + mark.fullName
    }
    let lanes = lanes.map { lane in
      let told = bars(in: lane).map { bar in
        let period = bar.lasts ? "since" : "for \(bar.length.chartText) from"
        return "\(labels(of: bar, in: lane)[0]) \(period) \(clockText(bar.period.lowerBound))"
      }
      let calm = bars(in: lane).last?.lasts == true ? [] : [calmLabels(of: lane)[0]]
      return "\(lane.names[0]): " + (told + calm).joined(separator: ", then ")
    }
    let heading = "from \(clockText(start)): " + moments.joined(separator: ", ")
    return (marks.isEmpty ? [] : [heading]) + lanes
  }
}

extension Span {
  package var chartText: String {
    self < .seconds(1) ? "<1s" : Span.seconds(wholeSeconds).brief
  }
}

extension ClusterSpec.EtcdTopology {
  package var title: String { rawValue + " etcd" }
}
