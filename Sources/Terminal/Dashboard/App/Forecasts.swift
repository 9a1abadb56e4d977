import Basics
import Lessons
import Screens
import SessionInterface
import Story
import StoryPlayback

extension AppState {
  /// Whether any line on the screen says what comes next.
  var showsNext: Bool {
    let fastestSpeed = 20_000
    let isTooFast = observation.isLarge || status.clock.speed.perMille ?? .max > fastestSpeed
    guard hasScreen, !isBlind, !isOnCall, !hidesForecasts else { return false }
    guard !(status.clock.isRunning && status.story.guided == nil && isTooFast) else { return false }
    if let stage = sceneStage { return stage.has(.nowAndNext) }
    return showsStory || !snapshot.health.isWell && lesson == nil
  }

  /// Whether the screen tells steps, as a picture and the three lines do.
  var showsStory: Bool { showsPicture || screen != .slowMotion && !geometry.story.isEmpty }

  var next: NextWords {
    let nextStep = status.story.forecast.nextStep.planting(timeline.world)
    var next = NextWords(nextStep, step: nextStep.entry?.unfinished(in: timeline.world))
    next.hasClients = status.clients?.isEmpty == false
    next.isRunning = status.clock.isRunning
    next.looksFurther = status.story.forecast.looksFurther
    next.idleChange = status.story.forecast.idleChange
    next.silence = status.story.forecast.silence
    next.offer = offeredTrial.map { keys.naming("Press x to \($0.title).") }
    // Whoever goes from step to step is told the next one.
    let isStepping = status.story.isReadingStep && nextStep.entry != nil
    next.waysOn = isStepping ? [] : StoryEnding(state: self).waysOn
    return next
  }

  /// A scenario's steps have the same key.
  var offeredTrial: FaultTrial? {
    status.opening.scenarioStep != nil ? nil : status.story.forecast.trial
  }

  /// Whether the screen has a use for what a copy finds by running ahead.
  package var needsForecast: Bool {
    let mayEnd = hasScreen && showsPicture && status.clock.speed.perMille != nil
    let seeksEnding = mayEnd && status.story.forecast.awaitsEnding
    return showsNext || seeksEnding || quiz != nil && !status.clock.isRunning
  }

  /// Call it once the session has looked ahead. It may queue a command.
  package mutating func followForecast() {
    if snapshot.health.onlyAwaitsReaction, case .quiet = status.story.forecast.nextStep {
      snapshot.expectNoReaction(in: timeline.world)
    }
    if isQuizzing { withMode(\.quiz) { $0.follow($1) } }
  }
}
