import Basics
import Branching
import Engine

/// Advances virtual time between frames.
extension ClusterSession {
  /// The most real time counted between two frames, in microseconds. A longer gap means that the
  /// process was suspended, and only a served cluster makes up for it.
  package static let longestGap: UInt64 = 250_000

  /// Whether the cluster is served, and runs at the speed of its clients' clocks.
  private var keepsWallClock: Bool {
    gateway != nil && isRunning && speed == .real && guidedPace == nil && seek == nil
      && !isPlayingScene
  }

  /// Advances virtual time according to the elapsed real time, for as long as `hasTime` returns
  /// true.
  ///
  /// - Parameter now: the real time in microseconds.
  /// - Returns: whether an external client is active.
  @discardableResult
  public mutating func advance(now: UInt64, hasTime: () -> Bool) -> Bool {
    sendResponses()
    let elapsed = realNow == 0 ? 0 : min(now - min(realNow, now), Self.longestGap)
    realNow = max(now, 1)
    let before: Tick = timeline.now
    let deliveries: UInt64 = timeline.world.events
    followDownloads(after: elapsed)
    followWallClock(at: now)
    let right = clockRightOfTurn
    defer { right.assertCovers(from: before, to: timeline.now, by: "a turn") }
    switch clockHolder {
    case nil: break
    case .boot: boot(hasTime)
    case .download: advanceForClients(hasTime)
    case .command: answer(hasTime)
    case .seek: continueSeek(hasTime)
    case .beats: playBeats(elapsed)
    case .scene: playScene(elapsed, hasTime)
    case .drillReplay: replayDrill(elapsed, hasTime)
    case .pace:
      run(elapsed, hasTime)
      wallClockPace.catchUp(by: timeline.now - before)
      meter.add(real: elapsed, virtual: UInt64(max((timeline.now - before).microseconds, 0)))
    }
    advanceShell(hasTime)
    if !isBusy { advanceForClients(hasTime) }
    if timeline.now != before || timeline.world.events != deliveries { pump() }
    noticeDetour()
    if seek == nil { guidedPace?.follow(timeline) }
    followWorkstation()
    judgeTask(after: elapsed, hasTime)
    if isPreparingBeats { prepareBeats(while: hasTime) }
    if shownLesson == nil { awaitWork() }
    followDrill(now: now)
    defer { dropStaleLookAhead() }
    return wallClockPace.holdsRequests || receiveRequests()
  }

  private mutating func followWallClock(at now: UInt64) {
    guard !isBooting else { return }
    guard keepsWallClock else { return wallClockPace.forgetLag() }
    let clusterTime = timeline.wallClock
    wallClockPace.beginTurn(at: now, clusterTime: clusterTime)
  }

  /// Updates the statistics, the running commands and the setup after time has advanced.
  package mutating func pump() {
    noteSecond()
    judgeDrill()
    pumpCommands()
    if setup != nil { pollSetup() }
  }

  private mutating func pollSetup() {
    let wasBooting = isBooting
    setup?.poll(&timeline)
    if wasBooting, setup?.isFast == false {
      (guidedPace, appliedAt, isRunning) = (
        GuidedPace(timeline, isSetup: true), timeline.now, !startsPaused
      )
      emit(.opened)
    }
    if setup?.stage == .settling, setupAppliedAt == nil {
      setupAppliedAt = timeline.now
      guidedPace?.endOpening(timeline)
    }
    setupCommand = setup?.command?.recorded ?? setupCommand
    if !isBooting, let warning = setup?.warning.take() { say(warning, .warn) }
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

  mutating func finishSetup() {
    guard appliedAt != nil, !timeline.isInPast else { return }
    while setup != nil {
      timeline.advance(to: timeline.now + .milliseconds(100))
      pump()
    }
    emit(.worldChanged)
  }

  /// The user's first action ends the opening where it is. What builds on the whole application waits for it.
  mutating func endOpening(for request: SessionCommand) {
    guard setup != nil, appliedAt != nil, !timeline.isInPast else { return }
    switch request {
    case .lesson, .drill, .changeTopology, .doScenarioStep: finishSetup()
    case .apply, .run, .restore:
      while setup?.hasApplied == false {
        timeline.advance(to: timeline.now + .milliseconds(1))
        pump()
      }
      // A scenario's steps begin once the cluster has converged.
      guard guide == nil else { return }
      setup?.end()
      pump()
    default: break
    }
  }

  private mutating func boot(_ hasTime: () -> Bool) {
    repeat {
      timeline.advance(to: timeline.now + .milliseconds(100))
      noteSecond()
      pollSetup()
    } while isBooting && hasTime()
  }

  private mutating func run(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    if guidedPace != nil { return runGuided(elapsed, hasTime) }
    let hasCommand = command != nil || jobs.hasBackgroundWork
    let usualSlice: TimeSpan = hasCommand ? .milliseconds(5) : .milliseconds(100)
    let slice: TimeSpan = isClientWaiting ? .microseconds(500) : usualSlice
    let deadline: Tick
    let isServed = keepsWallClock
    if isServed {
      deadline = timeline.now + wallClockPace.lag
    } else if let perMille = speed.perMille {
      let owed = elapsed * UInt64(perMille) + remainder
      remainder = owed % 1000
      deadline = timeline.now + TimeSpan(microseconds: Int64(owed / 1000))
    } else {
      deadline = timeline.now + .seconds(60)
    }
    while timeline.now < deadline {
      timeline.advance(to: clampedToGuideWait(min(deadline, timeline.now + slice)))
      pump()
      if pausesForGuide() || isDownloading { return }
      // A client that has its response is likely to send its next request, so end the turn.
      if sendResponses() || !hasTime() {
        fellShort = timeline.now < deadline
        // At most one turn's time is carried over, so that a slow machine does not fall ever further behind.
        if fellShort, !isServed, let perMille = speed.perMille, hasTime() {
          let owed = UInt64((deadline - timeline.now).microseconds) * 1000
          remainder += min(owed, Self.longestGap * UInt64(perMille))
        }
        return
      }
    }
    fellShort = speed.perMille == nil
  }

  /// Advances the timeline alone, for benchmarks.
  package mutating func pass(_ span: Basics.Span) {
    timeline.advance(to: timeline.now + span)
    noteSecond()
    guidedPace?.follow(timeline)
    dropStaleLookAhead()
  }
}
