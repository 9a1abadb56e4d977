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
      return renderSentences(all, &canvas, in: area)
    }
    for (index, ending) in all.enumerated() {
      let place = inner.cut(left: index * (columns + Self.gap)).rest.cut(left: columns).left
      if headingRows > 0 { canvas.line(ending.topology.title, .title, in: place) }
      canvas.draw(ending.chart, in: place.cut(top: headingRows).rest)
    }
  }

  /// COST's sentence stands in for a chart that has no room.
  private func renderSentences(_ all: [SceneEnding], _ canvas: inout Canvas, in rect: Rect) {
    let rows = max(rect.height / max(all.count, 1), 1)
    let lines = all.map { ending in
      let name = all.count > 1 ? ending.topology.title + ": " : ""
      let forms = Cost(of: ending.chart).forms.map { name + $0 }
      let fitting = forms.first { TextWidth.wrapped($0, columns: rect.width - 2).count <= rows }
      return SheetLine(fitting ?? forms[forms.count - 1], .title)
    }
    canvas.paragraphs(lines, in: rect)
  }
}
