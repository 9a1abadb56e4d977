import Basics
import Etcd
import KubeAPI
import MVCC

/// GET and LIST.
extension APIServer {
  /// How long a read waits for a cache to reach its revision (cacher.go).
  static let freshnessTimeout = Span.seconds(3)

  // MARK: GET

  /// Reads from the cache if the resource version is 0; otherwise makes a quorum read in etcd.
  mutating func startGet(_ id: UInt64, into effects: inout Effects) {
    guard let call = calls[id] else { return }
    let cache = cache(call.request.kind)
    if call.request.options.resourceVersion == 0, cache.isReady,
      cache.readError(call.request.key) == nil
    {
      answerGet(call, cache.get(call.request.key), into: &effects)
      return
    }
    calls.modify(id) { $0.stage = .getting }
    askObject(id, call.request.kind, call.request.key, into: &effects)
  }

  mutating func askObject(
    _ id: UInt64, _ kind: ResourceKind, _ key: ObjectKey, into effects: inout Effects
  ) {
    ask(
      .range(RangeRequest(key: StorageKey.object(kind, key))), for: .call(id), into: &effects)
  }

  mutating func finishGet(_ call: Call, _ found: RangeResponse, into effects: inout Effects) {
    answerGet(call, found.kvs.first?.object, into: &effects)
  }

  private mutating func answerGet(
    _ call: Call, _ object: APIObject?, into effects: inout Effects
  ) {
    if call.request.subresource == .proxy, let object,
      case .relayed(let request)? = call.request.body
    {
      calls.modify(call.id) { $0.stage = .askingKubelets }
      effects.kubelet(call.id, node: "", .proxy(object, request))
    } else if case .log(let options)? = call.request.body, let node = options.cursor?.node,
      !node.isEmpty
    {
      // This continues a stream, which does not end when its pod is deleted.
      calls.modify(call.id) { $0.stage = .askingKubelets }
      effects.kubelet(call.id, node: node, .log(call.request.key, options))
    } else if call.request.isForKubelet, let pod: Pod = object?.pod {
      forward(call, to: pod, into: &effects)
    } else if let object {
      finish(call.id, .object(object), into: &effects)
    } else {
      finish(
        call.id, .status(.notFound(call.request.kind, call.request.name)), into: &effects)
    }
  }

  // MARK: LIST

  /// A list without a resource version is consistent: the server gets etcd's current revision and
  /// waits for the cache to reach it. Version 0 is served from the cache at once, and version N
  /// once the cache reaches N. A continued list is read from etcd at the token's revision.
  mutating func startList(_ id: UInt64, _ time: HostTime, into effects: inout Effects) {
    guard let call = calls[id] else { return }
    let options = call.request.options
    if !options.continueToken.isEmpty {
      guard let token = ContinueToken(text: options.continueToken) else {
        finish(
          id, .status(.badRequest("invalid continue token: continue key is not valid")),
          into: &effects)
        return
      }
      calls[id]?.page = token
      askPage(id, into: &effects)
      return
    }
    guard call.request.kind != .event, cache(call.request.kind).isReady else {
      askPage(id, into: &effects)
      return
    }
    switch options.resourceVersion {
    case nil:
      calls[id]?.stage = .askingRevision
      let range = RangeRequest(prefix: StorageKey.prefix(call.request.kind), limit: 1)
      ask(.range(range), for: .call(id), into: &effects)
    case 0: serveList(id, into: &effects)
    case let revision?: awaitRevision(id, revision, into: &effects)
    }
  }

  mutating func revisionKnown(_ id: UInt64, _ revision: Int64, into effects: inout Effects) {
    awaitRevision(id, revision, into: &effects)
    if case .awaitingRevision = calls[id]?.stage {
      // If this kind has not changed recently, only a progress notification advances the cache.
      sendProgress(into: &effects)
      armProgress(into: &effects)
    }
  }

  private mutating func awaitRevision(_ id: UInt64, _ revision: Int64, into effects: inout Effects)
  {
    guard let call = calls[id] else { return }
    if cache(call.request.kind).revision >= revision {
      serveList(id, into: &effects)
      return
    }
    calls[id]?.stage = .awaitingRevision(revision)
    caches[slots[call.request.kind]].waiting.append((revision, id))
    effects.arm(TimerID(tag: TimerTag.freshness, payload: id), after: Self.freshnessTimeout)
  }

  /// Ends the wait of a list whose cache has not reached the revision within `freshnessTimeout`. A
  /// consistent list is then read from etcd (storage/cacher/delegator.go), and any other fails.
  mutating func endStale(_ id: UInt64, _ time: HostTime, into effects: inout Effects) {
    guard let call = calls[id], case .awaitingRevision(let revision) = call.stage else { return }
    let kind = call.request.kind
    caches[slots[kind]].waiting.removeAll { $0.call == id }
    effects.because(call.cause)
    guard call.request.options.resourceVersion != nil else { return askPage(id, into: &effects) }
    let message =
      "Timeout: Too large resource version: \(revision), current: \(cache(kind).revision)"
    finish(
      id,
      .status(
        APIStatus(code: 504, reason: .timeout, message: message, retryAfterSeconds: 1)),
      into: &effects)
  }

  /// Serves a list from the cache, with a continue token if the limit truncates it.
  mutating func serveList(_ id: UInt64, into effects: inout Effects) {
    guard let call = calls[id] else { return }
    effects.because(call.cause)
    let selection: Selection
    do { selection = try Selection(call.request) } catch {
      finish(id, .status(error), into: &effects)
      return
    }
    let cache = cache(call.request.kind)
    if let status: APIStatus = cache.readError(selection) {
      return finish(id, .status(status), into: &effects)
    }
    if call.request.verb == .deletecollection {
      collect(id, cache.select(selection), into: &effects)
      return
    }
    var items = cache.select(selection)
    var token = ""
    let limit = call.request.options.limit
    if limit > 0, items.count > limit, let last = items.prefix(limit).last {
      let remaining = selection.isUnfiltered ? items.count - limit : nil
      items.removeLast(items.count - limit)
      token =
        ContinueToken(revision: cache.revision, after: last.key.text, remaining: remaining).text
    }
    finish(
      id, .list(items, resourceVersion: cache.revision, continueToken: token), into: &effects)
  }

  // MARK: Pages

  private mutating func askPage(_ id: UInt64, into effects: inout Effects) {
    guard let call = calls[id] else { return }
    let kind = call.request.kind
    let prefix = StorageKey.prefix(kind, namespace: call.request.namespace)
    var start = prefix
    if let page = call.page {
      start = Key(bytes: StorageKey.prefix(kind).bytes + Array(page.after.utf8) + [0])
    }
    calls.modify(id) { $0.stage = .paging }
    let range = RangeRequest(
      key: start, rangeEnd: prefix.prefixEnd, revision: call.page?.revision ?? 0,
      limit: call.request.options.limit)
    ask(.range(range), for: .call(id), into: &effects)
  }

  mutating func finishPage(_ call: Call, _ found: RangeResponse, into effects: inout Effects) {
    let selection: Selection
    do { selection = try Selection(call.request) } catch {
      finish(call.id, .status(error), into: &effects)
      return
    }
    let revision = call.page.flatMap { $0.revision > 0 ? $0.revision : nil } ?? found.revision
    let items = found.kvs.compactMap(\.object).filter { selection.matches($0) }
    if call.request.verb == .deletecollection {
      collect(call.id, items, into: &effects)
      return
    }
    var token = ""
    if found.more, let last = found.kvs.last {
      token =
        ContinueToken(
          revision: revision, after: StorageKey.suffix(call.request.kind, of: last.key),
          remaining: selection.isUnfiltered ? found.count - found.kvs.count : nil
        ).text
    }
    finish(
      call.id, .list(items, resourceVersion: revision, continueToken: token),
      into: &effects)
  }
}
