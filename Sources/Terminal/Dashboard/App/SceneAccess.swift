import Lessons
import Screens
import TerminalCore

/// What a lesson's check, its page and its handout need to know of the screen.
extension AppState {
  /// The rows of the lesson's text. Nil if there is none.
  package var bannerRows: Int? { LessonBanner(layerContext)?.rows }
  /// How many pages that text has.
  package var pageCount: Int { LessonBanner(layerContext)?.pages.count ?? 1 }
  package var focusTargets: [SceneFocus] { Spotlight(layerContext).targets }
  /// The words of the hop that slow motion shows.
  package var hopCaption: String { hopLines?.sentences.first ?? "" }

  /// Whether the picture is drawn without the selection.
  package var isForSlide: Bool {
    get { framing.isForSlide }
    set { framing.isForSlide = newValue }
  }

  /// Holds a step's mark at this place on its way, in thousandths.
  package mutating func restMark(at position: Int) { travel.restingAt = position }
  package mutating func showPage(_ page: Int) { modes.lesson.page = page }
  package mutating func pointAtFocus() { perform([.pointAtFocus]) }

  package func isShown(_ target: SceneFocus, in frame: ScreenFrame) -> Bool {
    Spotlight(layerContext).isShown(target, in: frame)
  }

  /// Whether a scene may use this key to arrange its view.
  package static func arrangesView(_ key: String) -> Bool { Stagehand.arrangingIntent(key) != nil }
}
