import Basics
import MVCC
import Raft

struct LeaderTransfer: Sendable {
  let requester: Requester
  let to: UInt64
  let since: Tick
}

// Leadership transfer, on a client's request or at shutdown (server/etcdserver/server.go,
// MoveLeader and TryTransferLeadershipOnShutdown).

extension EtcdServer {
  mutating func moveLeader(
    to target: UInt64, _ requester: Requester, _ now: Tick, _ effects: inout [EtcdEffect]
  ) throws(EtcdError) {
    guard isLeader else { throw .notLeader }
    guard let member = state.member(target), !member.isLearner else { throw .badLeaderTransferee }
    if target == config.id { return answer(requester, .leaderMoved, &effects) }
    node.transferLeadership(to: target)
    transfer = LeaderTransfer(requester: requester, to: target, since: now)
  }

  /// Checks on each tick whether the transfer has finished or timed out. etcd polls too.
  mutating func checkTransfer(_ now: Tick, _ effects: inout [EtcdEffect]) {
    guard let transfer else { return }
    if leader == transfer.to {
      self.transfer = nil
      answer(transfer.requester, .leaderMoved, &effects)
    } else if now - transfer.since >= config.requestTimeout {
      self.transfer = nil
      answer(transfer.requester, .failure(.timeoutLeaderTransfer), &effects)
    } else {
      return
    }
    if isStopping { end(&effects) }
  }

  /// The voter that has been connected the longest.
  var transferTarget: UInt64? {
    guard isLeader else { return nil }
    let others = state.members.filter { !$0.isLearner && $0.id != config.id }
    return peers.longestConnected(others.map(\.id))
  }

  mutating func stop(_ now: Tick, _ effects: inout [EtcdEffect]) {
    guard !isStopping else { return }
    isStopping = true
    guard let target = transferTarget else { return end(&effects) }
    node.transferLeadership(to: target)
    transfer = LeaderTransfer(requester: .nobody, to: target, since: now)
  }

  /// Fails all pending proposals and reads, and ends the process.
  private mutating func end(_ effects: inout [EtcdEffect]) {
    for waiter in proposals.values { answer(waiter.requester, .failure(.stopped), &effects) }
    let reads = readQueue + (readRound?.waiters ?? [])
    for waiter in reads { answer(waiter.requester, .failure(.stopped), &effects) }
    hasEnded = true
    effects.append(.stopped)
  }
}
