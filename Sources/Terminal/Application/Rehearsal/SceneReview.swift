import Dashboard
import Engine
import Lessons
import Session
import TerminalCore

/// Every frame of a scene, step by step, compared with what its text names and what its learner knows.
struct SceneReview {
  /// What one frame says.
  private struct Sight {
    /// The view without its list of actions, and the output of commands.
    let picture: String
    let words: String
    let caption: String
    let isResult: Bool
    let world: World
  }

  private let player: LessonPlayer
  private var sights: [Sight] = []
  private var figures: Figures
  private var scene: Scene { player.scene }

  private static let size: SceneScreens.Size = (100, 30)

  init(_ player: LessonPlayer) {
    self.player = player
    figures = player.figures
    var play = ScenePlay(player, size: Self.size)
    var seen = Self.sights(of: play.app, caption: "")
    if player.isPuzzling {
      var helped = play.app
      helped.run([.lesson(.showHint)])
      seen += Self.sights(of: helped, caption: "")
    }
    play.play { app, caption in seen += Self.sights(of: app, caption: caption) }
    sights = seen
    figures = play.app.state.lesson?.figures ?? figures
  }

  /// One for each page of the text.
  private static func sights(of app: App, caption: String) -> [Sight] {
    var app = app
    return (0..<app.state.pageCount).map { page in
      app.state.showPage(page)
      let frame = app.renderOffScreen()
      let top = app.state.bannerRows ?? 0
      let textRows = Rect(x: 0, y: 0, width: frame.buffer.width, height: top)
      // The whole dashboard has words of its own, which a key explains.
      let judged =
        app.state.sceneStage == nil
        ? [textRows, frame.geometry.story.lowered(by: top)] : [frame.buffer.bounds]
      let outputs = frame.geometry.evidence.filter { (1..<top).contains($0.y) }
      let actions = frame.geometry.spots.filter { $0.pane == .actions }
      return Sight(
        picture: frame.buffer.text(
          in: outputs + [frame.geometry.view.lowered(by: top)],
          without: actions.map { $0.rect.lowered(by: top) }),
        words: frame.buffer.text(in: judged), caption: caption,
        isResult: app.state.lesson?.phase == .result, world: app.state.timeline.world)
    }
  }

  /// The objects that the text names, if no frame shows them.
  var objectProblems: [String] {
    let text = player.figures.fill(scene.openingText) + " " + figures.fill(scene.explanation)
    var worlds: [World] = []
    for sight in sights where sight.world.events != worlds.last?.events {
      worlds.append(sight.world)
    }
    return NamedObject.all(in: text, worlds: worlds).filter { object in
      !sights.contains { object.isShown(in: $0.picture) }
    }.map {
      "the text names the \($0.noun) \($0.name), which no frame shows: "
        + "add it to the stage, change the view, or do not name it"
    }
  }

  /// The terms that a beginner would meet before any lesson has introduced them.
  var termProblems: [String] {
    guard player.lesson.level == .beginner, !scene.isBlind else { return [] }
    let feedback = scene.prediction?.feedback.sorted { $0.key < $1.key }.map(\.value) ?? []
    let asides = (scene.hints + feedback).joined(separator: " ")
    var problems: [String: String] = [:]
    func note(_ terms: [Glossary.Term], in place: String, quoting text: String = "") {
      for term in terms where problems[term.name] == nil {
        problems[term.name] =
          "\(place) uses the term \"\(term.name)\" before it is introduced"
          + (text.isEmpty ? "" : " (\(text))")
          + ": mark it as [[\(term.name)]] in this scene's say, or earlier"
      }
    }
    let unknown = scene.unintroducedTerms
    for sight in sights {
      note(
        Glossary.terms(in: sight.caption, among: unknown), in: "a caption", quoting: sight.caption)
    }
    for sight in sights {
      let early = unknown.filter { !sight.isResult || !scene.resultTerms.contains($0) }
      note(Glossary.terms(in: sight.words, among: early), in: "a frame")
    }
    note(Glossary.terms(in: asides, among: unknown), in: "a hint or a feedback")
    return problems.sorted { $0.key < $1.key }.map(\.value)
  }
}

extension CellBuffer {
  /// The text of some areas, with single spaces.
  fileprivate func text(in areas: [Rect], without gaps: [Rect] = []) -> String {
    var text = ""
    for area in areas.map({ $0.intersection(bounds) }) where !area.isEmpty {
      for y in area.y..<area.bottom {
        for x in area.x..<area.right where !gaps.contains(where: { $0.contains(Point(x: x, y: y)) })
        {
          text.append(self[x, y].character)
        }
        text.append(" ")
      }
    }
    return text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }
}
