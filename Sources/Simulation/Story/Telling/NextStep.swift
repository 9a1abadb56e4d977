import Basics
import Engine
import Inspection

/// What comes next if the user does nothing. NEXT says it, `N` goes there, and the guided pace races
/// to it.
package enum NextStep: Sendable, Equatable {
  /// Nobody has looked.
  case unknown
  /// A copy is running ahead, and has found nothing yet.
  case looking
  case step(Storyteller.Entry, Countdown)
  /// No step comes within this time.
  case quiet(for: Basics.Span)
  /// Only retries come, of which this is one, and they go on for as far as the copy has looked.
  case repeats(Step)
  /// The scene's script ends before the next step.
  case sceneEnds
  /// A program outside the simulation does a component's work, and no copy can foresee that.
  case upTo(Actor)

  /// How far a copy runs ahead. That exceeds the longest timer of any component, which is a
  /// Deployment's progress deadline of ten minutes.
  package static let horizon: Basics.Span = .minutes(15)

  package var entry: Storyteller.Entry? {
    if case .step(let entry, _) = self { entry } else { nil }
  }

  /// Whether a step is coming that is unlike the recent ones.
  package var hasNews: Bool { entry?.isRepeat == false }
}

extension NextStep {
  /// The same, with the world's planted bug, if it has one.
  package func planting(_ world: World) -> NextStep {
    guard case .step(let entry, let countdown) = self else { return self }
    if world.isPlanted(.nextFindsNothing) { return .quiet(for: Self.horizon) }
    if world.isPlanted(.nextSeemsLater) {
      return .step(entry, Countdown(due: countdown.due + .seconds(10), length: countdown.length))
    }
    guard world.isPlanted(.nextSkipsAStep) else { return self }
    return .step(Storyteller.Entry(Step(.reportsRolledOut, by: entry.step.actor)), countdown)
  }
}

/// What NEXT adds after a change that leads to no step.
package enum IdleChange: Sendable {
  case wokeNobody
  /// Some of the passes that it wakes have not been shown.
  case wakesPasses
}
