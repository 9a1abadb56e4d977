import Basics
import ContainerModel
import KubeAPI
import Kubelet
import PersistentCollections
import SimulationKernel

package struct TerminalChunk: Sendable {
  package let bytes: [UInt8]
  package let isError: Bool
}

/// What a terminal's client has not seen yet.
package struct TerminalUpdate: Sendable {
  package enum End: Sendable, Equatable {
    case exited(Int32)
    case dropped(String)
  }

  package var chunks: [TerminalChunk] = []
  package var cursor: Int
  package var end: End?
  /// The bytes that have been typed and not read.
  package var unread: Int = 0
  /// A command needs time to pass.
  package var isBusy: Bool = false
  /// A program waits for the client to edit this file and send `TerminalInput.edited`.
  package var draft: (name: String, text: String)?
}

/// An exec, attach or ssh stream, which lasts as long as what it passes through.
struct PodTerminal: Sendable {
  static let limit: Int = 1_024
  /// The most output that is kept for a client that has not read it.
  private static let outputLimit: Int = 4 << 20

  enum Path: Sendable {
    /// Through an API server, a kubelet and a container runtime.
    case pod([(process: ProcessID, incarnation: UInt32)])
    case login(HostID, boot: UInt64)
  }

  let path: Path
  let hasEditor: Bool
  /// The terminal of the `ssh` or `kubectl exec` that runs in it, which gets its input.
  var inner: UInt64?
  var draft: (name: String, text: String)?
  /// The answer to the draft, until the program takes it.
  var edited: String??
  var exitCode: Int32?
  /// The exec that gets all the output at the end.
  var call: KubeletCall?
  private(set) var chunks: PersistentLog<TerminalChunk> = PersistentLog()
  private var byteCount: Int = 0

  init(_ path: Path, hasEditor: Bool = false) { (self.path, self.hasEditor) = (path, hasEditor) }

  mutating func append(_ chunk: TerminalChunk) {
    chunks.append(chunk)
    byteCount += chunk.bytes.count
    while byteCount > Self.outputLimit && chunks.count > 1 || chunks.count > 16_384 {
      byteCount -= chunks[chunks.startIndex].bytes.count
      chunks.dropPrefix(before: chunks.startIndex + 1)
    }
  }
}

extension World {
  mutating func openTerminal(_ id: UInt64, through server: ProcessID, _ kubelet: Process) {
    guard let runtime = process(.containerRuntime, on: kubelet.host) else { return }
    let route = [processes[server], kubelet, runtime].map { ($0.id, $0.incarnation) }
    addTerminal(id, PodTerminal(.pod(route)))
  }

  package func hasTerminal(_ id: UInt64) -> Bool { terminals.contains(id) }

  mutating func addTerminal(_ id: UInt64, _ terminal: PodTerminal) {
    if terminals.count >= PodTerminal.limit, let oldest = terminals.keys.min() {
      terminals[oldest] = nil
    }
    terminals[id] = terminal
  }

  /// A number that no client's terminal has.
  package var unusedTerminal: UInt64 {
    var id = 1 << 41 + events
    while hasTerminal(id) { id += 1 }
    return id
  }

  /// Whether a shell on a machine waits for its next line, be it one that `ssh` has led on to.
  package func isAtPrompt(_ id: UInt64) -> Bool {
    if let inner = terminals[id]?.inner { return isAtPrompt(inner) }
    guard case .login(let host, _)? = terminals[id]?.path else { return false }
    return nodes[host]?.shells?.isAtPrompt(terminal: id) == true
  }

  package func hasEditor(_ id: UInt64) -> Bool { terminals[id]?.hasEditor == true }

  /// Passes a terminal's input on, with what was typed ahead, until `inner` is nil again.
  package mutating func pass(terminal id: UInt64, to inner: UInt64?) {
    terminals.modify(id) { $0.inner = inner }
    guard let inner, case .login(let host, _)? = terminals[id]?.path else { return }
    for input in nodes[host]?.shells?.takeTyped(from: id) ?? [] { send(input, toTerminal: inner) }
  }

  /// Asks the client to open a text in the user's editor. False if it has none.
  package mutating func edit(_ text: String, named name: String, onTerminal id: UInt64) -> Bool {
    guard terminals[id]?.hasEditor == true else { return false }
    terminals.modify(id) { ($0.draft, $0.edited) = ((name, text), nil) }
    return true
  }

  /// Nil until the editor has ended, and `.some(nil)` if it has failed.
  package mutating func takeEdited(onTerminal id: UInt64) -> String?? {
    guard let edited = terminals[id]?.edited else { return nil }
    terminals.modify(id) { $0.edited = nil }
    return .some(edited)
  }

  /// Keys arrive without delay. They are lost if the stream is broken.
  mutating func send(_ input: TerminalInput, toTerminal id: UInt64) {
    guard let terminal = terminals[id] else { return }
    if let inner = terminal.inner, input != .close { return send(input, toTerminal: inner) }
    if input == .close { terminals[id] = nil }
    guard input == .close || problem(of: terminal) == nil else { return }
    switch (terminal.path, input) {
    case (_, .edited(let text)):
      if terminal.draft != nil {
        terminals.modify(id) { ($0.draft, $0.edited) = (nil, .some(text)) }
      }
    case (.login(let host, _), _): step(node: host, .typed(input, terminal: id))
    case (.pod(let route), _):
      guard processes[route[2].process].isRunning else { return }
      stepRuntime(route[2].process, .terminal(id, input), cause: .none)
    }
  }

  private func problem(of terminal: PodTerminal) -> String? {
    var (source, node) = (processes[processes.user].host, 0)
    switch terminal.path {
    case .login(let host, let boot):
      node = host
      guard hosts[host].isPowered, hosts[host].boots == boot else {
        return "Connection to \(hosts[host].name) closed by remote host."
      }
    case .pod(let route):
      (source, node) = (processes[route[0].process].host, processes[route[2].process].host)
      for (id, incarnation) in route
      where !processes[id].isAlive || processes[id].incarnation != incarnation {
        let host = hosts[processes[id].host]
        return "connection lost: "
          + (host.isPowered
            ? "\(processes[id].role.name) on \(host.name) stopped" : "\(host.name) is down")
      }
    }
    return isOpen(source, node) ? nil : "connection lost: \(hosts[node].name) is unreachable"
  }

  /// A terminal's state, without its output.
  package func terminalState(_ id: UInt64) -> TerminalUpdate {
    terminal(id, after: terminals[id]?.chunks.endIndex ?? 0)
  }

  package func terminal(_ id: UInt64, after cursor: Int) -> TerminalUpdate {
    guard let terminal = terminals[id] else {
      return TerminalUpdate(cursor: cursor, end: .dropped("the terminal is closed"))
    }
    guard terminal.chunks.startIndex <= cursor, cursor <= terminal.chunks.endIndex else {
      return TerminalUpdate(
        cursor: cursor, end: .dropped("the output came faster than it was read"))
    }
    let inner = terminal.inner.map(terminalState)
    let (unread, isBusy) =
      switch terminal.path {
      case .pod(let route): runtimes[processes[route[2].process].index].state(ofTerminal: id)
      case .login(let host, _): nodes[host]?.shells?.state(ofTerminal: id) ?? (0, false)
      }
    return TerminalUpdate(
      chunks: (cursor..<terminal.chunks.endIndex).map { terminal.chunks[$0] },
      cursor: terminal.chunks.endIndex,
      end: terminal.exitCode.map { .exited($0) } ?? problem(of: terminal).map { .dropped($0) },
      unread: inner?.unread ?? unread, isBusy: inner.map { $0.isBusy || $0.end != nil } ?? isBusy,
      draft: inner?.draft ?? terminal.draft)
  }
}
