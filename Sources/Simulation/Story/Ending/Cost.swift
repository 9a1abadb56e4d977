import Basics
import Inspection
import KubeAPI

/// Reads a chart's lanes aloud, worst first. It cannot tell harm from work, so its words are neutral.
package struct Cost {
  /// One thing that it says, as a sentence and in a few words.
  private struct Item {
    let sentence: String
    let brief: String
  }

  private let chart: Chart

  private static let mostNamed: Int = 2
  private static let leastBursts: Int = 3

  package init(of chart: Chart) { self.chart = chart }

  package var text: String { forms[0] }

  /// From the longest form to the shortest. Never empty.
  package var forms: [String] {
    let lasting = [lastingRequests] + controlPlane(lasting: true) + [lastingPods]
    let past = [pastRequests, pastPods] + controlPlane(lasting: false)
    let items = (lasting + [gone] + past + [resized]).compactMap(\.self)
    guard !items.isEmpty else { return formsOfNothing }
    let lead = chart.isRecurring ? "So far: " : ""
    let whole = lead + items.map(\.sentence).joined(separator: " ")
    let briefs = (1...items.count).reversed().map { count in
      lead + items.prefix(count).map(\.brief).joined(separator: "; ")
        + (count < items.count ? "; …" : ".")
    }
    let remark = [otherServices, spared].compactMap(\.self).joined(separator: " ")
    let fullest = remark.isEmpty ? [] : [whole + " " + remark]
    return (fullest + [whole] + briefs).map(\.escapingControls)
  }

  private var formsOfNothing: [String] {
    let verdict = chart.hasFault ? "Nothing so far." : "Nothing."
    return (spared.map { [verdict + " " + $0] } ?? []) + [verdict]
  }

  /// What the application has been spared. Nil if it has lost something, which no lane would show.
  private var spared: String? {
    guard chart.gone.isEmpty else { return nil }
    let servedAll = chart.bars(in: .users).isEmpty && !chart.present.requests.isEmpty
    let lackedOnlyDNS =
      !servedAll && !chart.present.requests.isEmpty
      && chart.points.flatMap(\.sample.requests).allSatisfy {
        $0.failedPercent == 0 || $0.target == Reach.dnsService
      }
    if lackedOnlyDNS { return "No request by IP address failed." }
    let hadAll = chart.bars(in: .pods).isEmpty && chart.present.wantedPods > 0
    return switch (servedAll, hadAll) {
    case (true, true): "No request failed, and no pod was missing."
    case (true, false): "No request failed."
    case (false, true): "No pod was missing."
    case (false, false): nil
    }
  }

  private func bars(_ reading: (Sample) -> Reading?) -> [Chart.Bar] {
    Chart.Bar.all(in: chart.points, until: chart.end, reading: reading)
  }

  /// Those that are over, unless they only repeat the one that lasts.
  private func past(among bars: [Chart.Bar]) -> [Chart.Bar] {
    guard let present = bars.last, present.lasts else { return bars }
    let degree = Extent(of: [present]).degree
    return bars.dropLast().filter {
      $0.length >= Chart.Bar.transition && Extent(of: [$0]).degree != degree
    }
  }

  // MARK: Requests

  /// The lane shows only the worst Service of each moment, and the sentences only the worst of all.
  private var otherServices: String? {
    let named = [chart.present.reading(in: .users)?.subject, heaviestPast(areStarts: false)?.name]
    let others = chart.points.flatMap(\.sample.requests).filter { $0.failedPercent > 0 }
      .map(\.name).unique.filter { name in
        !named.contains(name)
          && bars { $0.requests(to: name) }.contains {
            !$0.isStart && $0.length >= Chart.Bar.transition
          }
      }
    guard !others.isEmpty, named.contains(where: { $0 != nil }) else { return nil }
    let names = others.count > Self.mostNamed ? "\(others.count) other Services" : others.listed
    return "Requests to \(names) failed too."
  }

  private var lastingRequests: Item? {
    guard let name = chart.present.reading(in: .users)?.subject,
      let bar = bars({ $0.requests(to: name) }).last
    else { return nil }
    let extent = Extent(of: [bar])
    guard extent.isJustBegun else {
      return item(ofRequestsTo: name, extent, "have failed \(extent.duration)")
    }
    return item(ofRequestsTo: name, extent, "fail")
  }

  /// Of the Service that has lost most, or else of the new one that took longest to serve.
  private var pastRequests: Item? {
    if let (name, extent) = heaviestPast(areStarts: false) {
      let times = past(among: bars { $0.requests(to: name) }).count { !$0.isStart }
      let bursts = times >= Self.leastBursts ? ", in \(times) bursts" : ""
      return item(ofRequestsTo: name, extent, "failed \(extent.duration)\(bursts)")
    }
    return heaviestPast(areStarts: true).map { name, extent in
      let time = extent.length.chartText
      return Item(sentence: "\(name) took \(time) to come up.", brief: "\(name) up after \(time)")
    }
  }

  private func heaviestPast(areStarts: Bool) -> (name: String, extent: Extent)? {
    let names = chart.bars(in: .users).compactMap(\.subject).unique
    return names.compactMap { name -> (name: String, extent: Extent)? in
      let over = past(among: bars { $0.requests(to: name) }).filter { $0.isStart == areStarts }
      return over.isEmpty ? nil : (name, Extent(of: over))
    }.min { $0.extent.weight > $1.extent.weight }
  }

  private func item(ofRequestsTo name: String, _ extent: Extent, _ predicate: String) -> Item {
    let share = extent.degree == .failing(100...100) ? "All" : extent.figure(" to ") + " of"
    return Item(
      sentence: "\(share) requests to \(name) \(predicate).",
      brief: "\(name): \(extent.figure("-")) \(predicate)")
  }

  // MARK: Pods

  private var lastingPods: Item? {
    let short = chart.present.shortWorkloads.map(\.reference)
    guard !short.isEmpty, let bar = bars(ofPodsOf: short).last else { return nil }
    return item(ofPods: [bar])
  }

  private var pastPods: Item? {
    let everShort = chart.points.flatMap(\.sample.shortWorkloads).map(\.reference).unique
    let mended = everShort.filter { !past(among: bars(ofPodsOf: [$0])).isEmpty }
    let over = past(among: bars(ofPodsOf: mended))
    return over.isEmpty ? nil : item(ofPods: over)
  }

  /// One workload has its own figures. While any of several is short, those of the whole app count.
  private func bars(ofPodsOf workloads: [ObjectReference]) -> [Chart.Bar] {
    if let only = workloads.only { return bars { $0.pods(of: only) } }
    return bars { sample in
      sample.shortWorkloads.contains { workloads.contains($0.reference) } ? sample.allPods : nil
    }
  }

  private func item(ofPods bars: [Chart.Bar]) -> Item {
    let extent = Extent(of: bars)
    let owner = bars[0].subject ?? "The app"
    let label = bars[0].subject.map { $0 + ": " } ?? ""
    let has = bars[0].lasts ? "has " : ""
    let still = bars[0].lasts ? "still " : ""
    if case .lacking = extent.degree {
      return Item(
        sentence: "\(owner) lacked \(extent.figure(" to ")) of its pods \(extent.duration).",
        brief: "\(label)\(extent.figure("-")) pods missing \(extent.duration)")
    }
    if bars[0].lasts, extent.isJustBegun {
      let figure = extent.figure("-")
      return Item(sentence: "\(owner) has \(figure) pods ready.", brief: "\(label)\(figure) pods")
    }
    return Item(
      sentence: "\(owner) \(has)had \(extent.figure(" to ")) pods ready \(extent.duration).",
      brief: "\(label)\(still)\(extent.figure("-")) pods \(extent.duration)")
  }

  // MARK: The control plane

  private func controlPlane(lasting: Bool) -> [Item?] {
    [Reading.Harm.down, .unreliable].flatMap { harm -> [Item] in
      let durations = [Chart.Lane.kubectl, .selfRepair].compactMap { lane -> (String, String)? in
        let own = chart.bars(in: lane).filter { $0.lasts == lasting && $0.levels[0].harm == harm }
        guard !own.isEmpty, case let extent = Extent(of: own) else { return nil }
        return (lane.names[0], lasting && extent.isJustBegun ? "" : " " + extent.duration)
      }
      let state = harm == .down ? "down" : "unreliable"
      return durations.map(\.1).unique.map { duration in
        let names = durations.filter { $0.1 == duration }.map(\.0)
        let tenses =
          duration.isEmpty
          ? ["is", "are"] : lasting ? ["has been", "have been"] : ["was", "were"]
        let subject = names == Chart.Lane.selfRepair.names ? "Self-repair" : names.listed
        return Item(
          sentence: "\(subject) \(tenses[names.count - 1]) \(state)\(duration).",
          brief: "\(names.listed) \(lasting ? "still " : "")\(state)\(duration)")
      }
    }
  }

  // MARK: What is no longer wanted

  private var gone: Item? {
    guard !chart.gone.isEmpty else { return nil }
    let all = chart.gone.map { "the \($0.kind == .pod ? "pod" : $0.kind.kind) \($0.key.name)" }
    let rest = all.count - Self.mostNamed
    let named = all.prefix(Self.mostNamed) + (rest > 0 ? ["\(rest) more"] : [])
    let verb = all.count == 1 ? "is" : "are"
    let brief = chart.gone.map(\.key.name).unique.only ?? counted(all.count, "object")
    return Item(
      sentence: "T\(Array(named).listed.dropFirst()) \(verb) gone.", brief: brief + " gone")
  }

  private var resized: Item? {
    let all = chart.resized
    guard !all.isEmpty else { return nil }
    let rest = all.count - Self.mostNamed
    let named = all.prefix(Self.mostNamed)
    let sentences =
      named.map { "\($0.name) now wants \(counted($0.to, "pod")), not \($0.from)." }
      + (rest > 0 ? ["\(counted(rest, "other workload")) changed size too."] : [])
    return Item(
      sentence: sentences.joined(separator: " "),
      brief: named.map { "\($0.name) now wants \($0.to)" }.joined(separator: "; "))
  }
}

extension Extent {
  /// `for 46s`. The chart does not know how long something had lasted before it began.
  fileprivate var duration: String {
    guard length >= .seconds(1) else { return isFromBefore ? "at the start" : "for under 1s" }
    return "for \(isFromBefore ? "at least " : "")\(length.chartText)"
  }

  /// Of a bar that lasts: whether it has no duration to speak of yet.
  fileprivate var isJustBegun: Bool { length < .seconds(1) }

  /// Grows with the share of the requests that fail, and with the time.
  fileprivate var weight: Int64 {
    guard case .failing(let percents) = degree else { return 0 }
    return Int64(percents.upperBound) * length.microseconds
  }
}
