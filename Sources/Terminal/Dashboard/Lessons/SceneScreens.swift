import Lessons
import Manifests
import Session
import TerminalCore

/// A scene played with its model solution on an 80x24 screen, without a terminal.
struct SceneScreens {
  private var state: AppState
  private let opening: MainScreen.Frame
  /// One frame for each page of the result's text.
  private var results: [MainScreen.Frame] = []
  private let player: LessonPlayer

  init(_ player: LessonPlayer) {
    self.player = player
    var options: AppState.Options = AppState.Options()
    options.session.world = player.start.world
    state = AppState(options)
    state.screenSize = (80, 24)
    state.play(player)
    state.lookAhead { true }
    opening = state.renderOffScreen()
    if !player.scene.steps.isEmpty {
      state.run([.lesson(player.isSolving ? .showSolution : .forward), .lesson(.forward)])
      state.advance(now: 1) { true }
    }
    for page in 0..<(state.banner?.pages.count ?? 1) {
      state.narration.page = page
      results.append(state.renderOffScreen())
    }
  }

  var problems: [String] {
    let scene: Scene = player.scene
    var problems: [String] = scene.keys.filter { AppState.arrangingIntent($0) == nil }.map {
      "keys: \"\($0)\" does not arrange a view; expected keys such as v, z, tab, j or page-down"
    }
    guard !scene.focus.isEmpty, let figures: Figures = state.lesson?.figures else {
      return problems
    }
    func isAtResult(_ target: SceneFocus) -> Bool {
      results.contains { state.isShown(target, in: $0) }
    }
    let place: String =
      "the 80x24 screen (view \(state.screen), \(results[0].geometry.view.height) rows)"
    for text in scene.focus.map(figures.fill) where !isAtResult(SceneFocus(text)) {
      let advice: String =
        state.isShown(SceneFocus(text), in: opening)
        ? "it is there when the scene opens, but the focus must be there at the result"
        : "spell it as the view does, change view, layout, keys or filter, or shorten the text"
      problems.append("the focus \"\(text)\" is not on \(place): \(advice)")
    }
    let before = player.figures.cited(in: scene.openingText)
    let after = figures.cited(in: scene.explanation).filter { figure in
      !before.contains { $0 == figure }
    }
    for (name, value) in before + after {
      guard let value, !isAtResult(SceneFocus(text: value)) else { continue }
      // A figure from before the run may be on the opening screen instead.
      let isOld: Bool = player.figures.fill("$(\(name))") == value
      if isOld, state.isShown(SceneFocus(text: value), in: opening) { continue }
      problems.append(
        "the text cites $(\(name)), which is \"\(value)\", but that is not on \(place): "
          + "add it to focus, measure it last, show it with show: true, or do not cite it")
    }
    return problems
  }

  var lines: [String] {
    let pages: [(String, MainScreen.Frame)] = results.enumerated().map {
      ("at its result" + (results.count > 1 ? ", page \($0 + 1)" : ""), $1)
    }
    return ([("as it opens", opening)] + (player.scene.steps.isEmpty ? [] : pages)).flatMap {
      ["", "=== Scene \(player.index + 1) \($0) ==="]
        + $1.buffer.plainText().split(separator: "\n", omittingEmptySubsequences: false).map(
          String.init)
    }
  }
}

extension LessonCheck {
  /// Also checks that each scene with a focus shows it, and the figures that it cites, at 80x24.
  ///
  /// - Parameter printsScreens: adds every scene's screens to the transcript.
  public static func onScreen(_ lesson: Lesson, printsScreens: Bool = false)
    throws(ManifestProblem) -> LessonCheck
  {
    try LessonCheck(lesson) { player in
      guard printsScreens || !player.scene.focus.isEmpty || !player.scene.keys.isEmpty else {
        return ([], [])
      }
      let screens: SceneScreens = SceneScreens(player)
      return (screens.problems, printsScreens ? screens.lines : [])
    }
  }
}
