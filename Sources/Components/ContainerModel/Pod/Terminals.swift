import Basics
import KubeAPI
import PersistentCollections

// The clients of `exec` and `attach` that stay connected.
extension PodMachine {
  /// Connects a client to a container's main process.
  mutating func attach(_ terminal: UInt64, to index: Int) {
    let main = ContainerInstance.mainProcess
    let isFirst =
      containers[index].setup.spec.carried["stdinOnce"] == .bool(true)
      && !containers[index].wasAttached
    containers[index].wasAttached = true
    containers[index].sessions.modify(main) {
      if $0.console == nil { $0.console = Console(isTTY: false) }
      $0.console?.terminals.append(terminal)
    }
    // `kubectl run -i` attaches only after the start, and would miss what was printed until then.
    guard isFirst, let console = containers[index].sessions[main]?.console else { return }
    actions.append(
      .output(terminal: terminal, console.encoded(containers[index].log.whole), isError: false))
  }

  private func session(of terminal: UInt64) -> (index: Int, id: Int)? {
    for index in containers.indices {
      for (id, session) in containers[index].sessions
      where session.console?.terminals.contains(terminal) == true {
        return (index, id)
      }
    }
    return nil
  }

  public func container(ofTerminal terminal: UInt64) -> UInt64? {
    session(of: terminal).map { containers[$0.index].id }
  }

  /// The bytes that have been typed and not read, and whether a command needs time to pass.
  public func state(ofTerminal terminal: UInt64) -> (unread: Int, isBusy: Bool) {
    guard let (index, id) = session(of: terminal) else { return (0, false) }
    let isWaiting = containers[index].processes.values.contains {
      guard $0.session == id else { return false }
      if case .request? = $0.frames.last { return true }
      if case .program? = $0.frames.last { return true }
      return $0.wakeTime(after: lastRun) != nil && !$0.isBackground
    }
    return (
      containers[index].sessions[id]?.console?.typed.count ?? 0,
      isWaiting || containers[index].pausedUntil != nil
    )
  }

  /// Whether a shell on this terminal waits for its next line.
  public func isAtPrompt(terminal: UInt64) -> Bool {
    guard let (index, id) = session(of: terminal) else { return false }
    return containers[index].processes.values.contains {
      $0.session == id && $0.frames.last?.isPrompt == true
    }
  }

  public mutating func receive(_ input: TerminalInput, from terminal: UInt64, at time: HostTime) {
    guard let (index, id) = session(of: terminal),
      var console = containers[index].sessions[id]?.console
    else { return }
    let isMain = id == ContainerInstance.mainProcess
    let endsInput = !isMain || containers[index].setup.spec.carried["stdinOnce"] == .bool(true)
    var isInterrupted = false
    switch input {
    case .bytes where isMain && containers[index].setup.spec.carried["stdin"] != .bool(true): return
    case .bytes(let bytes):
      let interrupt = console.isTTY ? bytes.lastIndex(of: 3) : nil
      if let interrupt {
        (console.typed, console.ready, isInterrupted) = (bytes[(interrupt + 1)...], "", true)
        console.editor.clear()
      } else if console.typed.count < Limits.fileBytes {
        console.typed += bytes
      }
    case .edited: return
    case .resize(let columns, let rows): console.size = (columns, rows)
    case .end: console.isClosed = console.isClosed || endsInput && !console.isTTY
    case .close:
      console.terminals.removeAll { $0 == terminal }
      console.isClosed = console.isClosed || endsInput
    }
    containers[index].sessions.modify(id) { $0.console = console }
    (containers[index].pausedUntil, containers[index].pause) = (nil, .zero)
    if input == .close, !isMain { containers[index].kill(id, status: 129) }
    guard isInterrupted else { return }
    containers[index].send("^C\n", from: id, isError: false)
    containers[index].processes.modify(id) { $0.isInterrupted = true }
  }

  /// Takes what has been typed ahead, for a program that passes the terminal on.
  public mutating func takeTyped(from terminal: UInt64) -> [TerminalInput] {
    guard let (index, id) = session(of: terminal),
      let console = containers[index].sessions[id]?.console
    else { return [] }
    containers[index].sessions.modify(id) {
      $0.console?.typed = []
      $0.console?.ready = ""
    }
    let bytes = console.ready.losslessBytes + console.typed
    return [.resize(columns: console.size.columns, rows: console.size.rows)]
      + (bytes.isEmpty ? [] : [.bytes(bytes)]) + (console.isClosed ? [.end] : [])
  }

  /// Writes a line to every login, above the prompt if there is one.
  public func broadcast(_ line: String) -> [Action] {
    containers.flatMap(\.sessions.values).compactMap(\.console).flatMap { console in
      let text =
        console.editor.prompt.isEmpty ? line + "\n" : "\r\u{1B}[K\(line)\n\(console.editor.redrawn)"
      return console.terminals.map {
        Action.output(terminal: $0, console.encoded(text), isError: !console.isTTY)
      }
    }
  }

  /// Turns what the containers have written for their clients into actions.
  mutating func flushOutput() {
    for index in containers.indices where !containers[index].outbox.isEmpty {
      actions += containers[index].outbox
      containers[index].outbox = []
    }
  }

  mutating func closeTerminals(of session: Session, code: Int32) {
    flushOutput()
    actions += (session.console?.terminals ?? []).map { .closed(terminal: $0, code: code) }
  }
}

extension ContainerInstance {
  mutating func send(_ text: String, from session: Int, isError: Bool) {
    guard let console = sessions[session]?.console else { return }
    for terminal in console.terminals {
      let isError = isError && !console.isTTY
      var bytes = console.encoded(text)
      if case .output(terminal, let earlier, isError)? = outbox.last, earlier.count < 4096 {
        outbox.removeLast()
        bytes = earlier + bytes
      }
      outbox.append(.output(terminal: terminal, bytes, isError: isError))
    }
  }

  /// Attached clients see the log as it is written.
  mutating func writeLog(_ text: String, at time: Timestamp) {
    log.append(text, at: time)
    if wasAttached { send(text, from: Self.mainProcess, isError: false) }
  }
}

extension Console {
  /// A terminal ends each line with a carriage return.
  fileprivate func encoded(_ text: String) -> [UInt8] {
    let bytes = text.losslessBytes
    return isTTY
      ? Array(
        bytes.split(separator: 10, omittingEmptySubsequences: false).joined(separator: [13, 10]))
      : bytes
  }
}
