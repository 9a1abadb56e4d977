import Dashboard
import Engine
import Inspection
import Lessons
import Screens
import Session
import StoryPlayback

/// A scene on a dashboard without a terminal, played one step at a time with its model solution.
struct ScenePlay {
  var app: App
  private let scene: Scene

  /// After so many steps, a scene skips to its result.
  private static let mostSteps: Int = 20

  /// The scene has just opened.
  init(_ player: LessonPlayer, size: SceneScreens.Size) {
    var options = App.Options()
    // The scene replaces this cluster at once, so it need not have run.
    options.session.world = World(player.start.world.spec)
    scene = player.scene
    options.session.keepsHistory = scene.mayShowGraphs
    app = App(options)
    app.state.screenSize = size
    app.play(player)
    app.lookAhead { true }
    _ = app.renderOffScreen()
  }

  /// Plays to the beat that stands for the scene on paper. Returns false if there is none.
  mutating func playToPrintedBeat() -> Bool {
    guard scene.hasBeats else { return false }
    repeat { app.run([.lesson(.forward)]) } while app.session.beat?.panel.isPrinted == false
    return app.session.beat != nil
  }

  /// Plays to the result, and then through any slow motion.
  ///
  /// - Parameter visit: is called with each step's or hop's caption, and with none at the result.
  mutating func play(visit: (inout App, _ caption: String) -> Void) {
    guard !scene.steps.isEmpty || scene.hasSteps else { return }
    app.run([.lesson(app.state.lesson?.isSolving == true ? .showSolution : .forward)])
    while let beat = app.session.beat {
      visit(&app, beat.panel.caption)
      app.run([.lesson(.forward)])
    }
    for _ in 0..<Self.mostSteps where app.session.isPlayingScene {
      app.run([.nextStep])
      runToPause()
      guard app.session.isPlayingScene, let pace = app.state.status.story.guided,
        let step = pace.step
      else {
        break
      }
      let captions = ([step] + pace.alongside).compactMap { scene.caption(of: $0)?.text }
      visit(&app, captions.joined(separator: " "))
    }
    if app.session.isPlayingScene { app.run([.lesson(.forward)]) }
    runToPause()
    if scene.slowMotion != nil, app.state.screen == .slowMotion {
      app.state[SlowMotionScreen.self].playback = .stopped
      app.state[SlowMotionScreen.self].travel = .arrived
      let last = app.state.rowCount(.hops) - 1
      for index in 0..<last {
        app.state.select(.hops, index: index)
        visit(&app, app.state.hopCaption)
      }
      app.state.select(.hops, index: last)
      return visit(&app, app.state.hopCaption)
    }
    visit(&app, "")
  }

  private mutating func runToPause() {
    while app.session.isRunning { app.advance(now: app.state.realNow + 1) { true } }
  }
}

extension Scene {
  /// A stage has none, and only a key would lead away from it.
  fileprivate var mayShowGraphs: Bool { stage == nil || view != .overview || !keys.isEmpty }
}
