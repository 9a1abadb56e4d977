import Basics
import Branching
import Engine

/// How far somebody may move a session's clock.
///
/// The clock moves in two places only. `perform` moves it for a command that is about time, or that
/// needs the cluster's answer. `advance` gives one turn to whoever holds it. So a paused session that
/// nobody has asked for anything stands still, whatever is drawn or looked ahead.
enum ClockRight: Comparable, Sendable {
  case standStill
  case goForward
  /// Also back, and to another branch.
  case travel

  /// The least right under which the clock gets from one time to the other.
  init(neededFrom before: Tick, to after: Tick) {
    self = after == before ? .standStill : after > before ? .goForward : .travel
  }

  func assertCovers(from before: Tick, to after: Tick, by mover: @autoclosure () -> String) {
    assert(ClockRight(neededFrom: before, to: after) <= self, "\(mover()) has moved the clock")
  }
}

extension SessionCommand {
  var clockRight: ClockRight {
    switch self {
    case .pause, .setSpeed, .toggleGuidedPace, .changePace, .mark, .renameBranch, .listFiles,
      .cancelScript, .closeCommand, .closeStream, .interrupt, .cancelEdit, .closeShell,
      .typeInShell:
      .standStill
    // These begin a seek, which then holds the clock.
    case .nextWrite, .nextReconcile, .forward, .skipToEnding: .standStill
    // An action lets the opening's manifests be applied first, and a command gets its first answer.
    case .step, .finishSetup, .apply, .makeMove, .run, .restore, .doScenarioStep, .finishEdit,
      .finishNodeEdit:
      .goForward
    // A search that finds nothing is undone, a lesson's beats lie on either side, and a branch that
    // is being made is finished and entered first.
    case .toggleRun, .nextStep, .nextEvent, .rewind, .jump, .previousChange, .nextChange, .undo,
      .startOver,
      .jumpInBranch, .switchBranch, .compareBranches, .changeTopology, .lesson, .drill:
      .travel
    }
  }
}

/// Who has the clock in one turn. The first of these that wants it gets it.
enum ClockHolder: Sendable {
  case boot
  /// While a file is downloaded, only outside clients get time.
  case download
  case command
  case seek
  // The others need a running clock.
  case beats, scene, drillReplay, pace
}

extension ClusterSession {
  /// Nil while the session is paused, and nothing waits for an answer.
  var clockHolder: ClockHolder? {
    if isBooting { return .boot }
    if isDownloading, !clock.isSearching { return .download }
    if isAnswering, hasScreen || seek == nil { return .command }
    if seek != nil { return .seek }
    guard isRunning else { return nil }
    if isAtBeat { return .beats }
    if isPlayingScene { return .scene }
    return isReplayingDrill && guidedPace != nil ? .drillReplay : .pace
  }

  /// After the holder, a turn gives a shell, a client, a task and a role the time that they wait for.
  var clockRightOfTurn: ClockRight {
    if seek != nil || lesson != nil || drill != nil { return .travel }
    let hasShell = !shells.isEmpty || command?.opensTerminal == true
    let mayWait = hasShell || gateway != nil || !timeline.world.playedRoles.isEmpty
    return clockHolder != nil || mayWait ? .goForward : .standStill
  }
}
