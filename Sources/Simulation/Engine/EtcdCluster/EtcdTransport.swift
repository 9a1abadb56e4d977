import APIServer
import Basics
import Etcd
import KubeAPI
import MVCC
import Raft
import SimulationKernel

/// Steps the etcd members and connects them to their peers, disks and clients.
extension World {
  /// The index of the member with this ID in `cluster`, by default the current cluster.
  package func memberIndex(_ id: UInt64, in cluster: UInt64? = nil) -> Int? {
    let cluster = cluster ?? etcd.clusterID
    return etcd.launches.firstIndex { $0.memberID == id && $0.clusterID == cluster }
  }

  package func etcdProcess(_ index: Int) -> ProcessID { processes.etcd[index] }

  mutating func stepEtcd(_ id: ProcessID, _ payload: Payload, cause: TraceID) {
    switch payload {
    case .timer:
      probePeersIfDue(of: id)
      stepMember(id, .tick, cause: cause)
    case .diskDone(let write):
      let index = processes[id].index
      guard etcd.disks[index].completeOldest() == write else {
        preconditionFailure("fsyncs of one log finish in order")
      }
      stepMember(id, .diskDone(writeID: write), cause: cause)
    case .message(let message):
      switch message.content {
      case .peer(let message): stepMember(id, .peerMessage(message), cause: cause)
      case .peerGone(let peer): stepMember(id, .peerUnreachable(peer), cause: cause)
      case .etcd(let server, let incarnation, let number, let request):
        guard processes[server].incarnation == incarnation else { return }
        monitor.observeWrite(from: processes[server].role, at: now)
        stepMember(
          id, .client(token: token(server, incarnation), requestID: number, request), cause: cause)
      case .etcdOutside(let token, let number, let request):
        stepMember(id, .client(token: token, requestID: number, request), cause: cause)
      case .etcdClientGone(let token): stepMember(id, .disconnected(token: token), cause: cause)
      case .diskFailed:
        guard etcd.disks[processes[id].index].isFull else { return }
        rememberState(ofMember: processes[id].index)
        stepMember(id, .diskFailed, cause: cause)
      default: break
      }
    case .control: break
    }
  }

  mutating func startEtcd(_ id: ProcessID, cause: TraceID) {
    let index = processes[id].index
    if let refusal = openEtcdDirectory(index, cause: cause) {
      return exit(id, code: 1, reason: refusal, cause: cause)
    }
    etcd.members[index] = makeEtcdMember(
      index, host: processes[id].host, incarnation: processes[id].incarnation)
    let log = etcd.disks[index].durable
    let contents = DiskContents(
      records: Array(log), firstRecord: log.startIndex,
      corruptRecord: etcd.disks[index].corruptRecord)
    stepMember(id, .start(contents), cause: cause)
    renumberEtcdDirectory(index)
    for server in etcd.pools.indices {
      guard let position = etcd.pools[server].position(of: id) else { continue }
      etcd.pools[server].links[position].arrivals = (now, now)
    }
  }

  /// Keeps what a member has applied. One that ends by itself has dropped its state by then, so this
  /// also comes before an event that ends it.
  mutating func rememberState(ofMember index: Int) {
    let member = etcd.members[index]
    if member.config.clusterID == etcd.clusterID, member.revision > (etcd.lastStore?.revision ?? 0)
    {
      etcd.lastStore = member.store
    }
    closeEtcdDirectory(index)
  }

  /// The token for a connection to a member. It encodes the API server and its incarnation.
  func token(_ server: ProcessID, _ incarnation: UInt32) -> UInt64 {
    UInt64(incarnation) << 32 | UInt64(server)
  }

  mutating func stepMember(_ id: ProcessID, _ event: EtcdEvent, cause: TraceID) {
    let index = processes[id].index
    // Move the buffer out of the world while applying the effects, to avoid copying it.
    var list: [EtcdEffect] = []
    swap(&list, &memberEffects)
    etcd.members[index].step(
      event, now: time(of: id).monotonic, sharing: &etcd.recentRevisions, into: &list)
    var cause = cause
    for effect in list {
      switch effect {
      case .send(let to, let message): sendToPeer(index, to, message, cause: cause)
      case .respond(let token, let number, let response):
        answer(id, token, number, response, cause: cause)
      case .watch(let response) where EtcdClients.client(of: response.watch.stream) != nil:
        answerOutside(
          id, response.watch.stream, .watch(response),
          cause: causeOf(revision: response.events.last?.kv.modRevision ?? 0) ?? cause)
      case .watchCanceled(let watch, let error, let compacted)
      where EtcdClients.client(of: watch.stream) != nil:
        answerOutside(
          id, watch.stream, .watchCanceled(watch, error, compactRevision: compacted),
          cause: cause)
      case .watch(let response):
        deliver(
          id, response.watch.stream, .etcdWatch(response),
          revision: response.events.last?.kv.modRevision ?? 0, cause: cause)
      case .watchCanceled(let watch, let error, _):
        deliver(
          id, watch.stream, .etcdWatchCanceled(UInt64(bitPattern: watch.id), error),
          revision: 0, cause: cause)
      case .write(let write, let records): log(id, write, records, cause: cause)
      case .releaseWAL(let record): etcd.disks[index].dropPrefix(before: record)
      case .arm(let span): arm(id, 0, after: span, cause: .none)
      case .stopped: kill(id, cause: cause)
      case .exit(let reason, let code):
        exit(id, code: code, reason: reason, cause: diskFaultRecord(index) ?? cause)
      case .note(let note):
        wakeProbes(after: note, ofMember: index)
        recordReturn(after: note, of: id, cause: cause)
        if let words = describe(note, member: index) {
          cause = record(words, by: id, cause: cause)
        }
        if case .started = note, etcd.launches[index].clusterID == etcd.clusterID {
          monitor.observeStart(of: etcd.members[index], member: index, at: now)
        }
        if case .raft(let event) = note, case .becameLeader = event.kind,
          etcd.launches[index].clusterID == etcd.clusterID
        {
          monitor.observeLeader(
            index, term: event.term, lastIndex: etcd.members[index].lastIndex, at: now)
        }
      }
    }
    list.removeAll(keepingCapacity: true)
    swap(&list, &memberEffects)
    if planted != nil { applyPlantedMemberBug(index) }
    // Invariants are not checked for members of a cluster that has been replaced.
    guard etcd.launches[index].clusterID == etcd.clusterID else {
      return monitor.observeReplaced(revision: etcd.members[index].revision)
    }
    let commit: UInt64 = etcd.members[index].committedIndex
    let revision: Int64 = etcd.members[index].revision
    if monitor.mustLook(
      at: index, incarnation: processes[id].incarnation, commit: commit, revision: revision)
    {
      observeMember(index, incarnation: processes[id].incarnation, commit, revision)
    }
  }

  /// Reports the changes from a member's step to the invariant monitor.
  private mutating func observeMember(
    _ index: Int, incarnation: UInt32, _ commit: UInt64, _ revision: Int64
  ) {
    let checked = monitor.checkedCommit(of: index, incarnation: incarnation)
    if commit > checked {
      var entry = max(checked + 1, etcd.members[index].firstIndex)
      while entry <= commit {
        if let term = etcd.members[index].entryTerm(at: entry) {
          monitor.observe(entry, term: term, member: index, at: now)
        }
        entry += 1
      }
      monitor.checked(commit, of: index)
    }
    if monitor.observe(revision, of: index, at: now), let store = etcd.members[index].store {
      noteWrites(in: store, after: monitor.appliedRevision)
      checkOrdinals(in: store, after: monitor.appliedRevision)
      checkQuotas(in: store, after: monitor.appliedRevision)
      monitor.apply(store, at: now)
    }
  }

  private mutating func noteWrites(in store: MVCC.Store, after revision: Int64) {
    var position = store.firstPosition(atOrAfter: revision + 1)
    while position < store.history.endIndex {
      if let object = StoredObject.object(in: store.history[position].kv.value) {
        if object.kind == .lease { noteRenewal(of: object.key) } else { activateKind(of: object) }
      } else if let old: APIObject = store.history[position].previous?.value.storedObject {
        activateKind(ofDeleted: old)
      }
      position += 1
    }
  }

  /// server/storage/backend/backend.go, defaultBatchInterval.
  private static let backendCommitInterval = Span.milliseconds(100)

  private mutating func log(
    _ id: ProcessID, _ write: UInt64, _ records: [WALRecord], cause: TraceID
  ) {
    let index = processes[id].index
    let done = etcd.disks[index].write(
      records, id: write, now: now, seed: hardwareSeed &+ UInt64(index))
    schedule(.diskDone(write), to: id, at: done, cause: cause)
    // WAL segments are preallocated at 64 MB (storage/wal/file_pipeline.go), so on a full disk it
    // is the backend's next commit that fails.
    if etcd.disks[index].isFull, records.contains(where: \.growsBackend) {
      send(.diskFailed, to: id, after: Self.backendCommitInterval, cause: cause)
    }
  }

  // MARK: Peers

  /// server/etcdserver/api/rafthttp/peer.go, ConnReadTimeout.
  private static let peerReadTimeout = Span.seconds(5)

  private mutating func sendToPeer(
    _ from: Int, _ to: UInt64, _ message: PeerMessage, cause: TraceID
  ) {
    if case .raft(let raft) = message.content, raft.type == .voteResp, !raft.reject,
      etcd.launches[from].clusterID == etcd.clusterID
    {
      monitor.observeVote(of: from, for: to, term: raft.term, at: now)
    }
    let sender = etcdProcess(from)
    guard let index = memberIndex(to, in: etcd.launches[from].clusterID) else {
      return handleClusterMismatch(from, to, cause: cause)
    }
    let receiver = etcdProcess(index)
    let here = processes[sender].host
    let there = processes[receiver].host
    // TCP needs both directions: without acknowledgements, nothing new is sent after the first
    // retransmission, 200 ms later. rafthttp drops messages that it cannot send, and Raft resends
    // them.
    guard hosts[there].isPowered, isOpen(here, there) else { return }
    guard processes[receiver].isAlive else {
      let roundTrip = network.transit(from: here, to: there, at: now) * 2
      send(.peerGone(to), to: sender, after: roundTrip, cause: .none)
      return
    }
    let pair = from * etcd.members.count + index
    let at = max(now + network.transit(from: here, to: there, at: now), etcd.raftArrivals[pair])
    // A stream that receives nothing for this long is reopened, so a message that is delayed
    // further is lost.
    guard at - now <= Self.peerReadTimeout else { return }
    etcd.raftArrivals[pair] = at
    let message = planted == nil ? message : withPlantedBug(message)
    schedule(.message(Message(.peer(message), at: now)), to: receiver, at: at, cause: cause)
  }

  // MARK: Clients

  private mutating func answer(
    _ member: ProcessID, _ token: UInt64, _ number: UInt64, _ response: EtcdResponse,
    cause: TraceID
  ) {
    if EtcdClients.client(of: token) != nil {
      return answerOutside(
        member, token, .response(request: number, response), cause: cause)
    }
    deliver(member, token, .etcdResponse(number, response), revision: 0, cause: cause)
  }
}
