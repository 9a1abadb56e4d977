import Basics
import Branching
import Engine
import Inspection
import Story

/// Rewinds to an earlier step, and shows it as it was shown then.
indirect enum GoingBack: Pursuit {
  case toLastStop
  case toPreviousStep(notBefore: Tick)
  case rewoundToStop(StepTrail.Stop)
  case rewoundToStep(Storyteller.Entry)

  mutating func proceed(
    _ player: inout StoryPlayer, on timeline: Timeline, in surroundings: Surroundings,
    hasDelivered: Bool?, while hasTime: () -> Bool
  ) -> ClockRequest {
    switch self {
    case .toLastStop:
      let present = player.presentStop(on: timeline, in: surroundings)
      guard let stop = player.stepping.takeStop(before: present) else { return .done(.missed) }
      self = .rewoundToStop(stop)
      return .rewind(to: stop.at)
    case .toPreviousStep(let earliest):
      player.stepping.close()
      guard let entry = player.previousStep(on: timeline, in: surroundings),
        entry.step.at >= max(earliest, timeline.start)
      else { return .done(.missed) }
      self = .rewoundToStep(entry)
      return .rewind(
        to: entry.step.isElection ? entry.step.at : min(entry.quietUntil, timeline.now))
    case .rewoundToStop(let stop):
      if let entry = stop.entry { player.show(entry, in: timeline) }
      player.stepping.goBack(to: stop, at: timeline)
      return .done(.reached)
    case .rewoundToStep(let entry):
      player.show(entry, in: timeline)
      player.stepping.reach(entry.step, at: timeline)
      return .done(.reached)
    }
  }
}

extension StoryPlayer {
  /// Nil unless the user follows the steps.
  fileprivate func previousStep(on timeline: Timeline, in surroundings: Surroundings)
    -> Storyteller.Entry?
  {
    let reached = reachedStep(on: timeline, in: surroundings)
    guard isGuided || reached != nil else { return nil }
    let reread = Storyteller.recentNews(in: timeline)
    // What has been told knew its future. Some of it cannot be read afterwards either, such as the
    // eviction of a pod that is gone.
    let told = (pace?.told ?? []).filter { timeline.world.trace[$0.step.id]?.at == $0.step.at }
    let firstTold = told.first?.step.id ?? TraceID(.max)
    let lastTold = told.last?.step.id ?? TraceID(.max)
    let steps =
      reread.filter { $0.step.id < firstTold } + told + reread.filter { $0.step.id > lastTold }
    // Long after a step, going back means going to that step.
    let shown = (reached ?? pace?.step).flatMap { timeline.now - $0.at > .seconds(1) ? nil : $0.id }
    let limit = (shown ?? pace?.firstUnshown) ?? TraceID(.max)
    return steps.last { $0.step.id < limit }
  }
}
