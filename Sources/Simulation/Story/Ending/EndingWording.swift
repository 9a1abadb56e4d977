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
  package var headings: [String] {
    let occasions = Occasion(deeds).forms
    let isFault = deeds[0].fault != nil
    let during = interruptsWork && isFault ? occasions.map { $0 + ", amid a rollout" } : []
    return (during + occasions).map { "Since " + $0.escapingControls }
  }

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
    // Whoever could not act has not been patient.
    guard let waits, let whole = pods.longestWait, !pods.isShort,
      selfRepair.down.length < Self.longestHandover
    else { return nil }
    let hasWaited = waits.startableAt - waits.deletedAt > Self.longestPreparation
    let moments = [
      whole.lowerBound, waits.noticedAt, waits.deletedAt,
      hasWaited ? waits.startableAt : waits.deletedAt, whole.upperBound,
    ]
    let seconds = moments.map { ($0 - whole.lowerBound).wholeSeconds }
    guard seconds == seconds.sorted() else { return nil }
    let lengths = zip(seconds, seconds.dropFirst()).map { TimeSpan.seconds($1 - $0) }
    let names = [
      "to notice", waits.remover == .taintEviction ? "tolerated" : "to delete", "held up",
      "to start",
    ]
    return zip(lengths, names).filter { $0.0 > .zero }.map { "\(Self.text(of: $0)) \($1)" }
      .joined(separator: " + ")
  }

  /// A standby has taken over within this time.
  private static let longestHandover: TimeSpan = .seconds(30)
  /// A pod that nothing holds up has its node, its volumes and its image within this time.
  private static let longestPreparation: TimeSpan = .seconds(10)

  /// The heading, the rows and the division, for plain text.
  package var lines: [String] {
    let body = rows.map { "\($0.label): \($0.text)" } + [division].compactMap(\.self)
    return [headings[0] + ":"] + body.map { "  " + $0 }
  }

  private var requestsCell: Cell {
    guard let requests else { return ("no Service", .fine) }
    guard requests.isMeasured else { return ("not measured", .fine) }
    func place(_ share: Share) -> String { share.service.map { $0.escapingControls + ": " } ?? "" }
    let (failing, most) = (requests.failing, requests.mostFailed)
    if failing.percent > 0 { return ("\(place(failing))\(failing.percent)% STILL FAIL", .isHarmed) }
    if let name = requests.neverUp { return (name.escapingControls + ": STILL NOT UP", .isHarmed) }
    guard requests.failures.isEmpty else {
      let length = Self.text(of: requests.failures.length)
      return ("\(place(most))up to \(most.percent)% failed, for \(length)", .wasHarmed)
    }
    if let name = requests.failingAsBefore {
      return ("\(name.escapingControls) fails, as before", .wasHarmed)
    }
    if dns.lasts { return ("ok by IP, but DNS is DOWN", .wasHarmed) }
    if let recovery = requests.recovery, dns.isEmpty {
      let wait = Self.text(of: recovery.at - start)
      return ("ok; \(recovery.service.escapingControls) up after \(wait)", .fine)
    }
    return dns.isEmpty
      ? ("ok", .fine) : ("ok by IP; no DNS for " + Self.text(of: dns.length), .wasHarmed)
  }

  private var podsCell: Cell {
    if pods.isShort {
      let state = pods.notReady == 0 ? "NOT RUNNING" : "NOT READY"
      return ("\(pods.notRunning + pods.notReady) of \(pods.wanted) \(state)", .isHarmed)
    }
    if pods.waitingInJobs > 0 {
      return (counted(pods.waitingInJobs, "Job pod") + " NOT RUNNING", .isHarmed)
    }
    let jobs = pods.failedInJobs == 0 ? [] : [counted(pods.failedInJobs, "Job pod") + " failed"]
    let parts = [changeOfPods].compactMap(\.self) + jobs
    guard parts.isEmpty else {
      return (parts.joined(separator: "; "), isBrief && jobs.isEmpty ? .fine : .wasHarmed)
    }
    guard pods.ailing == 0 else { return ("\(pods.ailing) not ready, as before", .wasHarmed) }
    return (pods.wanted > 0 ? "all kept running" : "none harmed", .fine)
  }

  private var changeOfPods: String? {
    guard let wait = pods.longestWait.map({ $0.upperBound - $0.lowerBound }) else { return nil }
    func listed(_ counts: (Int, String)...) -> [String] {
      counts.filter { $0.0 > 0 }.map { "\($0) \($1)" }
    }
    let come = listed(
      (pods.replaced, "replaced"), (pods.recovered, "back"), (pods.added, "started"))
    let gone = listed(
      (pods.removed - pods.terminating, "removed"), (pods.terminating, "Terminating"))
    let after = pods.hasSeveralCauses ? "after up to " : "after "
    let time = wait < .seconds(1) ? "at once" : after + Self.text(of: wait)
    // The time is that of the pods that have come, if there are any.
    let isRemovalTimed = come.isEmpty && pods.terminating == 0
    let groups = isRemovalTimed ? [gone + [time]] : [gone, come.isEmpty ? [] : come + [time]]
    return groups.filter { !$0.isEmpty }.map { $0.joined(separator: ", ") }.joined(separator: "; ")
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

extension ClusterSpec.EtcdTopology {
  package var title: String { rawValue + " etcd" }
}
