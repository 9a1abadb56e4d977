import Basics
import Branching
import Engine
import KubeAPI
import Scenarios
import SessionInterface

/// The client's end of `kubectl exec -it` or `ssh`: it sends what is typed as inputs, and collects
/// the output.
package struct PodShell: Sendable {
  package struct Ending: Sendable {
    package let text: String
    package var isFailure: Bool = true
    /// Whether the user left a shell, so that nothing remains to be read.
    var isLogout: Bool = false
    /// What `ssh` would exit with.
    var exitCode: Int32 = 255
    /// The command did not end by itself.
    var isDropped: Bool = true

    fileprivate var summary: ShellStatus.Ending {
      guard !isDropped else { return .dropped(reason: text) }
      return isLogout ? .logout(code: exitCode) : .exit(code: exitCode)
    }
  }

  /// The name of the pod, or of the node.
  package let pod: String
  /// Nil on a node.
  package let container: String?
  /// The file that a program on the node wants edited.
  private(set) var draft: (name: String, text: String)?
  /// If set, the output collects here instead of in the scrollback.
  var rawOutput: [TerminalChunk]?
  /// Standard input ends after what is waiting.
  var endsInput: Bool = false
  package private(set) var scrollback: Scrollback = Scrollback()
  package private(set) var ending: Ending?
  /// The request's ID, until it is answered.
  package private(set) var opening: UInt64?
  var size: TerminalInput?
  private var sentSize: TerminalInput?
  private let id: UInt64
  private let isShell: Bool
  var machine: UserMachine?
  private var notes: [FileNote] = []
  private var continuity: Continuity = Continuity()
  private var cursor: Int = 0
  private var isBusy: Bool = false
  /// Whether its last line follows the clock if it does not end soon.
  package private(set) var mayWaitForCluster: Bool = false
  private var queue: ArraySlice<UInt8> = []
  private var sentAt: Tick
  /// When the echo or output that is on its way should have arrived.
  private var quietAt: Tick

  static let queueLimit: Int = 256 << 10
  private static let pieceLimit: Int = 32 << 10
  private static let unreadLimit: Int = 64 << 10
  /// The most virtual time that one input is given.
  private var patience: TimeSpan {
    if mayWaitForCluster { return CommandRun.timeBeforeShellWaits }
    return container == nil ? Self.nodePatience : .seconds(60)
  }
  /// Enough for kubeadm's longest waits.
  static let nodePatience: TimeSpan = .seconds(600)
  private static let settleTime: TimeSpan = .milliseconds(20)

  init?(_ exec: APIRequest, on access: inout some CommandAccess) {
    guard case .exec(var options) = exec.body else { return nil }
    (id, pod, container) = (access.timeline.nextTerminal, exec.name, options.container)
    isShell = options.command.count == 1 && options.command[0].hasSuffix("sh")
    (sentAt, quietAt) = (access.timeline.now, access.timeline.now + .seconds(60))
    (options.terminal, options.isTTY, options.hasInput) = (id, true, true)
    var request = exec
    request.body = .exec(options)
    guard let number = try? access.apply(.request(request)) else { return nil }
    opening = number
    _ = continuity.isBroken(in: access.timeline)
  }

  /// Logs in to a node. If that fails, the shell has ended with ssh's error.
  init(_ ssh: SSHCommand, isTTY: Bool, hasEditor: Bool, on access: inout some CommandAccess) {
    (id, pod, container, isShell) = (
      access.timeline.nextTerminal, ssh.host, nil, ssh.command.isEmpty
    )
    (sentAt, quietAt) = (access.timeline.now, access.timeline.now + Self.settleTime)
    var login = NodeLogin(
      host: ssh.host, terminal: id, command: ssh.command, isTTY: isTTY, hasEditor: hasEditor)
    login.isReading = ssh.isReading
    login.sharedPaths = ssh.machine?.sharedPaths ?? []
    machine = ssh.machine
    notes = ssh.notes
    do throws(FaultProblem) {
      try access.timeline.world.checkLogin(to: ssh.host)
      guard ssh.user == "root" else {
        throw FaultProblem(message: "\(ssh.user)@\(ssh.host): Permission denied (publickey).")
      }
      if let delivery = ssh.delivery { try access.apply(.files(delivery)) }
      try access.apply(.ssh(login))
    } catch {
      ending = Ending(text: error.message)
    }
    _ = continuity.isBroken(in: access.timeline)
  }

  package var isOnNode: Bool { container == nil }
  package var isOnWorkstation: Bool { isOnNode && pod == NodeLogin.workstation }

  /// Whether no command is running in it.
  package func isAtPrompt(in timeline: Timeline) -> Bool {
    ending != nil || timeline.world.isAtPrompt(id)
  }

  func hasSucceeded(in world: World) -> Bool {
    if case .exited(0)? = world.terminalState(id).end { true } else { false }
  }

  mutating func takeNotes() -> [FileNote] {
    defer { notes = [] }
    return notes
  }

  /// Writes lines above the one that is being typed.
  mutating func show(_ notes: [FileNote]) {
    let lines = notes.map { $0.text.escapingControls + "\r\n" }.joined()
    scrollback.write(Array(("\r\u{1B}[K" + lines + scrollback.currentLine).utf8))
  }

  /// The command that these keys complete, as far as the client can tell; nil without Enter.
  func command(endedBy keys: [UInt8]) -> String? {
    guard isOnWorkstation, keys.contains(13) || keys.contains(10) else { return nil }
    let shown = scrollback.currentLine
    guard shown.hasPrefix("root@\(pod):") else { return nil }
    let typed = String(decoding: (queue + keys).map { $0 == 13 ? 10 : $0 }, as: UTF8.self)
    return shown.drop { $0 != " " } + typed
  }

  /// Call it before keys are typed at a machine's prompt.
  mutating func noteLine(endedBy keys: [UInt8]) {
    guard isOnNode, keys.contains(13) || keys.contains(10) else { return }
    let typed = String(decoding: queue + keys, as: UTF8.self)
    mayWaitForCluster = SSHRun.mayWait(scrollback.currentLine + typed)
  }

  func phase(in timeline: Timeline) -> ShellStatus.Phase {
    if let ending { return .ended(ending.summary) }
    guard opening == nil else { return .connecting }
    let isEchoing = !queue.isEmpty || timeline.now < sentAt + Self.settleTime
    guard !isEchoing, draft == nil else { return .busy }
    if isAtPrompt(in: timeline) { return .atPrompt }
    return isBusy || isWaiting(at: timeline.now) ? .busy : .reading
  }

  var hasRoom: Bool { queue.count < Self.pieceLimit }

  /// Answers the draft; nil if the editor has failed.
  mutating func finishEdit(_ text: String?, _ access: inout some CommandAccess) {
    guard draft.take() != nil, endIfRewound(access.timeline) else { return }
    send(.edited(text), &access)
    (sentAt, quietAt) = (access.timeline.now, access.timeline.now + Self.settleTime)
  }

  /// Whether it needs virtual time to show the result of what was typed.
  func isWaiting(at now: Tick) -> Bool {
    ending == nil && draft == nil && now < min(quietAt, sentAt + patience)
  }

  /// Returns false if some of the bytes did not fit. Ctrl-C discards what is waiting.
  mutating func type(_ bytes: [UInt8]) -> Bool {
    if bytes == [3] { queue = [] }
    let room = Self.queueLimit - queue.count
    queue += bytes.prefix(room)
    return bytes.count <= room
  }

  /// Returns whether it is still open.
  @discardableResult
  mutating func endIfRewound(_ timeline: Timeline) -> Bool {
    if ending == nil, continuity.isBroken(in: timeline) {
      ending = Ending(text: "The shell has ended: time was rewound or the branch changed")
    }
    return ending == nil
  }

  mutating func pump(_ access: inout some CommandAccess) {
    guard endIfRewound(access.timeline), hasStarted(&access) else { return }
    notes += machine?.answerRequests(on: &access) ?? []
    let update = access.timeline.terminal(id, after: cursor)
    cursor = update.cursor
    draft = update.end == nil ? update.draft : nil
    rawOutput? += update.chunks
    for chunk in update.chunks where rawOutput == nil { scrollback.write(chunk.bytes) }
    isBusy = update.isBusy
    if update.isBusy || !update.chunks.isEmpty || !queue.isEmpty {
      quietAt = access.timeline.now + Self.settleTime
    }
    guard let end = update.end else { return sendQueue(unread: update.unread, &access) }
    close(&access)
    switch end {
    case .dropped(let reason):
      ending = Ending(text: isOnNode ? reason : "The shell has ended: " + reason)
    case .exited(let code):
      ending = Ending(
        text: code == 0 ? "The command has ended" : "command terminated with exit code \(code)",
        isFailure: code != 0, isLogout: isShell && code != 137 && code != 143, exitCode: code,
        isDropped: false)
    }
  }

  mutating func close(_ access: inout some CommandAccess) {
    if endIfRewound(access.timeline), opening == nil { send(.close, &access) }
  }

  private mutating func hasStarted(_ access: inout some CommandAccess) -> Bool {
    guard let opening else { return true }
    switch access.takeAnswer(opening) {
    case .status(let status)?: ending = Ending(text: "error: " + status.message)
    case nil where access.timeline.now >= quietAt: ending = Ending(text: "error: no response")
    case nil: break
    default: (self.opening, quietAt) = (nil, access.timeline.now + .seconds(1))
    }
    return self.opening == nil
  }

  /// What stands after the prompt once these keys have been typed.
  func line(endedBy keys: [UInt8]) -> String {
    let shown = scrollback.currentLine
    let prompt = shown.firstRange(of: /[#$]\s/)?.upperBound ?? shown.startIndex
    return shown[prompt...] + String(decoding: keys, as: UTF8.self)
  }

  private mutating func sendQueue(unread: Int, _ access: inout some CommandAccess) {
    if let size, size != sentSize, sentSize == nil || !queue.isEmpty {
      send(size, &access)
      sentSize = size
    }
    if endsInput, queue.isEmpty {
      send(.end, &access)
      (endsInput, sentAt, quietAt) = (
        false, access.timeline.now, access.timeline.now + Self.settleTime
      )
    }
    guard let first = queue.first, unread < Self.unreadLimit || first == 3 else { return }
    let piece = Array(queue.prefix(Self.pieceLimit))
    queue.removeFirst(piece.count)
    if piece.endsLine { access.action = UserAction.name(from: "\(pod): \(line(endedBy: piece))") }
    send(.bytes(piece), &access)
    access.action = nil
    (sentAt, quietAt) = (access.timeline.now, access.timeline.now + Self.settleTime)
  }

  private func send(_ input: TerminalInput, _ access: inout some CommandAccess) {
    _ = try? access.apply(.terminal(id, input))
  }
}
