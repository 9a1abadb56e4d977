import Lessons
import Screens
import TerminalCore
import Themes

/// A scene's stage as the screen draws it without colours, for paper.
package enum PrintedStage {
  /// A page has room for about 70 columns of code.
  private static let size: SceneScreens.Size = (72, 30)
  /// A screen of this height has the pictures in their smallest form.
  private static let heightForBeats: Int = 24

  /// Nil for a scene without a stage.
  package static func rows(of player: LessonPlayer) -> [String]? {
    guard !player.lesson.printsBeats else { return rowsAtPrintedBeat(of: player) }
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

  /// The dashboard at the beat that stands for a scene, or else at its result.
  static func state(atPrintedBeatOf player: LessonPlayer, size: SceneScreens.Size) -> AppState {
    var play = ScenePlay(player, size: size)
    var printed: AppState?
    play.play { state, _ in
      if printed == nil, state.session.beat?.panel.isPrinted == true { printed = state }
    }
    var state = printed ?? play.state
    state[SlowMotionScreen.self].travel = .arrived
    return state
  }

  private static func rowsAtPrintedBeat(of player: LessonPlayer) -> [String]? {
    guard player.scene.stage != nil else { return nil }
    var state = state(atPrintedBeatOf: player, size: (size.width, heightForBeats))
    let frame = state.settledFrame(theme: DashboardLoop.theme("mono", [], .trueColor, true))
    let place = frame.geometry.view.lowered(by: LessonBanner(state.layerContext)?.rows ?? 0)
    let lines = frame.buffer.plainText().split(separator: "\n", omittingEmptySubsequences: false)
    let drawn = lines.dropFirst(place.y).prefix(place.height).map { String($0.dropFirst()) }
    return drawn.filter { row in row.contains { !" |+-".contains($0) } }
  }
}
