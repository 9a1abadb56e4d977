import Basics
import Branching
import Engine
import Inspection
import Story

/// Makes the player's status.
extension StoryPlayer {
  package func status(on timeline: Timeline, in surroundings: Surroundings) -> StoryStatus {
    var status = StoryStatus()
    status.guided = pace.map { guidedStatus(of: $0, on: timeline) }
    status.stop =
      shownPass(on: timeline, in: surroundings).map(StoryStatus.Stop.pass)
      ?? reachedStep(on: timeline, in: surroundings).map(StoryStatus.Stop.step)
    status.forecast = forecast(on: timeline, in: surroundings)
    status.chart = chart(of: timeline, in: surroundings)
    status.hasEnded = isConcluded(on: timeline, in: surroundings)
    return status
  }

  /// Nil at a steady speed.
  package var tempo: Tempo? { pace.map(Tempo.init) }

  private func guidedStatus(of pace: GuidedPace, on timeline: Timeline) -> GuidedStatus {
    GuidedStatus(
      tempo: Tempo(pace), step: pace.step, lastTold: pace.lastTold, lit: pace.lit,
      caption: pace.caption(in: timeline.world), occurrence: pace.occurrence,
      alongside: pace.alongside, stillTrueAlongside: pace.stillTrueAlongside(in: timeline.world),
      entriesShown: pace.entriesShown, firstUnshown: pace.firstUnshown,
      isAbridged: isAbridged(at: timeline.now))
  }

  private func forecast(on timeline: Timeline, in surroundings: Surroundings) -> Forecast {
    var forecast = Forecast()
    forecast.nextStep = nextStep(on: timeline, in: surroundings)
    forecast.isLooking = isLooking
    forecast.looksFurther = looksFurther(in: surroundings)
    forecast.recoveryTime = recoveryTime(on: timeline)
    forecast.awaitsEnding = awaitsEnding(on: timeline, in: surroundings)
    forecast.idleChange = idleChange(on: timeline, in: surroundings)
    guard case .quiet = forecast.nextStep, let fault = stepping.idleFault(in: timeline) else {
      return forecast
    }
    forecast.silence = fault.reason
    forecast.trial = fault.offer
    return forecast
  }
}

extension Tempo {
  fileprivate init(_ pace: GuidedPace) {
    self.init(
      perMille: pace.perMille, paceText: pace.paceText, isHolding: pace.isHolding,
      showsNews: pace.showsNews, hasUntoldStep: pace.mustStop, readingTime: pace.readingTime,
      totalTime: pace.nominalTime)
  }
}
