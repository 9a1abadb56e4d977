import Dashboard
import Lessons
import Manifests
import Screens
import Session
import TerminalCore

/// A scene played with its model solution on a screen of one size, without a terminal.
struct SceneScreens {
  typealias Size = (width: Int, height: Int)

  /// The first is the one that every lesson must fit.
  static let sizes: [Size] = [(80, 24), (100, 30), (200, 60)]

  private let app: App
  private let opening: ScreenFrame
  /// One frame for each page of the result's text.
  private let results: [ScreenFrame]
  /// What stays on the screen once a slow motion has played.
  private var lastHop: ScreenFrame?
  private var beats: [App] = []
  private let player: LessonPlayer
  private let size: Size

  /// Plays the scene once, and draws it at each size.
  static func all(_ player: LessonPlayer) -> [SceneScreens] {
    let before = ScenePlay(player, size: sizes[0]).app
    var after = before
    var beats: [App] = []
    if !player.scene.steps.isEmpty || player.scene.hasSteps {
      after.run([.lesson(player.isSolving ? .showSolution : .forward)])
      while after.session.isAtBeat {
        beats.append(after)
        after.run([.lesson(.forward)])
      }
      if !player.scene.hasBeats { after.run([.lesson(.forward)]) }
      after.advance(now: 1) { true }
    }
    var screens = sizes.map { SceneScreens(player, before: before, after: after, size: $0) }
    screens[0].beats = beats
    return screens
  }

  private init(_ player: LessonPlayer, before: App, after: App, size: Size) {
    var before = before
    var after = after
    before.state.screenSize = size
    after.state.screenSize = size
    opening = before.renderOffScreen()
    if size != Self.sizes[0] {
      _ = after.renderOffScreen()
      after.state.pointAtFocus()
    }
    results = (0..<after.state.pageCount).map { page in
      after.state.showPage(page)
      return after.renderOffScreen()
    }
    app = after
    self.player = player
    self.size = size
    guard player.scene.slowMotion != nil, after.state.screen == .slowMotion else { return }
    after.state[SlowMotionScreen.self].travel = .arrived
    after.state.select(.hops, index: after.state.rowCount(.hops) - 1)
    lastHop = after.renderOffScreen()
  }

  private var place: String {
    "the \(size.width)x\(size.height) screen "
      + "(view \(app.state.screen), \(results[0].geometry.view.height) rows)"
  }

  var slowMotionProblems: [String] {
    guard player.scene.slowMotion != nil, !player.scene.hasBeats, app.state.screen != .slowMotion
    else { return [] }
    return ["slow: the scene's run leaves nothing of that kind to play"]
  }

  var beatProblems: [String] {
    app.session.missingBeats.map { "beats: the scene's run has nothing for beat \($0)" }
      + app.session.falseBeats.map { "beats: " + $0 }
  }

  private func frame(of beat: App) -> ScreenFrame {
    var beat = beat
    beat.state[SlowMotionScreen.self].travel = .arrived
    return beat.renderOffScreen()
  }

  /// The same as `focusProblems`, for each beat's own focus.
  var beatFocusProblems: [String] {
    beats.enumerated().flatMap { index, beat -> [String] in
      guard beat.session.beat?.panel.focus.isEmpty == false else { return [] }
      let frame = frame(of: beat)
      return beat.state.focusTargets.filter { !beat.state.isShown($0, in: frame) }.map {
        "the focus \"\($0.text)\" of beat \(index + 1) is not on \(place)"
      }
    }
  }

  var whatIfProblems: [String] { WhatIfRehearsal(result: app).problems }

  var keyProblems: [String] {
    player.scene.keys.filter { !AppState.arrangesView($0) }.map {
      "keys: \"\($0)\" does not arrange a view; expected keys such as v, z, tab, j or page-down"
    }
  }

  private func isAtResult(_ target: SceneFocus) -> Bool {
    // What a scene with slow motion is about may be on the screen that it opens with.
    var frames = results + (player.scene.slowMotion == nil ? [] : [opening])
    if let lastHop { frames.append(lastHop) }
    return frames.contains { app.state.isShown(target, in: $0) }
  }

  /// The focus, and the figures that the text cites, if they are not on the screen.
  var focusProblems: [String] {
    let scene = player.scene
    guard !scene.focus.isEmpty, let figures = app.state.lesson?.figures else { return [] }
    var problems: [String] = []
    for text in scene.focus.map(figures.fill) where !isAtResult(SceneFocus(text)) {
      let advice =
        app.state.isShown(SceneFocus(text), in: opening)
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
      let isOld = player.figures.fill("$(\(name))") == value
      if isOld, app.state.isShown(SceneFocus(text: value), in: opening) {
        continue
      }
      problems.append(
        "the text cites $(\(name)), which is \"\(value)\", but that is not on \(place): "
          + "add it to focus, measure it last, show it with show: true, or do not cite it")
    }
    return problems
  }

  /// The terms that are on the screen before a lesson has introduced them.
  var termProblems: [String] {
    let scene = player.scene
    let asides =
      scene.hints + (scene.prediction?.feedback.sorted { $0.key < $1.key }.map(\.value) ?? [])
    let early = ([opening.buffer.runningText] + asides).joined(separator: " ")
    let late = results.map(\.buffer.runningText).joined(separator: " ")
    let stillUnknown = scene.unknownTerms.filter { !scene.resultTerms.contains($0) }
    let found =
      Glossary.terms(in: early, among: scene.unknownTerms)
      + Glossary.terms(in: late, among: stillUnknown)
    return found.map {
      "the term \"\($0.name)\" is on the screen before it is introduced: "
        + "mark it as [[\($0.name)]] here or earlier, or take it off the stage"
    }
  }

  /// The components that the scene's title and opening are about, if its stage lacks them.
  var subjectProblems: [String] {
    let scene = player.scene
    guard let stage = scene.stage, scene.view == .overview, !scene.isBlind else { return [] }
    let subjects = Glossary.terms(in: scene.title + ". " + scene.narration, among: Glossary.all)
    return subjects.compactMap { term in
      guard let part = term.part, !stage.shows(part) else { return nil }
      return
        "the text is about \"\(term.name)\", which is not drawn: add \(part.rawValue) to the stage"
    }
  }

  var lines: [String] {
    var lines = transcript(of: opening, when: "as it opens")
    guard !player.scene.steps.isEmpty || player.scene.hasSteps else { return lines }
    for (index, beat) in beats.enumerated() {
      lines += transcript(of: frame(of: beat), when: "at beat \(index + 1)")
    }
    for (index, frame) in results.enumerated() {
      let page = results.count > 1 ? ", page \(index + 1)" : ""
      lines += transcript(of: frame, when: "at its result" + page)
    }
    return lines
  }

  private func transcript(of frame: ScreenFrame, when moment: String) -> [String] {
    let rows = frame.buffer.plainText().split(separator: "\n", omittingEmptySubsequences: false)
    return ["", "=== Scene \(player.index + 1) \(moment) ==="] + rows.map(String.init)
  }
}

extension LessonCheck {
  /// Also checks each scene's screens at three sizes. The screen changes from release to release,
  /// so what a teacher's file does not find on it is only a warning.
  ///
  /// - Parameter printsScreens: adds every scene's 80x24 screens to the transcript.
  public static func onScreen(_ lesson: Lesson, printsScreens: Bool = false)
    throws(ManifestProblem) -> LessonCheck
  {
    let isStrict = lesson.isBuiltIn && LessonLibrary.listed.contains(lesson.id)
    return try LessonCheck(lesson) { player in
      let screens = SceneScreens.all(player)
      var failures =
        screens[0].keyProblems + screens[0].slowMotionProblems + screens[0].beatProblems
      var warnings: [String] = []
      if lesson.isBuiltIn {
        failures += screens[0].focusProblems
      } else {
        warnings += screens[0].focusProblems
      }
      var further =
        screens[0].subjectProblems + screens[0].beatFocusProblems + screens[0].whatIfProblems
      for problem in screens.dropFirst().flatMap(\.focusProblems) + screens.flatMap(\.termProblems)
      where !further.contains(problem) {
        further.append(problem)
      }
      let review = SceneReview(player)
      further += review.termProblems
      if lesson.isBuiltIn {
        failures += review.objectProblems
      } else {
        warnings += review.objectProblems
      }
      if isStrict { failures += further } else { warnings += further }
      return (failures, warnings.map { "   WARN  " + $0 } + (printsScreens ? screens[0].lines : []))
    }
  }
}
