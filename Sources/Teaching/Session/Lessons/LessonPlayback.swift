import Basics
import Engine
import Lessons
import Manifests

package enum LessonAction: Sendable {
  /// A built-in lesson's ID, or a path.
  case start(String)
  case forward, back, reset, leave
  case openScene(Int)
  case choose(Int)
}

/// A lesson in progress, and the session that it interrupted.
struct LessonPlayback: Sendable {
  /// An immutable box, because a session cannot contain itself.
  final class Suspended: Sendable {
    let session: ClusterSession
    init(_ session: ClusterSession) { self.session = session }
  }

  var player: LessonPlayer
  var suspended: Suspended?
  /// The total virtual time that the running scene is allowed to have used so far.
  var allowance: TimeSpan = .zero
  var skipsAhead: Bool = false
}

extension ClusterSession {
  public var lesson: LessonPlayer? { lessonPlayback?.player }
  package var isPlayingScene: Bool { lessonPlayback?.player.phase == .running }

  /// The user's own session, which is suspended while a lesson plays.
  var outsideLesson: ClusterSession { lessonPlayback?.suspended?.session ?? self }

  /// Shows the player's scene without suspending the current session.
  package mutating func play(_ player: LessonPlayer) {
    lessonPlayback = LessonPlayback(player: player)
    load(Timeline(player.start.world))
  }

  mutating func perform(lesson command: LessonAction) {
    do throws(ManifestProblem) {
      var replacement: Timeline?
      let current: Timeline = timeline
      switch command {
      case .start(let name): return try startLesson(name)
      case .leave: return leaveLesson()
      case .choose(let option):
        _ = lessonPlayback?.player.choose(option)
        return
      case .forward:
        let wasPlaying: Bool = isPlayingScene
        replacement = try lessonPlayback?.player.forward(from: current)
        lessonPlayback?.skipsAhead = wasPlaying
        lessonPlayback?.allowance = .zero
      case .back: replacement = try lessonPlayback?.player.back()
      case .reset: return perform(lesson: .openScene(lesson?.index ?? 0))
      case .openScene(let index):
        guard lesson?.lesson.scenes.indices.contains(index) ?? false else {
          return say("There is no such scene", .warn)
        }
        replacement = try lessonPlayback?.player.open(index)
      }
      if let replacement { load(replacement) }
      pause()
      isRunning = isPlayingScene
    } catch {
      emit(.refused(error.description))
    }
  }

  /// Starts at twice real time and speeds up, so that an election is slow enough to follow and a
  /// five-minute wait takes seconds.
  mutating func playScene(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    guard var playback: LessonPlayback = lessonPlayback,
      let start: Tick = playback.player.run?.state.startedAt
    else { return }
    let rate: Int = 2 + min(playback.allowance.wholeSeconds, 200) * 2 / 3
    playback.allowance = playback.allowance + .microseconds(Int(elapsed) * rate)
    fellShort = false
    while playback.player.phase == .running, !fellShort,
      playback.skipsAhead || timeline.now <= start + playback.allowance
    {
      playback.player.step(on: &timeline)
      pump()
      fellShort = !hasTime()
    }
    lessonPlayback = playback
    guard !isPlayingScene else { return }
    pause()
    emit(.worldChanged)
    emit(.sceneFinished)
  }

  private mutating func startLesson(_ name: String) throws(ManifestProblem) {
    guard gateway == nil else { return say("Lessons cannot run with --serve", .warn) }
    guard name != "-" else { return say("Expected a lesson ID or a file", .warn) }
    let player: LessonPlayer = try LessonPlayer(LessonLibrary.load(name))
    dropCommand()
    dropStream()
    pause()
    _ = takeEvents()
    let suspended: LessonPlayback.Suspended? =
      lessonPlayback == nil ? LessonPlayback.Suspended(self) : lessonPlayback?.suspended
    play(player)
    lessonPlayback?.suspended = suspended
  }

  private mutating func leaveLesson() {
    guard let playback: LessonPlayback = lessonPlayback.take() else { return }
    pause()
    guard let earlier: ClusterSession = playback.suspended?.session else { return }
    self = earlier
    emit(.timelineReplaced)
  }

  private mutating func load(_ replacement: Timeline) {
    var options: Options = Options()
    options.world = replacement.world
    options.speed = speed
    options.isPaused = true
    var fresh: ClusterSession = ClusterSession(options)
    fresh.timeline = replacement
    fresh.isLessonCluster = true
    fresh.lessonPlayback = lessonPlayback
    self = fresh
    noteSecond()
    emit(.timelineReplaced)
  }
}
