import Inspection
import SessionInterface

struct BookmarkMenu: ContextReader {
  let context: LayerContext

  var items: [MenuItem] {
    let here = status.history.bookmarksHere
    let names = timeline.branches
    return status.history.bookmarks.map { mark in
      let isHere = here.contains(mark)
      let branch = names.first { $0.id == mark.branch }?.name ?? "a deleted branch"
      let place = isHere ? (mark.at == timeline.now ? ", here" : "") : ", in \(branch)"
      return MenuItem(
        nil, mark.name, clockText(mark.at) + place,
        .intent(isHere ? .goTo(mark.at) : .goToIn(mark.branch, mark.at)))
    }
  }
}
