import Basics
import Branching
import Engine
import KubeAPI
import Lessons
import Manifests
import Platform
import Scenarios
import SessionInterface
import StoryPlayback

extension ClusterSession {
  public var drill: DrillPlayer? { activity.drill?.player }
  package var isOnCall: Bool { activity.drill?.isOnCall == true }
  package var isReplayingDrill: Bool { activity.rules.driver == .drillReplay }

  /// Real clients compute ages from their own clock, so a served drill opens at the present.
  public static var present: Timestamp { Timestamp(microseconds: Int64(time(nil)) * 1_000_000) }

  public mutating func play(_ player: DrillPlayer) {
    clock.setSpeed(.real)
    show(player.incident.timeline, DrillPlayback(player: player))
  }

  mutating func show(_ timeline: Timeline, _ playback: DrillPlayback) {
    let saved = playback.saved ?? activity.drill?.saved
    load(timeline, given: playback.player.incident.timeline.world)
    activity = .inDrill(playback)
    activity.drill?.note(saved)
    savedWork.start(at: saved.map { .drill($0.plan, index: playback.player.index) })
    clock.setRunning(true)
  }

  mutating func perform(drill action: DrillAction) {
    guard let player = drill else { return }
    switch action {
    case .showHint where !isOnCall, .giveUp where !isOnCall: say("The drill has ended", .warn)
    case .showHint where player.isExam: say("There are no hints in an exam", .warn)
    case .showHint where player.hintsShown == player.incident.hints.count:
      say("That was the last hint. Giving up shows the cause and the repair", .warn)
    case .showHint: activity.drill?.showHint()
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
      activity.drill?.skipAhead()
      if !story.isGuided { story.startGuidedPace(at: playhead.timeline) }
      clock.setRunning(true)
    case .replay:
      guard var past: Timeline = player.debrief?.timeline else { return }
      past.rewind(to: past.start + .seconds(1))
      show(past, DrillPlayback(replaying: player))
      story.startGuidedPace(at: playhead.timeline)
    case .next where player.hasNext: openQuestion(nil)
    case .next where player.isExam && player.drills.count > 1:
      openQuestion((player.index + 1) % player.drills.count)
    case .next: say(player.isExam ? "The exam is over" : "That was the last drill", .warn)
    }
  }

  /// Opens a question, or else the next that is open. After an exam, it opens the debrief.
  private mutating func openQuestion(_ index: Int?) {
    shells.close(on: &playhead)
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

  /// Called once a frame. Ends the drill or its replay when the time has come.
  mutating func followDrill(now: UInt64) {
    activity.drill?.countTime(to: now)
    if isOnCall, activity.drill?.player.isSolved == true { endDrill(.solved) }
    if isOnCall, activity.drill?.player.secondsLeft == 0 { handIn(else: .outOfTime) }
    // A change in the past starts a branch, which has no future to replay.
    guard isReplayingDrill, !timeline.isInPast else { return }
    activity.drill?.endReplay()
    story.stopGuidedPace()
    clock.pause()
  }

  /// Gives the cluster time to act on the learner's changes, and ends the drill if they cure it.
  mutating func settleDrill() {
    guard drill != nil, Playhead.move(.drillVerdict, in: &self) else { return }
    if drill?.isSolved == true { endDrill(.solved) }
  }

  private mutating func handIn(else outcome: DrillResult.Outcome, endsExam: Bool = false) {
    handInWork()
    if isOnCall || endsExam || outcome == .outOfTime { endDrill(outcome, endsExam: endsExam) }
  }

  mutating func endDrill(_ outcome: DrillResult.Outcome, endsExam: Bool = false) {
    if !frontEnd.isAway { clock.pause() }
    noteDrills()
    activity.drill?.end(outcome, on: playhead.timeline, endsExam: endsExam)
    emit(.worldChanged)
  }

  /// Plays each chapter as a lesson plays a scene, so that the learner's thinking passes quickly.
  mutating func replayDrill(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    let chapter = activity.drill?.nextChapter(after: playhead.timeline.now)
    guard activity.drill?.skipsAhead == false else {
      // The change itself is played at the guided pace.
      return skipReplay(to: chapter.map { $0 - .microseconds(1) } ?? timeline.end, hasTime)
    }
    let guided = guidedAllowance(after: elapsed, hasTime)
    let allowance = activity.drill?.allowance(after: elapsed, guided: guided, story.tempo) ?? .zero
    let end = min(timeline.now + allowance, chapter ?? timeline.end)
    clock.noteShortfall(false)
    if end > timeline.now || story.tempo?.isHolding == false {
      reach(.guidedStep(by: end), while: hasTime)
    }
  }

  private mutating func skipReplay(to end: Tick, _ hasTime: () -> Bool) {
    if timeline.now < end { Playhead.run(to: end, by: .seconds(1), in: &self) { _ in !hasTime() } }
    if playhead.timeline.now >= end { activity.drill?.stopSkipping() }
    clock.noteShortfall(timeline.now < end)
  }
}
