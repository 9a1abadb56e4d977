import Basics
import KubeAPI
import SimulationKernel

/// Connections between API clients and API servers: dialing, sending, timeouts and resets.
extension World {
  /// Sends a client's message, dialing first if it has no connection. If the dial fails, the
  /// message is lost and the client gets `disconnected` after the time that the failure takes.
  mutating func sendToServer(_ client: ProcessID, _ content: Message.Content, cause: TraceID) {
    if processes[client].isDialing { return }
    var handshake = Span.zero
    if processes[client].connection == 0 {
      switch dial(client, to: localServer(of: client)) {
      case .connected(let id, let span):
        processes[client].connection = id
        handshake = span
      case .failed(let reason, let span, _):
        processes[client].isDialing = true
        api.dialFailures[client] = reason
        schedule(.control(.dialFailed), to: client, at: now + span, cause: cause)
        return
      }
    }
    send(content, from: client, on: processes[client].connection, extra: handshake, cause: cause)
  }

  /// - Parameter handshake: how long the connection still takes to open.
  mutating func send(
    _ content: Message.Content, from client: ProcessID, on id: ConnectionID, extra handshake: Span,
    cause: TraceID
  ) {
    let addressed: Message.Content
    switch content {
    case .apiRequest(_, let request, let original):
      let body = planted == nil ? original : withPlantedBug(original)
      addressed = .apiRequest(id, request, body)
      if spec.takesTurns { followTurn(sent: body, Turns.Call(process: client, request: request)) }
      if body.verb == .watch {
        monitor.watchOpened(id, request, body, by: watcher(client, through: id))
      }
    case .apiCancel(_, let request):
      addressed = .apiCancel(id, request)
      monitor.watchEnded(id, request)
    default: preconditionFailure("not a client message")
    }
    transmit(id, toServer: true, Message(addressed, at: now), extra: handshake, cause: cause)
  }

  /// `kube-scheduler on master-1 at master-2`, for the monitor's evidence.
  private func watcher(_ client: ProcessID, through id: ConnectionID) -> String {
    let server = api.connections[Int(id)].map { hosts[processes[$0.server].host].name } ?? "nobody"
    return
      "\(processes[client].role.name) on \(hosts[processes[client].host].name) at \(server)"
  }

  mutating func sendToClient(_ id: ConnectionID, _ content: Message.Content, cause: TraceID) {
    transmit(id, toServer: false, Message(content, at: now), extra: .zero, cause: cause)
  }

  enum Dial {
    case connected(ConnectionID, handshake: Span)
    /// `unanswered` is a server whose kernel has accepted the connection, and which may yet answer.
    case failed(String, after: Span, unanswered: ProcessID? = nil)

    /// The dial of an address at which there is no API server.
    static func misdirected(_ error: String) -> Dial {
      .failed(error, after: error.hasSuffix("timeout") ? Connection.dialTimeout : .milliseconds(1))
    }
  }

  /// - Parameter direct: nil to dial the load balancer.
  mutating func dial(_ client: ProcessID, to direct: ProcessID?) -> Dial {
    let host = processes[client].host
    if !nodes.isEmpty, let error = nodes[host]?.launches[client]?.dialError {
      return .misdirected(error)
    }
    let server: ProcessID
    let via: HostID?
    var waited = Span.zero
    if let direct {
      server = direct
      via = nil
    } else {
      let balancer = hosts[0]
      let address = balancer.ip + ":6443"
      guard balancer.isPowered, isOpen(host, 0) else {
        return .failed("dial tcp \(address): i/o timeout", after: Connection.dialTimeout)
      }
      let roundTrip = network.transit(from: host, to: 0, at: now) * 2
      guard processes[processes.balancer].isAlive else {
        return .failed("dial tcp \(address): connect: connection refused", after: roundTrip)
      }
      guard processes[processes.balancer].isRunning else {
        return .failed(
          "net/http: TLS handshake timeout", after: roundTrip + Connection.handshakeTimeout)
      }
      let found: ProcessID?
      (found, waited) = findBackend(for: client)
      guard let found else {
        // With one master, kubeadm's cluster has no load balancer that a client could tell.
        if spec.like == .kubeadm, masterHosts.count == 1,
          !processes.apiServers.contains(where: { accepts($0, client) }),
          hosts[masterHosts[0]].isPowered
        {
          return .failed("dial tcp \(address): connect: connection refused", after: roundTrip)
        }
        // HAProxy has accepted the connection, and closes it when it finds no backend.
        return waited < Connection.handshakeTimeout
          ? .failed("EOF", after: roundTrip + waited)
          : .failed(
            "net/http: TLS handshake timeout", after: roundTrip + Connection.handshakeTimeout)
      }
      server = found
      via = 0
    }
    let target = processes[server]
    let targetHost = hosts[target.host]
    let address = targetHost.ip + ":6443"
    guard targetHost.isPowered, isOpen(via ?? host, target.host) else {
      return .failed("dial tcp \(address): i/o timeout", after: Connection.dialTimeout)
    }
    let roundTrip = pathTransit(from: host, via: via, to: target.host) * 2
    guard accepts(server, client) else {
      return .failed("dial tcp \(address): connect: connection refused", after: roundTrip)
    }
    if !target.isRunning {
      // The kernel accepts the connection, but the process does not answer the TLS handshake.
      return .failed(
        "net/http: TLS handshake timeout", after: roundTrip + Connection.handshakeTimeout,
        unanswered: server)
    }
    // A command that names its server has had its credentials checked with its kubeconfig.
    let error: String? =
      client == processes.user && direct != nil
      ? certificateError(of: server, seenFrom: host) : handshakeError(from: client, to: server)
    if let error {
      return .failed(error, after: roundTrip * 2 + waited)
    }
    let id: ConnectionID = openConnection(from: client, to: server, via: via)
    // TCP's and TLS 1.3's handshakes take a round trip each.
    return .connected(id, handshake: roundTrip * 2 + waited)
  }

  /// An API server opens its port before it connects to etcd. Only a command waits there for the
  /// handshake; a component is refused, and dials again.
  func accepts(_ server: ProcessID, _ client: ProcessID) -> Bool {
    if processes[server].isRunning { return processes[server].container?.isTerminating != true }
    if processes[server].isAlive { return true }
    let timeToOpenPort: Span = .milliseconds(500)
    return client == processes.user && processes[server].container?.isStalled == true
      && now - processes[server].startedAt >= timeToOpenPort
  }

  mutating func openConnection(from client: ProcessID, to server: ProcessID, via: HostID?)
    -> ConnectionID
  {
    let id = ConnectionID(api.connections.count)
    api.connections.append(
      Connection(
        id: id, client: client, clientIncarnation: processes[client].incarnation, server: server,
        serverIncarnation: processes[server].incarnation, via: via, openedAt: now))
    api.openCounts[server, default: 0] += 1
    return id
  }

  /// The backend that the load balancer reaches, and the time spent trying one that it wrongly
  /// considered up.
  private mutating func findBackend(for client: ProcessID) -> (server: ProcessID?, waited: Span) {
    var waited = Span.zero
    var tried: ProcessID?
    for _ in 0..<2 {
      guard let pick = loadBalancer.pick(after: tried) else { break }
      let host = processes[pick].host
      let isReachable = hosts[host].isPowered && isOpen(0, host)
      if isReachable, accepts(pick, client) { return (pick, waited) }
      let lost =
        isReachable
        ? network.transit(from: 0, to: host, at: now) * 2 : LoadBalancer.connectTimeout
      waited = waited + lost
      tried = pick
    }
    return (nil, waited)
  }

  /// kubeadm points a master's own components, its kubelet included (ControlPlaneKubeletLocalMode),
  /// at that master's API server; everything else goes through the load balancer. An edited kubeconfig can name either.
  package func localServer(of client: ProcessID) -> ProcessID? {
    let host = processes[client].host
    return switch processes[client].role {
    case .scheduler, .controllerManager, .cloudControllerManager, .kubelet:
      process(.apiServer, on: nodes[host]?.launches[client]?.endpoint ?? host)?.id
    default: nil
    }
  }

  /// The number of connections to an API server, including broken ones that neither end has
  /// noticed.
  public func connectionCount(to server: ProcessID) -> Int {
    api.openCounts[server, default: 0]
  }

  mutating func forget(_ connection: Connection) {
    api.connections[Int(connection.id)] = nil
    api.openCounts[connection.server, default: 0] -= 1
    assert(connectionCount(to: connection.server) >= 0, "closed more often than opened")
  }

  @inline(__always) package func isOpen(_ a: HostID, _ b: HostID) -> Bool {
    network.isOpen(from: a, to: b) && network.isOpen(from: b, to: a)
  }

  private func isPathOpen(_ connection: Connection, toServer: Bool) -> Bool {
    let client = processes[connection.client].host
    let server = processes[connection.server].host
    let from = toServer ? client : server
    let to = toServer ? server : client
    guard hosts[to].isPowered, hosts[from].isPowered else { return false }
    guard let via = connection.via else { return network.isOpen(from: from, to: to) }
    // While the load balancer is paused, its kernel accepts packets but nothing forwards them.
    return hosts[via].isPowered && processes[processes.balancer].state != .paused
      && network.isOpen(from: from, to: via) && network.isOpen(from: via, to: to)
  }

  private func pathTransit(from: HostID, via: HostID?, to: HostID) -> Span {
    guard let via else { return network.transit(from: from, to: to, at: now) }
    return network.transit(from: from, to: via, at: now)
      + network.transit(from: via, to: to, at: now)
  }

  mutating func transmit(
    _ id: ConnectionID, toServer: Bool, _ message: Message, extra: Span, cause: TraceID
  ) {
    guard let connection = api.connections[Int(id)] else { return }
    let sender = toServer ? connection.client : connection.server
    guard
      processes[sender].incarnation
        == (toServer ? connection.clientIncarnation : connection.serverIncarnation)
    else { return }
    guard connection.held.isEmpty, isPathOpen(connection, toServer: toServer) else {
      hold(id, Connection.Held(isToServer: toServer, message: message, cause: cause, sentAt: now))
      return
    }
    let receiver = toServer ? connection.server : connection.client
    let incarnation = toServer ? connection.serverIncarnation : connection.clientIncarnation
    guard processes[receiver].incarnation == incarnation else {
      // The peer's host is up but does not know this connection, so it sends a reset.
      reset(id, reason: "read: connection reset by peer")
      return
    }
    arrive(id, toServer: toServer, message, at: now, extra: extra, cause: cause)
  }

  private mutating func arrive(
    _ id: ConnectionID, toServer: Bool, _ message: Message, at start: Tick, extra: Span,
    cause: TraceID
  ) {
    guard let connection = api.connections[Int(id)] else { return }
    let client = processes[connection.client].host
    let server = processes[connection.server].host
    let transit =
      toServer
      ? pathTransit(from: client, via: connection.via, to: server)
      : pathTransit(from: server, via: connection.via, to: client)
    let last = api.arrivals.last(id, toServer: toServer)
    var at = max(start + transit + extra, last)
    if toServer, !faultState.serverLoads.isEmpty,
      case .apiRequest(_, let number, let request) = message.content
    {
      switch queue(at: connection.server, arriving: start + transit + extra) {
      case .read(let turn): at = max(turn, last)
      case .refused(let refusal):
        return schedule(
          .message(Message(.rejected(id, number, request))), to: connection.server, at: refusal,
          cause: cause)
      }
    }
    api.arrivals.set(id, toServer: toServer, at, now: now)
    schedule(
      .message(message), to: toServer ? connection.server : connection.client, at: at, cause: cause)
  }

  private mutating func hold(_ id: ConnectionID, _ held: Connection.Held) {
    guard let connection = api.connections[Int(id)] else { return }
    if connection.silentSince == nil { fallSilent(id) }
    if connection.held.count < Connection.heldLimit { api.connections[Int(id)]?.held.append(held) }
  }

  /// Marks a connection as blocked and starts its keep-alive timeout.
  mutating func fallSilent(_ id: ConnectionID) {
    guard let connection = api.connections[Int(id)], connection.silentSince == nil else { return }
    api.connections[Int(id)]?.silentSince = now
    schedule(
      .control(.connectionSilent(id)), to: connection.client, at: now + Connection.silenceLimit,
      cause: .none)
  }

  /// Rechecks every open connection after a change of power, links or processes.
  ///
  /// - Parameter isResent: true if blocked packets must be retransmitted, false if they were only
  ///   buffered.
  mutating func reviewConnections(isResent: Bool = true) {
    for index in api.connections.indices {
      guard let connection = api.connections[index] else { continue }
      let isOpen =
        isPathOpen(connection, toServer: true) && isPathOpen(connection, toServer: false)
      if !isOpen {
        fallSilent(connection.id)
      } else if connection.silentSince != nil, !connection.isStalled {
        api.connections[index]?.silentSince = nil
        resume(connection.id, isResent: isResent)
      }
    }
  }

  /// Unblocks a connection. Held messages are sent with the next retransmission.
  mutating func resume(_ id: ConnectionID, isResent: Bool = true) {
    guard let connection = api.connections[Int(id)] else { return }
    api.connections[Int(id)]?.held = []
    let isServerThere = processes[connection.server].incarnation == connection.serverIncarnation
    let isClientThere = processes[connection.client].incarnation == connection.clientIncarnation
    guard isServerThere, isClientThere else {
      reset(id, reason: "read: connection reset by peer")
      return
    }
    var start = now
    for held in connection.held {
      if isResent { start = max(start, Network.retransmission(sentAt: held.sentAt, after: now)) }
      arrive(
        id, toServer: held.isToServer, held.message, at: start, extra: .zero, cause: held.cause)
    }
  }

  /// After 45 s without a packet, each end that is still running closes the connection.
  mutating func silenceOver(_ id: ConnectionID) {
    guard let connection = api.connections[Int(id)], let since = connection.silentSince,
      now - since >= Connection.silenceLimit
    else { return }
    reset(id, reason: "http2: client connection lost")
  }

  /// Closes a connection and notifies each end that is still running. Call it only if the path is
  /// open or the ends have timed out on their own.
  mutating func reset(_ id: ConnectionID, reason: String) {
    guard let connection = api.connections[Int(id)] else { return }
    forget(connection)
    if processes[connection.client].incarnation == connection.clientIncarnation,
      processes[connection.client].connection == id || connection.client == processes.user
    {
      let at = max(
        now + loopback(on: processes[connection.client].host),
        api.arrivals.last(id, toServer: false))
      schedule(
        .message(Message(.disconnected(id, reason))), to: connection.client, at: at, cause: .none)
    }
    if processes[connection.server].incarnation == connection.serverIncarnation {
      let at = max(
        now + loopback(on: processes[connection.server].host), api.arrivals.last(id, toServer: true)
      )
      schedule(
        .message(Message(.connectionClosed(id))), to: connection.server, at: at, cause: .none)
    }
  }

  /// Closes a connection from the client's side.
  mutating func hangUp(_ client: ProcessID) {
    let id = processes[client].connection
    processes[client].connection = 0
    close(connection: id)
  }

  mutating func close(connection id: ConnectionID) {
    guard id != 0, let connection = api.connections[Int(id)] else { return }
    forget(connection)
    if processes[connection.server].incarnation == connection.serverIncarnation {
      let at = max(
        now + loopback(on: processes[connection.server].host), api.arrivals.last(id, toServer: true)
      )
      schedule(
        .message(Message(.connectionClosed(id))), to: connection.server, at: at, cause: .none)
    }
  }

  /// Closes the connections of a process that died on a running host, as its kernel would.
  mutating func closeConnections(of id: ProcessID) {
    breakHandshakes(with: id)
    let hasSentGoAway: Bool =
      processes[id].container?.isTerminating == true && processes[id].isRunning
    let reason: String = hasSentGoAway ? Connection.goAwayError : "EOF"
    for index in api.connections.indices {
      guard let connection = api.connections[index],
        connection.client == id || connection.server == id
      else { continue }
      let isOpen =
        isPathOpen(connection, toServer: true) && isPathOpen(connection, toServer: false)
      if isOpen { reset(connection.id, reason: reason) } else { fallSilent(connection.id) }
    }
  }

  /// Closes the load balancer's connections to a backend that is marked down, or all of them if the
  /// load balancer died.
  mutating func closeConnections(throughBalancerTo server: ProcessID?) {
    for index in api.connections.indices {
      guard let connection = api.connections[index], connection.via != nil,
        server == nil || connection.server == server
      else { continue }
      reset(connection.id, reason: "EOF")
    }
  }
}
