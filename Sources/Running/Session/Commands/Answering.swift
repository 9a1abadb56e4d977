import Basics
import Branching
import Engine
import SessionInterface
import StoryPlayback

/// Gives the commands that can finish their time at once, and keeps the others going beside them.
extension ClusterSession {
  /// Whether a command needs more time than the clock gives it. At real speed, it has enough.
  var isAnswering: Bool { jobs.hasImmediate && (hasScreen ? isSlow : !isRunning) }

  /// Runs each command that can succeed to its end, at once.
  package mutating func finishCommands() {
    guard !timeline.isInPast, seek == nil else { return }
    while !isDownloading {
      if jobs.hasImmediate {
        answer { true }
        continue
      }
      let count = jobs.waiting.count
      guard let success = commands.firstSuccess(within: Commands.longestWaitAtHandIn, on: timeline)
      else { return }
      playWaitingCommands(until: success) { true }
      if jobs.waiting.count == count { return }
    }
  }

  /// Lets time pass until one of the waiting commands has ended.
  mutating func playWaitingCommands(until end: Tick, _ hasTime: () -> Bool) {
    let count = jobs.waiting.count
    Playhead.run(by: .milliseconds(100), in: &self) {
      $0.jobs.waiting.count != count || $0.timeline.now >= end || !hasTime()
    }
  }

  /// Advances virtual time only as far as the commands need. The guided pace tells afterwards what
  /// has happened meanwhile.
  mutating func answer(_ hasTime: () -> Bool) {
    guard let run = jobs.all.first(where: \.needsTime) else { return }
    // The user has gone on, so what was told before the command needs no more time.
    if !run.isReading {
      story.observe(playhead.timeline, after: .commandStarted(at: run.startedAt))
    }
    let deliveriesAtOnce = 64
    repeat {
      for _ in 0..<deliveriesAtOnce {
        guard let current = jobs[run.number], current.needsTime else {
          return answered(run)
        }
        guard timeline.now < current.lastResponseAt + CommandRun.responseTimeout else {
          return giveUp(on: current)
        }
        Playhead.move(.delivery(through: current.horizon(timeline.now)), isTold: true, in: &self)
        if isDownloading { return }
      }
    } while hasTime()
  }

  private mutating func giveUp(on run: CommandRun) {
    commands.timeOut(run.number, on: &playhead)
    say(CommandRun.timeoutText, .error)
    emit(.commandUpdated)
  }

  /// Tells the user if a paused clock has advanced by a second or more.
  private mutating func answered(_ run: CommandRun) {
    if stream != nil {
      // A background watch may receive its event just after the response.
      Playhead.move(.to(timeline.now + .milliseconds(20)), isTold: true, in: &self)
    }
    emit(.commandUpdated)
    let waited = timeline.now - run.startedAt
    let hasFinished = jobs[run.number]?.isFinished == true
    guard hasFinished, !isRunning, waited >= .seconds(1) else { return }
    say("clock advanced \(waited.humanDuration); paused")
  }
}
