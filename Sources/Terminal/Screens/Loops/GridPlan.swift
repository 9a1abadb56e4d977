import Basics
import Inspection
import KubeAPI
import TerminalCore

/// Fits the grid's columns into a width: with spacing, without it, with fewer workloads, or as bars.
struct GridPlan {
  /// Columns under one heading.
  struct Block {
    /// Nil for pods without a workload.
    let workload: LoopGrid.Workload?
    let columns: [LoopGrid.Column]
    /// From the longest form to the shortest.
    let headings: [String]
    var heading: String = ""
    var width: Int = 0
  }

  enum Form {
    case spaced, packed
    /// One bar and one count for each row.
    case bars
    /// One column for each workload, with the worst of its cells.
    case summary
  }

  private(set) var blocks: [Block] = []
  private(set) var form: Form = .spaced
  /// The workloads that are left out.
  private(set) var hidden: Int = 0

  static let gap: Int = 2

  init(_ board: LoopBoard, width: Int) {
    let all = board.grid.workloads
    let strays =
      board.grid.strays.isEmpty
      ? [] : [Block(workload: nil, columns: board.grid.strays, headings: ["deleted", "gone"])]
    if fit(all.flatMap(Self.blocks) + strays, into: width) { return }
    let wanted =
      all.filter { board.subject.contains($0.reference) }
      + all.filter { !board.subject.contains($0.reference) && !$0.isSettled }
    let ranked = wanted + all.filter { own in !wanted.contains { $0.index == own.index } }
    let least = max(min(wanted.count, 3), 1)
    for count in stride(from: min(ranked.count - 1, width / 3), through: least, by: -1) {
      hidden = ranked.count - count
      let room = width - "+\(hidden)".count - 1
      let kept = ranked.prefix(count).flatMap(Self.blocks)
      if count >= wanted.count, fit(kept + strays, into: room) { return }
    }
    // Without the versions' headings, the shades still tell a rollout's pods apart.
    if let first = wanted.only {
      hidden = ranked.count - 1
      let whole = Block(workload: first, columns: first.columns, headings: Self.headings(of: first))
      if fit([whole], into: width - (hidden > 0 ? "+\(hidden)".count + 1 : 0)) { return }
    }
    guard wanted.count <= 1, let first = ranked.first else {
      summarise(all, width: width)
      return
    }
    hidden = ranked.count - 1
    form = .bars
    var block = Block(workload: first, columns: first.columns, headings: Self.headings(of: first))
    block.width = width - (hidden > 0 ? "+\(hidden)".count + 1 : 0)
    block.heading = block.headings.fitting(block.width)
    blocks = [block]
  }

  /// Counts in the headings come before spacing.
  private mutating func fit(_ wanted: [Block], into width: Int) -> Bool {
    for (form, detail) in [(Form.spaced, 0), (.packed, 0), (.packed, 1), (.packed, 2)] {
      let sized = wanted.map { block in
        var block = block
        let cells = form == .spaced ? 2 * block.columns.count - 1 : block.columns.count
        let least = block.headings[min(detail, block.headings.count - 1)]
        block.width = max(cells, TextWidth.of(least))
        block.heading = block.headings.fitting(block.width)
        return block
      }
      guard sized.reduce(-Self.gap, { $0 + $1.width + Self.gap }) <= width else { continue }
      blocks = sized
      self.form = form
      return true
    }
    return false
  }

  private mutating func summarise(_ all: [LoopGrid.Workload], width: Int) {
    form = .summary
    let room = all.count <= width ? width : width - "+\(all.count)".count - 1
    let ranked = all.count <= width ? all : all.filter { !$0.isSettled } + all.filter(\.isSettled)
    blocks = ranked.prefix(max(room, 0)).map {
      Block(workload: $0, columns: $0.columns, headings: [""], width: 1)
    }
    hidden = all.count - blocks.count
  }

  private static func headings(of workload: LoopGrid.Workload) -> [String] {
    let name = workload.reference.key.name.escapingControls
    let count = " \(workload.working)/\(workload.desired)"
    let firstWord = name.prefix { $0 != "-" && $0 != "." }
    let short = firstWord == name ? name : firstWord + "…"
    return [workload.reference.kind == .pod ? name : name + count, name, short]
  }

  private static func blocks(of workload: LoopGrid.Workload) -> [Block] {
    guard workload.groups.count > 1 else {
      return [
        Block(workload: workload, columns: workload.columns, headings: headings(of: workload))
      ]
    }
    let names = headings(of: workload).dropFirst()
    return workload.groups.enumerated().map { place, columns in
      let version = "v\(columns[0].revision)"
      return Block(
        workload: workload, columns: columns,
        headings: place == 0 ? names.map { "\($0) \(version)" } : [version])
    }
  }
}
