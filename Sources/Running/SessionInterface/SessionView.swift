import Basics
import Branching
import Inspection
import Lessons

/// The cluster and its past, to be read, with the lesson or the drill that it belongs to.
///
/// The main loop lends it to the dashboard with each status, and takes it back before the session
/// changes. Otherwise every change would have to copy what the two share. These values cannot be
/// compared, so a frame goes by the snapshot that the dashboard has read from them.
package struct SessionView: Sendable {
  /// A lesson's scene, while the cluster is the one that its words are about.
  package struct ShownScene: Sendable {
    package let beat: Storyboard.Panel?
    /// The beats that have been shown up to now, which at the result are all.
    package let beatsSoFar: [Storyboard.Panel]
    /// The cluster with the other kind of etcd, at the moment that is shown.
    package let counterpart: Timeline?

    package init(beat: Storyboard.Panel?, beatsSoFar: [Storyboard.Panel], counterpart: Timeline?) {
      self.beat = beat
      self.beatsSoFar = beatsSoFar
      self.counterpart = counterpart
    }
  }

  package let timeline: Timeline
  /// The figures for each second of the current branch.
  @Shared package private(set) var track: TimeTrack
  @Shared package private(set) var lesson: LessonPlayer?
  /// Nil outside a lesson, and while the user has left its script.
  @Shared package private(set) var scene: ShownScene?
  @Shared package private(set) var drill: DrillPlayer?
  /// The call of the command that has been typed into a scene about the API server.
  package var speakersCall: RESTCall?

  package init(
    timeline: Timeline, track: TimeTrack, lesson: LessonPlayer?, scene: ShownScene?,
    drill: DrillPlayer?
  ) {
    self.timeline = timeline
    self.track = track
    self.lesson = lesson
    self.scene = scene
    self.drill = drill
  }

  /// The lesson, unless the user has left its script.
  package var shownLesson: LessonPlayer? { scene == nil ? nil : lesson }
}
