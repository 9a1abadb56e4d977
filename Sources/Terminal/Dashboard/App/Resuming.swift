import Screens

/// Notes which view the dashboard is left in, and opens that again.
extension AppState {
  /// The name of the open view, and the line that opens it if it is a list of some kind of objects.
  package var openView: (name: String, list: String?) {
    let list = homeScreen == .resources ? self[ResourcesScreen.self].settings.kind.plural : nil
    return (homeScreen.description, list)
  }

  package mutating func reopenView(named name: String, list: String?) {
    if let list { _ = submitList([list]) }
    if let view = ScreenID.allCases.first(where: { $0.description == name }) { visit(view) }
  }
}
