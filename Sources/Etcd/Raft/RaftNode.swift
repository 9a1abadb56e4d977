import Basics

/// One member of a Raft group: a value that turns inputs into a `Ready`.
///
/// It does no I/O, and its only clock is `tick()`. Inputs include `tick`, `step` (a message from
/// another member), `propose` and `readIndex`. After any input, the owner runs this loop:
///
///     while node.hasReady {
///       let ready = node.ready()
///       // write ready.snapshot, ready.entries, ready.hardState; sync if ready.mustSync
///       try node.storage.write(ready)
///       // send ready.messages, apply ready.committedEntries (applyConfChange for conf changes)
///       node.advance()
///     }
///
/// That is the synchronous mode, in which the member blocks while the disk writes. With
/// `asyncStorageWrites`, each write is a message and the member continues immediately:
///
///     while node.hasReady {
///       for message in node.ready().messages {
///         switch message.to {
///         case Message.appendThread: appendQueue.append(message)  // disk, in order
///         case Message.applyThread: applyQueue.append(message)    // state machine, in order
///         default: network.send(message)                          // without waiting for the disk
///         }
///       }
///     }
///     // when the disk says that the first of appendQueue is durable:
///     for message in try node.persisted(appendQueue.removeFirst()) { network.send(message) }
///     // when the entries of the first of applyQueue are applied:
///     try node.applied(applyQueue.removeFirst())
///
/// `persisted` updates `storage` and returns the votes and acknowledgements that were waiting for
/// the write. A `storageAppend` without responses needs no sync. Both calls must be made in queue
/// order, and `hasReady` may be true again after either. A member that crashes loses its queues and
/// restarts from its disk.
///
/// In both modes:
/// - A snapshot may overtake committed entries that were handed out earlier, so skip entries at or
///   below the installed index.
/// - Send each `snap` message with the current state, and report the outcome with `reportSnapshot`.
/// - Stop a member that learns of its removal.
/// - In a forwarded message, `from` is the original sender.
///
/// A copy of a node captures its whole state. The node is deterministic: its only random value, the
/// election timeout, comes from `RaftConfig.prng`.
public struct RaftNode: Sendable {
  public let config: RaftConfig
  public var id: UInt64 { config.id }

  // Persistent state, in addition to the log (thesis figure 3.1).
  public internal(set) var term: UInt64 = 0
  public internal(set) var vote: UInt64 = Message.nobody
  var log: RaftLog

  // The role and its timers.
  public internal(set) var role = RaftRole.follower
  /// The known leader of this term; 0 if none.
  public internal(set) var leader: UInt64 = Message.nobody
  public internal(set) var isLearner = false
  /// Ticks since the last message from a leader, the start of the campaign, or the last
  /// CheckQuorum.
  public internal(set) var electionElapsed = 0
  /// A leader's ticks since its last heartbeats.
  public internal(set) var heartbeatElapsed = 0
  /// A random value in `electionTicks ..< 2 * electionTicks`, chosen again at each change of role.
  public internal(set) var randomizedElectionTimeout = 0
  var prng: PRNG

  // A leader's state.
  var tracker: ProgressTracker
  /// The target of the leadership transfer in progress; 0 if none.
  public internal(set) var leadTransferee: UInt64 = Message.nobody
  /// No configuration change may be proposed until this index is applied.
  var pendingConfIndex: UInt64 = 0
  /// Payload bytes of entries appended in this term and not yet applied.
  var uncommittedSize: UInt64 = 0
  var readOnly: ReadOnlyQueue
  /// Reads that came before the leader had committed anything in its term.
  var pendingReads: [Message] = []

  // Output for the next Ready.
  var messages: [Message] = []
  /// Votes and acknowledgements, which are held until the current unstable state is on disk.
  var messagesAfterAppend: [Message] = []
  var readStates: [ReadState] = []
  var previousSoftState: SoftState
  var previousHardState: HardState
  // In synchronous mode, the messages to itself that `advance()` processes.
  var stepsOnAdvance: [Message] = []
  var stableOnAdvance: StableNotice?
  var appliedOnAdvance: AppliedNotice?
  var events: [RaftEvent] = []

  /// Creates a member that resumes from `storage`. With empty storage, it knows no members.
  public init(config: RaftConfig, storage: MemoryStorage) throws(RaftError) {
    try config.validate()
    self.config = config
    prng = config.prng
    log = RaftLog(
      storage: storage,
      maxApplyingSize: config.maxCommittedSizePerReady ?? config.maxSizePerMessage)
    tracker = ProgressTracker(
      maxInflightMessages: config.maxInflightMessages, maxInflightBytes: config.maxInflightBytes)
    readOnly = ReadOnlyQueue(option: config.readOnlyOption)
    previousSoftState = SoftState(leader: Message.nobody, role: .follower)
    previousHardState = HardState()

    try restoreMembership(config.confState ?? storage.snapshot.confState)
    let saved = storage.hardState
    if !saved.isEmpty {
      try log.restoreCommit(saved.commit)
      term = saved.term
      vote = saved.vote
    }
    if config.applied > 0 { try log.applied(to: config.applied, size: 0) }
    becomeFollower(term: term, leader: Message.nobody, reason: .started)
    previousSoftState = softState
    previousHardState = hardState
  }

  /// The stable storage. The owner writes durable state to it, compacts it, and creates snapshots.
  public var storage: MemoryStorage {
    _read { yield log.storage }
    _modify { yield &log.storage }
  }

  public var softState: SoftState { SoftState(leader: leader, role: role) }
  public var hardState: HardState { HardState(term: term, vote: vote, commit: log.committed) }
  public var committed: UInt64 { log.committed }
  public var applied: UInt64 { log.applied }
  public var lastIndex: UInt64 { log.lastIndex }
  public var firstIndex: UInt64 { log.firstIndex }

  /// The term of the entry at `index`; nil if it is compacted or beyond the end of the log.
  public func term(at index: UInt64) -> UInt64? { log.term(at: index) }
  /// The entry at `index`; nil if the log does not have it.
  public func entry(at index: UInt64) -> Entry? {
    guard index >= log.firstIndex, index <= log.lastIndex else { return nil }
    return log.entries(from: index, fitting: 1)?.first
  }

  // MARK: Inputs

  /// Advances the member's logical clock by one tick.
  public mutating func tick() {
    if role == .leader { tickHeartbeat() } else { tickElection() }
  }

  /// Takes a message from another member.
  public mutating func step(_ message: Message) throws(RaftError) {
    let fromStorage = Message.isStorageThread(message.from)
    if message.type.isLocal, !fromStorage { throw .cannotStepLocalMessage }
    if message.type.isResponse, !fromStorage, !tracker.progress.contains(message.from) {
      throw .peerNotFound
    }
    if !isWellFormed(message) { throw .malformedMessage }
    try receive(message)
  }

  /// Proposes appending `data` to the log. A follower forwards it to the leader. Success does not
  /// mean that it is committed: the entry may be lost if the leader fails.
  public mutating func propose(_ data: Blob) throws(RaftError) {
    try receive(Message(.prop, from: id, entries: [Entry(data: data)]))
  }

  /// Proposes several entries at once: all are appended, or none.
  public mutating func propose(_ data: [Blob]) throws(RaftError) {
    try receive(Message(.prop, from: id, entries: data.map { Entry(data: $0) }))
  }

  /// Proposes a membership change. The leader replaces an invalid change with an empty entry, and
  /// records an event with the reason.
  public mutating func proposeConfChange(_ change: ConfChange) throws(RaftError) {
    try receive(Message(.prop, entries: [change.entry]))
  }

  /// Asks for a linearizable read: a `ReadState` with the same context comes in a later Ready, or
  /// never, if leadership changes; the owner must ask again after a while.
  public mutating func readIndex(_ context: Blob) {
    receiveOwn(Message(.readIndex, entries: [Entry(data: context)]))
  }

  /// Starts an election now.
  public mutating func campaign() { startCampaign(.requested) }

  /// Hands leadership to `id`; on a follower, asks the leader to.
  public mutating func transferLeadership(to id: UInt64) {
    receiveOwn(Message(.transferLeader, from: id))
  }

  /// Forgets who leads, so that this follower may vote for another at once.
  public mutating func forgetLeader() { receiveOwn(Message(.forgetLeader)) }

  /// Reports that the last message to `id` could not be delivered.
  public mutating func reportUnreachable(_ id: UInt64) {
    receiveOwn(Message(.unreachable, from: id))
  }

  /// Reports the outcome of sending a snapshot to `id`. Until then, the leader sends that member
  /// nothing more unless it acknowledges something.
  public mutating func reportSnapshot(_ id: UInt64, failed: Bool) {
    receiveOwn(Message(.snapStatus, from: id, reject: failed))
  }

  /// Returns and clears the events since the last call, oldest first.
  public mutating func takeEvents() -> [RaftEvent] {
    defer { events = [] }
    return events
  }

  /// Overrides the randomized election timeout, for tests that need a specific order.
  public mutating func setRandomizedElectionTimeout(_ ticks: Int) {
    precondition(ticks > 0, "an election timeout of \(ticks) ticks")
    randomizedElectionTimeout = ticks
  }

  // MARK: Helpers

  /// Handles a locally generated message, ignoring non-fatal errors.
  mutating func receiveOwn(_ message: Message) {
    takeOwn { node throws(RaftError) in try node.receive(message) }
  }

  /// Runs `take` for a locally generated input. Ignores non-fatal errors; a fatal one is a bug and
  /// traps.
  mutating func takeOwn(_ take: (inout RaftNode) throws(RaftError) -> Void) {
    do {
      try take(&self)
    } catch {
      precondition(!error.isFatal, "an input of its own broke the log: \(error)")
    }
  }

  static let maxEvents = 1024

  /// Records an event. If the owner never drains them, only the latest are kept.
  mutating func note(_ kind: RaftEvent.Kind) {
    if events.count == Self.maxEvents { events.removeFirst(Self.maxEvents / 2) }
    events.append(RaftEvent(term: term, kind: kind))
  }

  /// Whether some member could have sent `message` to this one.
  private func isWellFormed(_ message: Message) -> Bool {
    switch message.type {
    case .vote, .preVote: return message.term != 0
    case .voteResp, .preVoteResp: return message.term != 0 || message.reject
    case .heartbeat, .heartbeatResp: return message.from != id
    case .appResp: return message.from != id || !message.reject
    case .app:
      var expected = EntryID(term: message.logTerm, index: message.index)
      for entry in message.entries {
        expected.index += 1
        guard entry.index == expected.index, entry.term >= expected.term else { return false }
        expected.term = entry.term
      }
      return true
    default: return true
    }
  }

  /// Queues a message, filling in the sender and term.
  ///
  /// The parameter is consumed to avoid copying a dozen words and three references on this hot
  /// path.
  mutating func send(_ draft: consuming Message) {
    var message = draft
    if message.from == Message.nobody { message.from = id }
    switch message.type {
    case .vote, .voteResp, .preVote, .preVoteResp:
      // Vote messages carry the campaign's term, which may differ from the sender's. It is 0 only
      // if a member still in term 0 rejects a pre-vote.
      precondition(message.term != 0 || message.reject, "no term on \(message.type)")
    case .prop, .readIndex:
      // Forwarded requests carry no term, so that the leader accepts them in any term.
      precondition(message.term == 0, "term \(message.term) on \(message.type)")
    default:
      precondition(message.term == 0, "term \(message.term) on \(message.type)")
      message.term = term
    }
    switch message.type {
    case .appResp, .voteResp, .preVoteResp:
      // Reserve a slot for the `storageAppendResp` that `addStorageMessages` appends.
      if messagesAfterAppend.isEmpty { messagesAfterAppend.reserveCapacity(2) }
      messagesAfterAppend.append(message)
    default:
      precondition(message.to != id, "\(message.type) to itself")
      messages.append(message)
    }
  }
}

extension RaftNode: Digestible {
  public func digest(into digest: inout Digest) {
    for word in [id, term, vote, leader, leadTransferee, pendingConfIndex, uncommittedSize] {
      digest.combine(word)
    }
    for count in [electionElapsed, heartbeatElapsed, randomizedElectionTimeout] {
      digest.combine(count)
    }
    digest.combine(UInt64(role.rawValue))
    digest.combine(isLearner)
    for word in [prng.state.0, prng.state.1, prng.state.2, prng.state.3] { digest.combine(word) }
    log.digest(into: &digest)
    tracker.digest(into: &digest)
    readOnly.digest(into: &digest)
    for queue in [pendingReads, messages, messagesAfterAppend, stepsOnAdvance] {
      digest.combine(queue.count)
      for message in queue { message.digest(into: &digest) }
    }
    digest.combine(stableOnAdvance != nil)
    digest.combine(appliedOnAdvance != nil)
    stableOnAdvance?.digest(into: &digest)
    appliedOnAdvance?.digest(into: &digest)
    digest.combine(readStates.count)
    for state in readStates { state.digest(into: &digest) }
    digest.combine(previousSoftState.leader)
    digest.combine(UInt64(previousSoftState.role.rawValue))
    previousHardState.digest(into: &digest)
  }
}
