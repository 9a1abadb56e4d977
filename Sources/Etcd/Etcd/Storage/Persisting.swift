import Basics
import MVCC
import Raft

/// A snapshot on its way to a follower.
struct OutgoingSnapshot: Sendable {
  let to: UInt64
  let sentAt: Tick
  let bytes: Int

  /// How long to wait for the acknowledgement, assuming a slow link of 10 MB/s.
  var timeout: Span { .seconds(10) + .microseconds(bytes / 10) }
}

// Only one write is in progress at a time. As in etcd, appends that arrive meanwhile are batched
// into the next write and share one sync.

extension EtcdServer {
  /// Queues a `storageAppend` message from Raft for writing.
  mutating func append(_ message: Message, _ effects: inout [EtcdEffect]) throws(RaftError) {
    let hard = message.hardState
    let needsSync =
      !message.entries.isEmpty || message.snapshot != nil
      || hard.map { $0.term != lastHardState.term || $0.vote != lastHardState.vote } ?? false
    if let hard { lastHardState = hard }
    if needsSync {
      waiting.append(message)
      return
    }
    if let hard { lazyHardState = hard }
    // This message needs no sync, but it must be acknowledged after the earlier ones.
    if !waiting.isEmpty {
      waiting.append(message)
    } else if isWriting {
      writing.append(message)
    } else {
      try acknowledge(message, &effects)
    }
  }

  /// Sends the responses that were waiting for the write. Only the last append response is sent,
  /// because it covers the earlier ones (server/etcdserver/raft.go, processMessages).
  private mutating func acknowledge(
    _ message: Message, _ effects: inout [EtcdEffect]
  ) throws(RaftError) {
    let id = config.id
    var last: Int?
    try node.persisted(message) { response in
      if response.type == .appResp {
        if let last { effects.remove(at: last) }
        last = effects.count
      }
      effects.append(.send(to: response.to, PeerMessage(from: id, .raft(response))))
    }
  }

  mutating func startWrite(_ now: Tick, _ effects: inout [EtcdEffect]) {
    guard !isWriting, !waiting.isEmpty || !ownRecords.isEmpty else { return }
    var records = ownRecords
    var capacity = records.count + 1
    for message in waiting { capacity += message.entries.count + 1 }
    records.reserveCapacity(capacity)
    var hard = lazyHardState
    snapshotInWrite = nil
    for (i, record) in records.enumerated() {
      if case .snapshot(let snapshot, _) = record {
        snapshotInWrite = (snapshot.index, marks.nextRecord + i)
        hard = lastHardState
      }
    }
    for message in waiting {
      if let snapshot = message.snapshot { records.append(.snapshot(snapshot, installed: true)) }
      for entry in message.entries { records.append(.entry(entry)) }
      if let state = message.hardState { hard = state }
    }
    if var hard {
      #if PlantedBugs
        if config.plantedBug == .votesNotWritten { hard.vote = Message.nobody }
      #endif
      // After a snapshot, write the full hard state, because the earlier records will be released.
      records.end(with: hard, before: snapshotInWrite == nil ? writtenHardState : nil)
      writtenHardState = hard
    }
    // Swap to reuse the previous write's buffer.
    swap(&writing, &waiting)
    ownRecords = []
    lazyHardState = nil
    marks.wrote(records)
    isWriting = true
    writeID += 1
    writeStarted = now
    effects.append(.write(writeID: writeID, records))
  }

  /// Handles a completed write by sending the responses that were waiting for it.
  mutating func persisted(
    _ id: UInt64, _ now: Tick, _ effects: inout [EtcdEffect]
  ) throws(RaftError) {
    guard isWriting, id == writeID else { return }
    let took = now - writeStarted
    if took > .seconds(1) { effects.append(.note(.slowFsync(took))) }
    var done: [Message] = []
    swap(&done, &writing)
    isWriting = false
    if let (index, record) = snapshotInWrite {
      snapshotInWrite = nil
      effects.append(.note(.snapshotSaved(index: index)))
      if let first = marks.release(snapshot: index, record: record) {
        effects.append(.releaseWAL(before: first))
      }
    }
    for message in done {
      if let snapshot = message.snapshot { install(snapshot, &effects) }
      try acknowledge(message, &effects)
    }
    done.removeAll(keepingCapacity: done.capacity <= 16)
    swap(&done, &writing)
  }

  // MARK: Snapshots

  /// Replaces the applied state with the leader's snapshot, once that is on disk.
  private mutating func install(_ snapshot: Snapshot, _ effects: inout [EtcdEffect]) {
    guard case .boxed(let content) = snapshot.data, let box = content as? StateBox,
      snapshot.index > state.index
    else { return }
    state = box.state
    diskSnapshotIndex = snapshot.index
    memorySnapshotIndex = snapshot.index
    hub.restore(state.store)
    for member in state.members where member.id != config.id { peers.add(member.id) }
    for id in state.removed { peers.remove(id) }
    effects.append(
      .note(.snapshotInstalled(index: snapshot.index, revision: state.store.revision)))
  }

  /// Compacts the in-memory Raft log every 100 entries, keeping enough for lagging followers.
  /// Writes a snapshot to disk every `snapshotCount` entries (server/etcdserver/server.go).
  mutating func snapshotIfNeeded() {
    let due = state.index - diskSnapshotIndex > config.snapshotCount
    guard due || state.index > memorySnapshotIndex + 100 else { return }
    memorySnapshotIndex = state.index
    // Bound the list if the owner never calls `settle(through:)`. Those entries keep their
    // requests.
    if settling.count > Int(config.snapshotCatchUpEntries) { settling = [] }
    _ = try? node.storage.createSnapshot(at: state.index, confState: state.confState, data: .empty)
    // Do not compact while a snapshot is in flight: the follower will need the entries after it.
    if outgoingSnapshots.isEmpty, state.index > config.snapshotCatchUpEntries {
      try? node.storage.compact(to: state.index - config.snapshotCatchUpEntries)
    }
    guard due else { return }
    saveState()
  }

  /// Writes a snapshot of the applied state with the next records.
  mutating func saveState() {
    diskSnapshotIndex = state.index
    ownRecords.append(
      .snapshot(
        Snapshot(
          index: state.index, term: state.term, confState: state.confState,
          data: .boxed(StateBox(state))),
        installed: false))
  }

  /// Reports timed-out snapshots to Raft, so that it retries them.
  mutating func expireSnapshots(_ now: Tick, _ effects: inout [EtcdEffect]) {
    guard !outgoingSnapshots.isEmpty else { return }
    var kept: [OutgoingSnapshot] = []
    for snapshot in outgoingSnapshots {
      guard node.progress(of: snapshot.to)?.state == .snapshot else { continue }
      let waited = now - snapshot.sentAt
      if waited < snapshot.timeout {
        kept.append(snapshot)
      } else {
        node.reportSnapshot(snapshot.to, failed: true)
        effects.append(.note(.snapshotSendFailed(to: snapshot.to, after: waited)))
      }
    }
    outgoingSnapshots = kept
  }
}
