import Basics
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
}

/// An exec or attach stream, which lasts as long as the processes that it passes through.
struct PodTerminal: Sendable {
  static let limit: Int = 1_024
  /// The most output that is kept for a client that has not read it.
  private static let outputLimit: Int = 4 << 20

  let runtime: ProcessID
  let route: [(process: ProcessID, incarnation: UInt32)]
  var exitCode: Int32?
  private(set) var chunks: PersistentLog<TerminalChunk> = PersistentLog()
  private var byteCount: Int = 0

  init(runtime: ProcessID, route: [(process: ProcessID, incarnation: UInt32)]) {
    (self.runtime, self.route) = (runtime, route)
  }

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
    if terminals.count >= PodTerminal.limit, let oldest = terminals.keys.min() {
      terminals[oldest] = nil
    }
    terminals[id] = PodTerminal(
      runtime: runtime.id,
      route: [processes[server], kubelet, runtime].map { ($0.id, $0.incarnation) })
  }

  /// Keys arrive without delay. They are lost if the stream is broken.
  mutating func send(_ input: TerminalInput, toTerminal id: UInt64) {
    guard let terminal = terminals[id] else { return }
    if input == .close { terminals[id] = nil }
    guard processes[terminal.runtime].isRunning, input == .close || problem(of: terminal) == nil
    else { return }
    stepRuntime(terminal.runtime, .terminal(id, input), cause: .none)
  }

  private func problem(of terminal: PodTerminal) -> String? {
    let (server, node) = (
      processes[terminal.route[0].process].host, processes[terminal.runtime].host
    )
    for (id, incarnation) in terminal.route
    where !processes[id].isAlive || processes[id].incarnation != incarnation {
      let host = hosts[processes[id].host]
      return "connection lost: "
        + (host.isPowered
          ? "\(processes[id].role.name) on \(host.name) stopped" : "\(host.name) is down")
    }
    return isOpen(server, node) ? nil : "connection lost: \(hosts[node].name) is unreachable"
  }

  fileprivate func update(ofTerminal id: UInt64, after cursor: Int) -> TerminalUpdate {
    guard let terminal = terminals[id] else {
      return TerminalUpdate(cursor: cursor, end: .dropped("the terminal is closed"))
    }
    guard terminal.chunks.startIndex <= cursor, cursor <= terminal.chunks.endIndex else {
      return TerminalUpdate(
        cursor: cursor, end: .dropped("the output came faster than it was read"))
    }
    let (unread, isBusy) = runtimes[processes[terminal.runtime].index].state(ofTerminal: id)
    return TerminalUpdate(
      chunks: (cursor..<terminal.chunks.endIndex).map { terminal.chunks[$0] },
      cursor: terminal.chunks.endIndex,
      end: terminal.exitCode.map { .exited($0) } ?? problem(of: terminal).map { .dropped($0) },
      unread: unread, isBusy: isBusy)
  }
}

extension Timeline {
  /// An ID for a terminal that the next input opens.
  package var nextTerminal: UInt64 { UInt64(seen) + 1 }

  package func terminal(_ id: UInt64, after cursor: Int) -> TerminalUpdate {
    world.update(ofTerminal: id, after: cursor)
  }
}
