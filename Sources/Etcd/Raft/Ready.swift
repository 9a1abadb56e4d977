import Basics

/// The work that the owner must do after an input: state to write, messages to send and entries to
/// apply.
public struct Ready: Sendable {
  /// The leader and this member's role; nil if unchanged.
  public var softState: SoftState?
  /// The hard state to write before `messages` are sent; nil if unchanged.
  public var hardState: HardState?
  /// Reads that may be served once their index is applied.
  public var readStates: [ReadState] = []
  /// Entries to write before `messages` are sent. They replace those at their indices.
  public var entries: [Entry] = []
  /// A snapshot to install in place of log and state, before `messages` are sent.
  public var snapshot: Snapshot?
  /// Entries to apply, in order.
  public var committedEntries: [Entry] = []
  /// The messages to send. With asynchronous writes, this includes those for the storage threads.
  public var messages: [Message] = []
  /// Whether entries and hard state must be synced before messages are sent. A snapshot must always
  /// be synced.
  public var mustSync = false
}

extension MemoryStorage {
  /// Writes the snapshot, entries and hard state of a `Ready`.
  public mutating func write(_ ready: Ready) throws(RaftError) {
    if let state = ready.hardState { setHardState(state) }
    if let snapshot = ready.snapshot, !snapshot.isEmpty { try applySnapshot(snapshot) }
    try append(ready.entries)
  }
}

extension RaftNode {
  /// Whether `ready()` would return any work.
  public var hasReady: Bool {
    if !messages.isEmpty || !messagesAfterAppend.isEmpty { return true }
    if log.unstable.hasNextEntries || log.hasNextCommitted(allowUnstable: appliesUnstable) {
      return true
    }
    if softState != previousSoftState || hardState != previousHardState { return true }
    return log.unstable.nextSnapshot != nil || !readStates.isEmpty
  }

  /// Returns the pending work. In synchronous mode, the owner must complete it and call `advance()`
  /// before calling this again.
  public mutating func ready() -> Ready {
    precondition(
      stepsOnAdvance.isEmpty && stableOnAdvance == nil && appliedOnAdvance == nil,
      "ready() twice without advance()")
    var ready = Ready()
    ready.entries = log.unstable.nextEntries
    ready.committedEntries = log.nextCommitted(allowUnstable: appliesUnstable)
    ready.snapshot = log.unstable.nextSnapshot
    // Swap instead of assigning, because appending to a shared array would copy it.
    swap(&ready.messages, &messages)
    swap(&ready.readStates, &readStates)
    let soft = softState
    if soft != previousSoftState { ready.softState = soft }
    let hard = hardState
    if hard != previousHardState { ready.hardState = hard }
    ready.mustSync =
      !ready.entries.isEmpty || hard.term != previousHardState.term
      || hard.vote != previousHardState.vote
    if config.asyncStorageWrites {
      addStorageMessages(to: &ready)
    } else {
      deferOwnSteps(&ready)
    }
    accept(ready)
    return ready
  }

  /// Takes back the message buffer of a processed Ready, to reuse its capacity.
  public mutating func reuse(_ buffer: inout [Message]) {
    guard messages.isEmpty, buffer.capacity <= 64 else { return }
    buffer.removeAll(keepingCapacity: true)
    swap(&messages, &buffer)
  }

  /// Frees the capacity of empty buffers. Call it before making a long-lived copy.
  public mutating func releaseCapacity() {
    if messages.isEmpty { messages = [] }
    if messagesAfterAppend.isEmpty { messagesAfterAppend = [] }
    if stepsOnAdvance.isEmpty { stepsOnAdvance = [] }
    for position in 0..<tracker.progress.count {
      tracker.progress[at: position].inflights.releaseCapacity()
    }
  }

  /// In synchronous mode, reports that the last Ready has been processed.
  public mutating func advance() {
    precondition(!config.asyncStorageWrites, "advance() with asynchronous storage writes")
    var steps: [Message] = []
    swap(&steps, &stepsOnAdvance)
    for step in steps { receiveOwn(step) }
    if let notice = stableOnAdvance {
      stableOnAdvance = nil
      takeOwn { (node) throws(RaftError) in try node.receive(notice) }
    }
    if let notice = appliedOnAdvance {
      appliedOnAdvance = nil
      takeOwn { (node) throws(RaftError) in try node.receive(notice) }
    }
    if stepsOnAdvance.isEmpty, steps.capacity <= 64 {
      steps.removeAll(keepingCapacity: true)
      swap(&steps, &stepsOnAdvance)
    }
  }

  /// In asynchronous mode, reports that a `storageAppend` is durable. Updates `storage`, and
  /// returns the messages to other members that were waiting for the write.
  public mutating func persisted(_ append: Message) throws(RaftError) -> [Message] {
    var others: [Message] = []
    try persisted(append) { others.append($0) }
    return others
  }

  /// Like `persisted(_:)`, but passes each message to `send`.
  public mutating func persisted(
    _ append: Message, _ send: (Message) -> Void
  ) throws(RaftError) {
    try storage.write(append)
    try deliver(append.responses, send)
  }

  /// In asynchronous mode, reports that the entries of a `storageApply` are applied.
  public mutating func applied(_ apply: Message) throws(RaftError) {
    precondition(apply.type == .storageApply, "\(apply.type) is nothing to apply")
    try deliver(apply.responses) { _ in
      preconditionFailure("applying concerns nobody else")
    }
  }

  private mutating func deliver(
    _ responses: [Message], _ send: (Message) -> Void
  ) throws(RaftError) {
    for response in responses {
      if response.to == id {
        // A member that left the group meanwhile no longer counts its own votes.
        do { try step(response) } catch  where !error.isFatal {}
      } else {
        send(response)
      }
    }
  }

  /// Whether committed entries may be applied before they are on this member's disk. That is safe
  /// in synchronous mode, because the owner writes before it applies.
  private var appliesUnstable: Bool { !config.asyncStorageWrites }

  // MARK: Building

  private mutating func addStorageMessages(to ready: inout Ready) {
    if !ready.entries.isEmpty || ready.hardState != nil || ready.snapshot != nil
      || !messagesAfterAppend.isEmpty
    {
      let state = ready.hardState ?? HardState()
      var responses: [Message] = []
      swap(&responses, &messagesAfterAppend)
      if let response = stableResponse(ready) { responses.append(response) }
      ready.messages.append(
        Message(
          .storageAppend, to: Message.appendThread, from: id, term: state.term,
          entries: ready.entries, commit: state.commit, vote: state.vote,
          snapshot: ready.snapshot, responses: responses))
    }
    if let response = appliedResponse(ready) {
      ready.messages.append(
        Message(
          .storageApply, to: Message.applyThread, from: id, entries: ready.committedEntries,
          responses: [response]))
    }
  }

  private mutating func deferOwnSteps(_ ready: inout Ready) {
    let others = messagesAfterAppend.count { $0.to != id }
    if others == 0 {
      swap(&stepsOnAdvance, &messagesAfterAppend)
    } else if others == messagesAfterAppend.count, ready.messages.isEmpty {
      // The usual case on a follower: all responses go to other members, so move the whole array.
      swap(&ready.messages, &messagesAfterAppend)
    } else {
      for message in messagesAfterAppend {
        if message.to == id {
          stepsOnAdvance.append(message)
        } else {
          ready.messages.append(message)
        }
      }
    }
    if log.hasUnstableEntries || ready.snapshot != nil {
      stableOnAdvance = StableNotice(
        term: term, last: log.hasUnstableEntries ? log.lastID : nil, snapshot: ready.snapshot)
    }
    if let last = ready.committedEntries.last {
      appliedOnAdvance = AppliedNotice(
        index: last.index, size: ready.committedEntries.encodedSize,
        payload: ready.committedEntries.payloadSize)
    }
  }

  /// The response that confirms that the current unstable state is on disk.
  ///
  /// It carries the current term and the log's last entry, even if this Ready writes no entries. It
  /// is ignored if the term has changed by then, because pending writes could replace these entries
  /// and later restore them (the ABA problem). A new term causes another write, whose response is
  /// used instead.
  private func stableResponse(_ ready: Ready) -> Message? {
    guard log.hasUnstableEntries || ready.snapshot != nil else { return nil }
    var response = Message(
      .storageAppendResp, to: id, from: Message.appendThread, term: term,
      snapshot: ready.snapshot)
    if log.hasUnstableEntries {
      let last = log.lastID
      response.index = last.index
      response.logTerm = last.term
    }
    return response
  }

  /// The response that confirms that the committed entries are applied. It has no term, because
  /// committed entries are valid in every term.
  private func appliedResponse(_ ready: Ready) -> Message? {
    if ready.committedEntries.isEmpty { return nil }
    return Message(
      .storageApplyResp, to: id, from: Message.applyThread, entries: ready.committedEntries)
  }

  private mutating func accept(_ ready: Ready) {
    if let soft = ready.softState { previousSoftState = soft }
    if let hard = ready.hardState { previousHardState = hard }
    readStates = []
    messages.removeAll(keepingCapacity: true)
    messagesAfterAppend.removeAll(keepingCapacity: true)
    log.acceptUnstable()
    if let last = ready.committedEntries.last {
      log.acceptApplying(
        last.index, size: ready.committedEntries.encodedSize, allowUnstable: appliesUnstable)
    }
  }
}
