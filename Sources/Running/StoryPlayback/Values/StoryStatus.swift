import Basics
import Engine
import Inspection
import Story

/// Where a story stands: what LAST, NEXT and the chart are drawn from.
///
/// `StoryPlayer.status` makes it for one moment of a timeline. It is equal to an earlier one for as
/// long as nothing is to be drawn differently, so it has no figure that runs with real time.
package struct StoryStatus: Sendable, Equatable {
  /// What the user has gone to by hand. It is shown until the cluster moves on.
  package enum Stop: Sendable, Equatable {
    case step(Step)
    case pass(OpenedPass)

    package var step: Step {
      switch self {
      case .step(let step): step
      case .pass(let pass): pass.step
      }
    }

    package var pass: OpenedPass? { if case .pass(let pass) = self { pass } else { nil } }
  }

  /// Nil at a steady speed.
  @Shared package internal(set) var guided: GuidedStatus? = nil
  @Shared package internal(set) var stop: Stop? = nil
  @Shared package internal(set) var forecast: Forecast = Forecast()
  /// That of the latest story, as far as it has come. Nil if there is nothing to chart.
  @Shared package internal(set) var chart: Chart? = nil
  /// Whether that story is over, and the chart has all of it.
  var hasEnded: Bool = false

  /// The chart, once its story is over.
  package var ending: Chart? { hasEnded ? chart : nil }
  /// Whether a step or a pass is held on the screen.
  package var isReadingStep: Bool { guided?.tempo.showsNews == true || stop != nil }
}

/// What the guided pace has told, and how fast it goes. It is a part of `StoryStatus`.
package struct GuidedStatus: Sendable, Equatable {
  package let tempo: Tempo
  /// The latest step that has been told.
  package let step: Step?
  /// The same, unless the clock has jumped past it.
  package let lastTold: Step?
  /// The step that is lit: the told one, or a later repeat of an earlier one.
  package let lit: Step?
  /// The words of the latest step, for as long as they are fresh and true.
  package let caption: Statement?
  /// How often they have been said since the user last acted, as in the rounds of a rollout.
  package let occurrence: Int
  /// Other news that the same moment shows already, and that is told with it.
  package let alongside: [Step]
  package let stillTrueAlongside: [Step]
  /// The latest step and those, with the steps that each stands for.
  package let entriesShown: [Storyteller.Entry]
  /// The first record that the viewer has not been shown yet.
  package let firstUnshown: TraceID?
  /// Whether the story is that of a whole application, and tells like steps only once.
  package let isAbridged: Bool
}

/// How fast the guided pace goes.
///
/// It is a part of the status. A script that moves the clock also asks the player for it between two
/// calls of `work`, to choose how much time to let pass.
package struct Tempo: Sendable, Equatable {
  /// Virtual microseconds per 1,000 real ones between steps.
  package let perMille: UInt64
  /// `pace 2`; nil at the normal pace.
  package let paceText: String?
  /// Whether the clock stands for a step.
  package let isHolding: Bool
  /// Whether the lit step is new, and not a repeat.
  package let showsNews: Bool
  /// Whether a step has happened that is yet to be told.
  package let hasUntoldStep: Bool
  /// The real microseconds that the latest step is given to be read.
  package let readingTime: UInt64
  /// Those that all steps so far take at the normal pace, on a machine that keeps up.
  package let totalTime: UInt64
}

/// What the copy that runs ahead has found. It is a part of `StoryStatus`.
package struct Forecast: Sendable, Equatable {
  package internal(set) var nextStep: NextStep = .unknown
  /// Whether a copy needs more real time, so that `lookAhead` should be called again at once.
  package internal(set) var isLooking: Bool = false
  /// Whether the guided pace races through the time that is known to be quiet, to see beyond it.
  package internal(set) var looksFurther: Bool = false
  /// When the troubles end that do so without any step.
  package internal(set) var recoveryTime: Tick?
  /// Whether it is worth looking ahead only to learn if the story is over.
  package internal(set) var awaitsEnding: Bool = false
  /// Nil unless the last change is a write that leads to no step.
  package internal(set) var idleChange: IdleChange?
  /// Why the last fault leads to no step, if it does not.
  package internal(set) var silence: String?
  /// What would show that fault's harm.
  package internal(set) var trial: FaultTrial?

  /// Whether nothing changes any more unless the user acts.
  package var isAtRest: Bool {
    guard case .quiet(let span) = nextStep else { return false }
    return span >= NextStep.horizon && recoveryTime == nil
  }
}
