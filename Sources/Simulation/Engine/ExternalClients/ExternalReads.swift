import APIServer
import Basics
import Etcd
import KubeAPI
import MVCC
import Raft
import SimulationKernel

/// The outcome of a request that leaves the world unchanged.
package enum ExternalRead: Sendable {
  case response(APIResponse, latency: Span)
  case watch(DetachedWatch, initial: [WatchEvent])
  case watchEnded(APIStatus?)
  /// No response can come yet, for example because etcd has no quorum.
  case blocked
}

extension World {
  /// Delivers only the messages caused by `request`. Nothing else advances, so the response cannot
  /// show a revision that the original world has not reached.
  package mutating func serveAlone(
    _ request: APIRequest, from origin: RequestOrigin
  ) -> ExternalRead {
    guard let server: Process = apiServerProcess(on: origin.master) else { return .blocked }
    if let refusal: APIStatus = certificateRefusal(by: server) {
      return request.verb == .watch
        ? .watchEnded(refusal) : .response(.status(refusal), latency: .zero)
    }
    var store: MVCC.Store? = linearizableStore(through: server)
    if let store, request.verb == .list || request.verb == .watch {
      let time: Tick = time(of: server.id).monotonic
      apiServers[server.index].fastForward(for: request, to: store, at: time)
    }
    wheel = TimingWheel()
    let start: Tick = now
    let deadline: Tick = now + apiServers[server.index].configuration.requestTimeout
    guard let connection: ConnectionID = sendExternal(request, id: 1, from: origin, cause: .none)
    else { return .blocked }
    var initial: [WatchEvent] = []
    var lacksEtcd: Bool = false
    while let (tick, delivery) = wheel.next(through: deadline) {
      now = tick
      guard case .message(let message) = delivery.payload else {
        // A timeout is not certain: etcd may recover first.
        if !lacksEtcd, tick < deadline { deliver(delivery) }
        continue
      }
      switch message.content {
      case .apiResponse(connection, _, let response):
        return .response(response, latency: now - start)
      case .watchClosed(connection, _, let status): return .watchEnded(status)
      case .watchEvents(connection, _, let events): initial += events
      case .etcd(server.id, _, let number, let query):
        lacksEtcd = store == nil
        guard let response: EtcdResponse = store?.response(to: query) else { continue }
        stepAPIServer(server.id, APIServer.Event.etcdResponse(number, response), cause: .none)
      case .etcdDisconnected, .etcdEvent(.etcdRefused, _, _): lacksEtcd = true
      case .etcd, .apiResponse, .watchEvents, .watchClosed: break
      default: deliver(delivery)
      }
    }
    let watch: DetachedWatch? = apiServers[server.index].detachWatch(connection, 1, at: start)
    return watch.map { .watch($0, initial: initial) } ?? .blocked
  }

  package func linearizableStore(through server: Process) -> MVCC.Store? {
    guard server.isRunning, let leader: HostID = quorumLeader else { return nil }
    let isServed = etcd.pools[server.index].links.contains { link in
      let member = processes[link.member]
      guard member.isRunning, link.state != .silent else { return false }
      return etcd.launches[member.index].clusterID == etcd.clusterID
        && isOpen(server.host, member.host) && isOpen(member.host, leader)
    }
    return isServed ? store : nil
  }

  /// The host of the etcd leader, if it reaches a majority of the voters.
  package var quorumLeader: HostID? {
    let running: [Int] = etcd.members.indices.filter {
      processes[etcdProcess($0)].isRunning && etcd.launches[$0].clusterID == etcd.clusterID
    }
    for leader in running where etcd.members[leader].role == .leader {
      guard let state: AppliedState = etcd.members[leader].state else { continue }
      let host: HostID = processes[etcdProcess(leader)].host
      let reached: Int = running.count {
        state.member(etcd.members[$0].id)?.isLearner == false
          && isOpen(host, processes[etcdProcess($0)].host)
      }
      if Majority(of: state.voterCount).isReached(by: reached) { return host }
    }
    return nil
  }
}

extension MVCC.Store {
  /// Serves range requests and dry-run transactions.
  fileprivate mutating func response(to request: EtcdRequest) -> EtcdResponse? {
    do throws(EtcdError) {
      switch request {
      case .range(let query): return .range(try range(query))
      case .txn(let query): return .txn(try txn(query))
      default: return nil
      }
    } catch {
      // A client can know a future revision from before a rewind. It must relist, as after a
      // compaction.
      return .failure(error == .futureRevision ? .compacted : error)
    }
  }
}
