import Basics
import Branching
import Engine
import SessionInterface
import StoryPlayback

/// Advances virtual time between frames.
extension ClusterSession {
  /// Whether the cluster is served, and runs at the speed of its clients' clocks.
  private var keepsWallClock: Bool {
    gateway != nil && isRunning && speed == .real && !story.isGuided && seek == nil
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
    let elapsed = clock.beginTurn(at: now)
    let before: Tick = timeline.now
    if files.followDownloads(of: timeline, after: elapsed) { Playhead.move(.nowhere, in: &self) }
    followWallClock(at: now)
    switch clockHolder {
    case nil: break
    case .boot: Playhead.run(by: .milliseconds(100), in: &self) { !$0.isBooting || !hasTime() }
    case .download: advanceForClients(hasTime)
    case .command: answer(hasTime)
    case .seek: continueSeek(hasTime)
    case .beats: playBeats(elapsed)
    case .scene: playScene(elapsed, hasTime)
    case .drillReplay: replayDrill(elapsed, hasTime)
    case .pace:
      run(elapsed, hasTime)
      clock.count(timeline.now - before, in: elapsed)
    }
    if timeline.world.isPlanted(.framesPollCommands) { Playhead.move(.nowhere, in: &self) }
    advanceShell(hasTime)
    if !isBusy { advanceForClients(hasTime) }
    if seek == nil { Playhead.rest(in: &self) }
    followWorkstation()
    judgeTask(after: elapsed, hasTime)
    if hasChangedSolvedTask { letLastChangeAct() }
    if isPreparingBeats { prepareBeats(while: hasTime) }
    if shownLesson == nil { awaitWork() }
    followDrill(now: now)
    defer { Playhead.tellPlayerOfRest(in: &self) }
    return clock.wallClockPace.holdsRequests || receiveRequests()
  }

  private mutating func followWallClock(at now: UInt64) {
    guard !isBooting else { return }
    guard keepsWallClock else { return clock.forgetLag() }
    clock.compareWithWallClock(timeline.wallClock, at: now)
  }

  mutating func pollSetup() {
    for milestone in opening.poll(&playhead) {
      switch milestone {
      case .slowedDown:
        story.startGuidedPace(at: playhead.timeline, isSetup: true)
        open()
        // The manifests are applied in the same instant, wherever a frame ends.
        pollSetup()
      case .applied: story.observe(playhead.timeline, after: .setupApplied)
      case .warned(let warning): say(warning, .warn)
      case .ended(let wasFast, let problem):
        if wasFast { open() }
        if let problem { say(problem, .error) }
      }
    }
  }

  private mutating func open() {
    clock.setRunning(!opening.startsPaused)
    emit(.opened)
  }

  mutating func finishSetup() {
    guard appliedAt != nil, !timeline.isInPast else { return }
    if setup != nil { Playhead.run(by: .milliseconds(100), in: &self) { $0.setup == nil } }
    emit(.worldChanged)
  }

  /// The user's first action ends the opening where it is. What builds on the whole application waits for it.
  mutating func endOpening(for request: SessionCommand) {
    guard setup != nil, appliedAt != nil, !timeline.isInPast else { return }
    switch request {
    case .lesson, .drill, .changeTopology, .doScenarioStep: finishSetup()
    case .apply, .run, .runInTerminal, .restore:
      if setup?.hasApplied == false {
        Playhead.run(by: .milliseconds(1), in: &self) { $0.setup?.hasApplied != false }
      }
      // A scenario's steps begin once the cluster has converged.
      guard guide == nil else { return }
      opening.cutShort()
      Playhead.move(.nowhere, in: &self)
    default: break
    }
  }

  private mutating func run(_ elapsed: UInt64, _ hasTime: () -> Bool) {
    if story.isGuided { return runGuided(elapsed, hasTime) }
    let hasCommand = command != nil || jobs.hasBackgroundWork
    let usualSlice: TimeSpan = hasCommand ? .milliseconds(5) : .milliseconds(100)
    let slice: TimeSpan = isClientWaiting ? .microseconds(500) : usualSlice
    let isServed = keepsWallClock
    let allowance = isServed ? clock.wallClockPace.lag : clock.takeAllowance(after: elapsed)
    let deadline = timeline.now + allowance
    while timeline.now < deadline {
      Playhead.move(.to(clampedToGuideWait(min(deadline, timeline.now + slice))), in: &self)
      if pausesForGuide() || isDownloading { return }
      // A client that has its response is likely to send its next request, so end the turn.
      if sendResponses() || !hasTime() {
        clock.noteShortfall(timeline.now < deadline)
        if clock.fellShort, !isServed, hasTime() { clock.carryOver(deadline - timeline.now) }
        return
      }
    }
    clock.noteShortfall(speed.perMille == nil)
  }

  /// Moves the clock in one stride, for benchmarks and tests.
  package mutating func pass(_ span: Basics.Span) {
    Playhead.move(.to(timeline.now + span), in: &self)
    Playhead.rest(in: &self)
  }
}
