import Basics
import Engine
import KubeAPI
import Lessons
import Screens
import SessionInterface
import Story
import StoryPlayback
import TerminalCore

/// The ways into slow motion, and out of it.
extension AppState {
  /// The open view, or the one that slow motion was opened from.
  var homeScreen: ScreenID { screen == .slowMotion ? self[SlowMotionScreen.self].origin : screen }

  /// Whether slow motion is open with its own words and keys, and not as a lesson's beat.
  var isInSlowMotion: Bool { screen == .slowMotion && !self[SlowMotionScreen.self].isBeat }

  var hopLines: HopLines? {
    guard isInSlowMotion else { return nil }
    let scene = sceneStage == nil ? nil : lesson?.scene
    return HopLines(screen: self[SlowMotionScreen.self], index: cursor(.hops).index, scene: scene)
  }

  var isPlayingSlowMotion: Bool {
    screen == .slowMotion && self[SlowMotionScreen.self].playback != .stopped
  }

  /// Whether frames must follow each other although no key is pressed.
  package var isAnimatingSlowMotion: Bool {
    isPlayingSlowMotion || screen == .slowMotion && self[SlowMotionScreen.self].travel.isMoving
  }

  private var moment: SlowMotionScreen.Moment {
    SlowMotionScreen.Moment(events: timeline.world.events, inputs: timeline.seen)
  }

  /// The step that LAST tells.
  var shownStep: Step? {
    if let step = status.story.stop?.pass?.step, step.grounds != nil { return step }
    if caption != nil, let step = status.story.guided?.step { return step }
    return lastRow?.step
  }

  /// Opens the selected Service or action, or else the step that LAST tells.
  mutating func openSlowMotion() {
    switch selectedRow {
    case .object(.service, let key)?: return openSlowMotion(.traffic(key))
    case .action(let record)? where cursors[focus].id != nil:
      guard let row = snapshot.log.rows.last(where: { $0.step.record == record }) else { break }
      return openSlowMotion(.step(row.step))
    default: break
    }
    openSlowMotion(shownStep.map(SlowMotion.Subject.step) ?? .traffic(nil))
  }

  /// `:request`, with nothing, `election` or the name of a Service.
  mutating func requestCommand(_ words: [String]) {
    guard let word = words.first else { return openSlowMotion(.lastWrite) }
    let name = String(word.trimmingPrefix("service/").trimmingPrefix("svc/"))
    let named = timeline.world.objects(.service).map(\.key).filter { $0.name == name }
    guard let key = named.first(where: { $0.namespace == status.commands.namespace }) ?? named.first
    else {
      if word == "election" { return openSlowMotion(.lastElection) }
      return say(
        "There is no Service \(name). Type :request, :request SERVICE or :request election", .warn)
    }
    openSlowMotion(.traffic(key))
  }

  /// - Parameter isKept: leaves hops out, as a lesson does with those that it has not introduced.
  mutating func openSlowMotion(
    _ subject: SlowMotion.Subject, keeping isKept: ((SlowMotion.Hop) -> Bool)? = nil
  ) {
    guard !status.opening.isBooting else { return sayBooting() }
    guard var motion = SlowMotion(subject, in: timeline) else { return say(subject.refusal, .warn) }
    if let scene = lesson?.scene, sceneStage != nil { motion = motion.keeping(scene.shows) }
    if let isKept { motion = motion.keeping(isKept) }
    while !overlays.isEmpty { back() }
    commandLog.isVisible = false
    notice = nil
    if status.clock.isRunning { send(.pause) }
    let isTable = self[OverviewScreen.self].layout == .tables
    self[SlowMotionScreen.self] = SlowMotionScreen(
      motion, from: homeScreen, at: moment, isTable: isTable)
    if lesson?.scene.countsDetails == true { self[SlowMotionScreen.self].openAllDetails() }
    cursors[.hops] = PaneCursor()
    show(.slowMotion)
    readRows()
    settleCursors()
  }

  /// Draws the hop that a lesson's beat has, in the place of the scene's view.
  mutating func showBeat() {
    defer { readRows() }
    guard let motion = sessionView.scene?.beat?.motion else { return }
    self[SlowMotionScreen.self] = SlowMotionScreen(beat: motion, from: homeScreen, at: moment)
    cursors[.hops] = PaneCursor()
    show(.slowMotion)
  }

  /// Call it once a frame.
  mutating func playSlowMotion() {
    guard screen == .slowMotion else { return }
    guard self[SlowMotionScreen.self].moment == moment else { return show(homeScreen) }
    let now = realNow
    let shown = cursor(.hops).index
    if let index = self[SlowMotionScreen.self].play(at: now, from: shown) {
      select(.hops, index: index)
    }
  }
}

extension Scene {
  /// Whether its keys choose a hop by its number among all details.
  fileprivate var countsDetails: Bool {
    view == .request && keys.compactMap(Stagehand.arrangingIntent).contains(.move(.down))
  }
}

extension SlowMotion.Subject {
  /// What to say if there is nothing to open.
  fileprivate var refusal: String {
    switch self {
    case .step: "No message travels in this step. Press N for the next one"
    case .request, .write, .inputs: "That request was sent before this timeline began"
    case .lastWrite: "No write to step through yet. Try :run test --image=nginx"
    case .lastElection: "No election has been held in this timeline. Cut the etcd leader's power"
    case .traffic: "There is no Service with an address that a user could call"
    }
  }
}
