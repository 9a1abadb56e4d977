import Basics

// Linearizable reads without writing to the log (Raft thesis §6.4).

extension RaftNode {
  mutating func receiveRead(_ request: Message) {
    // A single voter needs no confirmation.
    if tracker.isSingleton,
      tracker.membership.voters.contains(id) || config.removedLeaderAnswersReads
    {
      return answerRead(request, index: log.committed)
    }
    // A leader does not know the commit index until it has committed an entry in its own term.
    guard hasCommittedInTerm else { return pendingReads.append(request) }
    startRead(request)
  }

  mutating func releasePendingReads() {
    if pendingReads.isEmpty || !hasCommittedInTerm { return }
    let requests = pendingReads
    pendingReads = []
    for request in requests { startRead(request) }
  }

  private mutating func startRead(_ request: Message) {
    #if PlantedBugs
      if config.plantedBug == .readsWithoutQuorum {
        return answerRead(request, index: log.committed)
      }
    #endif
    switch readOnly.option {
    case .safe:
      readOnly.add(request, commit: log.committed)
      readOnly.receiveAck(from: id, readOnly.heartbeatContext)
      broadcastHeartbeat()
    case .leaseBased: answerRead(request, index: log.committed)
    }
  }

  /// Sends the read index to the requesting member, or to the owner for a local request.
  mutating func answerRead(_ request: Message, index: UInt64) {
    if request.from == Message.nobody || request.from == id {
      guard let entry = request.entries.first else { return }
      readStates.append(ReadState(index: index, context: entry.data))
    } else {
      send(Message(.readIndexResp, to: request.from, index: index, entries: request.entries))
    }
  }

  private var hasCommittedInTerm: Bool { log.term(at: log.committed) == term }
}
