import Basics
import Branching
import Engine
import KubeAPI
import Scenarios
import SessionInterface

/// Opens and closes the session's pod shell, and gives it virtual time.
extension ClusterSession {
  package var isShellWaiting: Bool { isDownloading || shells.isWaiting(at: timeline.now) }

  /// Opens the shell once `kubectl exec -it` has found its pod.
  mutating func openRequestedShell() {
    guard let request = commands.takeTerminalRequest() else { return }
    shells.close(on: &playhead)
    commands.dropStream(on: &playhead)
    playhead.command = command?.recorded
    shells.open(PodShell(request, on: &playhead))
    playhead.command = nil
    emit(.shellOpened)
  }

  mutating func typeInShell(_ bytes: [UInt8]) {
    if bytes.endsLine, podShell?.isAtPrompt(in: timeline) == true { letLastChangeAct() }
    if let line = podShell?.command(endedBy: bytes) { commands.note(line: line) }
    if podShell?.isOnWorkstation == true, shells.endIfRewound(timeline) == true,
      bytes.contains(13) || bytes.contains(10)
    {
      // `lastLine` lacks the lines that continue a command.
      let line = (podShell?.scrollback.currentLine ?? "") + String(decoding: bytes, as: UTF8.self)
      if podShell?.isAtPrompt(in: timeline) == true { files.note(typed: line) }
      prepareForEnter()
    }
    // A lesson's task has a paused clock, which its commands move.
    if hasScreen, lesson == nil, podShell?.isAtPrompt(in: timeline) == true {
      shells.noteLine(endedBy: bytes)
    }
    if let shell = podShell, bytes.endsLine, shell.isAtPrompt(in: timeline) {
      let line = shell.line(endedBy: bytes)
      if !line.allSatisfy(\.isWhitespace) {
        emit(.acted(UserAction.name(from: "\(shell.pod): \(line)")))
      }
    }
    let fits = shells.type(bytes)
    if isDownloading, TerminalInput.bytes(bytes).stopsCommand {
      shells.pumpOwn(&playhead)
      files.interruptDownloads(of: timeline)
    }
    guard !fits else { return }
    say("the paste was cut: at most \(PodShell.queueLimit >> 10) KiB can wait for the shell", .warn)
  }

  /// Exchanges input and output. While time is stopped or slow, a command gets the time it needs.
  mutating func advanceShell(_ hasTime: () -> Bool) {
    // A search that finds nothing is undone, so the shell must not see its time.
    guard !clock.isSearching else { return }
    openRequestedShell()
    guard shells.isAnyOpen else { return }
    shells.pump(&playhead)
    let wasWaiting = isShellWaiting
    defer { if wasWaiting { announceStandingShell() } }
    while isShellWaiting, !isDownloading, isSlow, seek == nil, !(isRunning && isPlayingScene) {
      Playhead.move(.to(timeline.now + .milliseconds(10)), isTold: true, in: &self)
      shells.pump(&playhead)
      if sendResponses() || !hasTime() { break }
    }
  }

  private mutating func announceStandingShell() {
    guard let podShell, podShell.mayWaitForCluster, !isRunning, !isShellWaiting,
      !podShell.isAtPrompt(in: timeline)
    else { return }
    say("the command goes on when time passes; the clock is paused")
  }
}
