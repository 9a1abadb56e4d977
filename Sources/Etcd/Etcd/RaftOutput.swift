import Basics
import MVCC
import Raft

// Turns Raft's output into effects: messages to send, entries to write and apply, and reads to
// answer.

extension EtcdServer {
  /// Processes Raft's output until there is none left or the member must wait for the disk.
  mutating func pump(_ now: Tick, _ effects: inout [EtcdEffect]) {
    guard !hasEnded else { return }
    do throws(RaftError) {
      try finishDefragmentation(now, &effects)
      repeat {
        while !isWriting, node.hasReady {
          var ready = node.ready()
          if let soft = ready.softState { leadershipChanged(soft, now, &effects) }
          for read in ready.readStates { confirm(read) }
          for message in ready.messages {
            switch message.to {
            case Message.appendThread: try append(message, &effects)
            case Message.applyThread where defragmentation != nil:
              defragmentation?.entries.append(message)
            case Message.applyThread: try apply(message, now, &effects)
            default: send(message, now, &effects)
            }
          }
          node.reuse(&ready.messages)
          startWrite(now, &effects)
        }
        startWrite(now, &effects)
      } while defragmentation == nil && serveReads(now, &effects)
    } catch {
      if error.isFatal { fail(error.description, &effects) }
    }
    for event in node.takeEvents() { effects.append(.note(.raft(event))) }
  }

  private mutating func leadershipChanged(
    _ soft: SoftState, _ now: Tick, _ effects: inout [EtcdEffect]
  ) {
    let isNew = soft.leader != Message.nobody && soft.leader != leader
    if soft.leader == Message.nobody, leader != Message.nobody { leaderLostAt = now }
    leader = soft.leader
    heartbeatSentAt = nil
    if soft.role != .leader {
      leaseClock.demote()
      outgoingSnapshots = []
    } else if isNew {
      electedAt = now
    }
    if leader != Message.nobody { leaderlessChecks = 0 }
    guard isNew else { return }
    failReads(.leaderChanged, &effects)
    proposeHeld(&effects)
  }

  mutating func send(_ content: PeerMessage.Content, to peer: UInt64, _ effects: inout [EtcdEffect])
  {
    effects.append(.send(to: peer, PeerMessage(from: config.id, content)))
  }

  /// Sends a Raft message. Raft's snapshot is only a log position, so a snapshot message gets the
  /// current applied state instead (server/etcdserver/snapshot_merge.go).
  mutating func send(_ draft: Message, _ now: Tick, _ effects: inout [EtcdEffect]) {
    if draft.type == .heartbeat { noteHeartbeat(now, &effects) }
    guard draft.type == .snap else { return send(.raft(draft), to: draft.to, &effects) }
    var message = draft
    let box = StateBox(state)
    message.snapshot = Snapshot(
      index: state.index, term: state.term, confState: state.confState, data: .boxed(box))
    outgoingSnapshots.append(
      OutgoingSnapshot(to: draft.to, sentAt: now, bytes: box.byteCount))
    effects.append(
      .note(.snapshotSent(to: draft.to, index: state.index, bytes: box.byteCount)))
    send(.raft(message), to: draft.to, &effects)
  }

  /// Logs a warning if the gap between heartbeats exceeds twice their interval
  /// (server/etcdserver/raft.go, processMessages).
  private mutating func noteHeartbeat(_ now: Tick, _ effects: inout [EtcdEffect]) {
    // Heartbeats go to all members at once, so check only the first.
    guard heartbeatSentAt != now else { return }
    let limit = config.tick * (2 * config.heartbeatTicks)
    if let last = heartbeatSentAt, now - last > limit {
      effects.append(.note(.lateHeartbeat(exceeded: now - last - limit)))
    }
    heartbeatSentAt = now
  }
}
