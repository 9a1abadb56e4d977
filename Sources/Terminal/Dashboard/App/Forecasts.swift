import Basics
import Lessons
import Screens
import Session
import Story
import StoryPlayback

extension AppState {
  /// Whether any line on the screen says what comes next.
  var showsNext: Bool {
    let fastestSpeed = 20_000
    let isTooFast = observation.isLarge || speed.perMille ?? .max > fastestSpeed
    guard session.hasScreen, !isBlind, !isOnCall, !hidesForecasts else { return false }
    guard !(isRunning && guidedPace == nil && isTooFast) else { return false }
    if let stage = sceneStage { return stage.has(.nowAndNext) }
    return showsStory || !snapshot.health.isWell && lesson == nil
  }

  /// Whether the screen tells steps, as a picture and the three lines do.
  var showsStory: Bool { showsPicture || screen != .slowMotion && !geometry.story.isEmpty }

  var next: NextWords {
    let nextStep = session.storyStatus.forecast.nextStep.planting(timeline.world)
    var next = NextWords(nextStep, step: nextStep.entry?.unfinished(in: timeline.world))
    next.settles = session.storyStatus.forecast.recoveryTime != nil
    next.advice = next.settles ? nil : snapshot.health.advice
    next.hasClients = !session.clients.isEmpty
    next.isRunning = isRunning
    next.looksFurther = session.storyStatus.forecast.looksFurther
    next.idleChange = session.storyStatus.forecast.idleChange
    next.silence = session.storyStatus.forecast.silence
    next.offer = offeredTrial.map { keys.naming("Press x to \($0.title).") }
    // Whoever goes from step to step is told the next one.
    let isStepping = session.storyStatus.isReadingStep && nextStep.entry != nil
    let ending = StoryEnding(state: self)
    next.waysOn = isStepping ? [] : ending.waysOn
    if !next.waysOn.isEmpty, ending.keysFollowAdvice { next.advice = nil }
    return next
  }

  /// A scenario's steps have the same key.
  var offeredTrial: FaultTrial? { session.hasStepsLeft ? nil : session.storyStatus.forecast.trial }

  package mutating func lookAhead(while hasTime: () -> Bool) {
    let seeksEnding =
      session.hasScreen && showsPicture && speed.perMille != nil
      && session.storyStatus.forecast.awaitsEnding
    let isShown = showsNext || seeksEnding || quiz != nil && !isRunning
    updateSession { $0.lookAhead(isShown: isShown, while: hasTime) }
    if snapshot.health.onlyAwaitsReaction, case .quiet = session.storyStatus.forecast.nextStep {
      snapshot.expectNoReaction(in: timeline.world)
    }
    guard isQuizzing else { return }
    withMode(\.quiz) { $0.follow($1) }
    run(takeCommands())
  }
}
