import Basics
import KubeAPI

/// `kubectl exec`. With a terminal it only finds the container, and the caller connects to it.
struct ExecVerb: KubectlVerb {
  private let arguments: KubectlArguments
  private let finder: PodFinder
  private let command: [String]
  let opensTerminal: Bool
  private(set) var terminalRequest: APIRequest?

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
    if isShell, !opensTerminal {
      throw KubectlProblem(
        message:
          "error: an interactive shell needs the dashboard's terminal; try: kubectl exec \(target) -- sh -c 'COMMAND'"
      )
    }
    finder = try PodFinder(target, arguments)
  }

  mutating func begin(_ io: inout KubectlIO) { io.send(finder.request) }

  mutating func receive(
    _ request: KubectlRequest, _ response: APIResponse, now: Timestamp, _ io: inout KubectlIO
  ) {
    if case .output(let output) = response {
      io.hasContainerOutput = true
      io.write(output.stdout)
      for line in output.stderr.split(separator: "\n") { io.warn(String(line)) }
      guard output.exitCode != 0 else { return }
      io.failureCode = output.exitCode
      return io.fail("command terminated with exit code \(output.exitCode)")
    }
    guard let pod: Pod = finder.pods(in: response, &io).first else { return }
    guard !["Succeeded", "Failed"].contains(pod.status.phase) else {
      return io.fail(
        "error: cannot exec into a container in a completed pod; current phase is \(pod.status.phase)"
      )
    }
    let container: String =
      arguments.nonEmpty("container")
      ?? PodFinder.defaultContainer(of: pod, isQuiet: arguments.isSet("quiet"), &io)
    let exec = APIRequest.exec(in: pod.key, ExecOptions(container: container, command: command))
    if opensTerminal { terminalRequest = exec } else { io.send(exec) }
  }
}
