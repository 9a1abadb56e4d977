import Basics
import KubeAPI

/// `kubectl attach`, and the end of `run -i` and `debug -i`: it waits for the container, and then
/// connects to it, or prints its log if it has already ended.
struct AttachVerb: KubectlVerb {
  private let arguments: KubectlArguments
  /// Creates or finds the pod.
  private let first: APIRequest
  private var finder: PodFinder?
  private var container: String
  private var pod: Pod?
  private var exitCode: Int32 = 0

  init(_ arguments: KubectlArguments, after first: APIRequest, container: String) {
    (self.arguments, self.first, self.container) = (arguments, first, container)
  }

  static func attach(_ arguments: KubectlArguments) throws(KubectlProblem) -> AttachVerb {
    guard let target = arguments.words.first else {
      throw KubectlProblem(message: "error: at least 1 argument is required for attach")
    }
    try arguments.requireShell()
    // Two words are a type and a name.
    let name = arguments.words.dropFirst().first.map { "/" + $0 } ?? ""
    let finder = try PodFinder(target + name, arguments)
    var verb = AttachVerb(arguments, after: finder.request, container: arguments["container"] ?? "")
    verb.finder = finder
    return verb
  }

  static func run(_ arguments: KubectlArguments) throws(KubectlProblem) -> any KubectlVerb {
    guard !arguments.isSet("tty") || arguments.isSet("stdin") else {
      throw .usage("run", "-i/--stdin is required for containers with -t/--tty=true")
    }
    guard arguments.attaches else {
      guard !arguments.isSet("rm") else {
        throw .usage("run", "--rm should only be used for attached containers")
      }
      return try CreateVerb.run(arguments)
    }
    guard arguments["dry-run"] == nil else {
      throw .usage(
        "run",
        "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)"
      )
    }
    let pod = try CreateVerb.pod(toRun: arguments)
    return AttachVerb(
      arguments, after: .creating(pod, as: "kubectl-run"),
      container: pod.spec.containers.first?.name ?? "")
  }

  mutating func begin(_ io: inout KubectlIO) { io.send(first) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if request.request.verb == .delete, let key = pod?.key {
      return io.print("pod \"\(key.name)\" deleted from \(key.namespace) namespace")
    }
    if case .output(let output) = response {
      io.hasContainerOutput = true
      io.write(output.stdout)
      return finish(&io)
    }
    if let status = response.refusal {
      io.fail(status)
      return finish(&io)
    }
    var found = finder?.pods(in: response, &io).first
    if finder == nil, case .object(let object) = response { found = object.pod }
    if let found { choose(found, &io) }
  }

  private mutating func choose(_ found: Pod, _ io: inout KubectlIO) {
    if finder != nil, let problem = problem(attachingTo: found) {
      return io.fail("error: " + problem)
    }
    (pod, finder) = (found, nil)
    if container.isEmpty { container = PodFinder.defaultContainer(of: found, &io) }
    if !attach(to: found, &io) { watchPod(&io) }
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    guard let known = pod else {
      if let found = finder?.pod(in: event, &io) { choose(found, &io) }
      return
    }
    switch event {
    case .found(let object):
      // After an attach has failed, only a new state is worth another try.
      guard let changed = object.pod, changed.status != known.status else { return }
      pod = changed
      if attach(to: changed, &io) { io.stopWatching() }
    case .absent, .deleted:
      io.stopWatching()
      io.fail(.notFound(.pod, known.key.name))
      finish(&io)
    case .timedOut:
      io.fail("error: " + ObjectWatch.timeoutText)
      finish(&io)
    }
  }

  private func problem(attachingTo pod: Pod) -> String? {
    guard !pod.isFinished else {
      return "cannot attach a container in a completed pod; current phase is "
        + pod.status.phase.text
    }
    let names = pod.spec.containerNames
    guard !container.isEmpty, !names.contains(where: { $0.prefix { $0 != " " } == container })
    else { return nil }
    return "cannot attach to the container: container \(container) is not valid for pod "
      + "\(pod.key.name) out of: " + names.joined(separator: ", ")
  }

  /// Returns false if it is too early.
  private mutating func attach(to pod: Pod, _ io: inout KubectlIO) -> Bool {
    let json = pod.status.json
    let status = (json.items("containerStatuses") + json.items("ephemeralContainerStatuses"))
      .first { $0.string("name") == container }
    if let end = status?["state"]?["terminated"]
      ?? (isOwn ? status?["lastState"]?["terminated"] : nil)
    {
      exitCode = Int32(clamping: end["exitCode"]?.integerValue ?? 0)
      printLog(&io)
      return true
    }
    // Without a shell there is nobody to type, so it waits for the end.
    if status?["state"]?["running"] != nil, arguments.context.isInShell {
      let options = arguments.streaming(ExecOptions(container: container, command: []), &io)
      if options.isTTY, !arguments.isSet("quiet") {
        io.warn("If you don't see a command prompt, try pressing enter.")
      }
      var request = APIRequest.exec(in: pod.key, options)
      request.subresource = .attach
      io.connect(request)
      return true
    }
    return false
  }

  private func watchPod(_ io: inout KubectlIO) {
    guard let pod else { return }
    io.watch(ObjectWatch(ObjectReference(.pod, pod.key), timeout: PodFinder.podRunningTimeout))
  }

  /// The command has just made the container.
  private var isOwn: Bool { arguments.command != "attach" }

  private func printLog(_ io: inout KubectlIO) {
    var options = LogOptions()
    options.container = container
    if let pod { io.send(.log(of: pod.key, options)) }
  }

  mutating func streamEnded(_ result: Result<Int32, APIStatus>, _ io: inout KubectlIO) {
    switch result {
    case .success(let code):
      exitCode = code
      finish(&io)
    // It has ended in the meantime.
    case .failure(let status) where isOwn && status.code != 403: watchPod(&io)
    case .failure(let status): io.fail(status)
    }
  }

  private func finish(_ io: inout KubectlIO) {
    guard let pod, arguments.command == "run" else { return }
    if exitCode != 0, pod.spec.restartPolicy == "Never" {
      io.failureCode = exitCode
      io.fail(atEnd: .remark("pod \(pod.key.text) terminated (Error)"))
    }
    if arguments.isSet("rm") {
      io.send(APIRequest(.delete, .pod, namespace: pod.key.namespace, name: pod.key.name))
    }
  }
}

extension KubectlArguments {
  var attaches: Bool { self["attach"] == nil ? isSet("stdin") : isSet("attach") }
}

extension APIRequest {
  static func creating(_ pod: Pod, as manager: String) -> APIRequest {
    var request = APIRequest(.create, .pod, namespace: pod.key.namespace, name: pod.key.name)
    (request.body, request.options.fieldManager) = (.object(pod.boxed), manager)
    return request
  }
}
