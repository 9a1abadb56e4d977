import Basics
import Engine

/// A moment to come back to.
struct Bookmark: Sendable, Hashable {
  let at: Tick
  let name: String
  /// The future it was made in.
  let branch: BranchID
}

/// Going to a moment: back at once, on as fast as it goes.
extension AppState {
  mutating func jump(to tick: Tick) {
    guard !isBooting else { return sayBooting() }
    if tick < timeline.now { goBack(to: tick) } else { pursue(.time(tick)) }
  }

  mutating func goBack(to tick: Tick) {
    leaveMoment()
    timeline.rewind(to: tick)
    refresh()
    sayBack()
  }

  /// Time stands, and no command waits any more: its answer belongs to the moment that is left.
  mutating func leaveMoment() {
    pause()
    command = nil
    stream = nil
    slowMotion?.forget()
  }

  /// Where a step back has led, and what comes of acting there: what the program itself had still to
  /// set up is not applied in another future.
  mutating func sayBack() {
    let future =
      isInSetup
      ? "a future from here lacks the rest of the set-up"
      : "what you do here starts another future"
    say("back at \(clockText(timeline.now)); \(future)")
  }

  /// The program was still making the cluster and applying what runs on it. Just before a change at
  /// the first moment all of that is done.
  var isInSetup: Bool {
    openedAt.map { timeline.now + .microseconds(1) < $0 } ?? false
  }

  mutating func mark(_ name: String) {
    let text = name.isEmpty ? "mark \(bookmarks.count + 1)" : name
    let branch = timeline.branchID
    bookmarks.removeAll { $0.at == timeline.now && $0.branch == branch }
    bookmarks.append(Bookmark(at: timeline.now, name: text, branch: branch))
    bookmarks.sort { ($0.at, $0.branch) < ($1.at, $1.branch) }
    say("\(text) at \(clockText(timeline.now)): ' lists the marks")
  }

  /// Those of the future that is shown, and of the past it shares with others.
  var bookmarksHere: [Bookmark] {
    // Asked for in every picture, and the futures' inputs are long.
    guard !bookmarks.isEmpty else { return [] }
    let shared = sharedPast
    return bookmarks.filter { mark in shared[mark.branch].map { mark.at <= $0 } ?? false }
  }

  /// How far each future is the past of the one that is shown; that one itself for ever.
  private var sharedPast: [BranchID: Tick] {
    let branches = timeline.branches
    var shared: [BranchID: Tick] = [:]
    var limit = Tick.distantFuture
    var next = branches.first { $0.isCurrent }
    while let branch = next {
      shared[branch.id] = limit
      limit = min(limit, branch.forkedAt)
      next = branches.first { $0.id == branch.parent }
    }
    return shared
  }

  func bookmarkItems() -> [MenuItem] {
    let here = bookmarksHere
    let names = timeline.branches
    return bookmarks.map { mark in
      let isHere = here.contains(mark)
      let branch = names.first { $0.id == mark.branch }?.name ?? "a future that is forgotten"
      let place = isHere ? (mark.at == timeline.now ? ", here" : "") : ", in \(branch)"
      return MenuItem(
        nil, mark.name, clockText(mark.at) + place,
        .intent(isHere ? .goTo(mark.at) : .goToIn(mark.branch, mark.at)))
    }
  }

  /// To a moment of another future.
  mutating func jump(to tick: Tick, in branch: BranchID) {
    switchBranch(branch)
    if timeline.branchID == branch { jump(to: tick) }
  }
}
