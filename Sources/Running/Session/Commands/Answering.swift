import Basics
import Branching
import Engine

/// Gives the commands that can finish their time at once, and keeps the others going beside them.
extension ClusterSession {
  /// The foreground command, the watch behind it and those that go on beside them, oldest first.
  package var commands: [CommandRun] {
    (waiting.runs + [stream, command].compactMap(\.self)).sorted { $0.number < $1.number }
  }

  package func command(numbered number: Int) -> CommandRun? {
    commands.first { $0.number == number }
  }

  /// The commands that follow the clock, apart from the watches that have a window.
  package var waitingCommands: [CommandRun] {
    let aside = waiting.runs.filter { !$0.isFinished && !$0.needsTime }
    guard let command, command.isWaiting else { return aside }
    return aside + [command]
  }

  /// Whether a command is about to finish, or to begin to wait.
  package var hasImmediateCommand: Bool {
    command?.needsTime == true || waiting.runs.contains(where: \.needsTime)
  }

  /// Whether a line that started now could overtake an earlier one.
  package var holdsNextLine: Bool {
    command?.holdsNextLine == true || waiting.runs.contains(where: \.holdsNextLine)
  }

  /// Whether a command needs more time than the clock gives it. At real speed, it has enough.
  var isAnswering: Bool { hasImmediateCommand && (hasScreen ? isSlow : !isRunning) }

  /// Lets each command send and receive, and reports those that finish or begin to wait.
  mutating func pumpCommands() {
    let isClockRunning = isRunning || seek != nil
    let mayWait = hasScreen
    var isChanged = false
    func pump(_ run: inout CommandRun, on timeline: inout Timeline) {
      let phase = run.timing.phase
      run.pump(&timeline)
      if mayWait { run.updateTiming(at: timeline.now, isClockRunning: isClockRunning) }
      if run.isFinished || run.timing.phase != phase { isChanged = true }
    }
    if waiting.hasUnfinished {
      var aside = waiting
      aside.update { pump(&$0, on: &timeline) }
      waiting = aside
    }
    if command?.isFinished == false, var run = command.take() {
      pump(&run, on: &timeline)
      command = run
    }
    stream?.pump(&timeline)
    if command?.isFinished != false, let editing = waiting.takeEditing() { command = editing }
    if isChanged { emit(.commandUpdated) }
  }

  /// Advances virtual time only as far as the commands need. The guided pace tells afterwards what
  /// has happened meanwhile.
  mutating func answer(_ hasTime: () -> Bool) {
    guard let run = commands.first(where: \.needsTime) else { return }
    guidedPace?.follow(timeline)
    // The user has gone on, so what was told before the command needs no more time.
    if !run.isReading { guidedPace?.release(before: run.startedAt) }
    let deliveriesAtOnce = 64
    repeat {
      for _ in 0..<deliveriesAtOnce {
        guard let current = command(numbered: run.number), current.needsTime else {
          return answered(run)
        }
        guard timeline.now < current.lastResponseAt + CommandRun.responseTimeout else {
          return giveUp(on: current)
        }
        timeline.step(through: current.horizon(timeline.now))
        pump()
        guidedPace?.notice(timeline)
        if isDownloading { return }
      }
    } while hasTime()
  }

  private mutating func giveUp(on run: CommandRun) {
    say("no response within \(CommandRun.responseTimeout.humanDuration) of virtual time", .error)
    interrupt(numbered: run.number)
    if command?.number == run.number { command = nil }
  }

  /// Tells the user if a paused clock has advanced by a second or more.
  private mutating func answered(_ run: CommandRun) {
    if stream != nil {
      // A background watch may receive its event just after the response.
      timeline.advance(to: timeline.now + .milliseconds(20))
      pump()
      guidedPace?.notice(timeline)
    }
    emit(.commandUpdated)
    let waited = timeline.now - run.startedAt
    let hasFinished = command(numbered: run.number)?.isFinished == true
    guard hasFinished, !isRunning, waited >= .seconds(1) else { return }
    say("clock advanced \(waited.humanDuration); paused")
  }

  /// When the first of the waiting commands succeeds if nobody acts; nil if none does in time.
  func firstSuccess(within span: TimeSpan) -> Tick? {
    var runs = waitingCommands.filter { $0.canRunAhead || $0.isOnNode && $0.isAwaited }
    var copy = timeline
    while !runs.isEmpty, copy.now < timeline.now + span {
      copy.advance(to: copy.now + .milliseconds(100))
      // A copy of a shell line could touch the user's files, and the world runs it anyway.
      for index in runs.indices where !runs[index].isOnNode { runs[index].pump(&copy) }
      if runs.contains(where: { $0.hasSucceeded(in: copy.world) }) { return copy.now }
      runs.removeAll(where: \.isFinished)
    }
    return nil
  }
}
