import Basics
import Branching
import Lessons
import Manifests
import SessionInterface
import Story
import StoryPlayback

/// Where a scene with beats stands, and the storyboards that the next key may need.
struct BeatPlay: Sendable {
  /// The index of the beat that is shown; nil at a scene's opening and at its result.
  var shown: Int?
  /// The real microseconds for which it has been shown while the scene plays through.
  var elapsed: UInt64 = 0
  /// Those of the open scene and its neighbours, by scene.
  var storyboards: [Int: Storyboard] = [:]
  var endings: [Int: [SceneEnding]] = [:]
  /// Nil on a stage without the API server's checks.
  var speakersCall: SpeakersCall?

  /// A mark travels, and the eye finds it, before anybody reads.
  static let timeToLook: UInt64 = 1_500_000
}

// Shows a scene one beat at a time. Each beat replaces the timeline with the one that it has kept.
extension ClusterSession {
  /// The beat on the screen, with its place among the scene's.
  package var beat: (panel: Storyboard.Panel, number: Int, count: Int)? {
    guard !isOnDetour, let shown = activity.lesson?.beats.shown, let panels = storyboard?.panels
    else { return nil }
    return (panels[shown], shown + 1, panels.count)
  }

  package var isAtBeat: Bool { activity.lesson?.beats.shown != nil && !isOnDetour }

  package var hasBeatsAhead: Bool { activity.lesson?.hasBeatsAhead == true }

  /// The numbers of the beats that the scene's run has nothing for.
  package var missingBeats: [Int] { storyboard?.missing ?? [] }

  /// What the scene's beats claim, and their clusters contradict.
  package var falseBeats: [String] { storyboard?.falsehoods ?? [] }

  private var storyboard: Storyboard? { activity.lesson?.storyboard }

  /// Nil beyond the last beat, and until the scene has been played out of sight.
  func caption(ofBeat index: Int) -> String? { storyboard?.panels.dropFirst(index).first?.caption }

  /// The beats that have been shown up to now, which at the result are all.
  package var panelsSoFar: [Storyboard.Panel] {
    guard !isOnDetour, lesson?.phase != .intro, let panels = storyboard?.panels else { return [] }
    return Array(panels.prefix(beat?.number ?? panels.count))
  }

  /// The cluster with the other kind of etcd, at the moment that is shown.
  package var counterpart: Timeline? {
    if let beat { return beat.panel.counterpart }
    return lesson?.phase == .intro
      ? storyboard?.openingOnOtherTopology : storyboard?.endOnOtherTopology
  }

  /// Reads the call of a command that has ended.
  mutating func followSpeakersCall() {
    guard jobs.waiting.isEmpty, !jobs.hasImmediate else { return }
    activity.lesson?.followSpeakersCall(on: playhead.timeline)
  }

  // MARK: Preparing

  /// Whether the scene should be played out of sight now, while its opening is read.
  package var isPreparingBeats: Bool {
    hasScreen && !sharesItsCore && activity.lesson?.lacksStoryboard == true
  }

  /// Returns whether more is left to do.
  @discardableResult
  mutating func prepareBeats(while hasTime: () -> Bool) -> Bool {
    activity.lesson?.prepareBeats(while: hasTime) == true
  }

  // MARK: Moving

  /// Returns false if the command is not about beats.
  mutating func turnBeat(_ command: LessonAction) -> Bool {
    guard let player = lesson else { return false }
    let shown = activity.lesson?.beats.shown
    switch (command, player.phase) {
    case (.forward, _) where hasBeatsAhead: show(beat: shown.map { $0 + 1 } ?? 0)
    case (.back, .running) where player.scene.hasBeats: show(beat: (shown ?? 0) - 1)
    case (.back, .result) where player.scene.hasBeats:
      show(beat: (storyboard?.panels.count ?? 0) - 1)
    case (.back, .summary) where player.scene.hasBeats: showResult(of: player.index)
    case (.back, .intro) where player.index > 0 && player.lesson.scenes[player.index - 1].hasBeats:
      showResult(of: player.index - 1)
    default: return false
    }
    return true
  }

  private mutating func showResult(of scene: Int) {
    act(inLesson: .openScene(scene))
    guard lesson?.index == scene else { return }
    activity.lesson?.recallChoice()
    show(beat: .max)
  }

  /// An index before the first beat means the scene's opening, and one after the last its result.
  mutating func show(beat index: Int) {
    guard index >= 0 else { return reopenScene() }
    prepareBeats { true }
    guard let board = storyboard else { return }
    let panel = activity.lesson?.show(beat: index, of: board)
    load(panel?.timeline ?? board.end)
    // The overview and etcd's view draw one moment. The others have graphs of the past.
    if board.hasGraphs { history.catchUp(with: playhead.timeline) }
    if let player = lesson { savedWork.note(player) }
    guard let panel else { return emit(.sceneFinished) }
    if panel.isOnOtherTopology, let name = lesson?.lesson.nameInClass {
      savedWork.start(at: .otherTopology(lesson: name, index: board.index))
    }
    guideScene()
    if let entry = panel.entry { story.observe(playhead.timeline, after: .returned(to: entry)) }
    emit(.reachedBeat)
  }

  /// Plays on to the scene's result, or stops doing so.
  mutating func togglePlayingBeats() {
    guard !isRunning else { return clock.pause() }
    if !isAtBeat { show(beat: 0) }
    clock.setRunning(isAtBeat)
  }

  mutating func playBeats(_ elapsed: UInt64) {
    guard let (panel, number, _) = beat else { return }
    let shownFor = activity.lesson?.dwell(for: elapsed) ?? 0
    let words = [panel.command?.text, panel.answer, panel.caption].compactMap(\.self)
    let time = ReadingTime.of(words.joined(separator: " ")) + BeatPlay.timeToLook
    guard shownFor >= time else { return }
    show(beat: number)
    clock.setRunning(isAtBeat)
  }
}
