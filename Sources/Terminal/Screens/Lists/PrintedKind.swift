import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// Any kind, as etcd holds it, with the columns of `kubectl get`.
struct PrintedKind: ListedKind {
  typealias Item = APIObject

  private let kind: ResourceKind
  private let objects: [APIObject]
  private let places: [RowID: Int]
  private let now: Timestamp

  /// An index into `columnSets`.
  private static let wideSet: Int = 1
  private static let lastSeenColumn: String = "LAST SEEN"

  init(_ kind: ResourceKind, in cluster: ClusterView) {
    self.kind = kind
    objects = cluster.objects(kind)
    places = Dictionary(zip(objects.map(Self.id), objects.indices)) { first, _ in first }
    now = cluster.wallClock
  }

  var count: Int { objects.count }
  subscript(index: Int) -> APIObject { objects[index] }
  func index(of id: RowID) -> Int? { places[id] }
  func id(of object: APIObject) -> RowID { Self.id(of: object) }
  func key(of object: APIObject) -> ObjectKey { object.key }
  func node(of object: APIObject) -> String? { object.pod?.spec.nodeName }

  private static func id(of object: APIObject) -> RowID {
    switch object.kind {
    case .node: .node(object.key.name)
    case .pod: .pod(object.metadata.uid)
    default: .object(object.kind, object.key)
    }
  }

  private func printed(_ objects: [APIObject], isWide: Bool = true) -> ResourceTable {
    ResourceTable(kind, objects, isWide: isWide, now: now)
  }

  func words(of object: APIObject) -> [String] {
    [object.key.name, object.key.namespace] + printed([object]).rows[0]
  }

  func status(of object: APIObject) -> ListTally.Status {
    let isShort = object.workload?.progress.map { $0.ready < $0.desired } ?? false
    return isShort ? ListTally.Status(role: .warn, isReady: false) : ListTally.Status()
  }

  func tally(withSystem: Bool) -> ListTally {
    objects.reduce(into: ListTally()) { $0.add(1, of: status(of: $1)) }
  }

  var sorts: [ListSort<APIObject>] {
    let others = printed([], isWide: false).headings.enumerated()
      .filter { $0.element != ListSettings.usualSort }
    return [.byName]
      + others.map { column, name in
        ListSort(name: name) { object in
          value(of: printed([object], isWide: false).rows[0][column], named: name, of: object)
        }
      }
  }

  /// A cell such as `10` or `2/3` goes by its number, and an age by the time that it stands for.
  private func value(of cell: String, named name: String, of object: APIObject) -> SortValue {
    if name == "AGE", let created = object.metadata.creationTimestamp {
      return SortValue(number: (now - created).microseconds)
    }
    if name == Self.lastSeenColumn, let span = TimeSpan(goDuration: cell) {
      return SortValue(number: span.microseconds)
    }
    return SortValue(number: Int64(cell.prefix(while: \.isNumber)) ?? 0, text: cell)
  }

  var groups: [ListSettings.Group] { kind.isNamespaced ? [.namespace] : [] }

  func heading(of object: APIObject, by group: ListSettings.Group) -> String? {
    object.key.namespace
  }

  // MARK: Columns

  var columnSets: [String] { ["narrow", "wide"] }

  /// A column gives way before those to its left do.
  func columns(in room: ListRoom, for sample: [APIObject]) -> [ListColumn<APIObject>] {
    let isWide = room.settings.columnSet == Self.wideSet
    let table = printed(sample, isWide: isWide)
    let rows = Dictionary(zip(sample.map(\.key), table.rows)) { first, _ in first }
    var columns = table.headings.enumerated().map { index, title in
      let longest = table.rows.map { TextWidth.of($0[index]) }.max() ?? 0
      let isLast = index == table.headings.count - 1
      let least = min(longest, isLast ? 12 : room.width / 2)
      let layout = Column(
        title, width: least, widest: max(longest, title.count + 1), weight: 1,
        priority: table.headings.count - index)
      return ListColumn<APIObject>(layout) { object in
        let cells = rows[object.key] ?? printed([object], isWide: isWide).rows[0]
        let isFailing = title == "READY" && status(of: object).isFailing
        return .text(cells[index], isFailing ? room.theme[.warn] : .plain)
      }
    }
    let isMixed = room.settings.shownNamespace == nil && room.settings.group == nil
    guard kind.isNamespaced, isMixed else { return columns }
    let longest = sample.map(\.key.namespace.count).max() ?? 0
    let layout = Column("NAMESPACE", width: longest, priority: columns.count)
    columns.insert(ListColumn(layout) { .text($0.key.namespace) }, at: 0)
    return columns
  }
}
