import Basics
import Engine
import KubeAPI
import Scenarios

/// Opens and closes the session's pod shell, and gives it virtual time.
extension ClusterSession {
  package var isShellWaiting: Bool {
    isDownloading || podShell?.isWaiting(at: timeline.now) == true
      || relayedShells.values.contains { $0.isWaiting(at: timeline.now) }
  }

  package var isShellEchoing: Bool { podShell?.isEchoing(at: timeline.now) == true }

  /// What has been typed before the cursor at a machine's prompt; nil anywhere else.
  package var shellLine: String? {
    guard let podShell, podShell.isOnNode, podShell.ending == nil else { return nil }
    return podShell.scrollback.head.wholeMatch(of: /root@\S+# (.*)/).map { String($0.1) }
  }

  /// Lists completions above the shell's prompt.
  package mutating func listInShell(_ choices: [String]) { podShell?.list(choices) }

  /// Opens the shell once `kubectl exec -it` has found its pod.
  mutating func openRequestedShell() {
    guard let request = jobs.foreground?.takeTerminalRequest() else { return }
    closeShell()
    dropStream()
    timeline.command = command?.recorded
    podShell = PodShell(request, on: &timeline)
    timeline.command = nil
    emit(.shellOpened)
  }

  mutating func closeShell() {
    podShell?.close(&timeline)
    podShell = nil
  }

  mutating func typeInShell(_ bytes: [UInt8]) {
    lastLine = podShell?.command(endedBy: bytes) ?? lastLine
    if podShell?.isOnWorkstation == true, podShell?.endIfRewound(timeline) == true,
      bytes.contains(13) || bytes.contains(10)
    {
      // `lastLine` lacks the lines that continue a command.
      let line = (podShell?.scrollback.currentLine ?? "") + String(decoding: bytes, as: UTF8.self)
      if podShell?.isAtPrompt(in: timeline) == true { user?.downloader.note(typed: line) }
      prepareForEnter()
    }
    // A lesson's task has a paused clock, which its commands move.
    if hasScreen, lesson == nil, podShell?.isAtPrompt(in: timeline) == true {
      podShell?.noteLine(endedBy: bytes)
    }
    if let shell = podShell, bytes.endsLine, shell.isAtPrompt(in: timeline) {
      let line = shell.line(endedBy: bytes)
      if !line.allSatisfy(\.isWhitespace) {
        emit(.acted(UserAction.name(from: "\(shell.pod): \(line)")))
      }
    }
    let fits = podShell?.type(bytes)
    if isDownloading, TerminalInput.bytes(bytes).stopsCommand {
      podShell?.pump(&timeline)
      interruptDownloads()
    }
    guard fits == false else { return }
    say("the paste was cut: at most \(PodShell.queueLimit >> 10) KiB can wait for the shell", .warn)
  }

  package mutating func resizeShell(columns: Int, rows: Int) {
    podShell?.size = .resize(columns: columns, rows: rows)
  }

  /// Exchanges input and output. While time is stopped or slow, a command gets the time it needs.
  mutating func advanceShell(_ hasTime: () -> Bool) {
    // A search that finds nothing is undone, so the shell must not see its time.
    guard !clock.isSearching else { return }
    openRequestedShell()
    guard podShell != nil && podShell?.ending == nil || !relayedShells.isEmpty else { return }
    pumpShells()
    let wasWaiting = isShellWaiting
    defer { if wasWaiting { announceStandingShell() } }
    while isShellWaiting, !isDownloading, isSlow, seek == nil, !(isRunning && isPlayingScene) {
      guidedPace?.follow(timeline)
      timeline.advance(to: timeline.now + .milliseconds(10))
      guidedPace?.notice(timeline)
      pump()
      pumpShells()
      if sendResponses() || !hasTime() { break }
    }
    if hasScreen, podShell?.ending?.isLogout == true { podShell = nil }
  }

  private mutating func announceStandingShell() {
    guard let podShell, podShell.mayWaitForCluster, !isRunning, !isShellWaiting,
      !podShell.isAtPrompt(in: timeline)
    else { return }
    say("the command goes on when time passes; the clock is paused")
  }

  mutating func pumpShells() {
    podShell?.pump(&timeline)
    for number in relayedShells.keys.sorted() { relayedShells[number]?.pump(&timeline) }
  }
}
