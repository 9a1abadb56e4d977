import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Screens
import SessionInterface
import Story
import TerminalCore

/// Formats a comparison of two branches for a popup: pods and nodes first, then other objects, and
/// then side effects.
struct ComparisonLines {
  let found: BranchComparison
  /// The names of the two branches.
  let names: (first: String, second: String)
  private let seen: (first: Observation, second: Observation)
  /// Nil for plain text, which has a chart's values as lines.
  private let alphabet: Glyphs.Alphabet?

  /// A sheet has so many columns on the smallest usual screen.
  private static let chartWidth: Int = 72

  init(_ found: BranchComparison, _ first: String, _ second: String, alphabet: Glyphs.Alphabet?) {
    self.alphabet = alphabet
    self.found = found
    names = (first, second)
    seen = (found.worlds.first.observe(), found.worlds.second.observe())
  }

  /// - Parameter shown: the requested time; a branch may have ended earlier.
  func lines(shown: Tick, with notes: ComparisonNotes? = nil) -> [SheetLine] {
    let isOne = found.at < found.forkedAt
    var when = "\(isOne ? "branches" : "branched") at \(clockText(found.forkedAt))"
    when += ", compared at \(clockText(found.at))"
    if found.at < shown { when += ", where the shorter branch ends" }
    var head = [SheetLine(when, .dim)]
    if let shorter = notes?.shorter {
      let end = "\(shorter.name) ends at \(clockText(shorter.end))"
      head.append(SheetLine(end + "; simulated from there with no further actions", .dim))
    }
    let caveats = (notes?.caveats ?? []).map { SheetLine($0, .warn) }
    let charts = notes?.charts ?? []
    let hasPods = charts.allSatisfy { $0.lanes.contains(.pods) }
    let limit = SheetLine("The pods differ, so only the control plane is compared.", .warn)
    let rest = hasPods ? podFigures + [SheetLine("")] + differences : []
    return caveats + (hasPods ? [] : [limit]) + costs(charts) + head + [SheetLine("")] + figures
      + rest
  }

  private func costs(_ pair: [Chart]) -> [SheetLine] {
    guard pair.contains(where: \.isWorthTelling) else { return [] }
    let topologies = [found.worlds.first, found.worlds.second].map(\.spec.etcd.title)
    let titles = topologies[0] == topologies[1] ? [names.first, names.second] : topologies
    let heading = SheetLine.heading("What \(titles.listed) cost, if you do nothing more")
    let charts = zip(pair, titles).flatMap { chart, title -> [SheetLine] in
      guard let alphabet else {
        return ([title] + chart.lines.map { "  " + $0 }).map { SheetLine($0) }
      }
      let view = ChartView(chart, width: Self.chartWidth, isAscii: alphabet == .ascii)
      return [SheetLine(title, .info)] + view.lines().map { SheetLine([TextRun("  ")] + $0) }
    }
    guard alphabet == nil else { return [heading] + charts + [SheetLine("")] }
    let sentences = zip(pair, titles).map { SheetLine("\($1): \(Cost(of: $0).text)") }
    return [heading] + charts + [SheetLine("")] + sentences + [SheetLine("")]
  }

  // MARK: Figures

  private var width: Int { max(names.first.count, names.second.count, 22) + 2 }

  private func row(_ label: String, _ value: (Observation) -> String) -> SheetLine {
    row(label, ofWorld: { seen, _ in value(seen) })
  }

  private func row(_ label: String, ofWorld value: (Observation, World) -> String) -> SheetLine {
    let x = value(seen.first, found.worlds.first)
    let y = value(seen.second, found.worlds.second)
    let role: Role = x == y ? .text : .changed
    return SheetLine([
      TextRun("  " + padded(label, 20), .dim), TextRun(padded(x, width), role), TextRun(y, role),
    ])
  }

  private var figures: [SheetLine] {
    [
      SheetLine([
        TextRun("  " + padded("", 20)), TextRun(padded(names.first, width), .title),
        TextRun(names.second, .title),
      ]),
      row("etcd quorum") {
        "\($0.hasQuorum ? "yes" : "LOST"), \($0.healthyMembers) of \($0.voters) healthy"
      },
      row("kubectl", ofWorld: { Self.writes(in: $1) }),
      row("API servers") { seen in
        let servers = seen.control.filter { $0.role == .apiServer }
        return "\(servers.count(where: \.isReady)) of \(servers.count) ready"
      },
      row("etcd leader") { seen in
        seen.members.first { seen.hasQuorum && $0.state == .running && $0.role == .leader }?.name
          ?? "none"
      },
      row("controller manager") { Self.leader(.controllerManager, in: $0) },
      row("scheduler") { Self.leader(.scheduler, in: $0) },
    ]
  }

  private var podFigures: [SheetLine] {
    [
      row("nodes Ready") { "\($0.nodes.readyCount) of \($0.nodes.count)\(Self.staleness($0))" },
      row("pods ready") { "\($0.pods.readyCount) of \($0.pods.userCount)\(Self.staleness($0))" },
      row("pods Pending") { "\($0.pods.userPods.count { $0.phase == .pending })" },
      row("faults") { "\($0.faults.count)" },
      row("revision") { "\($0.revision)" },
    ]
  }

  private static func writes(in world: World) -> String {
    switch ClusterAbility(of: world).writes {
    case .whole: "ok"
    case .unreliable: "unreliable"
    case .down: "DOWN"
    }
  }

  private static func leader(_ role: Process.Role, in seen: Observation) -> String {
    seen.control.first { $0.role == role && $0.state == .running && $0.isLeader }.map {
      "leader " + $0.host
    } ?? "no leader"
  }

  private static func staleness(_ seen: Observation) -> String { seen.hasQuorum ? "" : " (frozen)" }

  // MARK: Differences

  /// The maximum number of objects listed.
  private static let limit = 200

  private var differences: [SheetLine] {
    guard !found.differences.isEmpty else {
      return [
        .heading("Differences"),
        SheetLine(
          found.at <= found.forkedAt ? "  none: the branches have not diverged yet" : "  none", .dim
        ),
      ]
    }
    var lines: [SheetLine] = [
      SheetLine([
        TextRun("Differences, with first time seen: ", .title), TextRun(names.first, .title),
        TextRun(" | ", .dim),
        TextRun(names.second, .title),
      ])
    ]
    var left = Self.limit
    for part in Part.allCases {
      let all = found.differences.filter { Part($0) == part }
      guard !all.isEmpty, left > 0 else { continue }
      lines.append(SheetLine(" " + part.rawValue, .dim))
      if part == .pods, found.worlds.first.spec.etcd != found.worlds.second.spec.etcd {
        lines.append(SheetLine("  not listed: each cluster names and places its own pods", .dim))
        continue
      }
      for difference in all.prefix(left) { lines += self.lines(of: difference) }
      left -= min(left, all.count)
    }
    let rest = found.differences.count - Self.limit
    if rest > 0 { lines.append(SheetLine("  and \(rest) more", .dim)) }
    return lines
  }

  private enum Part: String, CaseIterable {
    case pods = "Pods"
    case nodes = "Nodes"
    case others = "Other objects"
    case minor = "Side effects"

    init(_ difference: BranchComparison.Difference) {
      switch difference.object.kind {
      case _ where difference.isMinor: self = .minor
      case .pod: self = .pods
      case .node: self = .nodes
      default: self = .others
      }
    }
  }

  private func lines(of difference: BranchComparison.Difference) -> [SheetLine] {
    let object = difference.object
    let part = Part(difference)
    let name = object.key.namespace == "default" ? object.key.name : object.key.text
    let kind = part == .pods || part == .nodes ? "" : object.kind.singular + " "
    var runs = [TextRun("  \(Self.text(difference.since))  ", .dim), TextRun(kind + name + "  ")]
    let x = words(object, in: seen.first, found.worlds.first)
    let y = words(object, in: seen.second, found.worlds.second)
    var fields = difference.fields
    if x != y {
      runs += [TextRun(x, .changed), TextRun(" | ", .dim), TextRun(y, .changed)]
      fields.removeAll { part == .pods || Self.isCoveredBySummary($0) }
    } else if fields.count == 1 {
      runs.append(TextRun(Self.text(fields[0]), .changed))
      fields = []
    } else {
      runs.append(TextRun("\(fields.count) fields", .changed))
    }
    let shown = part == .minor ? 1 : 6
    return [SheetLine(runs)]
      + fields.prefix(shown).map { SheetLine("      " + Self.text($0), .dim) }
      + (fields.count > shown ? [SheetLine("      and \(fields.count - shown) more", .dim)] : [])
  }

  /// Whether the object's short description already covers this field. It covers everything except
  /// spec fields; `unschedulable` and `kubernetes.io/` keys also count as covered.
  private static func isCoveredBySummary(_ field: FieldChange) -> Bool {
    !field.path.hasPrefix("spec.") || field.path == "spec.unschedulable"
      || field.path.contains("kubernetes.io/")
  }

  private static func text(_ field: FieldChange) -> String {
    "\(field.path): \(field.old ?? "-") | \(field.new ?? "-")"
  }

  static func text(_ since: BranchComparison.Since) -> String {
    switch since {
    case .at(let tick): clockText(tick)
    case .before(let tick): "before " + clockText(tick)
    }
  }

  // MARK: Words

  /// A short description of an object's state in one branch. Differing objects can have the same
  /// description.
  private func words(
    _ object: ObjectReference, in seen: Observation, _ world: World
  ) -> String {
    switch object.kind {
    case .pod: return seen.pods[object.key].map(Self.words) ?? "absent"
    case .node:
      guard let node = seen.nodes.named(object.key.name) else { return "absent" }
      return node.status + (node.isPowered ? "" : ", no power")
    default:
      guard let box = world.object(object.kind, object.key) else { return "absent" }
      switch box.body {
      case .deployment(let x): return "\(x.status.readyReplicas) of \(x.spec.replicas ?? 1) ready"
      case .replicaSet(let x): return "\(x.status.readyReplicas) of \(x.spec.replicas ?? 1) ready"
      case .endpointSlice(let x):
        let ready = x.endpoints.count { $0.ready ?? true }
        return "\(ready) of \(x.endpoints.count) ready"
      default: return "present"
      }
    }
  }

  /// `worker-5`, `worker-5 Terminating`, `Pending`.
  private static func words(_ pod: Observation.Pod) -> String {
    if pod.node.isEmpty { return pod.summary.status.text }
    if pod.summary.status == .running { return pod.node + (pod.isReady ? "" : ", not ready") }
    return pod.node + " " + pod.summary.status.text
  }
}

extension TextSheet {
  /// Two branches side by side.
  init(
    comparing found: BranchComparison, among branches: [Branch], at moment: Tick,
    with notes: ComparisonNotes?, alphabet: Glyphs.Alphabet?
  ) {
    func name(_ id: BranchID) -> String { branches.first { $0.id == id }?.name ?? "?" }
    let lines = ComparisonLines(found, name(found.first), name(found.second), alphabet: alphabet)
    self.init(
      "\(lines.names.first) and \(lines.names.second)", lines.lines(shown: moment, with: notes))
  }
}
