import KubeAPI
import Manifests

/// `kubectl replace -f`: sends a PUT for each object. With `--force`, it deletes the objects, waits
/// until they are gone, and recreates them.
struct ReplaceVerb: KubectlVerb {
  private let objects: [RawManifestObject]
  private var problems: FileProblems
  private let namespace: String
  private let dryRun: DryRun
  private let isForced: Bool
  /// The deletion that runs first with `--force`; nil once it is done.
  private var deletion: DeleteVerb?
  /// The number of the deletion's requests that await a response.
  private var open = 0
  private var next = 0

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    dryRun = try DryRun(arguments)
    isForced = arguments.isSet("force")
    for flag in ["grace-period", "timeout"] where !isForced && arguments[flag] != nil {
      throw KubectlProblem(message: "error: --\(flag) must have --force specified")
    }
    guard !isForced || dryRun == .none else {
      throw KubectlProblem(message: "error: --dry-run can not be used when --force is set")
    }
    let files = try ManifestFiles(arguments)
    objects = files.objects
    problems = files.problems
    namespace = arguments.namespace
    if isForced { deletion = try Self.deletion(arguments) }
  }

  /// `kubectl delete` for the same files, with each object's own grace period.
  private static func deletion(
    _ arguments: KubectlArguments
  ) throws(KubectlProblem) -> DeleteVerb {
    var words = ["--ignore-not-found", "--timeout=5m"]
    for flag in ["filename", "namespace", "recursive", "grace-period", "timeout"] {
      words += arguments.all(flag).map { "--\(flag)=\($0)" }
    }
    return try DeleteVerb(KubectlArguments(words, of: "delete", in: arguments.context))
  }

  mutating func begin(_ io: inout KubectlIO) {
    guard deletion != nil else { return goOn(&io) }
    delete(&io) { $0.begin(&$1) }
  }

  /// Runs one step of the deletion, which is done when no request or watch is open.
  private mutating func delete(
    _ io: inout KubectlIO, _ step: (inout DeleteVerb, inout KubectlIO) -> Void
  ) {
    guard var verb = deletion else { return }
    let before = io.requests.count
    step(&verb, &io)
    open += io.requests.count - before
    let isDone = open == 0 && !verb.isWatching
    deletion = isDone ? nil : verb
    if isDone, !io.hasFailed { goOn(&io) }
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    delete(&io) { $0.observe(event, &$1) }
  }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if deletion != nil {
      open -= 1
      return delete(&io) { $0.receive(request, response, &$1) }
    }
    let written = objects[next]
    switch (request.request.verb, response) {
    case (.get, .object(let current)): return send(written, at: current.resourceVersion, &io)
    // If the GET fails, send the PUT anyway and let the server report the error.
    case (.get, _): return send(written, at: 0, &io)
    case (_, .object(let object)): io.report(object, "replaced" + dryRun.suffix)
    case (_, .status(let status)):
      problems.add(.status(isForced ? status : status.about("replacing", written.file)))
    default: break
    }
    next += 1
    goOn(&io)
  }

  private mutating func goOn(_ io: inout KubectlIO) {
    guard next < objects.count else { return problems.say(&io) }
    let written = objects[next]
    if dryRun == .client {
      io.report(
        written.json(in: namespace).sorted, named: written.kind.printed(written.name),
        "replaced" + dryRun.suffix)
      next += 1
      return goOn(&io)
    }
    guard !written.name.isEmpty else {
      problems.add(
        .words("error when replacing \"\(written.file)\": \(RawManifestObject.emptyName)"))
      next += 1
      return goOn(&io)
    }
    if isForced { return send(written, at: 0, &io) }
    let version = written.json["metadata"]?["resourceVersion"]?.stringValue ?? ""
    guard version.isEmpty else { return send(written, at: nil, &io) }
    // Without a resource version in the manifest, fetch the current one.
    let key = written.key(in: namespace)
    io.send(APIRequest(.get, written.kind, namespace: key.namespace, name: key.name))
  }

  /// - Parameter version: the resource version to replace; nil uses the one in the manifest.
  private mutating func send(
    _ written: RawManifestObject, at version: Int64?, _ io: inout KubectlIO
  ) {
    let key = written.key(in: namespace)
    var request = APIRequest(
      isForced ? .create : .update, written.kind, namespace: key.namespace, name: key.name)
    request.options.fieldManager = "kubectl-replace"
    request.options.dryRun = dryRun == .server
    var json = written.json(in: namespace)
    if json["metadata"]?["annotations"]?[ClientSideApply.annotation] != nil {
      json = ClientSideApply.withLastApplied(json)
    }
    do throws(DecodingProblem) {
      let object = try APIObject(json: json, as: written.kind)
      request.body = .object(version.map { object.at(resourceVersion: $0) } ?? object)
      io.send(request)
    } catch {
      // An undecodable object cannot be sent, so report the error that the server would return.
      problems.add(.status(error.status.about("replacing", written.file)))
      next += 1
      goOn(&io)
    }
  }
}
