import Inspection
import TerminalCore

/// The processes that every node runs, at the top of its card: side by side, or else a row each.
struct AgentRows {
  let node: Observation.Node

  static let roles: [Process.Role] = [.kubelet, .containerRuntime, .kubeProxy]
  /// The columns of each label, from the roomiest arrangement to the tightest.
  private static let widths: [[Int]] = [[9, 9, 12], [9, 9, 7], [8, 8, 6]]

  static func height(of drawn: [Process.Role], inCardOfWidth width: Int) -> Int {
    widths(fitting: width - 2) == nil ? drawn.count : min(drawn.count, 1)
  }

  private static func widths(fitting columns: Int) -> [Int]? {
    widths.first { $0.reduce(0, +) + $0.count - 1 <= columns }
  }

  /// Returns the area below them.
  func render(_ canvas: inout Canvas, in area: Rect) -> Rect {
    let drawn = canvas.context.parts.agents(onWorker: node.isWorker)
    guard !drawn.isEmpty else { return area }
    guard let widths = Self.widths(fitting: area.width) else {
      for (row, role) in drawn.enumerated() { render(role, &canvas, in: area.row(row)) }
      return area.cut(top: drawn.count).rest
    }
    let spare = area.width - widths.reduce(0, +)
    let gap = spare >= 6 ? 2 : 1
    var rest = area.row(0).cut(left: spare > 2 * gap ? 1 : 0).rest
    for (role, width) in zip(Self.roles, widths) {
      if drawn.contains(role) { render(role, &canvas, in: rest.cut(left: width).left) }
      rest = rest.cut(left: width + gap).rest
    }
    return area.cut(top: 1).rest
  }

  private func render(_ role: Process.Role, _ canvas: inout Canvas, in rect: Rect) {
    guard let spans = canvas.label(of: role, on: node, columns: rect.width) else { return }
    canvas.draw(spans, of: role, on: node.name, in: rect)
  }
}
