import Basics
import Branching
import Engine
import Lessons
import SessionInterface
import StoryPlayback

/// Replaces the cluster that is shown, as a lesson, a drill or a teacher does.
extension ClusterSession {
  /// Switches to another session's cluster. The open ports, the user's files and progress stay.
  mutating func become(_ other: ClusterSession) {
    let notes = takeWrites(hasFailed: true)
    files.collect(from: timeline)
    var next: ClusterSession = other
    next.files.succeed(files)
    next.frontEnd = frontEnd
    next.frontEnd.turn(to: other.frontEnd)
    next.savedWork.succeed(savedWork)
    next.commands.succeed(commands)
    next.knownSecrets = knownSecrets
    next.knownSecrets.sources = secretSources
    for note in notes { next.say(note.text, .warn) }
    next.outsiders.serve(through: gateway)
    self = next
  }

  /// Plays a timeline at the guided pace, from its start unless a time is given.
  package mutating func replay(_ past: Timeline, from time: Tick? = nil) {
    var past = past
    past.rewind(to: time ?? past.start)
    load(past)
    story.startGuidedPace(at: playhead.timeline)
    clock.setRunning(true)
  }

  /// - Parameters:
  ///   - given: the cluster as the learner first finds it, if it is not the lesson's.
  ///   - held: the commands that were running when the timeline was left.
  mutating func load(_ replacement: Timeline, given: World? = nil, resuming held: Jobs = Jobs()) {
    var options: Options = Options()
    options.world = replacement.world
    options.speed = speed
    options.isPaused = true
    options.keepsHistory = history.samples
    var fresh: ClusterSession = ClusterSession(options)
    fresh.playhead = Playhead(replacement)
    fresh.activity.lesson = activity.lesson
    fresh.activity.lesson?.changeTimeline()
    fresh.commands.resume(held)
    fresh.savedWork.start(
      at: lesson.map { .scene(lesson: $0.lesson.nameInClass, index: $0.index) })
    become(fresh)
    if let lesson { knownSecrets.madeUp.add(sceneOf: lesson) }
    Playhead.open(timeline.branchID, at: .distantFuture, in: &self)
    emit(.timelineReplaced)
    files.setApart(filesOf: lesson?.start.world)
    if lesson == nil { files.keepOnlyHome() }
    moveHome(to: given ?? lesson?.start.world ?? replacement.world)
    activity.lesson?.acceptInputs(of: playhead.timeline)
    // Its first frame needs the other cluster already.
    if lesson?.scene.stage?.has(.topologies) == true { prepareBeats { false } }
  }
}
