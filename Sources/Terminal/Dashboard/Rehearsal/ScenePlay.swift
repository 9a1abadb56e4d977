import Inspection
import Lessons
import Screens
import Session
import StoryPlayback

/// A scene on a dashboard without a terminal, played one step at a time with its model solution.
struct ScenePlay {
  var state: AppState
  private let scene: Scene

  /// After so many steps, a scene skips to its result.
  private static let mostSteps: Int = 20

  /// The scene has just opened.
  init(_ player: LessonPlayer, size: SceneScreens.Size) {
    var options = AppState.Options()
    options.session.world = player.start.world
    scene = player.scene
    state = AppState(options)
    state.screenSize = size
    state.play(player)
    state.lookAhead { true }
    _ = state.renderOffScreen()
  }

  /// Plays to the result, and then through any slow motion.
  ///
  /// - Parameter visit: is called with each step's or hop's caption, and with none at the result.
  mutating func play(visit: (inout AppState, _ caption: String) -> Void) {
    guard !scene.steps.isEmpty else { return }
    state.run([.lesson(state.lesson?.isSolving == true ? .showSolution : .forward)])
    while let beat = state.session.beat {
      visit(&state, beat.panel.caption)
      state.run([.lesson(.forward)])
    }
    for _ in 0..<Self.mostSteps where state.session.isPlayingScene {
      state.run([.nextStep])
      runToPause()
      guard state.session.isPlayingScene, let pace = state.guidedPace, let step = pace.step else {
        break
      }
      let captions = ([step] + pace.alongside).compactMap { scene.caption(of: $0)?.text }
      visit(&state, captions.joined(separator: " "))
    }
    if state.session.isPlayingScene { state.run([.lesson(.forward)]) }
    runToPause()
    if scene.slowMotion != nil, state.screen == .slowMotion {
      state[SlowMotionScreen.self].playback = .stopped
      state[SlowMotionScreen.self].travel = .arrived
      let last = state.rowCount(.hops) - 1
      for index in 0..<last {
        state.select(.hops, index: index)
        visit(&state, state.hopLines?.sentences.first ?? "")
      }
      state.select(.hops, index: last)
      return visit(&state, state.hopLines?.sentences.first ?? "")
    }
    visit(&state, "")
  }

  private mutating func runToPause() {
    while state.isRunning { state.advance(now: state.realNow + 1) { true } }
  }
}
