import Inspection
import KubeAPI
import Story
import TerminalCore
import Widgets

/// Pods, with the columns of `kubectl get pods -A -o wide`.
struct PodKind: ListedKind {
  typealias Item = Observation.Pod

  private enum ColumnSet: String, CaseIterable {
    case all, places, health

    var hidden: [String] {
      switch self {
      case .all: []
      case .places: ["STATUS", "READY", "RESTARTS", "AGE"]
      case .health: ["NODE", "IP", "OWNER", "NAMESPACE"]
      }
    }
  }

  private let pods: PodTable
  /// For the workloads' colours and versions. A large cluster and the overview do without them.
  private let picture: ClusterPicture?

  init(_ pods: PodTable, picture: ClusterPicture? = nil) {
    self.pods = pods
    self.picture = picture
  }

  init(_ context: ScreenContext, after old: PodKind?) {
    let isPlain = context.observation.isLarge || context.screen == .overview
    self.init(
      context.observation.pods, picture: isPlain ? nil : context.picture(after: old?.picture))
  }

  var count: Int { pods.count }
  subscript(index: Int) -> Item { pods[index] }
  func id(of pod: Item) -> RowID { .pod(pod.uid) }
  func key(of pod: Item) -> ObjectKey { pod.key }
  func node(of pod: Item) -> String? { pod.node }

  func index(of id: RowID) -> Int? {
    if case .pod(let uid) = id { pods.index(of: uid) } else { nil }
  }

  func words(of pod: Item) -> [String] {
    let summary = pod.summary
    return [
      pod.key.name, summary.status.text, Self.readiness(of: pod), pod.node,
      String(summary.restarts),
      pod.ip,
      pod.owner, pod.key.text,
    ]
  }

  private static func readiness(of pod: Item) -> String {
    "\(pod.summary.readyContainers)/\(pod.summary.totalContainers)"
  }

  func status(of pod: Item) -> ListTally.Status { Self.status(PodState(pod)) }

  private static func status(_ state: PodState) -> ListTally.Status {
    ListTally.Status(text: state.status.text, role: state.role, isReady: state.isReady)
  }

  func tally(withSystem: Bool) -> ListTally {
    (withSystem ? pods.tally : pods.userTally).entries.reduce(into: ListTally()) {
      $0.add($1.count, of: Self.status($1.state))
    }
  }

  func statement(about pod: Item) -> Statement? {
    Statement(
      pod.key.name + " " + pod.summary.status.text,
      [.podStatus(pod.key, pod.summary.status), .restarts(pod.key, atLeast: pod.summary.restarts)])
  }

  func changes(since old: PodKind) -> [(old: Item?, new: Item?)]? {
    if pods.holdsSame(as: old.pods) { return [] }
    return pods.follows(old.pods) ? pods.changes.map { ($0.old, $0.new) } : nil
  }

  var sorts: [ListSort<Item>] {
    [
      .byName, ListSort(name: "STATUS") { SortValue(text: $0.summary.status.text) },
      ListSort(name: "NODE") { SortValue(text: $0.node) },
      ListSort(name: "RESTARTS", startsDescending: true) {
        SortValue(number: Int64($0.summary.restarts))
      },
      ListSort(name: "AGE") { SortValue(number: -$0.createdMicroseconds) },
      ListSort(name: "OWNER") { SortValue(text: $0.owner) },
    ]
  }

  var groups: [ListSettings.Group] { [.node, .namespace, .owner] }

  func heading(of pod: Item, by group: ListSettings.Group) -> String? {
    switch group {
    case .node: pod.node.isEmpty ? "no node yet" : pod.node
    case .owner: pod.owner.isEmpty ? "no owner" : pod.owner
    case .namespace: pod.key.namespace
    case .zone: nil
    }
  }

  // MARK: Columns

  var columnSets: [String] { ColumnSet.allCases.map(\.rawValue) }

  func columns(in room: ListRoom, for sample: [Item]) -> [ListColumn<Item>] {
    let theme = room.theme
    let sizes = Sizes(room, sample)
    let all: [ListColumn<Item>] = [
      ListColumn(Column(" ", width: 1, priority: 10)) {
        .text(theme.glyphs.sign(of: $0.role), theme[$0.role])
      },
      ListColumn(
        Column(
          "NAME", width: sizes.name, widest: max(sizes.widestName, sizes.name),
          weight: 1 + sizes.lack(of: sizes.name, for: \.key.name),
          priority: 9, cutsMiddle: true)
      ) { name(of: $0, theme) },
      ListColumn(Column("STATUS", width: sizes.status, priority: 8)) {
        .text($0.summary.status.text, theme[$0.role])
      },
      ListColumn(Column("READY", width: 5, priority: 5)) {
        .text(Self.readiness(of: $0), theme[.dim])
      },
      ListColumn(
        Column(
          "NODE", width: sizes.node, weight: sizes.lack(of: sizes.node, for: \.node), priority: 7)
      ) { .text($0.node.isEmpty ? "-" : $0.node) },
      ListColumn(Column("RESTARTS", width: 8, alignment: .right, priority: 4)) {
        .text(String($0.summary.restarts), theme[$0.summary.restarts > 0 ? .warn : .dim])
      },
      ListColumn(Column("AGE", width: 5, alignment: .right, priority: 6)) {
        .text($0.age.humanDuration, theme[.dim])
      },
      ListColumn(Column("IP", width: 13, priority: 2)) {
        .text($0.ip.isEmpty ? "-" : $0.ip, theme[.dim])
      },
      ListColumn(
        Column(
          "OWNER", width: 16, weight: sizes.lack(of: 16, for: \.owner), priority: 1,
          cutsMiddle: true)
      ) { .forms(Self.forms(ofOwner: $0.owner), theme[.dim]) },
      ListColumn(
        Column(
          "NAMESPACE", width: 11, weight: sizes.lack(of: 11, for: \.key.namespace), priority: 3)
      ) { .text($0.key.namespace, theme[.dim]) },
    ]
    let hidden = ColumnSet.allCases[room.settings.columnSet].hidden
    return all.filter { !hidden.contains($0.name) }
  }

  /// A name is cut only once every column but STATUS and NODE has gone.
  private struct Sizes {
    private let pods: [Item]
    let node: Int
    let status: Int
    let name: Int
    let widestName: Int

    /// A narrower table gives up no columns for the long names of the system's pods.
    private static let widthForSystemNames: Int = 135

    init(_ room: ListRoom, _ sample: [Item]) {
      let own = sample.filter { !$0.key.isSystemComponent }
      pods = own.isEmpty || room.width >= Self.widthForSystemNames ? sample : own
      node = min(max(sample.map(\.node.count).max() ?? 0, 8), 14)
      let longestStatus = room.tally.byText.map(\.status.text.count).max() ?? 0
      // The mark, the gaps and a scroll bar.
      let shared = room.width - 6 - node
      let leastName = 12
      let isOverview = room.context.screen == .overview
      let usualStatus: PodSummary.Status = isOverview ? .running : .completed
      status = min(max(longestStatus, usualStatus.text.count), max(shared - leastName, 9), 26)
      let headings = room.settings.group == .owner ? pods.map(\.owner.count) : []
      let forVersion = isOverview ? 0 : " v2".count
      let longestName = (pods.map { $0.key.name.count + forVersion } + headings).max() ?? 0
      widestName = max(longestName, sample.map(\.key.name.count).max() ?? 0) + 1
      name = max(min(longestName, shared - status), leastName)
    }

    /// Spare width goes to the columns whose text would otherwise be cut.
    func lack(of columns: Int, for text: (Item) -> String) -> Int {
      max((pods.map { text($0).count }.max() ?? 0) - columns, 0)
    }
  }

  /// In its workload's colour, with its version once there are several.
  private func name(of pod: Item, _ theme: Theme) -> TableCell {
    let tiles = pod.node.isEmpty ? picture?.queue : picture?.tiles(on: pod.node).compactMap(\.self)
    guard let picture, let tile = tiles?.first(where: { $0.uid == pod.uid }),
      let workload = tile.workload
    else { return .text(pod.key.name, pod.key.isSystemComponent ? theme[.dim] : .plain) }
    let hasVersions = picture.workloads[workload].newestRevision > 1
    let forms = hasVersions ? ["\(pod.key.name) v\(tile.revision)", pod.key.name] : [pod.key.name]
    return .forms(forms, theme.workload(workload, revision: tile.revision).text)
  }

  /// The owner's kind goes before any of its name does.
  private static func forms(ofOwner owner: String) -> [String] {
    guard let name = owner.split(separator: " ").last else { return ["-"] }
    return [owner, String(name)]
  }
}
