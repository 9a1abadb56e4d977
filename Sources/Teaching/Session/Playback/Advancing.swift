import Basics
import Engine

/// Time: how the world moves on between two frames.
extension ClusterSession {
  /// Real microseconds between two turns that count at most: more is a stop of the program.
  package static let longestGap: UInt64 = 250_000

  /// Lets virtual time pass for what of real time has passed, as long as `hasTime` says so.
  ///
  /// - Parameter now: real microseconds.
  public mutating func advance(now: UInt64, hasTime: () -> Bool) {
    let elapsed = realNow == 0 ? 0 : min(now - min(realNow, now), Self.longestGap)
    realNow = max(now, 1)
    let before: Tick = timeline.now
    let deliveries: UInt64 = timeline.world.events
    if isBooting {
      boot(hasTime)
    } else if seek != nil {
      continueSeek(hasTime)
    } else if isRunning, isPlayingScene {
      playScene(elapsed, hasTime)
    } else if isRunning {
      run(elapsed, hasTime)
      meter.add(real: elapsed, virtual: UInt64(max((timeline.now - before).microseconds, 0)))
    } else if command?.isAwaited ?? false {
      answer(elapsed, hasTime)
    }
    if timeline.now != before || timeline.world.events != deliveries { pump() }
  }

  /// Keeps up with time that has passed: notes it, and sends and hears for the command under way and
  /// for the setup.
  mutating func pump() {
    noteSecond()
    if let run = command, !run.isFinished {
      command?.pump(&timeline)
      if command?.isFinished ?? false { emit(.commandUpdated) }
    }
    stream?.pump(&timeline)
    if setup != nil { pollSetup() }
  }

  private mutating func pollSetup() {
    setup?.poll(&timeline)
    guard let done = setup, done.stage == .done else { return }
    setup = nil
    openedAt = timeline.now
    if done.isFast {
      isRunning = !startsPaused
      meter.restart()
      emit(.opened)
    }
    if let problem = done.problem { say(problem, .error) }
  }

  private mutating func boot(_ hasTime: () -> Bool) {
    repeat {
      timeline.advance(to: timeline.now + .milliseconds(100))
      noteSecond()
      pollSetup()
    } while isBooting && hasTime()
  }

  private mutating func run(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    if slowMotion != nil { return runWithSlowMotion(elapsed, hasTime) }
    let slice: TimeSpan = command == nil ? .milliseconds(100) : .milliseconds(5)
    let deadline: Tick
    if let perMille = speed.perMille {
      let owed = elapsed * UInt64(perMille) + remainder
      remainder = owed % 1000
      deadline = timeline.now + TimeSpan(microseconds: Int64(owed / 1000))
    } else {
      deadline = timeline.now + .seconds(60)
    }
    while timeline.now < deadline {
      timeline.advance(to: upToGuide(min(deadline, timeline.now + slice)))
      pump()
      if pausesForGuide() { return }
      if !hasTime() {
        fellShort = timeline.now < deadline
        return
      }
    }
    fellShort = speed.perMille == nil
  }

  /// A tick, or the end of a scenario's wait where that comes sooner: what is checked behind it is
  /// checked at that moment.
  func upToGuide(_ tick: Tick) -> Tick {
    guard setup == nil, let end = guide?.waitEnd, end > timeline.now else { return tick }
    return min(tick, end)
  }

  /// Goes on in a scenario whose wait is over; time stands where a check does not hold.
  mutating func pausesForGuide() -> Bool {
    guard setup == nil, let end = guide?.waitEnd, timeline.now >= end else { return false }
    guide?.poll(timeline.world)
    guard case .expect? = guide?.current?.action else { return false }
    isRunning = false
    meter.restart()
    doStep()
    return true
  }

  /// While paused, an answer takes only as much virtual time as it needs.
  private mutating func answer(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    repeat {
      guard let run = command, run.isAwaited else { return }
      guard timeline.now < run.heardAt + CommandRun.responseTimeout else {
        say(
          "no response within \(CommandRun.responseTimeout.humanDuration) of virtual time", .error)
        dropCommand()
        return
      }
      if slowMotion != nil {
        // What comes of it is told as it happens, not when it is over.
        runWithSlowMotion(elapsed, hasTime)
        if !(command?.isAwaited ?? false) { answered(run) }
        return
      }
      for _ in 0..<64 {
        timeline.step(through: (command ?? run).horizon(timeline.now))
        noteSecond()
        command?.pump(&timeline)
        guard command?.isAwaited == true else { return answered(run) }
      }
    } while hasTime()
  }

  /// Time stood still: who sees the clock elsewhere is told why.
  private mutating func answered(_ run: CommandRun) {
    if stream != nil {
      // What it prints comes with the answer or just after.
      timeline.advance(to: timeline.now + .milliseconds(20))
      pump()
    }
    emit(.commandUpdated)
    let waited = timeline.now - run.startedAt
    guard waited >= .seconds(1) else { return }
    say("clock advanced \(waited.humanDuration); paused")
  }

  /// Advances the timeline alone, for benchmarks.
  package mutating func pass(_ span: Basics.Span) {
    timeline.advance(to: timeline.now + span)
    noteSecond()
  }
}
