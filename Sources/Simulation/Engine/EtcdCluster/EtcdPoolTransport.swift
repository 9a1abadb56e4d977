import APIServer
import Basics
import Etcd
import KubeAPI
import SimulationKernel

/// The transport between the API servers and their etcd members.
extension World {
  /// gRPC sets `TCP_USER_TIMEOUT` to storagebackend's `keepaliveTimeout`.
  static let etcdAcknowledgementTimeout: Span = .seconds(10)
  /// The mean time to the first packet after a break. The readiness probe causes one every second.
  private static let firstLostPacket: Span = .milliseconds(500)
  /// An API server pings etcd after 30 s of silence, and waits 10 s (storagebackend/factory).
  private static let etcdPingDeadline: Span = .seconds(40)

  /// The members in an API server's `--etcd-servers`, as of its last start; never empty.
  package func etcdMembers(of server: Process) -> [Process] {
    etcd.pools[server.index].links.map { processes[$0.member] }
  }

  /// The member that an API server depends on, if it knows no other.
  package func onlyEtcdMember(of server: Process) -> Process? {
    let members = etcdMembers(of: server)
    return members.count == 1 ? members[0] : nil
  }

  func makeEtcdPool(for id: ProcessID) -> EtcdPool {
    let server = processes[id]
    let usual = process(.etcd, on: server.host).map { [$0.id] } ?? processes.etcd
    let listed = nodes[server.host]?.launches[id]?.etcdMembers
    var pool = EtcdPool(members: listed ?? usual, startingAt: server.index)
    for position in pool.links.indices where pool.hasChoice {
      if !canDial(pool.links[position].member, from: id) { pool.links[position].state = .closed }
    }
    return pool
  }

  @inline(__always) private func hasPath(_ from: ProcessID, _ to: ProcessID) -> Bool {
    hosts[processes[to].host].isPowered && isOpen(processes[from].host, processes[to].host)
  }

  private func canDial(_ member: ProcessID, from server: ProcessID) -> Bool {
    processes[member].isRunning && hasPath(server, member)
  }

  private func takesRequests(_ link: EtcdPool.Link, of server: ProcessID) -> Bool {
    switch link.state {
    case .open: processes[link.member].isAlive
    case .silent: true
    case .closed: canDial(link.member, from: server)
    }
  }

  /// For each connection that gets a share of a server's requests, whether it answers them.
  package func etcdAnswers(to server: Process) -> [Bool] {
    let used = etcd.pools[server.index].links.filter { takesRequests($0, of: server.id) }
    return used.map {
      $0.state != .silent && processes[$0.member].isRunning && servesLinearizableReads($0.member)
    }
  }

  // MARK: Messages

  mutating func sendToEtcd(
    _ server: ProcessID, _ number: UInt64, _ request: EtcdRequest, cause: TraceID
  ) {
    let index = processes[server].index
    let chosen = etcd.pools[index].hasChoice ? chooseLink(of: server, number, request) : 0
    let position = chosen ?? 0
    let member = etcd.pools[index].links[position].member
    guard etcd.pools[index].links[position].state != .silent else { return }
    if chosen != nil, !hasPath(server, member) { return loseEtcd(member, of: server) }
    let transit = network.transit(from: processes[server].host, to: processes[member].host, at: now)
    guard chosen != nil, processes[member].isAlive else {
      let refusal = Message(.etcdEvent(.etcdRefused(number, request), revision: 0, from: member))
      return schedule(.message(refusal), to: server, at: now + transit * 2, cause: cause)
    }
    let at = max(now + transit, etcd.pools[index].links[position].arrivals.toEtcd)
    etcd.pools[index].links[position].arrivals.toEtcd = at
    let request = planted == nil ? request : withPlantedBug(request)
    let incarnation = processes[server].incarnation
    let message = Message(.etcd(from: server, incarnation, number, request), at: now)
    schedule(.message(message), to: member, at: at, cause: cause)
  }

  private mutating func chooseLink(of server: ProcessID, _ number: UInt64, _ request: EtcdRequest)
    -> Int?
  {
    let index = processes[server].index
    let choice = etcd.pools[index].choice(for: request) { takesRequests($0, of: server) }
    guard let position = choice else { return nil }
    if etcd.pools[index].links[position].state == .closed {
      closeMembersEnd(position, of: server)
      etcd.pools[index].links[position].state = .open
    }
    etcd.pools[index].assign(request, number: number, to: position)
    return position
  }

  /// Sends a member's response to the API server that `token` identifies, preserving order.
  mutating func deliver(
    _ member: ProcessID, _ token: UInt64, _ event: APIServer.Event, revision: Int64,
    cause: TraceID
  ) {
    let server = ProcessID(token & 0xFFFF_FFFF)
    guard server < processes.count, processes[server].role == .apiServer,
      UInt64(processes[server].incarnation) == token >> 32
    else { return }
    let index = processes[server].index
    guard let position = etcd.pools[index].position(of: member),
      etcd.pools[index].links[position].state == .open
    else { return }
    guard hasPath(member, server) else { return loseEtcd(member, of: server) }
    let transit = network.transit(from: processes[member].host, to: processes[server].host, at: now)
    let at = max(now + transit, etcd.pools[index].links[position].arrivals.toServer)
    etcd.pools[index].links[position].arrivals.toServer = at
    let message = Message(.etcdEvent(event, revision: revision, from: member), at: now)
    schedule(.message(message), to: server, at: at, cause: cause)
  }

  // MARK: Broken connections

  private func isLinked(_ server: ProcessID, to member: ProcessID) -> Bool {
    etcd.pools[processes[server].index].links.contains { $0.member == member && $0.state == .open }
  }

  /// Breaks the etcd connections of a process that died on a running host.
  mutating func etcdProcessDied(_ id: ProcessID) {
    switch processes[id].role {
    case .etcd:
      let at = now + loopback(on: processes[id].host)
      for server in processes.apiServers where processes[server].isAlive && isLinked(server, to: id)
      {
        schedule(
          .message(Message(.etcdDisconnected(id, .closed))), to: server, at: at, cause: .none)
      }
      dropEtcdClients(of: id)
    case .apiServer:
      for member in etcdMembers(of: processes[id]) where member.isAlive {
        send(
          .etcdClientGone(token(id, processes[id].incarnation - 1)), to: member.id,
          after: loopback(on: processes[id].host), cause: .none)
      }
    default: break
    }
  }

  /// After a power or link change, breaks the connections that have lost their path.
  mutating func etcdServersReview() {
    var usesNetwork = spec.etcd == .external
    for server in processes.apiServers {
      for member in etcdMembers(of: processes[server]) {
        if member.host != processes[server].host { usesNetwork = true }
        if !hasPath(server, member.id) { loseEtcd(member.id, of: server) }
      }
    }
    if usesNetwork { wakeProbes() }
  }

  /// Silently breaks a connection in both directions, until the server gives it up. Later messages
  /// are dropped, so that no watch event can arrive after a lost one.
  mutating func loseEtcd(_ member: ProcessID, of server: ProcessID) {
    let index = processes[server].index
    guard processes[server].isAlive, isLinked(server, to: member),
      let position = etcd.pools[index].position(of: member)
    else { return }
    etcd.pools[index].links[position].state = .silent
    let at = now + Self.firstLostPacket + Self.etcdAcknowledgementTimeout
    let message = Message(.etcdDisconnected(member, .timedOut))
    schedule(.message(message), to: server, at: at, cause: .none)
  }

  /// A server notices that a connection is broken.
  mutating func leaveEtcd(
    _ member: ProcessID, of server: ProcessID, _ reason: EtcdLoss.Reason, cause: TraceID
  ) {
    let index = processes[server].index
    guard let position = etcd.pools[index].position(of: member) else { return }
    if reason != .closed { closeMembersEnd(position, of: server) }
    let time = now
    let loss = etcd.pools[index].close(position, reason, at: time)
    stepAPIServer(server, APIServer.Event.etcdDisconnected(loss), cause: cause)
  }

  /// Tells a member that is within reach to forget the server's old connection.
  private mutating func closeMembersEnd(_ position: Int, of server: ProcessID) {
    let index = processes[server].index
    let member = etcd.pools[index].links[position].member
    guard processes[member].isAlive, hasPath(server, member) else { return }
    let transit = network.transit(from: processes[server].host, to: processes[member].host, at: now)
    let at = max(now + transit, etcd.pools[index].links[position].arrivals.toEtcd)
    etcd.pools[index].links[position].arrivals.toEtcd = at
    let message = Message(.etcdClientGone(token(server, processes[server].incarnation)))
    schedule(.message(message), to: member, at: at, cause: .none)
  }

  // MARK: Paused members

  /// The kernel still acknowledges packets for a paused member, so only a ping finds it out.
  mutating func etcdPaused(_ member: ProcessID, cause: TraceID) {
    for server in processes.apiServers where isLinked(server, to: member) {
      let due = now + Self.etcdPingDeadline
      schedule(.control(.etcdPingDue(Int32(member))), to: server, at: due, cause: cause)
    }
  }

  package func isConnected(_ server: ProcessID, toPaused member: ProcessID) -> Bool {
    processes[server].isRunning && processes[member].state == .paused
      && isLinked(server, to: member)
  }
}
