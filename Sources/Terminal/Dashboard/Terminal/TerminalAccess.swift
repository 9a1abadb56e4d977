import Lessons
import Screens
import SessionInterface
import Story
import TerminalCore

/// What the rest of the dashboard knows of the terminal, and does for it.
extension AppState {
  /// Whether the terminal is a fixed part of the screen, as in a task or on call.
  var hasTerminal: Bool {
    guard hasScreen else { return false }
    if isOnCall { return !OnCall.showsList(on: screen, snapshot, timeline) }
    guard status.activity.lesson?.hasTerminal == true else { return false }
    // Without room for both, the lesson's text fills the screen.
    let isTooShort = (1..<ScreenLayout.minimum.height + 3).contains(screenSize.height)
    return !isTooShort && (!modes.lesson.isHidden || framing.isAbove)
  }

  /// Whether the workstation's prompt comes back when a shell ends.
  var keepsTerminal: Bool { modes.terminal.isOpen || hasTerminal }

  var showsTerminal: Bool { hasScreen && status.shell != nil || keepsTerminal }

  /// Whether keys are its text.
  var isInTerminal: Bool {
    modes.terminal.isFocused && overlays.isEmpty && prompt == nil && showsTerminal
  }

  /// Whether a command that starts now prints into it.
  var printsInTerminal: Bool { hasTerminal || modes.terminal.session.hasJustSent }

  /// The request of the latest command in a task's terminal, or else the first step that it has led to.
  var stepOfLastCommand: Step? {
    guard let start = modes.terminal.session.recordBeforeEntry, hasTerminal, sceneStage != nil,
      !isPuzzling
    else { return nil }
    let latestFirst = snapshot.log.rows.reversed().lazy.map(\.step).prefix { $0.id > start }
    guard let own = latestFirst.first(where: { $0.actor == .user }) else { return nil }
    guard own.request == nil, let command = own.command else { return own }
    return Array(latestFirst).last { $0.origin == command && $0.actor != .user } ?? own
  }

  /// Whether what was typed ahead can go on.
  package var hasHeldInputReady: Bool {
    let session = modes.terminal.session
    return !session.held.isEmpty && session.hasHeldReady(in: layerContext)
  }

  package mutating func takeHeldInput() {
    withMode(\.terminal) { $0.session.takeHeld(in: $1) }
  }

  /// `$`. In plain mode, the lines that follow go to a shell that stays open.
  mutating func openTerminal() {
    guard hasScreen else { return send(.run("ssh " + Prompt.workstation)) }
    if isOnCall { show(.overview) }
    if !hasTerminal { modes.terminal.isOpen = true }
    overlays = []
    commandLog.isVisible = false
    modes.terminal.focus()
  }

  mutating func closeTerminal() {
    modes.terminal.isOpen = false
    modes.terminal.isFocused = false
    if status.shell != nil { send(.closeShell) }
  }

  /// Call it after the session's events.
  mutating func followTerminal() {
    guard showsTerminal || !modes.terminal.session.commands.isEmpty else {
      return dropLinesOfClosedTerminal()
    }
    withMode(\.terminal) { $0.session.follow(in: $1) }
  }

  private mutating func dropLinesOfClosedTerminal() {
    let session = modes.terminal.session
    guard !session.held.isEmpty else { return }
    modes.terminal.session.dropHeld()
    if let first = session.heldLines.first { say("not run: " + first.headline, .warn) }
  }

  mutating func show(_ reply: FindingReply) {
    let role: Role = reply == .right ? .ok : .warn
    guard hasTerminal else { return say(reply.text, role) }
    modes.terminal.session.transcript.print(reply.text, role)
  }

  /// Returns false unless the line is `answer …`, in a scene that has steps.
  mutating func submitFinding(_ line: String) -> Bool {
    guard lesson?.scene.hasSteps == true, let finding = TerminalLine.finding(in: line) else {
      return false
    }
    if finding.isEmpty {
      say("Type answer, a space, and what you have found.", .warn)
    } else {
      send(.lesson(.answer(finding)))
    }
    return true
  }
}
