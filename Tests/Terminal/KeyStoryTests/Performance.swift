import Basics
import Branching
import Engine
import Explain
import Foundation
import Inspection
import KubeAPI
import TestSupport

@testable import Dashboard
@testable import Session
@testable import Story
@testable import StoryPlayback

/// Plays a story, writes its script, and notes where it breaks a rule.
struct Performance {
  enum Flaw: Equatable {
    case untold(String)
    /// A move has neither a step nor a reason for having none.
    case unexplained
    case endsOnPromise(String)
    case endless
    /// `H` has neither undone the fault nor named what it leaves.
    case unrepaired
    case falsePicture(String)
    case falseAboutWrites(String)
  }

  private(set) var lines: [String] = []
  private(set) var flaws: [Flaw] = []
  /// The cluster at each ending.
  private(set) var endings: [(ending: Chart, timeline: Timeline)] = []
  private(set) var pressesBeforeRepair = 0
  /// After the first press of `N`, and after the last one before the repair.
  private(set) var frames: [String] = []

  private var console: Console
  private var picture: PictureState
  private var lastRecord: TraceID
  private var actions: [Step] = []
  private var shown = (status: "", now: "")
  private var presses = 0
  private let triesPicture: Bool
  private(set) var comparedWrites = 0

  private static let mostPresses = 45

  var script: String { lines.map { $0.withoutGeneratedNames + "\n" }.joined() }

  /// - Parameter takesOffer: whether to press `x` if NEXT offers that.
  /// - Parameter looksFar: whether the repair is followed as far as its ending.
  init(
    _ story: KeyStory, seed: UInt64, bug: PlantedBug? = nil, takesOffer: Bool = false,
    looksFar: Bool = false, triesPicture: Bool = false
  ) throws {
    self.triesPicture = triesPicture
    let start = Console.Start(cluster: story.cluster, seed: seed)
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    console = story.isOpening ? Console(opening: start) : Console.atRest(start, bug: bug)
    console.keepFiles(in: folder.url)
    picture = PictureState(console.world)
    lastRecord = TraceID(console.world.trace.total)
    lines = ["== " + story.title]

    for move in story.moves { play(move) }
    if presses == 0, console.frame.next?.silence == nil,
      console.session.storyStatus.ending == nil
    {
      flaws.append(.unexplained)
    }
    while takesOffer, console.frame.next?.offer != nil { play(.keys("x")) }
    flaws += WriteTrial(console).disagreements.map(Flaw.falseAboutWrites)
    pressesBeforeRepair = presses
    frames.append(console.screen(width: 80, height: 24))
    console.isRepairing = !looksFar
    for move in story.repair { play(move) }
    let isNamed = lines.contains { $0.contains("no active faults; ") }
    if !console.state.health.isWell, !isNamed { flaws.append(.unrepaired) }
  }

  private mutating func play(_ move: KeyStory.Move) {
    let inputs = console.state.timeline.inputs.count
    actions = []
    make(move)
    let isIdle = console.state.timeline.inputs.count == inputs && !hasMore
    guard !isIdle else { return lines.append("      " + (console.state.notice?.text ?? "")) }
    if case .watch = move {} else { look() }
    let limit = presses + Self.mostPresses
    while hasMore {
      guard presses < limit else { return flaws.append(.endless) }
      let isStep = console.session.storyStatus.forecast.nextStep.entry != nil
      let next = console.sentence("NEXT")
      console.press("N")
      presses += 1
      look(saying: isStep ? nil : "(NEXT was: \(next))")
      if frames.isEmpty { frames.append(console.screen(width: 80, height: 24)) }
    }
    if !console.hasRecovered { lines.append("      NEXT " + console.sentence("NEXT")) }
    if let ending = console.session.storyStatus.ending {
      lines.append("      Cost: " + Cost(of: ending).text)
      lines += ending.lines.map { "        " + $0 }
      endings.append((ending, console.state.timeline))
    }
    checkEnd()
  }

  private var hasMore: Bool {
    let session = console.session
    return session.storyStatus.forecast.nextStep.entry != nil
      || session.storyStatus.forecast.recoveryTime != nil
      || session.jobs.waiting.contains(where: \.isAwaited)
  }

  private mutating func make(_ move: KeyStory.Move) {
    switch move {
    case .together(let moves):
      for one in moves.dropLast() {
        let change = console.state.timeline.lastChange
        make(one)
        if change != console.state.timeline.lastChange { look() }
      }
      moves.last.map { make($0) }
    default: lines += console.make(move)
    }
  }

  /// Adds the frame to the script. The header's state and NOW are left out while they stay the same.
  private mutating func look(saying words: String? = nil) {
    let seconds = console.world.now.second
    let time = String(format: "%2d:%02d", seconds / 60, seconds % 60)
    let present = (status: console.status, now: console.sentence("NOW"))
    lines.append("\(time) \(words ?? console.sentence("LAST"))")
    if present.now != shown.now { lines.append("      NOW " + present.now) }
    if present.status != shown.status { lines[lines.count - 1] += "  [\(present.status)]" }
    shown = present
    if triesPicture {
      let trial = PictureTrial(console)
      flaws += trial.falsehoods.map(Flaw.falsePicture)
      comparedWrites += trial.comparedWrites
    }

    let rows = console.state.snapshot.log.rows.filter { $0.latest.id > lastRecord }
    let steps = rows.flatMap { $0.members + [$0.latest] }.filter { $0.id > lastRecord }
    actions += steps.filter {
      $0.actor == .user || !$0.kind.startedComponents.isEmpty && !$0.isTrouble
    }
    compare(with: console.world, steps: steps)
    picture = PictureState(console.world)
    lastRecord = max(lastRecord, steps.map(\.id).max() ?? lastRecord)
  }

  private mutating func compare(with world: World, steps: [Step]) {
    let shownSteps = console.session.story.pace?.entriesShown.flatMap(\.members) ?? []
    let changes = PictureState(world).untoldChanges(
      since: picture, steps: steps + shownSteps + recent, actions: actions)
    flaws += changes.map { .untold("by \(world.now.clock), " + $0) }
  }

  /// A component acts a moment before the picture can show all of it, as when a process exits.
  private var recent: [Step] {
    let rows = console.state.snapshot.log.rows.flatMap { $0.members + [$0.latest] }
    let known = rows.filter { $0.id <= lastRecord && $0.actor != .user }
    guard let last = known.map(\.at).max() else { return [] }
    return known.filter { last - $0.at < .seconds(1) && $0.at >= actions.first?.at ?? .zero }
  }

  /// Compares the last frame with the cluster a quarter of an hour later.
  private mutating func checkEnd() {
    if shown.now.contains(/yet|is starting|are starting|stopping/) {
      flaws.append(.endsOnPromise(shown.now))
    }
    if case .repeats = console.session.storyStatus.forecast.nextStep { return }
    guard
      !console.world.activeFaults.contains(where: { $0.effect.name == "flap" }),
      let later = console.session.story.copy?.copy.world
    else { return }
    compare(with: later, steps: [])
    let lasting = Triage(later).list.all
    for trouble in console.state.health.troubles.all where !lasting.contains(where: trouble.isLike)
    {
      flaws.append(.endsOnPromise(trouble.clause))
    }
  }
}
