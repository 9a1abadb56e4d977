import Lessons
import Story
import TerminalCore
import Widgets

/// What a scene has cost, below its stage. Its rows are kept free while the scene plays.
struct SceneEndingPane {
  let stage: Scene.Stage
  let width: Int

  static let mostRows: Int = ChartView.mostRows + 2
  private static let title: String = "What it cost"
  private static let widthForTwoRows: Int = 80
  private static let gap: Int = 3

  /// The least rows, with the title's.
  var height: Int {
    guard stage.has(.ending) else { return 0 }
    if stage.has(.otherTopology) { return ChartView.leastRows + 2 }
    return width >= Self.widthForTwoRows ? 3 : 5
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let all = canvas.context.sceneEndings
    let area = canvas.framed(Self.title, in: rect)
    let inner = area.inset(horizontal: 1)
    let columns = (inner.width + Self.gap) / max(all.count, 1) - Self.gap
    let headingRows = all.count > 1 ? 1 : 0
    guard inner.height > ChartView.leastRows, columns >= ChartView.leastWidth else {
      return renderBars(all, &canvas, in: area)
    }
    for (index, ending) in all.enumerated() {
      let place = inner.cut(left: index * (columns + Self.gap)).rest.cut(left: columns).left
      if headingRows > 0 { canvas.line(ending.topology.title, .title, in: place) }
      canvas.draw(ending.chart, in: place.cut(top: headingRows).rest)
    }
  }

  /// Stands in for charts that have no room.
  private func renderBars(_ all: [SceneEnding], _ canvas: inout Canvas, in rect: Rect) {
    let lines = all.map { ending in
      SheetLine((all.count > 1 ? ending.topology.title + ": " : "") + ending.chart.barList, .title)
    }
    canvas.paragraphs(lines, in: rect)
  }
}
