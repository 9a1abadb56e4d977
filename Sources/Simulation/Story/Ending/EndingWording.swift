import Basics
import Engine
import Inspection
import KubeAPI

// An ending in words.

extension Ending {
  package struct Row: Sendable, Equatable {
    package enum Mood: Sendable { case fine, wasHarmed, isHarmed }

    package let label: String
    package let text: String
    package let mood: Mood
  }

  private typealias Cell = (text: String, mood: Row.Mood)

  /// From the longest form to the shortest.
  package var headings: [String] { occasions.map { "Since " + $0.escapingControls } }

  package var allRows: [Row] {
    let cells = [
      ("app requests", requestsCell), ("app pods", podsCell), ("kubectl", Self.cell(of: kubectl)),
      ("self-repair", Self.cell(of: selfRepair)),
    ]
    return cells.map { Row(label: $0, text: $1.text, mood: $1.mood) }
  }

  package var rows: [Row] { isBrief ? Array(allRows.prefix(2)) : allRows }

  /// `46s to notice + 5m tolerated + 2s to start`, which adds up to the time in the pods' row.
  package var division: String? {
    guard let waits, let end = pods.settledAt, !pods.isShort else { return nil }
    let seconds = [start, waits.noticedAt, waits.deletedAt, end].map { ($0 - start).wholeSeconds }
    guard seconds == seconds.sorted() else { return nil }
    let lengths = zip(seconds, seconds.dropFirst()).map { TimeSpan.seconds($1 - $0) }
    let names = [
      "to notice", waits.remover == .taintEviction ? "tolerated" : "to delete", "to start",
    ]
    return zip(lengths, names).filter { $0.0 > .zero }.map { "\(Self.text(of: $0)) \($1)" }
      .joined(separator: " + ")
  }

  /// The heading, the rows and the division, for plain text.
  package var lines: [String] {
    let body = rows.map { "\($0.label): \($0.text)" } + [division].compactMap(\.self)
    return [headings[0] + ":"] + body.map { "  " + $0 }
  }

  private var occasions: [String] {
    switch cause {
    case .restore: return ["the restore"]
    case .change(let command): return [command, "your change"].compactMap(\.self)
    case .faults(let faults) where faults.allSatisfy(\.isPowerCut):
      let machines = faults.map(\.target.place).unique
      let named = machines.count <= 2 ? [machines.joined(separator: " and ")] : []
      let numbered = machines.count > 1 ? ["\(machines.count) machines"] : []
      return (named + numbered).map { $0 + " lost power" } + ["the power cut"]
    case .faults(let faults) where faults.count == 1:
      return ["you " + faults[0].pastAction, "the fault"]
    case .faults(let faults) where faults.allSatisfy({ $0.stopsSameComponent(as: faults[0]) }):
      let component = faults[0].target.role?.longName ?? ""
      return ["you stopped \(faults.count) \(component) processes", "the first fault"]
    case .faults(let faults): return ["the first of \(faults.count) faults", "the first fault"]
    }
  }

  private var requestsCell: Cell {
    guard let requests else { return ("no Service", .fine) }
    if requests.failingPercent > 0 { return ("\(requests.failingPercent)% STILL FAIL", .isHarmed) }
    guard requests.failures.isEmpty else {
      let length = Self.text(of: requests.failures.length)
      return ("up to \(requests.mostFailedPercent)% failed, for \(length)", .wasHarmed)
    }
    if dns.lasts { return ("ok by IP, but DNS is DOWN", .wasHarmed) }
    return dns.isEmpty
      ? ("ok", .fine) : ("ok by IP; no DNS for " + Self.text(of: dns.length), .wasHarmed)
  }

  private var podsCell: Cell {
    if pods.isShort {
      let state = pods.notReady == 0 ? "NOT RUNNING" : "NOT READY"
      return ("\(pods.notRunning + pods.notReady) of \(pods.wanted) \(state)", .isHarmed)
    }
    guard !pods.isUntouched, let end = pods.settledAt else {
      return (pods.wanted == 0 ? "none" : "all kept running", .fine)
    }
    let counts = [
      (pods.replaced, "replaced"), (pods.recovered, "back"), (pods.added, "started"),
      (pods.removed, "removed"),
    ]
    let changes = counts.filter { $0.0 > 0 }.map { "\($0) \($1)" }
    let time = end - start < .seconds(1) ? "at once" : "after " + Self.text(of: end - start)
    return ((changes + [time]).joined(separator: ", "), isBrief ? .fine : .wasHarmed)
  }

  private static func cell(of ability: Ability) -> Cell {
    let wasMostlyDown = !ability.impaired.lasts && ability.down.length * 2 > ability.impaired.length
    guard ability.down.lasts || wasMostlyDown else {
      return cell(of: ability.impaired, saying: "unreliable")
    }
    return cell(of: ability.down, saying: "down")
  }

  private static func cell(of outage: Outage, saying state: String) -> Cell {
    if outage.lasts { return ("STILL " + state.uppercased(), .isHarmed) }
    return outage.isEmpty
      ? ("ok", .fine) : ("was \(state) for \(text(of: outage.length))", .wasHarmed)
  }

  /// It keeps the seconds of a long time, so that the parts add up.
  private static func text(of span: TimeSpan) -> String {
    guard span >= .seconds(1) else { return "<1s" }
    let (minutes, seconds) = span.wholeSeconds.quotientAndRemainder(dividingBy: 60)
    return [(minutes, "m"), (seconds, "s")].filter { $0.0 > 0 }.map { "\($0)\($1)" }.joined()
  }
}

extension Fault {
  fileprivate func stopsSameComponent(as other: Fault) -> Bool {
    effect == .stop && target.role != nil && target.role == other.target.role
  }

  fileprivate var isPowerCut: Bool { target.kind == .host && effect == .powerOff }
}

extension ClusterSpec.EtcdTopology {
  package var title: String { rawValue + " etcd" }
}
