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

  /// Whether a lesson for a clicker shows its question, so that the next press would play the scene.
  package var isAskingRoom: Bool {
    guard let lesson, lesson.lesson.isStepped, lesson.phase == .intro else { return false }
    let hasKeys = overlays.isEmpty && prompt == nil && !modes.lesson.isHidden
    return lesson.scene.prediction != nil && hasKeys && modes.lesson.page + 1 >= pageCount
  }

  /// Whether the picture is drawn without the selection.
  package var isForSlide: Bool {
    get { framing.isForSlide }
    set { framing.isForSlide = newValue }
  }

  /// For a page, which has buttons of its own.
  package mutating func hideKeys() { framing.hidesKeys = true }

  /// Holds a step's mark at this place on its way, in thousandths.
  package mutating func restMark(at position: Int) { travel.restingAt = position }
  package mutating func showPage(_ page: Int) { modes.lesson.page = page }
  package mutating func pointAtFocus() { perform([.pointAtFocus]) }

  package func isShown(_ target: SceneFocus, in frame: ScreenFrame) -> Bool {
    Spotlight(layerContext).isShown(target, in: frame)
  }

  /// The lines that a text tells its reader to type.
  package static func commands(quotedIn text: String) -> [String] {
    QuotedCommand.all(in: text).map(\.line)
  }

  /// Whether the last line was turned down before it became a command.
  package var hasRefusedLine: Bool {
    [.warn, .error].contains(notice?.role) || overlays.last is MessageSheet
  }

  /// Takes a line as if it had been typed after the colon.
  package mutating func type(line: String) {
    overlays = []
    notice = nil
    submit(line)
  }

  /// Whether a scene may use this key to arrange its view.
  package static func arrangesView(_ key: String) -> Bool { Stagehand.arrangingIntent(key) != nil }
}
