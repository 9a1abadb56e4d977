import Basics
import KubeAPI

/// `kubectl drain`: cordons a node, evicts its pods, and waits until they are gone.
struct DrainVerb: KubectlVerb {
  private enum Tag {
    static let cordon = 0, list = 1, evict = 2, wait = 3, retry = 4, daemonSet = 5
  }

  private let arguments: KubectlArguments
  /// All nodes are cordoned before the first is drained, and they are drained one after another.
  private var cordoning: Cordoning
  private var nodes: [APIObject] { cordoning.nodes }
  private var drained = 0
  private var filters: DrainFilters
  /// The current node's pods, and how many of their DaemonSets are still being read.
  private var pods: [Pod] = []
  private var unreadDaemonSets: Int = 0
  /// The current node's pods that are not gone yet.
  private var leaving: [(pod: ObjectKey, uid: UID)] = []
  /// Those of them whose last eviction was refused, with the API server's reason.
  private var blocked: [(pod: ObjectKey, refusal: String?)] = []
  /// The current node's pods that could not be evicted, with their errors.
  private var stuck: [(pod: ObjectKey, error: String)] = []
  /// The nodes that could not be drained, with their errors.
  private var failed: [(node: String, error: String)] = []
  /// The timeout for each node; nil for no limit.
  private let timeout: Span?
  /// When eviction of the current node's pods started.
  private var evictedAt: Timestamp?
  private let grace: Int64?
  private let dryRun: DryRun
  private var usesEviction: Bool { !arguments.isSet("disable-eviction") }

  /// A drain polls for its pods' deletion, as the real one does.
  private static let pollInterval: Span = .seconds(1)
  private static let retryDelay: Span = .seconds(5)

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    cordoning = try Cordoning(arguments, isCordon: true)
    self.arguments = arguments
    filters = DrainFilters(
      ignoresDaemonSets: arguments.isSet("ignore-daemonsets"),
      isForced: arguments.isSet("force"),
      deletesEmptyDirData: arguments.isSet("delete-emptydir-data"))
    dryRun = try DryRun(arguments)
    timeout = try arguments.duration("timeout").flatMap { $0 > .zero ? $0 : nil }
    grace = try arguments.integer("grace-period").flatMap { $0 < 0 ? nil : Int64($0) }
  }

  var awaited: KubectlWait? {
    if let first = blocked.first { return .eviction(pod: first.pod.name, refusal: first.refusal) }
    return leaving.first.map { .deletion(ObjectReference(.pod, $0.pod), others: leaving.count - 1) }
  }

  mutating func begin(_ io: inout KubectlIO) { cordoning.lookUp(&io) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if request.tag == Tag.evict { blocked.removeAll { $0.pod == request.request.key } }
    defer { blocked.removeAll { [leaving] entry in !leaving.contains { $0.pod == entry.pod } } }
    switch (request.tag, response) {
    case (Tag.cordon, _): if cordoning.receive(request.request, response, &io) { drainNext(&io) }
    case (Tag.list, .list(let objects, _, _)):
      pods = objects.compactMap(\.pod)
      readDaemonSets(&io)
    case (Tag.daemonSet, _):
      if let error = response.refusal {
        filters.daemonSetErrors.append((request.request.key, error))
      }
      unreadDaemonSets -= 1
      if unreadDaemonSets == 0 { evict(&io) }
    case (Tag.list, .status(let status)): giveUp(status.message, &io)
    case (Tag.retry, _): retry(request.request.key, response, &io)
    case (Tag.evict, _) where !usesEviction: deleted(request.request.key, response, &io)
    case (Tag.evict, .status(let status)) where status.code >= 400 || status.code == 0:
      refused(request, status, &io)
    case (Tag.evict, _) where dryRun == .server: gone(request.request.key, &io)
    case (Tag.evict, _): wait(request.request.key, &io, after: .zero)
    case (Tag.wait, .object(let object)): look(object, &io)
    case (Tag.wait, .status(let status)) where status.isNotFound: gone(request.request.key, &io)
    case (Tag.wait, .status(let status)):
      io.print("pod/\(request.request.name) \(usesEviction ? "eviction" : "deletion") failed")
      stopWaiting(for: request.request.key, status.message, &io)
    default: break
    }
  }

  private mutating func drainNext(_ io: inout KubectlIO) {
    guard drained < nodes.count else { return conclude(&io) }
    var request = APIRequest(.list, .pod)
    request.options.fieldSelector = .nodeName(nodes[drained].metadata.name)
    io.send(request, tag: Tag.list)
  }

  /// Moves on to the next node.
  private mutating func goOn(_ io: inout KubectlIO) {
    drained += 1
    stuck = []
    drainNext(&io)
  }

  private mutating func giveUp(_ error: String, reasons: [String]? = nil, _ io: inout KubectlIO) {
    let node = nodes[drained].metadata.name
    io.warn("error: unable to drain node \"\(node)\" due to error: \(error), continuing command...")
    failed += (reasons ?? [error]).map { (node, $0) }
    goOn(&io)
  }

  private func conclude(_ io: inout KubectlIO) {
    guard !failed.isEmpty else { return }
    io.warn("There are pending nodes to be drained:")
    for group in failed.grouped(by: \.node) { io.warn(" " + group.members[0].node) }
    io.failAll(failed.map { .words($0.error) })
  }

  private mutating func readDaemonSets(_ io: inout KubectlIO) {
    let daemonSets = pods.compactMap(DrainFilters.daemonSet(of:))
    filters.daemonSetErrors = []
    unreadDaemonSets = daemonSets.count
    for key in daemonSets { io.send(.get(ObjectReference(.daemonSet, key)), tag: Tag.daemonSet) }
    if daemonSets.isEmpty { evict(&io) }
  }

  /// Runs the drain filters, then evicts the pods.
  private mutating func evict(_ io: inout KubectlIO) {
    evictedAt = io.now
    let plan = filters.plan(for: pods)
    guard plan.errors.isEmpty else {
      let reasons = plan.errors.map { "cannot delete \($0.words): \($0.names)" }
      return giveUp(reasons.aggregate, reasons: reasons, &io)
    }
    if !plan.warnings.isEmpty {
      let all = plan.warnings.map { "\($0.words): \($0.names)" }
      io.warn("Warning: \(all.joined(separator: "; "))")
    }
    let wanted = plan.leaving
    if dryRun == .client {
      for pod in wanted { io.print("evicting pod \(pod.key.text)\(dryRun.suffix)") }
    }
    if wanted.isEmpty || dryRun == .client { return finish(&io) }
    leaving = wanted.map { ($0.key, $0.metadata.uid) }
    guard usesEviction else { return send(wanted[0].key, &io) }
    for pod in wanted {
      announce(pod.key, &io)
      send(pod.key, &io)
    }
  }

  private func announce(_ pod: ObjectKey, _ io: inout KubectlIO) {
    io.print("evicting pod \(pod.text)\(dryRun.suffix)")
  }

  /// Without eviction, pods are deleted one by one until a deletion fails, and then awaited.
  private mutating func deleted(_ pod: ObjectKey, _ response: APIResponse, _ io: inout KubectlIO) {
    if let status = response.refusal, !status.isNotFound {
      for entry in leaving { abandon(entry.pod, status.message, &io) }
    } else if let next = leaving.drop(while: { $0.pod != pod }).dropFirst().first {
      send(next.pod, &io)
    } else if dryRun == .server {
      for entry in leaving { gone(entry.pod, &io) }
    } else {
      for entry in leaving { wait(entry.pod, &io, after: .zero) }
    }
  }

  /// Retries an eviction that a disruption budget blocked, unless the pod was replaced or the
  /// timeout expired.
  private mutating func retry(_ pod: ObjectKey, _ response: APIResponse, _ io: inout KubectlIO) {
    if case .object(let found) = response,
      !leaving.contains(where: { $0.uid == found.metadata.uid })
    {
      return gone(pod, &io)
    }
    announce(pod, &io)
    guard let timeout, let evictedAt, io.now - evictedAt >= timeout else { return send(pod, &io) }
    stopEvicting(pod, "global timeout reached: \(timeout.brief)", &io)
  }

  private func send(_ pod: ObjectKey, _ io: inout KubectlIO) {
    var request = APIRequest(
      usesEviction ? .create : .delete, .pod, namespace: pod.namespace,
      name: pod.name)
    if usesEviction { request.subresource = .eviction }
    request.options.gracePeriodSeconds = grace
    request.options.dryRun = dryRun == .server
    io.send(request, tag: Tag.evict)
  }

  private mutating func refused(
    _ request: KubectlRequest, _ status: APIStatus, _ io: inout KubectlIO
  ) {
    let pod = request.request.key
    if status.isNotFound { return gone(pod, &io) }
    if status.reason == .tooManyRequests {
      io.warn(
        "error when evicting pods/\"\(pod.name)\" -n \"\(pod.namespace)\" (will retry after 5s): "
          + status.message)
      blocked.append((pod, status.causes.first?.message))
      return wait(pod, &io, after: Self.retryDelay, tag: Tag.retry)
    }
    stopEvicting(pod, status.message, &io)
  }

  private mutating func stopEvicting(_ pod: ObjectKey, _ error: String, _ io: inout KubectlIO) {
    abandon(pod, "error when evicting pods/\"\(pod.name)\" -n \"\(pod.namespace)\": \(error)", &io)
  }

  private mutating func stopWaiting(for pod: ObjectKey, _ error: String, _ io: inout KubectlIO) {
    let context =
      "error when waiting for pod \"\(pod.name)\" in namespace \"\(pod.namespace)\" to terminate: "
    abandon(pod, usesEviction ? context + error : error, &io)
  }

  private mutating func abandon(_ pod: ObjectKey, _ error: String, _ io: inout KubectlIO) {
    leaving.removeAll { $0.pod == pod }
    stuck.append((pod, error))
    if leaving.isEmpty { finish(&io) }
  }

  private func wait(_ pod: ObjectKey, _ io: inout KubectlIO, after delay: Span, tag: Int = Tag.wait)
  {
    io.send(
      APIRequest(.get, .pod, namespace: pod.namespace, name: pod.name), tag: tag, after: delay)
  }

  private mutating func look(_ object: APIObject, _ io: inout KubectlIO) {
    // A pod with the same name but another UID is a replacement.
    let isSamePod = leaving.contains { $0.pod == object.key && $0.uid == object.metadata.uid }
    guard isSamePod else { return gone(object.key, &io) }
    var delay = Self.pollInterval
    if let timeout, let evictedAt { delay = min(delay, timeout - (io.now - evictedAt)) }
    guard delay > .zero else {
      return stopWaiting(for: object.key, "context deadline exceeded", &io)
    }
    wait(object.key, &io, after: delay)
  }

  private mutating func gone(_ pod: ObjectKey, _ io: inout KubectlIO) {
    guard let index = leaving.firstIndex(where: { $0.pod == pod }) else { return }
    leaving.remove(at: index)
    if dryRun == .none {
      io.print("pod/\(pod.name) \(usesEviction ? "evicted" : "deleted")")
    }
    if leaving.isEmpty { finish(&io) }
  }

  /// Reports the result for the current node, once none of its pods is pending.
  private mutating func finish(_ io: inout KubectlIO) {
    let node = nodes[drained].metadata.name
    guard !stuck.isEmpty else {
      io.print("node/\(node) drained\(dryRun.suffix)")
      return goOn(&io)
    }
    let error = usesEviction ? stuck.map(\.error).aggregate : stuck[0].error
    io.warn("There are pending pods in node \"\(node)\" when an error occurred: \(error)")
    for (pod, _) in stuck { io.warn("pod/\(pod.name)") }
    giveUp(error, &io)
  }
}
