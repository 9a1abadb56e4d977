import Basics
import Story

/// What has happened to the timeline. Whoever moves the clock passes each to `StoryPlayer.observe`.
package enum TimelineChange: Sendable {
  /// The clock may have moved or jumped. The steps on the way are not told.
  case untoldMove
  /// There is one more delivery or input, whose steps are to be told.
  case toldMove
  /// The opening has sent its last request, so that later writes are the user's own.
  case setupApplied
  /// The user has gone on with a command, so what was told before it needs no more time.
  case commandStarted(at: Tick)
  /// The timeline has been put at the end of this step, which is to be told again.
  case returned(to: Storyteller.Entry)
  /// All that came after the present has been undone.
  case undone
  /// A command or a turn has ended. The copy that runs ahead stays only if it is still the future.
  case rested(Surroundings)
}
