import Dashboard
import Lessons
import Screens
import Session
import TerminalCore
import Themes

/// A scene's stage as the screen draws it in the light theme, for paper.
package struct PrintedStage: StagePrinter {
  private static let size: SceneScreens.Size = (80, 24)

  package init() {}

  package func svg(of player: LessonPlayer, hiding mask: SecretMask) -> String? {
    guard player.scene.stage != nil, !player.scene.isSlide else { return nil }
    var app =
      player.lesson.printsBeats
      ? Self.app(atPrintedBeatOf: player, size: Self.size)
      : ScenePlay(player, size: Self.size).app
    let theme = DashboardLoop.theme("light", [], .trueColor, false)
    var frame = app.state.settledFrame(theme: theme)
    frame.buffer.hideSecrets(mask)
    let top = app.state.bannerRows ?? 0
    let drawn = frame.geometry.stage.isEmpty ? frame.geometry.view : frame.geometry.stage
    let rows = drawn.y + top..<min(drawn.bottom + top, frame.buffer.height - 1)
    var picture = CellBuffer(width: frame.buffer.width, height: rows.count, style: theme.base)
    picture.copy(rows: rows, of: frame.buffer, x: 0, y: 0)
    let (foreground, background) = CellBuffer.pageColours(of: theme.base)
    return picture.svg(title: player.scene.title, foreground: foreground, background: background)
  }

  /// The dashboard at the beat that stands for a scene, or else at its result.
  static func app(atPrintedBeatOf player: LessonPlayer, size: SceneScreens.Size) -> App {
    var play = ScenePlay(player, size: size)
    let opening = play
    if !play.playToPrintedBeat() {
      play = opening
      play.play { _, _ in }
    }
    play.app.state[SlowMotionScreen.self].travel = .arrived
    return play.app
  }
}
