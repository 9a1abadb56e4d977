import Screens

extension AppState {
  package mutating func dropStoppedSearch() {
    if modes.prompt.kind != .command { prompt = nil }
    if overlays.lastSheet?.sheet.search != nil {
      modes.prompt.kind = .search
      narrow(to: "")
    }
    screens[screen]?.dropRows()
    filter = ""
    say("the search is stopped", .warn)
  }
}
