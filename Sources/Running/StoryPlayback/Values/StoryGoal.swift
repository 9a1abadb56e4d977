import Basics
import Branching
import Engine
import Inspection
import Story

/// Where a story is to be played to, and how far that has come.
///
/// The caller keeps it, and passes it to `StoryPlayer.work` until that answers `.done`. After each
/// delivery that was asked for, it calls `note`. To give a goal up, it simply drops it.
package struct StoryGoal: Sendable {
  var pursuit: any Pursuit
  /// Whether the last request found something to deliver. Nil if it asked for no delivery.
  var hasDelivered: Bool?

  /// The step that NEXT names. It ends with `.arrived`, or with the reason why no step comes.
  ///
  /// - Parameter skipsSideEffects: whether NEXT has named only what the guided pace tells.
  package static func nextStep(skipsSideEffects: Bool) -> StoryGoal {
    StoryGoal(pursuit: StepSeeking.finding(skipsSideEffects: skipsSideEffects))
  }

  /// Tells a step at which the clock has arrived, and lets its writes land.
  package static func telling(_ entry: Storyteller.Entry) -> StoryGoal {
    StoryGoal(pursuit: StepTelling(entry))
  }

  /// The end of the first pass after the one with this number. It gives up at the deadline.
  package static func pass(after number: UInt64, by deadline: Tick) -> StoryGoal {
    StoryGoal(pursuit: PassSeeking(after: number, by: deadline))
  }

  /// The end of the story, with its chart.
  package static func ending(from start: Tick) -> StoryGoal {
    StoryGoal(pursuit: Skipping(start: start))
  }

  /// Lets so many real microseconds pass at the guided pace, and shows a step that is then due.
  package static func reading(for elapsed: UInt64) -> StoryGoal {
    StoryGoal(pursuit: Pacing.reading(for: elapsed))
  }

  /// The end of the guided pace's next step, or else that time.
  package static func guidedStep(by limit: Tick) -> StoryGoal {
    StoryGoal(pursuit: Pacing.starting(limit: limit))
  }

  /// Where the user stood before the last step or pass that they went to.
  package static var lastStop: StoryGoal { StoryGoal(pursuit: GoingBack.toLastStop) }

  /// The step before the one that is shown, unless that was before this time.
  package static func previousStep(notBefore earliest: Tick) -> StoryGoal {
    StoryGoal(pursuit: GoingBack.toPreviousStep(notBefore: earliest))
  }

  package mutating func note(hasDelivered: Bool) { self.hasDelivered = hasDelivered }
}

/// What the player asks of whoever holds the clock, as its answer to `work`.
///
/// The caller carries out one of the first four, and calls `work` again at once.
package enum ClockRequest: Sendable {
  /// Make the next delivery if it is due by then, or else go to that time. Report a `.toldMove`.
  case deliver(through: Tick)
  /// Go on toward that time, by a stride of any length. Report a `.toldMove`. There was something
  /// to deliver unless the time has been reached.
  case run(toward: Tick)
  /// Make the next delivery, whenever it is due. Report nothing.
  case deliverUntold
  case rewind(to: Tick)
  /// The time of this turn is up, or a copy is still looking. Call again in the next turn.
  case hold
  case done(StoryOutcome)
}

/// How a goal has ended. The caller words it, or goes on with what it names.
package enum StoryOutcome: Sendable {
  case reached
  /// There is no such place, and nothing more to say.
  case missed
  /// The clock is at the end of this step. `StoryGoal.telling` shows it.
  case arrived(Storyteller.Entry, since: Tick)
  case opened(OpenedPass)
  /// No step comes, but a command that waits may have something to print.
  case onlyCommandGoesOn
  /// No step comes, but the last change wakes the pass after this one.
  case wakesPass(after: UInt64)
  /// No step comes, but the troubles end at that time.
  case recovers(at: Tick)
  /// No step comes, for the reason that this gives.
  case noStep(NextStep)
  /// The clock had nowhere to go, because no story is running.
  case noStory
  /// The story is still going on after this time.
  case neverEnds(TimeSpan)
}

/// One way of playing a story. It is asked for one request at a time.
protocol Pursuit: Sendable {
  /// - Parameter hasDelivered: what has come of its last request, if that was for a delivery.
  mutating func proceed(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    hasDelivered: Bool?, while hasTime: () -> Bool
  ) -> ClockRequest
}
