import Basics
import Etcd
import KubeAPI
import MVCC

/// How a request comes in, who asks, what is turned away, and how calls end.
extension APIServer {
  /// The user of the server's own loopback client.
  static let loopbackUser = "system:apiserver"

  mutating func accept(
    _ client: Client, _ request: APIRequest, _ time: HostTime, into effects: inout Effects
  ) {
    var request = request
    var authorization: AccessDecision?
    if needsAuthorization(request) {
      authorization = authorize(client, request, time, into: &effects)
      guard let authorization else { return }
      request.user = authorization.user.name
    }
    // A request for a custom resource is checked once its definition is known.
    if let refusal = request.kind.isCustom ? nil : Self.check(request) {
      effects.respond(client, .status(refusal))
      return
    }
    if let answer: APIResponse = translate(&request) { return effects.respond(client, answer) }
    if request.verb == .watch {
      openWatch(client, request, time, into: &effects)
      return
    }
    guard hasCapacity(for: request) else {
      rejected += 1
      effects.respond(
        client,
        .status(
          APIStatus(
            code: 429, reason: .tooManyRequests,
            message: "Too many requests, please try again later.", retryAfterSeconds: 1)))
      return
    }
    let id = begin(.client(client), request, time, into: &effects)
    callOfClient[client] = id
    if let authorization { calls.modify(id) { $0.authorization = authorization } }
    route(id, time, into: &effects)
  }

  private func hasCapacity(for request: APIRequest) -> Bool {
    request.isMutating
      ? writesInFlight < configuration.maxMutatingRequestsInflight
      : readsInFlight < configuration.maxRequestsInflight
  }

  /// What no server can make sense of.
  static func check(_ request: APIRequest) -> APIStatus? {
    switch request.verb {
    case .get, .update, .patch, .delete:
      if request.name.isEmpty { return .badRequest("name is required") }
    case .create:
      if request.subresource != nil && request.name.isEmpty {
        return .badRequest("name is required")
      }
    case .list, .watch, .deletecollection: break
    }
    if request.kind.isNamespaced, request.namespace.isEmpty, request.verb.needsNamespace {
      return .badRequest("an empty namespace may not be set during creation")
    }
    guard let subresource = request.subresource else { return nil }
    return request.kind.definition.subresources.contains(subresource) ? nil : .unknownResource
  }

  /// Enters a call in the books.
  mutating func begin(
    _ requester: Call.Requester, _ request: APIRequest, _ time: HostTime,
    into effects: inout Effects
  ) -> UInt64 {
    let id = nextCall
    nextCall += 1
    let timeout = self.timeout(of: request)
    let deadline = time.monotonic + timeout
    calls[id] = Call(
      id: id, requester: requester, request: request, cause: effects.cause, deadline: deadline)
    if case .client = requester {
      if request.isMutating { writesInFlight += 1 } else { readsInFlight += 1 }
      mostCalls = max(mostCalls, calls.count)
      let queue = request.writesOneObject ? 1 : 0
      deadlines[queue].calls.append((id, deadline))
      if !deadlines[queue].isArmed {
        deadlines[queue].isArmed = true
        effects.arm(TimerID(tag: TimerTag.deadline, payload: UInt64(queue)), after: timeout)
      }
    }
    return id
  }

  /// Starts a call, or parks it until the caches that it needs are filled.
  mutating func route(_ id: UInt64, _ time: HostTime, into effects: inout Effects) {
    guard var call = calls[id] else { return }
    let kind: ResourceKind = call.request.kind
    if kind.isReview { return review(call, time, into: &effects) }
    if kind.isMetrics, !call.isMutating { return startScrape(call, time, into: &effects) }
    if kind == .pod, call.request.isForKubelet { return startGet(id, into: &effects) }
    var canStart: Bool = call.request.verb == .get || hasCaches(for: kind)
    if !kind.isEssential {
      do throws(APIStatus) { canStart = try resolve(&call.request, into: &effects) } catch {
        return finish(id, .status(error), into: &effects)
      }
      calls[id] = call
    }
    guard canStart else { return park(id) }
    switch call.request.verb {
    case .list: startList(id, time, into: &effects)
    case .deletecollection: startCollection(id, time, into: &effects)
    case .get: startGet(id, into: &effects)
    case .watch: break
    case .create, .update, .patch, .delete: startWrite(id, time, into: &effects)
    }
  }

  mutating func park(_ id: UInt64) {
    calls[id]?.stage = .parked
    parked.append(id)
  }

  /// A cache is filled: what waited for it goes on in the order it came.
  mutating func unpark(_ time: HostTime, into effects: inout Effects) {
    let waiting = parked
    parked = []
    for id in waiting {
      guard let call = calls[id] else { continue }
      effects.because(call.cause)
      route(id, time, into: &effects)
    }
    let parked = parkedWatches
    parkedWatches = []
    for watch in parked {
      effects.because(watch.cause)
      if watch.authorizationDeadline == nil {
        openWatch(watch.client, watch.request, time, into: &effects)
      } else {
        accept(watch.client, watch.request, time, into: &effects)
      }
    }
  }

  /// etcd's answer to what a call asked: the call goes on from its stage.
  mutating func proceed(
    _ id: UInt64, _ answer: Result<EtcdResponse, EtcdError>, _ time: HostTime,
    into effects: inout Effects
  ) {
    guard let call = calls[id] else { return }
    effects.because(call.cause)
    let response: EtcdResponse
    switch answer {
    case .success(let given): response = given
    case .failure(let error):
      failed(call, error, into: &effects)
      return
    }
    switch (call.stage, response) {
    case (.getting, .range(let found)): finishGet(call, found, into: &effects)
    case (.askingRevision, .range(let found)):
      revisionKnown(id, found.revision, into: &effects)
    case (.paging, .range(let found)): finishPage(call, found, into: &effects)
    case (.reading, .range(let found)):
      calls.modify(id) {
        $0.current = found.kvs.first?.object
        $0.isCurrentFresh = true
      }
      attempt(id, time, into: &effects)
    case (.lookingUp(let kind, let key), .range(let found)):
      lookedUp(id, ObjectReference(kind, key), found.kvs.first?.object, time, into: &effects)
    case (.readingBudgets, .range(let found)): checkBudgets(call, found, time, into: &effects)
    case (.committing, .txn(let result)): committed(id, result, time, into: &effects)
    default:
      finish(id, .status(.internalError("etcd gave an unexpected answer")), into: &effects)
    }
  }

  /// How long after a broken connection a read is tried again.
  static let readRetry = Span.milliseconds(100)

  private mutating func failed(_ call: Call, _ error: EtcdError, into effects: inout Effects) {
    // The etcd client retries what changes nothing (clientv3, repeatable policy), and also a write
    // whose time was over before there was a leader to take it (retry_interceptor.go).
    let isRetried =
      error.code == .deadlineExceeded || error.code == .unavailable && call.stage != .committing
    if isRetried, !call.isOrphan {
      effects.arm(TimerID(tag: TimerTag.retry, payload: call.id), after: Self.readRetry)
      return
    }
    if error.code == .unavailable, call.stage == .committing { keepUnanswered(call) }
    finish(call.id, .status(APIServer.status(for: error, call)), into: &effects)
  }

  /// etcd's refusal in the server's words: most pass as they are with a 500.
  private static func status(for error: EtcdError, _ call: Call) -> APIStatus {
    if error == .compacted {
      return ContinueToken.expired
    }
    return APIStatus(code: 500, reason: .unknown, message: error.message)
  }

  /// A call that waits to ask again does so.
  mutating func retry(_ id: UInt64, _ time: HostTime, into effects: inout Effects) {
    guard let call = calls[id] else { return }
    effects.because(call.cause)
    switch call.stage {
    case .getting, .askingRevision, .paging: route(id, time, into: &effects)
    case .reading, .readingBudgets: readCurrent(id, into: &effects)
    case .lookingUp(let kind, let key): askObject(id, kind, key, into: &effects)
    case .committing where call.isOrphan: calls[id] = nil
    case .committing where call.deadline <= time.monotonic:
      finish(id, .status(Self.timedOut), into: &effects)
    case .committing: commit(id, into: &effects)
    case .parked, .awaitingRevision, .awaitingQuota, .awaitingLease, .askingKubelets, .collecting,
      .chargingBudget:
      break
    }
  }

  /// Answers a call and forgets it.
  mutating func finish(_ id: UInt64, _ response: APIResponse, into effects: inout Effects) {
    guard let call = calls.removeValue(forKey: id) else { return }
    forgetDeadlines()
    if calls.isEmpty, mostCalls > 64 {
      // The room of a busy hour would be copied with the world ever after.
      calls = LookupTable()
      mostCalls = 0
    }
    switch call.requester {
    case .client(let client):
      release(call, client)
      answered += 1
      let warnings: [String] = call.warnings + call.admissionWarnings
      effects.respond(client, response.presented(to: call.request, warnings: warnings))
    case .own(.finalizeDefinition(let name)): finalizing.removeAll { $0 == name }
    case .own, .nobody: break
    case .collection(let parent): deletedOne(parent, response, into: &effects)
    case .eviction(let parent): budgetCharged(parent, response, into: &effects)
    }
  }

  private mutating func release(_ call: Call, _ client: Client) {
    callOfClient[client] = nil
    if call.isMutating { writesInFlight -= 1 } else { readsInFlight -= 1 }
  }

  /// Deadlines of calls that are over go as soon as none before them waits: nearly all are met.
  private mutating func forgetDeadlines() {
    for queue in deadlines.indices {
      while let first = deadlines[queue].calls.first, !calls.contains(first.call) {
        deadlines[queue].calls.dropPrefix(before: deadlines[queue].calls.startIndex + 1)
      }
    }
  }

  // MARK: Giving up

  /// What the write of one object has of `--request-timeout` (endpoints/handlers/rest.go,
  /// requestTimeoutUpperBound).
  var writeTimeout: Span { min(configuration.requestTimeout, .seconds(34)) }

  func timeout(of request: APIRequest) -> Span {
    request.writesOneObject ? writeTimeout : configuration.requestTimeout
  }

  static let timedOut = APIStatus(
    code: 504, reason: .timeout,
    message: "Timeout: request did not complete within requested timeout - "
      + "context deadline exceeded")

  /// The time is over: what etcd may still do is done, but nobody is told.
  mutating func endOverdue(_ queue: Int, _ time: HostTime, into effects: inout Effects) {
    deadlines[queue].isArmed = false
    while let next = deadlines[queue].calls.first {
      guard next.at <= time.monotonic || !calls.contains(next.call) else { break }
      // Out of the queue first: a call that is finished takes others along that are over.
      deadlines[queue].calls.dropPrefix(before: deadlines[queue].calls.startIndex + 1)
      guard let call = calls[next.call] else { continue }
      effects.because(call.cause)
      finish(call.id, .status(Self.timedOut), into: &effects)
      outlive(call)
    }
    if let next = deadlines[queue].calls.first {
      deadlines[queue].isArmed = true
      effects.arm(
        TimerID(tag: TimerTag.deadline, payload: UInt64(queue)), after: next.at - time.monotonic)
    }
  }

  /// The client no longer waits.
  mutating func drop(_ client: Client) {
    if let place = watches.removeValue(forKey: client) {
      watchers[slots[place.kind]].remove(place.slot, kind: place.kind)
    }
    parkedWatches.removeAll { $0.client == client }
    if let id = callOfClient[client], let call = calls.removeValue(forKey: id) {
      release(call, client)
      outlive(call)
    }
  }

  /// A transaction on its way can't be called back: if etcd carries it out, the trace says so.
  private mutating func outlive(_ call: Call) {
    guard call.stage == .committing else { return }
    var orphan = call
    orphan.requester = .nobody
    calls[call.id] = orphan
  }

  mutating func drop(connection: ConnectionID) {
    let from = Client(connection: connection, request: 0)
    let to = connection == .max ? nil : Client(connection: connection + 1, request: 0)
    for (client, _) in watches.range(from: from, to: to) { drop(client) }
    for (client, _) in callOfClient.range(from: from, to: to) { drop(client) }
    parkedWatches.removeAll { $0.client.connection == connection }
  }
}

extension APIRequest {
  /// A `deletecollection` writes many, and may take as long as a list.
  var writesOneObject: Bool { isMutating && verb != .deletecollection && subresource != .exec }
}

extension APIRequest.Verb {
  fileprivate var needsNamespace: Bool {
    switch self {
    case .get, .create, .update, .patch, .delete: true
    case .list, .watch, .deletecollection: false
    }
  }
}
