import Basics
import Etcd
import KubeAPI
import MVCC

/// The request lifecycle: accepting, rejecting, routing and finishing calls.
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

  /// Rejects a malformed request, whatever the server's state.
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

  /// Creates and registers a call.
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
    if call.request.isForKubelet { return startGet(id, into: &effects) }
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

  /// Resumes the parked calls in order of arrival, after a cache has been filled.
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

  /// Handles an etcd response according to the call's stage.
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
    if case .range(let found) = response, let status: APIStatus = call.readError(found) {
      return finish(id, .status(status), into: &effects)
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

  /// The delay before retrying a read after a broken connection.
  static let readRetry = Span.milliseconds(100)

  private mutating func failed(_ call: Call, _ error: EtcdError, into effects: inout Effects) {
    // The etcd client retries reads (clientv3, repeatable policy), and also writes that timed out
    // while waiting for a leader (retry_interceptor.go).
    let isRetried =
      error.code == .deadlineExceeded || error.code == .unavailable && call.stage != .committing
    if isRetried, !call.isOrphan {
      effects.arm(TimerID(tag: TimerTag.retry, payload: call.id), after: Self.readRetry)
      return
    }
    if error.code == .unavailable, call.stage == .committing { keepUnanswered(call) }
    finish(call.id, .status(APIServer.status(for: error, call)), into: &effects)
  }

  /// Converts an etcd error to an API status. Most become a 500 with the same message.
  private static func status(for error: EtcdError, _ call: Call) -> APIStatus {
    if error == .compacted, let page = call.page { return page.expiry }
    return APIStatus(code: 500, reason: .unknown, message: error.message)
  }

  /// Repeats the etcd request of a call whose retry timer has fired.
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

  /// Sends a call's response and removes the call.
  mutating func finish(_ id: UInt64, _ response: APIResponse, into effects: inout Effects) {
    guard let call = calls.removeValue(forKey: id) else { return }
    forgetDeadlines()
    if calls.isEmpty, mostCalls > 64 {
      // Free the capacity left by a burst, or every later copy of the world would include it.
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
    case .own(.identityLease): identityAnswered(call.request.verb, response, into: &effects)
    case .own(.kubernetesSlice): mastersPublished(response, into: &effects)
    case .own, .nobody: break
    case .collection(let parent): deletedOne(parent, response, into: &effects)
    case .eviction(let parent): budgetCharged(parent, response, into: &effects)
    }
  }

  private mutating func release(_ call: Call, _ client: Client) {
    callOfClient[client] = nil
    if call.isMutating { writesInFlight -= 1 } else { readsInFlight -= 1 }
  }

  /// Drops the deadlines of finished calls from the front of each queue. Few calls ever time out.
  private mutating func forgetDeadlines() {
    for queue in deadlines.indices {
      while let first = deadlines[queue].calls.first, !calls.contains(first.call) {
        deadlines[queue].calls.dropPrefix(before: deadlines[queue].calls.startIndex + 1)
      }
    }
  }

  // MARK: Timeouts and cancellation

  /// The timeout for writing a single object (endpoints/handlers/rest.go,
  /// requestTimeoutUpperBound).
  var writeTimeout: Span { min(configuration.requestTimeout, .seconds(34)) }

  func timeout(of request: APIRequest) -> Span {
    request.writesOneObject ? writeTimeout : configuration.requestTimeout
  }

  static let timedOut = APIStatus(
    code: 504, reason: .timeout,
    message: "Timeout: request did not complete within requested timeout - "
      + "context deadline exceeded")

  /// Times out overdue calls. etcd may still commit their writes, but the client is not notified.
  mutating func endOverdue(_ queue: Int, _ time: HostTime, into effects: inout Effects) {
    deadlines[queue].isArmed = false
    while let next = deadlines[queue].calls.first {
      guard next.at <= time.monotonic || !calls.contains(next.call) else { break }
      // Dequeue before `finish`, which also removes entries from this queue.
      deadlines[queue].calls.dropPrefix(before: deadlines[queue].calls.startIndex + 1)
      guard let call = calls[next.call] else { continue }
      effects.because(call.cause)
      finish(call.id, .status(Self.timedOut), into: &effects)
      keepAsOrphan(call)
    }
    if let next = deadlines[queue].calls.first {
      deadlines[queue].isArmed = true
      effects.arm(
        TimerID(tag: TimerTag.deadline, payload: UInt64(queue)), after: next.at - time.monotonic)
    }
  }

  /// Cancels a client's request or watch.
  mutating func drop(_ client: Client) {
    if let place = watches.removeValue(forKey: client) {
      watchers[slots[place.kind]].remove(place.slot, kind: place.kind)
    }
    parkedWatches.removeAll { $0.client == client }
    if let id = callOfClient[client], let call = calls.removeValue(forKey: id) {
      release(call, client)
      keepAsOrphan(call)
    }
  }

  /// Keeps a call whose transaction is in flight, so that the trace records it if etcd commits it.
  private mutating func keepAsOrphan(_ call: Call) {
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
  /// Excludes `deletecollection`, which writes many objects and has the same timeout as a list.
  var writesOneObject: Bool { isMutating && verb != .deletecollection && !isConnection }
}

extension APIRequest.Verb {
  fileprivate var needsNamespace: Bool {
    switch self {
    case .get, .create, .update, .patch, .delete: true
    case .list, .watch, .deletecollection: false
    }
  }
}
