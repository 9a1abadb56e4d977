import Basics
import Branching
import Engine
import Story

/// A scene's beats, each with the cluster as it was. The scene is played to its end first, so any
/// beat can be shown in any order, and each is the same on every machine.
package struct Storyboard: Sendable {
  package struct Panel: Sendable {
    package let caption: String
    package let focus: [String]
    package let isOnOtherTopology: Bool
    @Shared package private(set) var timeline: Timeline
    /// The step whose way the picture lights.
    package let entry: Storyteller.Entry?
    /// The one hop that the picture shows.
    package let motion: SlowMotion?
    /// The command that it belongs to.
    package let command: ScriptRun.Action?
    /// Nil for the scene's own.
    package let stage: Scene.Stage?
    package let isPrinted: Bool
    package let isSlide: Bool
    /// The cluster at the beat before, so that the picture can light what has changed.
    @Shared package private(set) var earlier: Timeline
    /// The same moment with the other kind of etcd, if the stage draws both.
    @Shared package private(set) var counterpart: Timeline?
    /// The call that its hop belongs to.
    package let call: RESTCall?
    package let showsAnswer: Bool
    /// The checkpoints at which this beat and those before it stand.
    package let checkpoints: [String]

    /// A command's answer is shown once its last hop is over.
    package var answer: String? { motion == nil ? command?.output : nil }
  }

  /// How far the search for beats has come in one take.
  private struct Place: Sendable {
    var moment: Int = -1
    var time: Tick = .zero
    /// Whether that beat has shown only a hop, so that the next may show more of the same moment.
    var isInHop: Bool = false
  }

  package let index: Int
  package private(set) var panels: [Panel] = []
  /// The numbers of the beats that the run has nothing for.
  package private(set) var missing: [Int] = []
  /// What beats claim, and their clusters contradict.
  package private(set) var falsehoods: [String] = []
  /// The cluster with the other kind of etcd as the scene opens.
  @Shared package private(set) var openingOnOtherTopology: Timeline? = nil
  private let scene: Scene
  /// The scene's own, and then that on the other topology if a beat or the ending needs it.
  private var playthroughs: [Playthrough]
  private var places: [Place] = [Place(), Place()]
  /// Nil until the takes are finished.
  private var sought: ArraySlice<Scene.Beat>?

  private static let leastToldWait: Span = .seconds(2)

  package init(_ player: LessonPlayer) {
    index = player.index
    scene = player.scene
    playthroughs = [Self.playthrough(of: index, from: player.start, player.loader)]
    guard scene.needsOtherTopology else { return }
    var loader = SceneLoader(player.lesson.onOtherTopology(than: index))
    guard let start = try? loader.open(index) else { return }
    playthroughs.append(Self.playthrough(of: index, from: start, loader))
    openingOnOtherTopology = Timeline(start.world)
  }

  private static func playthrough(
    of index: Int, from start: SceneLoader.Position, _ loader: SceneLoader
  )
    -> Playthrough
  {
    let run = loader.script(index, from: start, on: start.world, withSolution: false)
    return Playthrough(of: loader.lesson.scenes[index], run: run, from: start.world)
  }

  package var isComplete: Bool { sought?.isEmpty == true }
  package var hasGraphs: Bool { scene.view != .overview && scene.view != .etcd }
  package var run: ScriptRun { playthroughs[0].run }
  package var end: Timeline { playthroughs[0].timeline }

  /// Nil if the scene does not ask for it, or its steps do not run there.
  package var endOnOtherTopology: Timeline? {
    playthroughs.dropFirst().first { $0.run.problem == nil }?.timeline
  }

  /// Does a slice of the work.
  package mutating func proceed(while hasTime: () -> Bool) {
    repeat {
      if let open = playthroughs.firstIndex(where: { !$0.isFinished }) {
        playthroughs[open].proceed(while: hasTime)
      } else if sought == nil {
        chooseBeats()
      } else if let beat = sought?.popFirst() {
        add(beat)
      }
    } while !isComplete && hasTime()
  }

  // MARK: Finding the beats

  private mutating func chooseBeats() {
    sought = []
    switch scene.pace {
    case .beats(let beats): sought = beats[...]
    case .mainSteps: addMainSteps()
    case .film: break
    }
  }

  private mutating func addMainSteps() {
    for chosen in BeatChoice(of: scene, in: playthroughs[0]).beats {
      var beat = Scene.Beat(anchor: .check(name: ""))
      beat.caption = chosen.moment?.checkpoint.map { $0 + "." } ?? ""
      addPanel(for: beat, at: chosen.moment, showing: chosen.motion, in: 0)
    }
  }

  private mutating func add(_ beat: Scene.Beat) {
    let number = beat.isOnOtherTopology ? 1 : 0
    guard playthroughs.indices.contains(number), let found = find(beat, in: number) else {
      return noteMissing()
    }
    let moment = playthroughs[number].moments[found]
    var motion: SlowMotion?
    var call: RESTCall?
    if let stage = beat.hop {
      let whole = SlowMotion(moment.subject, in: moment.end ?? playthroughs[number].timeline)
      motion = whole?.reduced(toFirst: stage)
      call = whole.flatMap { RESTCall($0, through: stage) }
      guard motion != nil else { return noteMissing() }
    }
    places[number].moment = found
    places[number].isInHop = motion != nil
    addPanel(for: beat, at: moment, showing: motion, of: call, in: number)
    guard let panel = panels.last else { return }
    test(beat.claims, on: panel.timeline, playthroughs[number].run.state)
    test(
      beat.claimsOnOtherTopology, on: panel.counterpart,
      playthroughs[playthroughs.count - 1].run.state)
  }

  private mutating func test(_ claims: [LessonStep], on timeline: Timeline?, _ state: ScriptState) {
    let name = "beat \(panels.count + missing.count)"
    for claim in claims {
      let filled = try? state.figures.fill(claim.tree, claim.syntax)
      guard let world = timeline?.world,
        let condition = filled.flatMap({ try? Condition($0, state.figures, claim.syntax) })
      else {
        falsehoods.append("\(name) has a condition that cannot be tested")
        continue
      }
      let finding = condition.evaluate(world, state)
      if !finding.holds {
        falsehoods.append("\(name) expects \(condition.text), and its cluster has \(finding.found)")
      }
    }
  }

  private mutating func noteMissing() { missing.append(panels.count + missing.count + 1) }

  private func find(_ beat: Scene.Beat, in number: Int) -> Int? {
    let (moments, place) = (playthroughs[number].moments, places[number])
    if case .same = beat.anchor { return place.moment >= 0 ? place.moment : nil }
    let mayStay = place.moment >= 0 && (place.isInHop || beat.hop != nil)
    return moments.indices.dropFirst(place.moment + (mayStay ? 0 : 1)).first {
      moments[$0].fits(beat.anchor, run.state.figures)
    }
  }

  private mutating func addPanel(
    for beat: Scene.Beat, at moment: Playthrough.Moment?, showing motion: SlowMotion?,
    of call: RESTCall? = nil, in number: Int
  ) {
    let playthrough = playthroughs[number]
    let hop = motion?.hops[0]
    let kept = hop == nil ? moment?.end : nil
    let timeline =
      kept ?? playthrough.timeline(at: hop?.at ?? moment?.shownAt ?? playthrough.timeline.now)
    let ownWords =
      hop.flatMap { scene.sentences(of: $0).first }
      ?? moment?.entry.flatMap { scene.caption(of: $0.step)?.text }
    let words =
      beat.caption.isEmpty ? ownWords ?? "" : playthrough.run.state.figures.fill(beat.caption)
    let exactWait = timeline.now - max(places[number].time, timeline.start)
    let waited = Span.seconds((exactWait + .milliseconds(500)).wholeSeconds)
    // A summary's beats are experiments of their own.
    let tellsWait = waited >= Self.leastToldWait && !scene.playsSummary
    let lead = tellsWait ? "\(waited.brief) later: " : ""
    places[number].time = timeline.now
    let counterpart = counterpart(of: beat, at: timeline, in: number)
    panels.append(
      Panel(
        caption: words.isEmpty ? "" : lead + words, focus: beat.focus,
        isOnOtherTopology: beat.isOnOtherTopology, timeline: timeline,
        entry: hop == nil ? moment?.entry : nil, motion: motion, command: moment?.action,
        stage: beat.stage,
        isPrinted: beat.isPrinted, isSlide: beat.isSlide,
        earlier: panels.last { $0.isOnOtherTopology == beat.isOnOtherTopology }?.timeline
          ?? Timeline(playthrough.timeline.branchLog.keyframes[0].world),
        counterpart: counterpart, call: call, showsAnswer: beat.showsAnswer,
        checkpoints: (panels.last?.checkpoints ?? []) + [moment?.checkpoint].compactMap(\.self)))
  }

  /// The other take at the same point of the script. By the clock alone, the next fault could have
  /// struck it already.
  private mutating func counterpart(of beat: Scene.Beat, at timeline: Timeline, in number: Int)
    -> Timeline?
  {
    guard scene.stage?.has(.topologies) == true, playthroughs.count > 1 else { return nil }
    let other = playthroughs[1 - number]
    if let found = find(beat, in: 1 - number) {
      places[1 - number].moment = found
      return other.moments[found].end ?? other.timeline(at: other.moments[found].shownAt)
    }
    return other.timeline(at: other.timeline.start + (timeline.now - timeline.start))
  }
}

extension Scene {
  fileprivate var needsOtherTopology: Bool {
    if stage?.has(.otherTopology) == true || stage?.has(.topologies) == true { return true }
    guard case .beats(let beats) = pace else { return false }
    return beats.contains(where: \.isOnOtherTopology)
  }
}
