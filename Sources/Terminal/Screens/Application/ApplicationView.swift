import Basics
import Inspection
import KubeAPI
import TerminalCore
import Widgets

/// The application picture: requests come from the left, and ownership from the right. A workload
/// gets a row for each pod where there is room, and otherwise one row.
struct ApplicationView {
  let picture: ClusterPicture
  let application: ApplicationPicture

  /// The rows in which every workload is drawn in full.
  var height: Int {
    let bands = application.bands.map { BandView(band: $0, picture: picture) }
    let loose = application.loose.isEmpty ? 0 : min(application.loose.count, Self.mostLooseRows) + 1
    return max(bands.reduce(0) { $0 + ($1.isDetailed ? $1.wantedRows + 1 : 1) } + loose, 2)
  }

  /// The rows that the objects want below the strips.
  var rowsForObjects: Int {
    min(
      application.bands.reduce(application.loose.count) { $0 + $1.attachments.count },
      Self.mostLooseRows)
  }

  private static let mostLooseRows: Int = 6

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let bands = application.bands.map { BandView(band: $0, picture: picture) }
    guard !bands.isEmpty || !application.loose.isEmpty else {
      return renderInvitation(&canvas, in: rect)
    }
    let spare = rect.height - bands.reduce(0) { $0 + ($1.isDetailed ? $1.wantedRows + 1 : 1) }
    // However many the workloads are, the other objects get a third of the rows.
    let loose = AttachmentRows(application.loose, rows: max(spare, rect.height / 3))
    let above = rect.cut(bottom: loose.rowCount).rest
    let used = bands.isEmpty ? 0 : render(bands, &canvas, in: above)
    render(loose, indent: nil, &canvas, in: rect.cut(top: used).rest)
  }

  private func render(_ rows: AttachmentRows, indent: Int?, _ canvas: inout Canvas, in rect: Rect) {
    guard rows.rowCount > 0 else { return }
    canvas.draw(in: rect) { .column([rows.box(indent: indent, $0)]) }
    rows.claim(&canvas)
  }

  /// Returns the rows that they take.
  private func render(_ bands: [BandView], _ canvas: inout Canvas, in rect: Rect) -> Int {
    let selected = canvas.isFocused(.pods) ? canvas.context.selectedRow(in: .pods) : nil
    let chosen = bands.firstIndex { band in selected.map(band.parts.contains) ?? false }
    let heights = Self.heights(of: bands, selected: chosen, rows: rect.height)
    let columns = BandColumns(zip(bands, heights).filter { $1 > 1 }.map(\.0), width: rect.width)
    let spare = rect.height - heights.reduce(0, +) - (heights.contains(0) ? 1 : 0)
    let gap = spare >= heights.count { $0 > 1 } ? 1 : 0
    var rest = rect
    for (band, height) in zip(bands, heights) where height > 0 {
      let place = rest.cut(top: height).top
      if height > 1 {
        band.render(columns, &canvas, in: place)
      } else {
        canvas.draw(in: place) {
          BandStrip(view: band, among: bands, rows: 1, hasCounts: true, $0).box
        }
        if band.isDetailed { band.claimRoute(&canvas) }
      }
      rest = rest.cut(top: height + (height > 1 && !band.band.sharesServiceBelow ? gap : 0)).rest
    }
    renderRest(zip(bands, heights).filter { $1 == 0 }.map(\.0.band), &canvas, in: rect)
    return heights.contains(0) ? rect.height : rect.height - rest.height
  }

  /// A line of boxes for each workload, below the machines.
  func renderStrips(_ canvas: inout Canvas, in rect: Rect) {
    let bands = application.bands.map { BandView(band: $0, picture: picture) }
    guard !bands.isEmpty || !application.loose.isEmpty else {
      return renderInvitation(&canvas, in: rect)
    }
    let rows =
      bands.count * BandStrip.tallRows + rowsForObjects <= rect.height ? BandStrip.tallRows : 1
    let count = bands.count <= rect.height ? bands.count : max(rect.height - 1, 0)
    let gap = rows == 1 && 2 * count + rowsForObjects <= rect.height ? 1 : 0
    var spare = rect.height - bands.count * (rows + gap)
    var rest = rect
    let ranked = Self.byUrgency(bands)
    for band in ranked.prefix(count).sorted().map({ bands[$0] }) {
      let strip = BandStrip(
        view: band, among: bands, rows: rows, hasCounts: false, PictureContext(canvas))
      canvas.draw(strip.box, strip.picture, in: rest.cut(top: rows).top)
      if band.isDetailed { band.claimRoute(&canvas) }
      let objects = AttachmentRows(band.attachments, rows: spare)
      render(
        objects, indent: strip.columnsBeforePods(in: rect.width) + 1, &canvas,
        in: rest.cut(top: rows).rest)
      spare -= objects.rowCount
      rest = rest.cut(top: rows + objects.rowCount + gap).rest
    }
    render(AttachmentRows(application.loose, rows: spare), indent: nil, &canvas, in: rest)
    renderRest(ranked.dropFirst(count).map { bands[$0].band }, &canvas, in: rect)
  }

  private func renderInvitation(_ canvas: inout Canvas, in rect: Rect) {
    let invitation = "No application yet. Try :create deployment web --image=nginx"
    canvas.line(canvas.context.parts.stage == nil ? invitation : "Nothing runs", .dim, in: rect)
  }

  private func renderRest(
    _ hidden: [ApplicationPicture.Band], _ canvas: inout Canvas, in rect: Rect
  ) {
    guard !hidden.isEmpty else { return }
    let unhealthy = hidden.count { !$0.isHealthy }
    canvas.line(
      "\(hidden.count) more, " + (unhealthy > 0 ? "\(unhealthy) of them unhealthy" : "all healthy"),
      unhealthy > 0 ? .warn : .dim, in: rect, row: rect.height - 1)
  }

  /// The subject comes before any other band that is well.
  private static func byUrgency(_ bands: [BandView]) -> [Int] {
    func rank(_ index: Int) -> (Int, Int, Int) {
      let band = bands[index].band
      return (band.isHealthy && bands[index].workload?.isSubject != true ? 1 : 0, band.rank, index)
    }
    return bands.indices.sorted { rank($0) < rank($1) }
  }

  /// The rows of each band; 0 hides it. What is unhealthy or selected may crowd out healthy bands.
  private static func heights(of bands: [BandView], selected: Int?, rows: Int) -> [Int] {
    let ranked = byUrgency(bands)
    let urgent = ranked.filter { !bands[$0].band.isHealthy || bands[$0].band.isChanging }
    var order = urgent.prefix(1) + (selected.map { [$0] } ?? []) + urgent + ranked
    var seen: Set<Int> = []
    order = order.filter { seen.insert($0).inserted }
    var heights = [Int](repeating: 0, count: bands.count)
    let first = order[order.startIndex]
    let others = bands.count - 1
    // The first band leaves a row for "N more", one for the selection, and a quarter of the pane.
    let (moreRow, selectionRow) = (1, selected == nil ? 0 : 1)
    let reserved = min(others, max(urgent.count, moreRow + selectionRow, rows / 4))
    heights[first] =
      bands[first].isDetailed ? max(min(bands[first].wantedRows, rows - reserved), 1) : 1
    var left = rows - heights[first]
    let shown = order.dropFirst().prefix(max(left >= others ? left : left - moreRow, 0))
    for index in shown { heights[index] = 1 }
    left -= shown.count + (shown.count < others ? moreRow : 0)
    for index in shown {
      guard bands[index].isDetailed, bands[index].wantedRows - 1 <= left else { break }
      heights[index] = bands[index].wantedRows
      left -= bands[index].wantedRows - 1
    }
    return heights
  }
}
