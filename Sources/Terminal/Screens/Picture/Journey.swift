import TerminalCore

/// The cells that one message passes. Slow motion and a step's way both draw their messages with it.
struct Journey: Sendable {
  /// Each cell in which the message may be drawn, with the cell that it is heading for from there.
  let stages: [(cell: Point, next: Point)]
  let isLost: Bool
  /// On the load balancer's bar, the message lays its own wire.
  let hubRow: Int?
  /// Where it leaves and enters a member's machine.
  let ports: (first: Point?, last: Point?)
  /// The cell between a worker and the load balancer, where an arrow takes the heartbeat's place.
  let uplink: (cell: Point, next: Point)?
  /// The load balancer's own words, which it runs beneath.
  let words: [Point]

  /// - Parameter progress: in thousandths.
  func head(at progress: Int) -> (cell: Point, next: Point)? {
    stages.isEmpty ? nil : stages[reached(at: progress) - 1]
  }

  private func reached(at progress: Int) -> Int {
    stages.isEmpty ? 0 : min(progress, 1000) * (stages.count - 1) / 1000 + 1
  }

  var cells: [Point] {
    stages.map(\.cell) + [ports.first, ports.last, uplink?.cell].compactMap(\.self)
  }

  /// Lights the wire behind the message.
  func light(to progress: Int, in buffer: inout CellBuffer, theme: Theme) {
    let lastPort = progress >= 1000 && !isLost ? ports.last : nil
    let passed = stages.prefix(reached(at: progress)).map(\.cell)
    for cell in passed + [ports.first, lastPort].compactMap(\.self) where !buffer.hasWord(at: cell)
    {
      if cell.y == hubRow, buffer[cell.x, cell.y].scalar == 0x20 {
        buffer.put(theme.glyphs.box.horizontal, x: cell.x, y: cell.y)
      }
      buffer.restyle(Rect(x: cell.x, y: cell.y, width: 1, height: 1), theme.litWire)
    }
    let hasArrived = progress >= 1000 && !isLost
    if let (cell, next) = uplink, next.y < cell.y || hasArrived {
      buffer.text(
        theme.glyphs.arrow(from: cell, to: next), x: cell.x, y: cell.y, style: theme.litWire)
    }
    for cell in words where hasArrived {
      buffer.restyle(Rect(x: cell.x, y: cell.y, width: 1, height: 1), theme.litWire)
    }
  }

  /// An arrow, or a cross where the message is lost.
  func sign(at progress: Int, _ glyphs: Glyphs) -> String {
    guard let head = head(at: progress) else { return "" }
    return isLost && progress >= 1000 ? glyphs.cross : glyphs.arrow(from: head.cell, to: head.next)
  }

  func mark(at progress: Int, _ style: Style, in buffer: inout CellBuffer, theme: Theme) {
    guard let cell = head(at: progress)?.cell else { return }
    buffer.text(sign(at: progress, theme.glyphs), x: cell.x, y: cell.y, style: style)
  }
}

/// The messages that are on their way in a frame. Moving them redraws only their own cells.
package struct MovingMarks: Sendable {
  private let journeys: [Journey]
  /// The part of the whole way's progress in which they travel.
  package let period: Range<Int>
  private let covered: [(point: Point, cell: Cell)]

  init(_ journeys: [Journey], during period: Range<Int>, over buffer: CellBuffer) {
    self.journeys = journeys
    self.period = period
    covered = journeys.flatMap(\.cells).map { ($0, buffer[$0.x, $0.y]) }
  }

  package func draw(at progress: Int, in buffer: inout CellBuffer, theme: Theme) {
    assert(period.contains(progress), "another leg needs a new frame")
    let own = (progress - period.lowerBound) * 1000 / period.count
    for (point, cell) in covered { buffer.set(cell, x: point.x, y: point.y) }
    for journey in journeys { journey.light(to: own, in: &buffer, theme: theme) }
    for journey in journeys { journey.mark(at: own, theme[.boxActor], in: &buffer, theme: theme) }
  }
}

extension Theme {
  /// The colour of a wire on which a message has travelled.
  var litWire: Style { Style(foreground: self[.title].foreground, attributes: .bold) }
}

extension CellBuffer {
  /// Whether a cell shows anything but a blank or a wire.
  func hasWord(at point: Point) -> Bool {
    let boxDrawing: ClosedRange<UInt32> = 0x2500...0x257F
    let scalar = self[point.x, point.y].scalar
    let isWire = boxDrawing.contains(scalar) || "|+=".unicodeScalars.contains { $0.value == scalar }
    return !isWire && scalar != 0x20
  }
}
