import Basics
import ControllerRuntime
import KubeAPI
import SimulationKernel

/// The connection of one of the user's commands.
struct CommandConnection: Sendable {
  /// A dial that is going to fail, unless its server answers first.
  struct PendingDial: Sendable {
    var error: String
    var failsAt: Tick
    /// The server that has not answered the TLS handshake.
    var server: ProcessID?
    let isBalanced: Bool
    var unsent: [(id: RequestID, request: APIRequest, cause: TraceID)] = []
  }

  /// Zero while it dials.
  var id: ConnectionID = 0
  var dial: PendingDial?
  /// The requests and watches that have not ended.
  var open: [RequestID] = []
}

// Each command is a process of its own, so it dials for itself and gets the load balancer's next
// backend. Only a command that gives up costs an input. The connection of one that has all its
// answers is closed when the next command begins.
extension World {
  /// It follows from the time, so that it differs from the numbers in inputs that are replayed later.
  package var unusedCommandNumber: UInt64 { max(api.latestCommand + 1, now.microseconds) }

  mutating func sendForCommand(_ request: APIRequest, id: RequestID, cause: TraceID) {
    var number: UInt64 = request.options.command
    if number == 0 { number = request.dialsAnew ? unusedCommandNumber : api.latestCommand }
    if request.dialsAnew {
      api.latestCommand = number
      for other in api.commands.sortedKeys where !isWaiting(command: other) {
        disconnect(command: other)
      }
    }
    var handshake: Span = .zero
    if !api.commands.contains(number) {
      handshake = connect(command: number, to: request.options.server, cause: cause)
    }
    api.commands.modify(number) {
      $0.open.append(id)
      $0.dial?.unsent.append((id, request, cause))
    }
    guard let connection: ConnectionID = api.commands[number]?.id, connection != 0 else { return }
    send(
      .apiRequest(0, id, request), from: processes.user, on: connection, extra: handshake,
      cause: cause)
  }

  mutating func receiveForCommand(_ content: Message.Content, cause: TraceID) {
    switch content {
    case .apiResponse(let connection, let id, let response):
      end(request: id, on: connection, with: .response(id, response), cause: cause)
    case .watchClosed(let connection, let id, let status):
      end(request: id, on: connection, with: .watchClosed(id, status), cause: cause)
    case .watchEvents(_, let id, let events):
      stepClient(processes.user, .watch(id, events), cause: cause)
    case .disconnected(let connection, let reason):
      if let number: UInt64 = command(on: connection) {
        fail(command: number, reason, cause: cause)
      }
    default: break
    }
  }

  package mutating func disconnect(command number: UInt64) {
    guard let command: CommandConnection = api.commands[number] else { return }
    close(connection: command.id)
    fail(command: number, "context canceled", cause: .none)
    for id in command.open { user.forget(id) }
  }

  private mutating func end(
    request id: RequestID, on connection: ConnectionID, with event: ClientEvent, cause: TraceID
  ) {
    guard let number: UInt64 = command(on: connection) else { return }
    api.commands.modify(number) { command in command.open.removeAll { $0 == id } }
    api.lastAnswerer = api.connections[Int(connection)]?.server
    stepClient(processes.user, event, cause: cause)
  }

  /// Fails the command's requests. Its next one dials again.
  private mutating func fail(command number: UInt64, _ reason: String, cause: TraceID) {
    for id in api.commands.removeValue(forKey: number)?.open ?? [] {
      stepClient(processes.user, .response(id, .status(.transport(reason))), cause: cause)
    }
  }

  // MARK: Dialing

  /// Returns the time that the handshakes take.
  private mutating func connect(command number: UInt64, to url: String, cause: TraceID) -> Span {
    let target: HostID? = url.isEmpty ? nil : endpoint(at: url, from: workstation)
    let direct: ProcessID? = target.flatMap { process(.apiServer, on: $0)?.id }
    let outcome: Dial
    if !url.isEmpty, let error: String = dialError(toAPIServer: url, from: workstation) {
      outcome = .misdirected(error)
    } else {
      outcome = dial(processes.user, to: direct)
    }
    switch outcome {
    case .connected(let id, let handshake):
      api.commands[number] = CommandConnection(id: id)
      return handshake
    case .failed(let error, let span, let server):
      let pending = CommandConnection.PendingDial(
        error: error, failsAt: now + span, server: server, isBalanced: direct == nil)
      api.commands[number] = CommandConnection(dial: pending)
      schedule(
        .control(.commandDialFailed(number)), to: processes.user, at: now + span, cause: cause)
      return .zero
    }
  }

  mutating func failDial(ofCommand number: UInt64, cause: TraceID) {
    guard let pending = api.commands[number]?.dial, pending.failsAt <= now else { return }
    fail(command: number, pending.error, cause: cause)
  }

  /// Connects the commands that have waited for a server which now runs.
  mutating func finishHandshakes(with server: ProcessID) {
    for number in api.commands.sortedKeys {
      guard let pending = api.commands[number]?.dial, pending.server == server else { continue }
      let via: HostID? = pending.isBalanced ? processes[processes.balancer].host : nil
      let connection: ConnectionID = openConnection(from: processes.user, to: server, via: via)
      api.commands[number] = CommandConnection(id: connection, open: pending.unsent.map(\.id))
      for (id, request, cause) in pending.unsent {
        send(
          .apiRequest(0, id, request), from: processes.user, on: connection, extra: .zero,
          cause: cause)
      }
    }
  }

  /// The kernel resets the connections that a process had not yet accepted when it died.
  mutating func breakHandshakes(with server: ProcessID) {
    let ephemeralPorts: Range<UInt64> = 32768..<61000
    for number in api.commands.sortedKeys {
      guard var pending = api.commands[number]?.dial, pending.server == server else { continue }
      let port: UInt64 = ephemeralPorts.lowerBound + number % UInt64(ephemeralPorts.count)
      let ends: String =
        "\(hosts[workstation].ip):\(port)->\(hosts[processes[server].host].ip):6443"
      pending.error =
        pending.isBalanced ? "EOF" : "read tcp \(ends): read: connection reset by peer"
      pending.failsAt = now + loopback(on: workstation)
      pending.server = nil
      api.commands[number]?.dial = pending
      schedule(
        .control(.commandDialFailed(number)), to: processes.user, at: pending.failsAt, cause: .none)
    }
  }

  // MARK: Looking up

  /// Whether the command has a request or a watch open.
  package func isWaiting(command number: UInt64) -> Bool {
    api.commands[number]?.open.isEmpty == false
  }

  /// The connection of one of the user's requests; zero if it has none.
  package func connection(carrying id: UInt64) -> ConnectionID {
    if let number: UInt64 = command(awaiting: id) { return api.commands[number]?.id ?? 0 }
    return api.externalRequests.sortedKeys.first { api.externalRequests[$0] == id } ?? 0
  }

  /// That of the command that began last, or else of the add-on installer.
  package var latestUserConnection: ConnectionID {
    api.commands[api.latestCommand]?.id ?? processes[processes.user].connection
  }

  package func dialError(ofCommand number: UInt64) -> String? { api.commands[number]?.dial?.error }

  package func dialError(ofRequest id: UInt64) -> String? {
    command(awaiting: id).flatMap { dialError(ofCommand: $0) }
  }

  private func command(awaiting id: RequestID) -> UInt64? {
    api.commands.sortedKeys.first { api.commands[$0]?.open.contains(id) == true }
  }

  private func command(on connection: ConnectionID) -> UInt64? {
    api.commands.sortedKeys.first { api.commands[$0]?.id == connection }
  }
}
