import Screens
import Session

/// Notes how the dashboard is left, and opens it that way again.
extension AppState {
  /// Nil while a lesson or a drill has the screen.
  var runPlace: RunPlace? {
    guard !session.isLessonCluster else { return nil }
    let list = homeScreen == .resources ? self[ResourcesScreen.self].settings.kind.plural : nil
    return RunPlace(session, view: homeScreen.description, list: list)
  }

  public mutating func resume(_ place: RunPlace?, lecture: LecturePlace?) {
    if let place {
      updateSession(place.restore)
      if let list = place.list { _ = submitList([list]) }
      if let view = ScreenID.allCases.first(where: { $0.description == place.view }) { visit(view) }
    }
    if let lecture { updateSession(lecture.open) }
  }
}
