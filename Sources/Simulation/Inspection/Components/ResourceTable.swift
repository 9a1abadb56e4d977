import Basics
import KubeAPI
import KubeRegistry

/// Objects in the columns that the registry defines for their kind.
package struct ResourceTable: Sendable {
  package let headings: [String]
  package let rows: [[String]]

  package init(_ kind: ResourceKind, _ objects: [APIObject], isWide: Bool, now: Timestamp) {
    let table: PrintedTable = PrintedTable(kind, objects, now: now)
    let shown: [Int] = table.columns.indices.filter { isWide || !table.columns[$0].isWide }
    headings = shown.map { table.columns[$0].name.uppercased() }
    rows = table.rows.map { row in shown.map { row[$0] } }
  }
}
