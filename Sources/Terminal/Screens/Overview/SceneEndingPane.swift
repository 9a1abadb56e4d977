import Lessons
import TerminalCore
import Widgets

/// What a scene has cost, below its stage. Its rows are kept free while the scene plays.
struct SceneEndingPane {
  let stage: Scene.Stage
  let width: Int

  static let mostRows: Int = 6
  private static let title: String = "What it cost"
  private static let widthForTwoGroups: Int = 80

  /// The least rows, with the title's.
  var height: Int {
    guard stage.has(.ending) else { return 0 }
    if stage.has(.otherTopology) { return Self.mostRows }
    return width >= Self.widthForTwoGroups ? 3 : 5
  }

  func render(_ canvas: inout Canvas, in rect: Rect) {
    let all = canvas.context.sceneEndings
    guard let own = all.first?.ending else { return }
    let frame = PaneFrame(
      title: Self.title, isFocused: false, subtitle: own.division.map { [canvas.span($0)] } ?? [])
    let inner = frame.render(into: &canvas.frame.buffer, in: rect, theme: canvas.theme).inset(
      horizontal: 1)
    let lines =
      all.count > 1
      ? EndingTable(endings: all.map(\.ending), titles: all.map(\.topology.title)).lines
      : EndingTable.lines(of: own.allRows, groups: inner.height < own.allRows.count ? 2 : 1)
    canvas.draw(ending: lines, in: inner)
  }
}
