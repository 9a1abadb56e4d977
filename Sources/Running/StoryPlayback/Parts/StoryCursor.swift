import Basics
import Branching
import Engine
import Story

/// A session's place in the story of its timeline. The guided pace gets its steps from here, and
/// the copy that runs ahead reads on from here.
struct StoryCursor: Sendable {
  @Shared private(set) var story: Storyteller
  /// How far it has read.
  private var place: (events: UInt64, branch: BranchID)
  /// The end of the last step that was given out. The copy finds each step too, and it is told once.
  private var passed: (id: TraceID, at: Tick)

  /// The opening's writes come within this time of its start.
  private static let setupTime: TimeSpan = .seconds(2)

  /// A story that begins at the present.
  init(at timeline: Timeline, isSetup: Bool = false, isTold: (@Sendable (Step) -> Bool)? = nil) {
    place = (timeline.world.events, timeline.branchID)
    passed = (TraceID(timeline.world.trace.total), timeline.now)
    story = Storyteller(after: passed.id, setupEnd: isSetup ? timeline.now + Self.setupTime : nil)
    story.isTold = isTold
    // A lesson chooses its steps itself.
    story.followsSubject = isTold == nil
    story.read(timeline)
  }

  /// A story that knows the recent past.
  init(after timeline: Timeline) {
    self.init(at: timeline)
    skip(to: timeline, readsOn: false)
  }

  func isAt(_ timeline: Timeline) -> Bool { place.events == timeline.world.events }

  /// Whether the timeline has only gone on, and not far.
  func canReadOn(to timeline: Timeline) -> Bool {
    place.branch == timeline.branchID && place.events <= timeline.world.events
      && story.canCatchUp(with: timeline)
  }

  /// Reads the new records. Returns the steps that have ended, and whether any step was read.
  mutating func read(_ timeline: Timeline) -> (ended: [Storyteller.Entry], hasStep: Bool) {
    let known = story.stepsRead
    let ended = story.read(timeline)
    place = (timeline.world.events, timeline.branchID)
    return (ended, story.stepsRead > known)
  }

  /// Goes to the present without giving out the steps on the way. Returns the news among them.
  @discardableResult
  mutating func skip(to timeline: Timeline, readsOn: Bool) -> [Storyteller.Entry] {
    assert(!readsOn || canReadOn(to: timeline), "this history is not the one that was read")
    if !readsOn {
      let isTold = story.isTold
      // A lesson's story begins with its scene.
      story = Storyteller(ignoringAllThrough: timeline.lastRecordAtStart)
      if isTold == nil || !story.canCatchUp(with: timeline) {
        story = Storyteller(before: timeline)
      }
      story.isTold = isTold
      story.followsSubject = isTold == nil
    }
    passed = (TraceID(timeline.world.trace.total), timeline.now)
    // What is still open stays so, since more may join it.
    return (read(timeline).ended + story.openEntries).filter { !$0.isRepeat }
  }

  /// Returns those of the steps that have not been given out yet.
  mutating func pass(_ ended: [Storyteller.Entry]) -> [Storyteller.Entry] {
    let fresh = ended.filter { $0.step.id > passed.id || $0.step.at > passed.at }
    guard let last = fresh.last?.step else { return [] }
    for entry in fresh { story.forget(entry) }
    passed = (max(passed.id, last.id), last.at)
    return fresh
  }

  /// Ends the steps that are still open.
  mutating func finish() -> [Storyteller.Entry] { story.finish() }

  /// Keeps a step that has been shown from being given out again.
  mutating func forget(_ shown: Storyteller.Entry) { story.forget(shown) }

  /// From then on, the user's writes are their own.
  mutating func endOpening(at time: Tick) { story.endOpening(at: time) }
}
