import TerminalCore
import Widgets

/// Places words on the wires of a picture, clear of its boxes, of the wires' ends and of one another.
struct WireLabels {
  private let circuit: Circuit
  private let ends: Set<Point>
  private var placed: [Rect] = []

  /// A blank, a level wire, or the arrow on one.
  private static let coverable: Set<UInt32> = Set(" ═━─=-◀▶<>".unicodeScalars.map(\.value))

  init(_ circuit: Circuit) {
    self.circuit = circuit
    let taps = Array(circuit.raftTaps.values) + circuit.storeTaps.values
    // A card that touches the load balancer has no wire.
    let wires = circuit.toHub.values.filter { $0.first != $0.last }
    ends = Set(taps + wires.compactMap(\.last))
  }

  func covers(_ point: Point) -> Bool { placed.contains { $0.contains(point) } }

  /// Draws a label as near to a cell as there is room in its row. Returns false if there is none.
  ///
  /// - Parameters:
  ///   - reach: how far its middle may be from the cell.
  ///   - columns: it stays within these.
  mutating func put(
    _ label: Span, near point: Point, reach: Int, within columns: ClosedRange<Int>? = nil,
    _ canvas: inout Canvas
  ) -> Bool {
    let width = label.width
    func isFree(_ x: Int) -> Bool {
      let cell = Point(x: x, y: point.y)
      guard columns?.contains(x) ?? true, circuit.isFree(cell), !ends.contains(cell), !covers(cell)
      else { return false }
      return Self.coverable.contains(canvas.frame.buffer[x, point.y].scalar)
    }
    let starts = (0...reach).lazy.flatMap { [$0, -$0] }.map { point.x - width / 2 + $0 }
    guard let start = starts.first(where: { ($0..<$0 + width).allSatisfy(isFree) }) else {
      return false
    }
    let place = Rect(x: start, y: point.y, width: width, height: 1)
    canvas.put(label, at: Point(x: start, y: point.y), clip: place)
    placed.append(place)
    return true
  }
}
