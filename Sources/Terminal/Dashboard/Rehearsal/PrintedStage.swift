import Lessons
import Screens
import TerminalCore
import Themes

/// A scene's stage as the screen draws it without colours, for paper.
package enum PrintedStage {
  /// A page has room for about 70 columns of code.
  private static let size: SceneScreens.Size = (72, 30)

  /// Nil for a scene without a stage.
  package static func rows(of player: LessonPlayer) -> [String]? {
    guard player.scene.stage?.hasMachines == true else { return nil }
    var state = ScenePlay(player, size: size).state
    let theme = DashboardLoop.theme("mono", [], .trueColor, true)
    let frame = state.settledFrame(theme: theme)
    guard let machines = frame.geometry.panes[.nodes] else { return nil }
    let place = machines.lowered(by: LessonBanner(state.layerContext)?.rows ?? 0)
    let lines = frame.buffer.plainText().split(separator: "\n", omittingEmptySubsequences: false)
    let drawn = lines.dropFirst(place.y).prefix(place.height).map { String($0.dropFirst()) }
    return drawn.filter { row in row.contains { $0 != " " && $0 != "|" } }
  }
}
