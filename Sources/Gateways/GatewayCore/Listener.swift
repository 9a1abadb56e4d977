import Dispatch
import NIOCore
import NIOPosix
import Synchronization

/// A server on one port, which closes and reopens as a simulated process stops and starts.
package final class Listener: Sendable {
  private struct State {
    var port: Int
    var isAccepting: Bool = true
    var isReopening: Bool = false
    /// The socket that `bind` is opening.
    var pending: (any Channel)?
    var socket: (any Channel)?
    var connections: [ObjectIdentifier: any Channel] = [:]
  }

  private let start: @Sendable (Listener) async throws -> Void
  private let state: Mutex<State>

  /// Time to write the last responses, such as that of a member that removed itself.
  private static let dropDelay: TimeAmount = .milliseconds(100)
  private static let bindRetryInterval: Duration = .milliseconds(500)

  /// - Parameter start: starts a server on `port`, and returns once it listens. The server reports
  ///   its sockets to `didBind` and `accept`.
  package init(port: Int, start: @escaping @Sendable (Listener) async throws -> Void) {
    self.start = start
    state = Mutex(State(port: port))
  }

  /// A port that the system chose is kept from the first `bind` on.
  package var port: Int { state.withLock { $0.port } }
  package var connectionCount: Int { state.withLock { $0.connections.count } }

  /// Opens the port, and returns once it accepts connections.
  package func bind() async throws {
    guard port <= 65_535 else {
      throw ListenAddress.Problem(description: "the highest port is 65535")
    }
    try await start(self)
    guard let socket: any Channel = state.withLock({ $0.pending.take() }) else { return }
    let boundPort: Int = socket.localAddress?.port ?? port
    let isAccepting: Bool = state.withLock { state in
      state.socket = socket
      state.port = boundPort
      return state.isAccepting
    }
    socket.closeFuture.whenComplete { [self] _ in
      state.withLock { $0.socket = nil }
      reopenIfNeeded()
    }
    if !isAccepting { try? await Self.close(socket).get() }
  }

  /// Reopens the port, or closes it and drops its connections.
  package func setAccepting(_ isAccepting: Bool) {
    let current: State = state.withLock { state in
      state.isAccepting = isAccepting
      return state
    }
    guard !isAccepting else { return reopenIfNeeded() }
    if let socket: any Channel = current.socket { _ = Self.close(socket) }
    for connection in current.connections.values {
      connection.eventLoop.scheduleTask(in: Self.dropDelay) { connection.close(promise: nil) }
    }
  }

  /// Stops accepting, lets every event loop hand over the connections that it is setting up, and
  /// then closes. SwiftNIO traps on a connection that arrives after its server has closed.
  private static func close(_ socket: any Channel) -> EventLoopFuture<Void> {
    socket.setOption(.autoRead, value: false).flatMap {
      let loops: EventLoopIterator = MultiThreadedEventLoopGroup.singleton.makeIterator()
      return EventLoopFuture.andAllComplete(loops.map { $0.submit {} }, on: socket.eventLoop)
    }.flatMap { socket.close() }
  }

  private func reopenIfNeeded() {
    let isNeeded: Bool = state.withLock { state in
      guard state.isAccepting, state.socket == nil, !state.isReopening else { return false }
      state.isReopening = true
      return true
    }
    guard isNeeded else { return }
    Task {
      // Another program may have taken the port in the meantime.
      do { try await bind() } catch { try? await Task.sleep(for: Self.bindRetryInterval) }
      state.withLock { $0.isReopening = false }
      reopenIfNeeded()
    }
  }

  package func didBind(_ socket: any Channel) { state.withLock { $0.pending = socket } }

  package func accept(_ connection: any Channel) {
    let id: ObjectIdentifier = ObjectIdentifier(connection)
    let isAccepting: Bool = state.withLock { state in
      state.connections[id] = connection
      return state.isAccepting
    }
    connection.closeFuture.whenComplete { [self] _ in state.withLock { $0.connections[id] = nil }
    }
    if !isAccepting {
      connection.eventLoop.scheduleTask(in: Self.dropDelay) { connection.close(promise: nil) }
    }
  }

}

/// Runs `body` for the main thread. It blocks, so it must not be called from a task.
package func runBlocking(
  _ body: @escaping @Sendable () async throws(ListenAddress.Problem) -> Void
) throws(ListenAddress.Problem) {
  let problem: Mutex<ListenAddress.Problem?> = Mutex(nil)
  let done: DispatchSemaphore = DispatchSemaphore(value: 0)
  Task { @Sendable in
    do throws(ListenAddress.Problem) { try await body() } catch {
      problem.withLock { $0 = error }
    }
    done.signal()
  }
  done.wait()
  if let error: ListenAddress.Problem = problem.withLock({ $0 }) { throw error }
}
