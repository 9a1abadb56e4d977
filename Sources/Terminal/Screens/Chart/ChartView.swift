import Basics
import Story
import TerminalCore

/// The one drawing of a chart: a row of marks, the axis, and a row for each lane.
package struct ChartView {
  /// A row of cells, each with one character.
  private struct Row {
    private var cells: [(character: Character, role: Role)]

    init(width: Int) { cells = Array(repeating: (" ", .text), count: width) }

    mutating func fill(_ columns: Range<Int>, with character: Character, _ role: Role) {
      for column in columns.clamped(to: cells.indices) { cells[column] = (character, role) }
    }

    mutating func write(_ text: String, at start: Int, _ role: Role) {
      for (column, character) in zip(start..., text) where cells.indices.contains(column) {
        cells[column] = (character, role)
      }
    }

    /// In the middle of the columns, with a blank on each side if there is room.
    mutating func center(_ text: String, in columns: Range<Int>, _ role: Role) {
      let padded = text.count + 2 <= columns.count ? " \(text) " : text
      write(padded, at: columns.lowerBound + (columns.count - padded.count) / 2, role)
    }

    var runs: [TextRun] {
      cells.reduce(into: []) { runs, cell in
        if runs.last?.role != cell.role { runs.append(TextRun("", cell.role)) }
        runs[runs.count - 1].text.append(cell.character)
      }
    }
  }

  /// The marks that there is room for, each with its words and their first column.
  private typealias Plan = (scale: ChartScale, labels: [(mark: Chart.Mark, text: String, x: Int)])

  private let chart: Chart
  private let width: Int
  private let isAscii: Bool
  /// The columns of the lanes' names.
  private let gutter: Int

  package static let mostRows: Int = Chart.Lane.usual.count + 2
  /// Without a lane for DNS.
  static let leastRows: Int = Chart.Lane.usual.count - 1
  static let leastWidth: Int = 32
  private static let widthForLongNames: Int = 60

  package init(_ chart: Chart, width: Int, isAscii: Bool) {
    self.chart = chart
    self.width = width
    self.isAscii = isAscii
    let names = chart.lanes.map { Self.name(of: $0, width: width) }
    gutter = (names.map(\.count).max() ?? 0) + 1
  }

  private static func name(of lane: Chart.Lane, width: Int) -> String {
    let longest = Chart.Lane.users.names[0].count - (width >= widthForLongNames ? 0 : 1)
    guard case .service = lane else {
      return width >= widthForLongNames ? lane.names[0] : lane.names[lane.names.count - 1]
    }
    return String(lane.names.fitting(longest).prefix(longest))
  }

  /// Where rows are short, Services share a lane, then the axis goes, and then the marks. Empty if it
  /// does not fit.
  package func lines(rows: Int = mostRows) -> [[TextRun]] {
    if rows < chart.lanes.count + 2, case let shared = chart.sharingOneLane,
      shared.lanes != chart.lanes
    {
      return ChartView(shared, width: width, isAscii: isAscii).lines(rows: rows)
    }
    guard rows >= chart.lanes.count, width >= Self.leastWidth, let plan else { return [] }
    let head = [marks(plan), axis(plan.scale)].prefix(rows - chart.lanes.count)
    let lanes = chart.lanes.map { lane($0, plan.scale, namesTimes: head.count < 2) }
    return (head + lanes).map(\.runs)
  }

  // MARK: Marks

  /// If there are too many marks, those on the heels of another go first, then those that end no
  /// bar, and then the other steps. An action loses its label before its tick.
  private var plan: Plan? {
    var marks = chart.marks
    while true {
      if let scale = ChartScale(chart, marks: marks, columns: width - gutter) {
        let labels = place(marks, on: scale)
        if labels.count == marks.count || marks.allSatisfy(\.isAction) { return (scale, labels) }
      }
      guard !marks.isEmpty else { return nil }
      let wait = marks.lastIndex { !$0.isAction && !chart.endsBar($0) }
      let close = marks.indices.dropFirst().last { marks[$0].isOnHeels(of: marks[$0 - 1]) }
      marks.remove(at: close ?? wait ?? marks.lastIndex { !$0.isAction } ?? 0)
    }
  }

  /// A label begins at its tick if it can. It is left out unless it can stand above that and no other.
  private func place(_ marks: [Chart.Mark], on scale: ChartScale) -> [(Chart.Mark, String, Int)] {
    // An action keeps its long name for as long as it can.
    let attempts: [(steps: Int?, actions: Int)] = [(nil, 0), (0, 0), (1, 0), (1, 1), (1, 2)]
    let gap = 2
    let ticks = marks.map { gutter + scale.column(of: $0.at) }
    var best: [(Chart.Mark, String, Int)] = []
    for attempt in attempts where best.count < marks.count {
      var placed: [(Chart.Mark, String, Int)] = []
      var limit = width
      for (index, mark) in marks.enumerated().reversed() {
        let form = mark.isAction ? attempt.actions : attempt.steps
        let text = form.map { mark.names[min($0, mark.names.count - 1)] } ?? mark.fullName
        let end = min(limit, index + 1 < ticks.count ? ticks[index + 1] : width)
        let x = min(ticks[index], end - text.count)
        guard x > (index > 0 ? ticks[index - 1] : -1), x + text.count > ticks[index] else {
          continue
        }
        placed.append((mark, text, x))
        limit = x - gap
      }
      if placed.count > best.count { best = placed }
    }
    return best
  }

  private func marks(_ plan: Plan) -> Row {
    var row = Row(width: width)
    for (mark, text, x) in plan.labels {
      row.write(text, at: x, mark.isAction ? .title : .text)
    }
    return row
  }

  private func axis(_ scale: ChartScale) -> Row {
    var row = Row(width: width)
    let (line, broken, tick): (Character, Character, String) =
      isAscii ? ("-", ".", "+") : ("─", "╌", "┼")
    row.fill(gutter..<width, with: line, .dim)
    for (index, stretch) in scale.stretches.enumerated() {
      let inner = gutter + stretch.columns.lowerBound + 1..<gutter + stretch.columns.upperBound
      if stretch.isShortened { row.fill(inner, with: broken, .dim) }
      row.write(tick, at: inner.lowerBound - 1, .text)
      guard !stretch.time.isEmpty else { continue }
      let isOpen = !chart.isClosed && index == scale.stretches.count - 1
      let forms = (isOpen ? [stretch.time + " so far"] : []) + [stretch.time]
      row.center(forms.fitting(inner.count - 2), in: inner, .text)
    }
    if chart.isClosed {
      row.write(tick, at: gutter + scale.end, .text)
      row.write(" now", at: width - " now".count, .text)
    }
    return row
  }

  // MARK: Lanes

  private func lane(_ lane: Chart.Lane, _ scale: ChartScale, namesTimes: Bool) -> Row {
    var row = Row(width: width)
    row.write(Self.name(of: lane, width: width), at: 0, .text)
    row.fill(gutter..<width, with: isAscii ? "-" : "━", .ok)
    let (bars, places) = places(of: chart.bars(in: lane), on: scale)
    var calmStart = gutter
    for (index, (bar, place)) in zip(bars, places).enumerated() {
      row.fill(place, with: block(of: bar, in: lane), bar.isGrave ? .error : .warn)
      let free =
        place
        .upperBound..<max(places.dropFirst(index + 1).first?.lowerBound ?? width, place.upperBound)
      calmStart = label(
        bar, saying: chart.labels(of: bar, in: lane), at: place, before: free,
        namesTime: namesTimes && bars.count == chart.bars(in: lane).count, in: &row)
    }
    guard bars.last?.lasts != true, calmStart < width,
      let label = chart.calmLabels(of: lane).first(where: { $0.count + 2 <= width - calmStart })
    else { return row }
    row.center(label, in: calmStart..<width, .ok)
    return row
  }

  /// A block that is not quite full keeps a bar apart from one of its colour in the row above.
  private func block(of bar: Chart.Bar, in lane: Chart.Lane) -> Character {
    guard !isAscii else { return "#" }
    let above = chart.lanes.prefix { $0 != lane }.last.map(chart.bars) ?? []
    return above.contains { $0.isGrave == bar.isGrave && $0.period.overlaps(bar.period) }
      ? "▇" : "█"
  }

  /// Even the shortest bar has a column. Like bars that have no room for a gap are drawn as one.
  private func places(of all: [Chart.Bar], on scale: ChartScale) -> ([Chart.Bar], [Range<Int>]) {
    var bars: [Chart.Bar] = []
    var places: [Range<Int>] = []
    for bar in all {
      var start = min(gutter + scale.column(of: bar.period.lowerBound), width - 1)
      let end = bar.lasts ? width : gutter + scale.column(of: bar.period.upperBound)
      // However short the time between two bars, it gets a cell if there is one to spare.
      if let last = places.last, let earlier = bars.last, last.upperBound >= start,
        earlier.period.upperBound < bar.period.lowerBound, last.upperBound + 1 < end
      {
        start = last.upperBound + 1
      }
      if let last = places.last, last.upperBound >= start, bars.last?.labels == bar.labels {
        start = places.removeLast().lowerBound
        bars.removeLast()
      } else if let taken = places.last?.upperBound, taken < end {
        start = max(start, taken)
      }
      bars.append(bar)
      places.append(start..<max(end, start + 1))
    }
    return (bars, places)
  }

  /// A label stands in its bar, or else points back at it. Returns the first column that stays free.
  private func label(
    _ bar: Chart.Bar, saying labels: [String], at place: Range<Int>, before free: Range<Int>,
    namesTime: Bool,
    in row: inout Row
  ) -> Int {
    let timed = namesTime ? labels.prefix(2).map { "\($0), \(bar.length.chartText)" } : []
    for text in timed + labels {
      if text.count <= place.count {
        row.center(text, in: place, bar.isGrave ? .boxAlarm : .boxWaiting)
        break
      }
      let pointing = "\(isAscii ? "<" : "◀") \(text) "
      guard pointing.count < free.count else { continue }
      row.write(pointing, at: free.lowerBound, bar.isGrave ? .error : .warn)
      return free.lowerBound + pointing.count
    }
    return place.upperBound
  }
}

extension Canvas {
  /// Returns the rows that the chart takes, which are none if it does not fit.
  @discardableResult
  mutating func draw(_ chart: Chart, in rect: Rect) -> Int {
    let lines = ChartView(chart, width: rect.width, isAscii: glyphs.alphabet == .ascii)
      .lines(rows: rect.height)
    for (row, runs) in lines.enumerated() {
      let spans = runs.map { run in
        switch run.role {
        case .boxAlarm, .boxWaiting, .title: Span(run.text, theme[run.role].adding(.bold))
        default: Span(run.text, colour(run.role))
        }
      }
      frame.buffer.spans(spans, in: rect, row: row, base: theme[.text])
    }
    return lines.count
  }
}
