import Basics
import KubeAPI
import Manifests

/// `kubectl delete`: deletes objects one at a time, and waits until they are gone.
struct DeleteVerb: KubectlVerb {
  private enum Tag { static let delete = 0, list = 1, wait = 2 }

  /// The kinds still to be listed and deleted, in order.
  private var kinds: [ResourceKind] = []
  private var selectors: ListSelectors?
  private var named: [(kind: ResourceKind, key: ObjectKey, file: String)] = []
  private let arguments: KubectlArguments
  private let grace: Int64?
  private let cascade: Cascade
  private let dryRun: DryRun
  private let ignoresNotFound: Bool
  private let isNameOnly: Bool
  private var problems = FileProblems()
  /// The number of delete requests that await a response.
  private var pending = 0
  private var found = 0
  /// Deleted objects that may still exist. The command is waiting for the first one.
  private var leaving: [(kind: ResourceKind, key: ObjectKey, uid: UID?)] = []
  private let timeout: Span
  private var waitsSince: Timestamp?
  private(set) var isWatching: Bool = false

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    self.arguments = arguments
    grace = try Self.grace(arguments)
    cascade = try Cascade(arguments)
    dryRun = try DryRun(arguments)
    let limit = try arguments.duration("timeout") ?? .zero
    timeout = limit == .zero ? .hours(168) : limit
    ignoresNotFound =
      arguments["ignore-not-found"] == nil ? arguments.selects : arguments.isSet("ignore-not-found")
    let output = arguments.nonEmpty("output")
    isNameOnly = output == "name"
    if let output, output != "name" {
      throw KubectlProblem(
        message: "error: unexpected -o output mode: \(output). We only support '-o name'")
    }
    try arguments.checkAll()
    try choose()
  }

  private mutating func choose() throws(KubectlProblem) {
    let namespace = arguments.namespace
    if arguments["filename"] != nil {
      guard arguments.words.isEmpty else { throw .filesAndWords }
      let labels = try arguments.labelSelector()
      let files = try ManifestFiles(arguments)
      problems = files.problems
      named = files.objects.filter { object in
        labels.map { $0.matches(object.labels) } ?? true
      }.map { ($0.kind, $0.key(in: namespace), $0.file) }
      return
    }
    let (chosen, names) = try arguments.targets(arguments.words)
    named = names.map { kind, name in
      let place = kind.isNamespaced ? namespace : ""
      return (kind, ObjectKey(namespace: place, name: name), "")
    }
    guard named.isEmpty else { return }
    guard arguments.selects else {
      throw KubectlProblem(
        message: "error: resource(s) were provided, but no name was specified")
    }
    kinds = chosen
    selectors = try ListSelectors(arguments, of: chosen)
  }

  /// The grace period in seconds; nil uses each object's own (`DeleteOptions.Complete` and
  /// `Validate`).
  private static func grace(_ arguments: KubectlArguments) throws(KubectlProblem) -> Int64? {
    let isForced = arguments.isSet("force")
    var grace = Int64(try arguments.integer("grace-period") ?? -1)
    if arguments.isSet("now") {
      guard grace == -1 else {
        throw KubectlProblem(
          message: "error: --now and --grace-period cannot be specified together")
      }
      grace = 1
    }
    // A grace period of zero requires `--force`.
    if grace == 0, !isForced { grace = 1 }
    if grace < 0, isForced { grace = 0 }
    guard grace <= 0 || !isForced else {
      throw KubectlProblem(
        message: "error: --force and --grace-period greater than 0 cannot be specified together")
    }
    return grace < 0 ? nil : grace
  }

  mutating func begin(_ io: inout KubectlIO) {
    if let warning = cascade.warning { io.warn(warning) }
    if grace == 0 {
      io.warn(
        "Warning: Immediate deletion does not wait for confirmation that the running resource has "
          + "been terminated. The resource may continue to run on the cluster indefinitely.")
    }
    let isPlaced =
      arguments.nonEmpty("namespace") != nil && !arguments.isSet("all-namespaces")
    if isPlaced, (kinds + named.map(\.kind)).contains(where: { !$0.isNamespaced }) {
      io.warn(
        "Warning: deleting cluster-scoped resources, not scoped to the provided namespace")
    }
    for object in named { delete(object.kind, object.key, &io) }
    goOn(&io)
  }

  /// Continues with the next kind, or ends the delete phase.
  private mutating func goOn(_ io: inout KubectlIO) {
    guard pending == 0 else { return }
    if !kinds.isEmpty {
      let kind = kinds.removeFirst()
      let isEverywhere = arguments.isSet("all-namespaces") || !kind.isNamespaced
      var request = APIRequest(.list, kind, namespace: isEverywhere ? "" : arguments.namespace)
      selectors?.narrow(&request)
      io.send(request, tag: Tag.list)
      return
    }
    guard problems.isEmpty else { return problems.say(&io) }
    if found == 0 { return io.print("No resources found") }
    if arguments["wait"] == nil || arguments.isSet("wait") { waitForNext(&io) }
  }

  private mutating func delete(_ kind: ResourceKind, _ key: ObjectKey, _ io: inout KubectlIO) {
    found += 1
    // As in kubectl, a client dry run does not check that named objects exist.
    if dryRun == .client { return said(kind, key, &io) }
    var request = APIRequest(.delete, kind, namespace: key.namespace, name: key.name)
    request.options.gracePeriodSeconds = grace
    request.options.dryRun = dryRun == .server
    request.options.propagationPolicy = cascade.propagationPolicy
    io.send(request, tag: Tag.delete)
    pending += 1
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    switch request.tag {
    case Tag.wait: return look(response, &io)
    case Tag.list:
      if case .list(let objects, _, _) = response {
        for object in objects { delete(object.kind, object.key, &io) }
      } else if case .status(let status) = response {
        problems.add(.status(selectors?.about(request.request.kind, status) ?? status))
      }
    default:
      pending -= 1
      deleted(request.request, response, &io)
    }
    goOn(&io)
  }

  private mutating func deleted(
    _ request: APIRequest, _ response: APIResponse, _ io: inout KubectlIO
  ) {
    if case .status(let status) = response, status.code >= 400 || status.code == 0 {
      if status.isNotFound, ignoresNotFound { return }
      let written = named.first { $0.kind == request.kind && $0.key == request.key }
      return problems.add(.status(status.about("deleting", written?.file ?? "")))
    }
    said(request.kind, request.key, &io)
    guard dryRun == .none else { return }
    var uid: UID?
    if case .object(let object) = response { uid = object.metadata.uid }
    leaving.append((request.kind, request.key, uid))
  }

  private func said(_ kind: ResourceKind, _ key: ObjectKey, _ io: inout KubectlIO) {
    if isNameOnly { return io.print(kind.printed(key.name)) }
    let group = kind.group.isEmpty ? "" : "." + kind.group
    let word = grace == 0 ? "force deleted" : "deleted"
    let place = key.namespace.isEmpty ? "" : " from \(key.namespace) namespace"
    io.print("\(kind.singular)\(group) \"\(key.name)\" \(word)\(place)\(dryRun.suffix)")
  }

  // MARK: Waiting

  var awaited: KubectlWait? {
    leaving.first.map { .deletion(ObjectReference($0.kind, $0.key), others: leaving.count - 1) }
  }

  private mutating func waitForNext(_ io: inout KubectlIO) {
    isWatching = false
    io.stopWatching()
    guard let next = leaving.first else { return }
    io.send(.get(ObjectReference(next.kind, next.key)), tag: Tag.wait)
  }

  private mutating func look(_ response: APIResponse, _ io: inout KubectlIO) {
    guard let next = leaving.first else { return }
    if case .object(let object) = response, !isReplacement(object) {
      let start = waitsSince ?? io.now
      waitsSince = start
      isWatching = true
      let target = ObjectReference(next.kind, next.key)
      return io.watch(ObjectWatch(target, timeout: timeout - (io.now - start)))
    }
    // A user who may delete an object and not read it is simply not kept waiting.
    if let status = response.refusal, !status.isNotFound, status.reason != .forbidden {
      io.fail(atEnd: .status(status))
    }
    leaving.removeFirst()
    waitForNext(&io)
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    guard let next = leaving.first else { return }
    switch event {
    case .found(let object) where !isReplacement(object): break
    case .found, .absent, .deleted:
      leaving.removeFirst()
      waitForNext(&io)
    case .timedOut:
      isWatching = false
      io.fail("error: \(ObjectWatch.timeoutText) on \(next.kind.plural)/\(next.key.name)")
    }
  }

  /// A different UID means that the deleted object is gone and its name was reused.
  private func isReplacement(_ object: APIObject) -> Bool {
    guard let uid = leaving.first?.uid else { return false }
    return uid != object.metadata.uid
  }
}

extension RawManifestObject {
  fileprivate var labels: StringMap {
    var labels = StringMap()
    for field in json["metadata"]?["labels"]?.objectValue?.fields ?? [] {
      labels[field.key] = field.value.stringValue
    }
    return labels
  }
}
