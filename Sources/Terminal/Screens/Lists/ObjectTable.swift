import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The one table of API objects: in the Nodes and Pods views, in the overview, and for `:KIND`.
package struct ObjectTable: RowSource {
  let pane: Pane
  let list: any AnyObjectList

  init(_ settings: ListSettings, pane: Pane, _ context: ScreenContext, after old: ObjectTable?) {
    func listing<Kind: ListedKind>(_ items: Kind) -> any AnyObjectList {
      ObjectList(
        items, settings, filter: context.filter, in: context.cluster,
        after: old?.list as? ObjectList<Kind>)
    }
    self.pane = pane
    list =
      switch settings.kind {
      case .pod where !settings.isPrinted:
        listing(PodKind(context, after: (old?.list as? ObjectList<PodKind>)?.items))
      case .node where !settings.isPrinted: listing(NodeKind(nodes: context.observation.nodes))
      default: listing(PrintedKind(settings.kind, in: context.cluster))
      }
  }

  /// What may stay while the observation changes. Rows that share its storage would make it copy that.
  var keptThroughRefresh: ObjectTable? {
    list.settings.kind == .pod ? self : nil
  }

  package func count(_ pane: Pane) -> Int? { pane == self.pane ? list.count : nil }
  package func row(_ pane: Pane, _ index: Int) -> RowID? { list.id(index) }
  package func index(of id: RowID, in pane: Pane) -> Int? { list.row(of: id) }
  package func concern(of index: Int, in pane: Pane) -> RowConcern { list.concern(of: index) }

  /// Returns whether some columns did not fit.
  @discardableResult
  func render(_ canvas: inout Canvas, in rect: Rect) -> Bool {
    list.render(as: pane, &canvas, in: rect)
  }
}

/// A list, whatever its kind.
protocol AnyObjectList: Sendable {
  var settings: ListSettings { get }
  var tally: ListTally { get }
  var hidesSystem: Bool { get }
  var count: Int { get }
  /// The number of objects of the kind, listed or not.
  var wholeCount: Int { get }
  var sorts: [(name: String, startsDescending: Bool)] { get }
  var groups: [ListSettings.Group] { get }
  var columnSets: [String] { get }

  func id(_ row: Int) -> RowID?
  func row(of id: RowID) -> Int?
  func concern(of row: Int) -> RowConcern
  func render(as pane: Pane, _ canvas: inout Canvas, in rect: Rect) -> Bool
}

extension ObjectList: AnyObjectList {
  var wholeCount: Int { items.count }
  var groups: [ListSettings.Group] { items.groups }
  var columnSets: [String] { items.columnSets }

  var sorts: [(name: String, startsDescending: Bool)] {
    items.sorts.map { ($0.name, $0.startsDescending) }
  }

  func concern(of row: Int) -> RowConcern {
    guard let item = item(row) else { return .other }
    return RowConcern(items.key(of: item), isFailing: items.status(of: item).isFailing)
  }

  func render(as pane: Pane, _ canvas: inout Canvas, in rect: Rect) -> Bool {
    let (context, theme) = (canvas.context, canvas.theme)
    let room = ListRoom(
      width: rect.width, settings: settings, tally: tally, context: context, theme: theme)
    let sample = sample(around: context.cursor(pane).index, rows: rect.height)
    let columns = arranged(items.columns(in: room, for: sample))
    let nameColumn = columns.firstIndex { $0.name == ListSettings.usualSort } ?? 0
    let showsSort = settings.sort != ListSettings.usualSort || context.screen != .overview
    var last: (row: Int, entry: Entry?)?
    canvas.table(
      pane, columns.map(\.layout), in: rect, placeholder: placeholder,
      sortedBy: showsSort || settings.isDescending
        ? columns.firstIndex { $0.name == settings.sort } : nil,
      descending: settings.isDescending
    ) { row, column in
      if last?.row != row { last = (row, entry(row)) }
      switch last?.entry {
      case .item(let item): return columns[column].cell(item)
      case .heading(let heading): return cell(of: heading, afterName: column - nameColumn, theme)
      case nil: return .text("")
      }
    }
    canvas.claimRows(of: pane) { item($0).flatMap(items.statement) }
    return canvas.frame.geometry.tables[pane]?.columns.count != columns.count
  }

  /// A short list keeps its widths while it scrolls.
  private func sample(around cursor: Int, rows: Int) -> [Kind.Item] {
    let mostOfShortList = 100
    let near = (cursor - rows..<cursor + rows + 1).clamped(to: 0..<count)
    return (count <= mostOfShortList ? 0..<count : near).compactMap(item)
  }

  /// Leaves out the columns that are scrolled away, and makes sure of the one that is sorted by.
  private func arranged(_ all: [ListColumn<Kind.Item>]) -> [ListColumn<Kind.Item>] {
    let fixed = (all.firstIndex { $0.name == ListSettings.usualSort } ?? 0) + 1
    let skipped = min(settings.skippedColumns, max(all.count - fixed - 1, 0))
    var columns = Array(all.prefix(fixed) + all.dropFirst(fixed + skipped))
    if let sorted = columns.firstIndex(where: { $0.name == settings.sort }), sorted >= fixed {
      let widthWithArrow = columns[sorted].layout.title.count + 1
      columns[sorted].layout.width = max(columns[sorted].layout.width, widthWithArrow)
      columns[sorted].layout.priority = columns[fixed - 1].layout.priority
    }
    return columns
  }

  private var placeholder: String {
    if let problem = RowFilter(filter).problem { return problem }
    guard filter.isEmpty else { return "No \(settings.kind.plural) match \"\(filter)\"" }
    let isWhole = settings.namespace == nil && settings.parent == nil
    return isWhole ? "no \(settings.kind.plural)" : "No \(settings.title)"
  }

  private func cell(of heading: Heading, afterName column: Int, _ theme: Theme) -> TableCell {
    let (ready, total) = (heading.tally.ready, heading.tally.total)
    let style = theme[ready == total ? .dim : .warn]
    switch column {
    case -1:
      return .text(heading.isFolded ? theme.glyphs.collapsed : theme.glyphs.expanded, theme[.dim])
    case 0: return .text(heading.name, theme[.title])
    case 1 where settings.kind == .pod: return .forms([counted(total, "pod"), "\(total)"], style)
    case 2 where settings.kind == .pod: return .text("\(ready)/\(total)", style)
    default: return .text("")
    }
  }
}
