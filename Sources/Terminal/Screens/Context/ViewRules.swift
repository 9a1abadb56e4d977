import Lessons
import Story

/// What a lesson, a quiz or a room allows a view to show.
package struct ViewRules {
  /// The screen must keep the next step to itself.
  package var isQuizzing: Bool = false
  /// The screen must keep the cause of a trouble to itself.
  package var isPuzzling: Bool = false
  package var isInLesson: Bool = false
  /// Whether a stage is shown to a room, which has no use for generated names.
  package var isForRoom: Bool = false
  /// Whether a lesson's text leaves the view only a part of a short screen.
  package var isUnderNarration: Bool = false
  /// Whether the picture shows what the user has last changed.
  package var followsSubject: Bool = false
  /// Whether a picture marks what is selected.
  package var showsSelection: Bool = false
  /// The scene whose stage is drawn, if one is.
  package var scene: Scene?

  package init() {}

  /// The terms that a stage must do without, since its lesson has yet to introduce them.
  var unknownTerms: [Glossary.Term] { scene?.unintroducedTerms ?? [] }
  /// The actor whose decisions a stage keeps open; empty for all.
  var decider: String { scene?.decider ?? "" }

  /// Whether a step belongs on the screen, which on a stage not every one does.
  func tells(_ step: Step) -> Bool { scene.map { $0.caption(of: step) != nil } ?? true }
}
