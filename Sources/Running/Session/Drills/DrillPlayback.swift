import Basics
import Branching
import Engine
import KubeAPI
import Lessons
import Manifests
import Platform
import Scenarios

package enum DrillAction: Sendable {
  case showHint, giveUp, replay, next, endExam
  /// Opens an exam's question by its index.
  case question(Int)
}

/// A drill in progress, and the replay of its debrief.
struct DrillPlayback: Sendable {
  @Shared var player: DrillPlayer
  /// The series as it was when it was last noted. Nil for one that cannot be saved.
  var saved: SavedDrills?
  /// The times of the replay's chapters; nil unless it is playing.
  var chapters: [Tick]?
  /// How many chapters have begun.
  var reached: Int = 0
  var pacing: ScenePacing = ScenePacing()
}

extension ClusterSession {
  public var drill: DrillPlayer? { drillPlayback?.player }
  /// The learner is working on a drill, whose cause is secret.
  package var isOnCall: Bool { drillPlayback != nil && drillPlayback?.player.debrief == nil }
  package var isReplayingDrill: Bool { drillPlayback?.chapters != nil }

  /// Real clients compute ages from their own clock, so a served drill opens at the present.
  public static var present: Timestamp { Timestamp(microseconds: Int64(time(nil)) * 1_000_000) }

  public mutating func play(_ player: DrillPlayer) {
    clock.setSpeed(.real)
    show(player.incident.timeline, DrillPlayback(player: player))
  }

  mutating func show(_ timeline: Timeline, _ playback: DrillPlayback) {
    let saved = playback.saved ?? drillPlayback?.saved
    load(timeline, given: playback.player.incident.timeline.world)
    drillPlayback = playback
    drillPlayback?.saved = saved
    origins[0] = saved.map { .drill($0.plan, index: playback.player.index) }
    clock.setRunning(true)
  }

  mutating func perform(drill action: DrillAction) {
    guard let player = drill else { return }
    switch action {
    case .showHint where !isOnCall, .giveUp where !isOnCall: say("The drill has ended", .warn)
    case .showHint where player.isExam: say("There are no hints in an exam", .warn)
    case .showHint where player.hintsShown == player.incident.hints.count:
      say("That was the last hint. Giving up shows the cause and the repair", .warn)
    case .showHint: drillPlayback?.player.showHint()
    case .giveUp: handIn(else: .gaveUp)
    case .endExam where !player.isExam, .question where !player.isExam:
      say("This is not an exam", .warn)
    case .endExam where !player.isSealed: say("The exam is over", .warn)
    case .endExam: handIn(else: .unfinished, endsExam: true)
    case .question(let index) where !player.drills.indices.contains(index):
      say("The questions are 1 to \(player.drills.count)", .warn)
    case .question(let index) where player.isSealed && player.result(of: index) != nil:
      say("That question is handed in", .warn)
    case .question(let index) where index == player.index: say("This is that question", .warn)
    case .question(let index): openQuestion(index)
    case .next where isOnCall && player.isExam && !player.hasNext:
      say("No other question is open. Ctrl-X hands this one in", .warn)
    case .replay where player.isSealed: say("The solutions come at the end of the exam", .warn)
    case .replay where isOnCall, .next where isOnCall && !player.isExam:
      say("Solve this drill or give up first", .warn)
    case .replay where isReplayingDrill:
      clock.pause()
      drillPlayback?.pacing.skipsAhead = true
      guidedPace = guidedPace ?? GuidedPace(timeline)
      clock.setRunning(true)
    case .replay:
      guard var past: Timeline = player.debrief?.timeline else { return }
      past.rewind(to: past.start + .seconds(1))
      show(past, DrillPlayback(player: player, chapters: player.chapters.map(\.change.at)))
      guidedPace = GuidedPace(timeline)
    case .next where player.hasNext: openQuestion(nil)
    case .next where player.isExam && player.drills.count > 1:
      openQuestion((player.index + 1) % player.drills.count)
    case .next: say(player.isExam ? "The exam is over" : "That was the last drill", .warn)
    }
  }

  /// Opens a question, or else the next that is open. After an exam, it opens the debrief.
  private mutating func openQuestion(_ index: Int?) {
    shells.close(on: &timeline)
    handInWork()
    guard var player = drill else { return }
    noteDrills()
    let start: DrillPlayer.Clock = gateway == nil ? .usual : .opening(at: Self.present)
    do throws(ManifestProblem) {
      let next =
        if let index { try player.open(index, leaving: timeline, clock: start) } else {
          try player.openNext(leaving: timeline, clock: start)
        }
      clock.setSpeed(.real)
      show(next, DrillPlayback(player: player))
    } catch {
      return emit(.refused(error.description))
    }
    if let result = player.result(of: player.index) { endDrill(result.outcome) }
  }

  /// Called whenever time has passed.
  mutating func judgeDrill() {
    guard drillPlayback?.player.wantsLook(at: timeline.now) == true else { return }
    drillPlayback?.player.look(at: timeline.world)
  }

  /// Called once a frame. Ends the drill or its replay when the time has come.
  mutating func followDrill(now: UInt64) {
    drillPlayback?.player.countTime(to: now)
    if isOnCall, drillPlayback?.player.isSolved == true { endDrill(.solved) }
    if isOnCall, drillPlayback?.player.secondsLeft == 0 { handIn(else: .outOfTime) }
    // A change in the past starts a branch, which has no future to replay.
    guard isReplayingDrill, !timeline.isInPast else { return }
    drillPlayback?.chapters = nil
    guidedPace = nil
    clock.pause()
  }

  /// Gives the cluster time to act on the learner's changes, and ends the drill if they cure it.
  package mutating func settleDrill() {
    guard isOnCall, !changesOnCall.isEmpty else { return }
    drillPlayback?.player.settle(&timeline)
    noteSecond()
    if drill?.isSolved == true { endDrill(.solved) }
  }

  private mutating func handIn(else outcome: DrillResult.Outcome, endsExam: Bool = false) {
    handInWork()
    if isOnCall || endsExam || outcome == .outOfTime { endDrill(outcome, endsExam: endsExam) }
  }

  mutating func endDrill(_ outcome: DrillResult.Outcome, endsExam: Bool = false) {
    if !frontEnd.isAway { clock.pause() }
    noteDrills()
    let changes: [Incident.Change] = changesOnCall
    drillPlayback?.player.end(outcome, on: timeline, changes: changes, endsExam: endsExam)
    emit(.worldChanged)
  }

  /// One for each of the learner's commands that changed the cluster or ran in a container.
  private var changesOnCall: [Incident.Change] {
    var changes: [Incident.Change] = []
    var keys: [UInt64: TypedLines] = [:]
    for recorded in timeline.inputs.dropFirst(drill?.incident.timeline.inputs.count ?? 0)
    where recorded.input.isChange {
      var text: String? = recorded.command.map { "$ " + $0.line }
      if case .request(let request) = recorded.input, text == nil {
        text = "\(request.clientName): \(request.verb.rawValue) \(request.path)"
      } else if case .ssh(let login) = recorded.input {
        let place = login.host == NodeLogin.workstation ? "" : "ssh \(login.host) "
        if place.isEmpty, ["", ":"].contains(login.command) { continue }
        text = "$ " + place + login.command.prefix { $0 != "\n" }
      } else if case .terminal(let id, let typed) = recorded.input {
        guard case .bytes(let bytes) = typed else { continue }
        for line in keys[id, default: TypedLines()].add(bytes) {
          changes.append(Incident.Change(at: recorded.at, text: line))
        }
        continue
      }
      let change = Incident.Change(at: recorded.at, text: text ?? "a change")
      if change.text != changes.last?.text { changes.append(change) }
    }
    return changes
  }

  /// Plays each chapter as a lesson plays a scene, so that the learner's thinking passes quickly.
  mutating func replayDrill(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    guard var playback: DrillPlayback = drillPlayback, let chapters: [Tick] = playback.chapters
    else { return }
    defer { drillPlayback = playback }
    let reached: Int = chapters.count { $0 <= timeline.now }
    if reached != playback.reached { (playback.reached, playback.pacing) = (reached, .init()) }
    let next: Tick = chapters.dropFirst(reached).first ?? timeline.end
    guard !playback.pacing.skipsAhead else {
      // The change itself is played at the guided pace.
      let end: Tick = reached < chapters.count ? next - .microseconds(1) : next
      while timeline.now < end, hasTime() {
        timeline.advance(to: min(end, timeline.now + .seconds(1)))
        pump()
      }
      if timeline.now >= end { playback.pacing = ScenePacing() }
      clock.noteShortfall(playback.pacing.skipsAhead)
      return
    }
    let guided = guidedAllowance(after: elapsed, hasTime)
    let allowance = playback.pacing.allowance(after: elapsed, guided: guided, guidedPace)
    let end = min(timeline.now + allowance, next)
    clock.noteShortfall(false)
    if end > timeline.now || guidedPace?.isHolding == false { advanceToStep(by: end, hasTime) }
  }
}
