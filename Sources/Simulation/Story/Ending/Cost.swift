import Basics
import Inspection
import KubeAPI

/// A chart in plain mode's words: for each of a chart's lanes, its worst bar.
package struct Cost {
  private struct Item {
    let sentence: String
    var lasts: Bool = false
  }

  /// The words for a bar of failed requests or lookups.
  private struct Loss {
    let name: String
    let percent: Int
    /// `50% of`, and `50%`.
    let share: String
    let figure: String
    /// `failed for 46s`.
    let predicate: String
    let lasts: Bool
  }

  private let chart: Chart

  private static let mostNamed: Int = 2

  package init(of chart: Chart) { self.chart = chart }

  package var text: String {
    let lanes = requests + [pods] + controlPlane + [lookups]
    let lasting = lanes.filter { $0?.lasts == true }
    let past = lanes.filter { $0?.lasts == false }
    let items = (lasting + [gone] + past + [resized]).compactMap(\.self)
    let nothing = chart.hasFault ? "Nothing so far." : "Nothing."
    let lead = chart.isRecurring && !items.isEmpty ? "So far: " : ""
    let sentences =
      (items.isEmpty ? [nothing] : items.map(\.sentence)) + [spared].compactMap(\.self)
    return (lead + sentences.joined(separator: " ")).escapingControls
  }

  /// What the application has been spared. Nil if it has lost something that no lane would show.
  private var spared: String? {
    guard chart.gone.isEmpty, chart.lanes.contains(.pods) else { return nil }
    // Whoever calls by name needs DNS.
    let servedAll =
      chart.harmed.isEmpty && !chart.present.requests.isEmpty && !chart.lanes.contains(.dns)
    let hadAll = chart.bars(in: .pods).isEmpty && chart.present.wantedPods > 0
    return servedAll ? "No request failed." : hadAll ? "No pod was missing." : nil
  }

  /// Nil for a lane that is not drawn, or has no bar but a new Service's wait for its pods.
  private func worst(in lane: Chart.Lane) -> Chart.Bar? {
    guard chart.lanes.contains(lane) else { return nil }
    return chart.bars(in: lane).filter { !$0.isStart }.max { $0.isMilder(than: $1) }
  }

  /// ` for 46s`. Empty for what has just begun.
  private func time(of bar: Chart.Bar, in lane: Chart.Lane) -> String {
    let alike = chart.bars(in: lane).count {
      !$0.isStart && ($0.worst.hasDegrees || $0.worst == bar.worst)
    }
    guard bar.length >= .seconds(1) else {
      if bar.lasts { return "" }
      if bar.isFromBefore { return " at the start" }
      return " for under 1s" + (alike > 1 ? " at a time" : "")
    }
    let isOneOfSeveral = alike > 1 && !bar.lasts && bar.isEven
    return " for \(bar.isFromBefore ? "at least " : "")\(bar.length.chartText)"
      + (isOneOfSeveral ? " at worst" : "")
  }

  // MARK: The lanes

  /// Services share a sentence if their requests have failed for as long.
  private var requests: [Item?] {
    let lanes = [.users] + chart.harmed.map(Chart.Lane.service)
    let losses = lanes.compactMap { lane in worst(in: lane).map { loss(of: $0, in: lane) } }
    return losses.sorted { $0.percent > $1.percent }.grouped(by: \.predicate).map { _, alike in
      let (first, predicate) = (alike[0], alike[0].predicate)
      let isShared = chart.lanes.contains(.users) && chart.harmed.count > 1
      let rank = isShared ? ", the worst of \(chart.harmed.count) Services," : ""
      let shares =
        ["\(first.share) requests to \(first.name)\(rank)"]
        + alike.dropFirst().map { "\($0.figure) to \($0.name)" }
      return Item(sentence: "\(shares.listed) \(predicate).", lasts: first.lasts)
    }
  }

  private var lookups: Item? {
    guard let bar = worst(in: .dns) else { return nil }
    let loss = loss(of: bar, in: .dns)
    let cause = bar.cause.map { ": " + $0 } ?? ""
    return Item(
      sentence: "\(loss.share) DNS lookups \(loss.predicate)\(cause).",
      lasts: bar.lasts)
  }

  private func loss(of bar: Chart.Bar, in lane: Chart.Lane) -> Loss {
    guard case .failing(let percent) = bar.worst else { preconditionFailure("not requests") }
    let time = time(of: bar, in: lane)
    let verb = !bar.lasts ? "failed" : time.isEmpty ? "fail" : "have failed"
    return Loss(
      name: bar.subject ?? "", percent: percent,
      share: !bar.isEven ? "Up to \(percent)% of" : percent == 100 ? "All" : "\(percent)% of",
      figure: "\(bar.isEven ? "" : "up to ")\(percent)%", predicate: verb + time, lasts: bar.lasts)
  }

  private var pods: Item? {
    guard let bar = worst(in: .pods), case .short(let ready, let wanted) = bar.worst else {
      return nil
    }
    let time = time(of: bar, in: .pods)
    let verb = !bar.lasts ? "had" : time.isEmpty ? "has" : "has had"
    let figure = "\(bar.isEven ? "" : "as few as ")\(ready) of \(wanted)"
    let state =
      bar.isEven || time.isEmpty
      ? "\(figure) pods ready\(time)"
      : "too few pods ready\(time), and \(ready) of \(wanted) at worst"
    return Item(
      sentence: "\(bar.subject ?? "The app") \(verb) \(state).",
      lasts: bar.lasts)
  }

  /// The two lanes share a sentence if they have fared alike.
  private var controlPlane: [Item?] {
    let states = [Chart.Lane.kubectl, .selfRepair].compactMap {
      lane -> (name: String, state: String, lasts: Bool, isNew: Bool)? in
      guard let bar = worst(in: lane) else { return nil }
      // Of what is over, the longest time down and the longest time unreliable.
      let kinds = chart.bars(in: lane).grouped(by: \.worst).compactMap { _, alike in
        alike.max { $0.isMilder(than: $1) }
      }
      let states = (bar.lasts ? [bar] : kinds).map { $0.labels[0] + time(of: $0, in: lane) }
      return (lane.names[0], states.listed, bar.lasts, time(of: bar, in: lane).isEmpty)
    }
    return states.grouped { "\($0.state) \($0.lasts)" }.map { _, alike in
      let (names, first) = (alike.map(\.name), alike[0])
      let verbs =
        first.isNew ? ["is", "are"] : first.lasts ? ["has been", "have been"] : ["was", "were"]
      let subject = names == Chart.Lane.selfRepair.names ? "Self-repair" : names.listed
      return Item(
        sentence: "\(subject) \(verbs[names.count - 1]) \(first.state).",
        lasts: first.lasts)
    }
  }

  // MARK: What is no longer wanted

  private var gone: Item? {
    guard !chart.gone.isEmpty, chart.lanes.contains(.pods) else { return nil }
    let all = chart.gone.map { "the \($0.kind == .pod ? "pod" : $0.kind.kind) \($0.key.name)" }
    let rest = all.count - Self.mostNamed
    let named = all.prefix(Self.mostNamed) + (rest > 0 ? ["\(rest) more"] : [])
    let verb = all.count == 1 ? "is" : "are"
    return Item(
      sentence: "T\(Array(named).listed.dropFirst()) \(verb) gone.")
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
      sentence: sentences.joined(separator: " "))
  }
}
