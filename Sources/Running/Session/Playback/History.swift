import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import SessionInterface

/// What is noted about each branch as it is played: its figures for each second, and its bookmarks.
struct History: Sendable {
  /// Per-second statistics of the current branch.
  @Shared private(set) var track: TimeTrack = TimeTrack()
  /// Sorted by time.
  private(set) var bookmarks: [Bookmark] = []
  /// What a branch with another topology could not repeat of its original.
  private(set) var caveats: [BranchID: [String]] = [:]
  private var trackBranch: BranchID = 0
  private var otherTracks: [BranchID: TimeTrack] = [:]
  /// Services whose traffic is sampled in addition to the first few.
  private var watchedServices: [ObjectReference] = []
  /// False if no graph will show the figures.
  let samples: Bool

  /// Trying more Services than this in each second would slow a boot down.
  private static let manyServices: Int = 20

  init(samples: Bool) { self.samples = samples }

  // MARK: Figures

  mutating func watch(_ services: [ObjectReference]) { watchedServices = services }

  /// Samples the current second if it is new.
  mutating func noteSecond(of timeline: Timeline, isBooting: Bool) {
    follow(timeline)
    guard samples else { return }
    // This runs after every delivery, and passing the world may copy it.
    if track.states.isBehind(timeline.now, records: timeline.world.trace.total) {
      track.states.read(timeline.world)
    }
    guard !track.reaches(timeline.now) else { return }
    let isLargeBoot = isBooting && timeline.world.objects(.service).count > Self.manyServices
    track.extend(
      to: timeline.world, isCoarse: isLargeBoot,
      trying: { [world = timeline.world, watchedServices] in
        Self.sampledServices(in: world, and: watchedServices)
      })
  }

  /// Samples all of a timeline that was played out of sight.
  mutating func catchUp(with timeline: Timeline) {
    var past = timeline
    past.rewind(to: past.start)
    track = TimeTrack()
    while past.now < timeline.now {
      noteSecond(of: past, isBooting: false)
      past.advance(to: min(past.now + .seconds(1), timeline.now))
    }
    noteSecond(of: timeline, isBooting: false)
  }

  /// Swaps in the track of the current branch.
  mutating func follow(_ timeline: Timeline) {
    guard timeline.branchID != trackBranch else { return }
    assert(otherTracks[trackBranch] == nil, "a branch has two tracks")
    otherTracks[trackBranch] = track
    trackBranch = timeline.branchID
    if let own = otherTracks.removeValue(forKey: trackBranch) {
      track = own
    } else {
      track.forget(after: timeline.branch.forkedAt)
    }
  }

  /// Begins the track of a branch that is about to be replayed, from that of a relative.
  mutating func begin(_ id: BranchID, sharing relative: SharedPast?) {
    otherTracks[trackBranch] = track
    track = relative.flatMap { otherTracks[$0.branch] } ?? TimeTrack()
    if let relative { track.forget(after: relative.until) }
    otherTracks[id] = nil
    trackBranch = id
  }

  mutating func add(turningPoints: [Tick]) { track.add(turningPoints: turningPoints) }

  /// For a replay, which no front end reads.
  mutating func noteTurningPoints(in timeline: Timeline, after seen: inout TraceID) {
    guard samples else { return }
    let records = timeline.world.trace.after(seen)
    add(turningPoints: records.filter(\.record.note.isTurningPoint).map(\.at))
    seen = TraceID(timeline.world.trace.total)
  }

  mutating func forget(after time: Tick) { track.forget(after: time) }

  /// The targets of traffic sampling: the first few Services and Ingresses, plus those that the
  /// network view is filtered to.
  private static func sampledServices(in world: World, and watched: [ObjectReference])
    -> [ObjectReference]
  {
    let limit = NetworkStatus.trafficLimit
    let first =
      world.objects(.service).prefix(limit).map(\.reference)
      + world.proxyRoutes.prefix(limit).map(\.reference)
    return first + watched.filter { !first.contains($0) }
  }

  mutating func note(_ caveats: [String], of branch: BranchID) { self.caveats[branch] = caveats }

  // MARK: Bookmarks

  /// Replaces any bookmark of this moment. Returns the name, which is a number if none was given.
  mutating func mark(_ name: String, in timeline: Timeline) -> String {
    let text = name.isEmpty ? "mark \(bookmarks.count + 1)" : name
    let branch = timeline.branchID
    let changes = timeline.inputs[..<timeline.seen].count {
      $0.at == timeline.now && $0.input.isChange
    }
    bookmarks.removeAll {
      $0.at == timeline.now && $0.branch == branch && $0.changesBefore == changes
    }
    bookmarks.append(Bookmark(at: timeline.now, name: text, branch: branch, changesBefore: changes))
    bookmarks.sort { ($0.at, $0.branch) < ($1.at, $1.branch) }
    return text
  }

  mutating func restore(_ saved: [Bookmark]) { bookmarks = saved }

  /// The bookmarks of the current branch, including those in the history that it shares with its
  /// ancestors.
  func bookmarks(along timeline: Timeline) -> [Bookmark] {
    // Return early: this runs every frame, and listing the branches is expensive.
    guard !bookmarks.isEmpty else { return [] }
    let shared = timeline.sharedPast
    return bookmarks.filter { mark in shared[mark.branch].map { mark.at <= $0 } ?? false }
  }
}

extension Timeline {
  /// For each ancestor, the time up to which it shares history with the current branch. The current
  /// branch maps to the distant future.
  var sharedPast: [BranchID: Tick] {
    Dictionary(uniqueKeysWithValues: ancestry(of: branchID).map { ($0.id, $0.until) })
  }
}
