import KubeAPI

/// `kubectl exec`. With a terminal it only finds the container, and the caller connects to it.
struct ExecVerb: KubectlVerb {
  private let arguments: KubectlArguments
  private var finder: PodFinder
  private let command: [String]
  let opensTerminal: Bool

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    self.arguments = arguments
    guard let target: String = arguments.words.first, arguments.wordsBeforeDashes != 0 else {
      throw KubectlProblem(message: "error: pod, type/name or --filename must be specified")
    }
    command = Array(arguments.words.dropFirst(arguments.wordsBeforeDashes ?? 1))
    guard !command.isEmpty else {
      throw KubectlProblem(
        message: "error: you must specify at least one command for the container")
    }
    guard arguments.wordsBeforeDashes != nil else {
      throw .usage(
        "exec", "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead"
      )
    }
    let isShell = arguments.isSet("stdin") && command.count == 1 && command[0].hasSuffix("sh")
    opensTerminal =
      arguments.isInteractive && arguments.context.hasTerminal
      && (isShell || arguments.isSet("stdin") && arguments.isSet("tty"))
    if isShell, !opensTerminal, !arguments.context.isInShell {
      throw KubectlProblem(
        message:
          "error: an interactive shell needs the dashboard's terminal; try: kubectl exec \(target) -- sh -c 'COMMAND'"
      )
    }
    finder = try PodFinder(target, arguments)
  }

  mutating func begin(_ io: inout KubectlIO) { io.send(finder.request) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if case .output(let output) = response {
      io.hasContainerOutput = true
      io.write(output.stdout)
      for line in output.stderr.split(separator: "\n") { io.warn(String(line)) }
      guard output.exitCode != 0 else { return }
      io.failureCode = output.exitCode
      return io.fail("command terminated with exit code \(output.exitCode)")
    }
    if case .status(let status) = response, request.request.subresource == .exec {
      return streamEnded(.failure(status), &io)
    }
    if let pod = finder.pods(in: response, &io).first { execute(in: pod, &io) }
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    if let pod = finder.pod(in: event, &io) { execute(in: pod, &io) }
  }

  private mutating func execute(in pod: Pod, _ io: inout KubectlIO) {
    guard !pod.isFinished else {
      return io.fail(
        "error: cannot exec into a container in a completed pod; current phase is \(pod.status.phase)"
      )
    }
    let container: String =
      arguments.nonEmpty("container")
      ?? PodFinder.defaultContainer(of: pod, isQuiet: arguments.isSet("quiet"), &io)
    let options = ExecOptions(container: container, command: command)
    guard opensTerminal || arguments.context.isInShell else {
      return io.send(.exec(in: pod.key, options))
    }
    io.connect(.exec(in: pod.key, arguments.streaming(options, &io)))
  }

  mutating func streamEnded(_ result: Result<Int32, APIStatus>, _ io: inout KubectlIO) {
    switch result {
    case .success(0): break
    case .success(let code):
      io.failureCode = code
      io.fail("command terminated with exit code \(code)")
    case .failure(let status) where status.reason == .internalError:
      io.fail("error: " + status.message)
    case .failure(let status): io.fail(status)
    }
  }
}

extension KubectlArguments {
  /// The options with what `-i` and `-t` ask for.
  func streaming(_ options: ExecOptions, _ io: inout KubectlIO) -> ExecOptions {
    var options = options
    options.hasInput = isSet("stdin")
    options.isTTY = options.hasInput && isSet("tty") && context.hasTerminal
    if options.hasInput, isSet("tty"), !options.isTTY {
      io.warn("Unable to use a TTY - input is not a terminal or the right kind of file")
    }
    return options
  }

  /// For the verbs that need a shell's files or ports.
  func requireShell() throws(KubectlProblem) {
    guard !context.isInShell else { return }
    throw .unsimulated("kubectl \(command) outside a shell", "use `ssh: workstation` in a scenario")
  }
}
