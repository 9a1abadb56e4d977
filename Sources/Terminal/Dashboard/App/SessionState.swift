import Inspection
import Session
import StoryPlayback

/// The session as the reducer and the screens see it: read-only.
extension AppState {
  public var timeline: WorldTimeline { _read { yield session.timeline } }
  public var isRunning: Bool { session.isRunning }
  public var isBusy: Bool { session.isBusy || hasLineReady || !modes.shell.heldKeys.isEmpty }
  public var needsFullSpeed: Bool { session.needsFullSpeed }
  package var isBooting: Bool { session.isBooting }
  var isSlow: Bool { session.isSlow }
  var speed: Speed { session.speed }
  var meter: SpeedMeter { session.meter }
  var seek: Seek? { session.seek }
  var guidedPace: GuidedStatus? { session.storyStatus.guided }
  var setup: Setup? { session.setup }
  var guide: Guide? { session.guide }
  var track: TimeTrack { session.track }
  var bookmarksHere: [Bookmark] { session.bookmarksHere }
  var command: CommandRun? { session.command }
  var stream: CommandRun? { session.stream }
}
