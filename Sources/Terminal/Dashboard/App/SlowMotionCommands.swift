import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Lessons
import Session
import TerminalCore

/// The ways into slow motion, and out of it.
extension AppState {
  /// The open view, or the one that slow motion was opened from.
  var homeScreen: ScreenID { screen == .slowMotion ? self[SlowMotionScreen.self].origin : screen }

  var hopLines: HopLines? {
    guard screen == .slowMotion else { return nil }
    let scene = sceneStage == nil ? nil : lesson?.scene
    return HopLines(screen: self[SlowMotionScreen.self], index: cursor(.hops).index, scene: scene)
  }

  var isPlayingSlowMotion: Bool {
    screen == .slowMotion && self[SlowMotionScreen.self].playback != .stopped
  }

  private var moment: SlowMotionScreen.Moment {
    SlowMotionScreen.Moment(events: timeline.world.events, inputs: timeline.seen)
  }

  /// The step that LAST tells.
  var shownStep: Step? {
    if caption != nil, let step = guidedPace?.step { return step }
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
    guard let key = named.first(where: { $0.namespace == session.defaultNamespace }) ?? named.first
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
    guard !isBooting else { return sayBooting() }
    guard var motion = SlowMotion(subject, in: timeline) else { return say(subject.refusal, .warn) }
    if let scene = lesson?.scene, sceneStage != nil { motion = motion.keeping(scene.shows) }
    if let isKept { motion = motion.keeping(isKept) }
    while !overlays.isEmpty { back() }
    commandLog.isVisible = false
    notice = nil
    if isRunning { send(.pause) }
    let isTable = self[OverviewScreen.self].layout == .tables
    var snapshot = Snapshot(motion.hops[0].cluster)
    let stills = motion.hops.map { hop in
      snapshot.refresh(Timeline(hop.cluster.world))
      return SlowMotionScreen.Still(hop: hop, cluster: hop.cluster, snapshot: snapshot)
    }
    self[SlowMotionScreen.self] = SlowMotionScreen(
      motion, stills: stills, from: homeScreen, at: moment, isTable: isTable)
    cursors[.hops] = PaneCursor()
    show(.slowMotion)
    readRows()
    settleCursors()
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

  /// Draws every hop in turn, with its message on its way.
  func animateSlowMotion(theme: Theme, into animation: inout AnimatedSVG) {
    let framesPerHop: UInt64 = 3
    var copy = self
    copy.notice = nil
    var start: UInt64 = 0
    for index in self[SlowMotionScreen.self].stills.indices {
      let end =
        start + max(self[SlowMotionScreen.self].readingTime(at: index), framesPerHop * 600_000)
      copy.select(.hops, index: index)
      copy[SlowMotionScreen.self].playback = .showing(since: start, until: end)
      for frame in 0..<framesPerHop {
        let time = start + (end - start) * frame / framesPerHop
        copy.realNow = time + (end - start) / (2 * framesPerHop)
        let whole = copy.settledFrame(theme: theme).buffer
        // The keys in the bottom row mean nothing in a picture.
        var picture = CellBuffer(width: whole.width, height: whole.height - 1, style: theme.base)
        picture.copy(rows: 0..<picture.height, of: whole, x: 0, y: 0)
        animation.add(picture, milliseconds: Int(time / 1000))
      }
      start = end
    }
  }
}

extension SlowMotion.Subject {
  /// What to say if there is nothing to open.
  fileprivate var refusal: String {
    switch self {
    case .step: "No message travels in this step. Press N for the next one"
    case .request, .write: "That request was sent before this timeline began"
    case .lastWrite: "No write to step through yet. Try :run test --image=nginx"
    case .lastElection: "No election has been held in this timeline. Cut the etcd leader's power"
    case .traffic: "There is no Service with an address that a user could call"
    }
  }
}
