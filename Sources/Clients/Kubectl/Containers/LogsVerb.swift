import Basics
import KubeAPI

/// `kubectl logs`. It follows a log by polling for new lines once a second.
struct LogsVerb: KubectlVerb {
  static var isReading: Bool { true }

  private let arguments: KubectlArguments
  private var finder: PodFinder
  private var options: LogOptions = LogOptions()
  private(set) var isFollowing: Bool = false

  private static let podRunningTimeout: Span = .seconds(20)

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    self.arguments = arguments
    let words: [String] = arguments.words
    guard words.isEmpty || !arguments.selects else {
      throw .usage("logs", "only a selector (-l) or a POD name is allowed")
    }
    guard words.count <= 2, !words.isEmpty || arguments.selects else {
      throw .usage(
        "logs",
        "expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n"
          + "POD or TYPE/NAME is a required argument for the logs command")
    }
    finder = try words.isEmpty ? PodFinder(selecting: arguments) : PodFinder(words[0], arguments)
    finder.preference = .longestLog
    finder.timeout = Self.podRunningTimeout
    options.container = arguments["container"] ?? words.dropFirst().first ?? ""
    options.previous = arguments.isSet("previous")
    options.timestamps = arguments.isSet("timestamps")
    let tail: Int = try arguments.integer("tail") ?? (arguments.selects ? 10 : -1)
    guard tail >= -1 else {
      throw KubectlProblem(message: "error: --tail must be greater than or equal to -1")
    }
    options.tailLines = tail < 0 ? nil : Int64(tail)
    if let bytes: Int = try arguments.integer("limit-bytes"), bytes > 0 {
      options.limitBytes = Int64(bytes)
    }
    if let span: Span = try arguments.duration("since"), span > .zero {
      options.sinceSeconds = Int64(max(1, span.wholeSeconds))
    }
    if let text: String = arguments.nonEmpty("since-time") {
      options.sinceTime = Timestamp(rfc3339: text)
      guard options.sinceTime != nil else {
        throw KubectlProblem(
          message: "error: --since-time takes a time such as 2026-01-01T00:05:00Z")
      }
    }
  }

  mutating func begin(_ io: inout KubectlIO) { io.send(finder.request) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    guard case .log(var asked)? = request.request.body else {
      return ask(finder.pods(in: response, &io), &io)
    }
    // A stream simply ends when its pod is deleted.
    if case .status(let status) = response, asked.cursor == nil || !status.isNotFound {
      io.fail(status)
    }
    guard case .output(let output) = response else { return }
    let text = output.stdout.replacing("\r\n", with: "\n")
    io.hasContainerOutput = true
    if arguments.isSet("prefix") || arguments.isSet("all-pods") {
      for line in text.split(separator: "\n") {
        io.print("[pod/\(request.request.name)/\(asked.container)] \(line)")
      }
    } else if !text.isEmpty {
      io.write(text)
    }
    guard arguments.isSet("follow"), output.cursor != nil, asked.limitBytes == nil else { return }
    asked.cursor = output.cursor
    isFollowing = true
    io.send(.log(of: request.request.key, asked), after: .seconds(1))
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    if let pod = finder.pod(in: event, &io) { ask([pod], &io) }
  }

  private func ask(_ pods: [Pod], _ io: inout KubectlIO) {
    let wantsAll: Bool = arguments.selects || arguments.isSet("all-pods")
    if !wantsAll, pods.count > 1 {
      io.warn("Found \(pods.count) pods, using pod/\(pods[0].metadata.name)")
    }
    for pod in pods.prefix(wantsAll ? pods.count : 1) {
      let all = (pod.spec.initContainers + pod.spec.containers + pod.spec.ephemeralContainers).map(
        \.name)
      guard options.container.isEmpty || all.contains(options.container) else {
        return io.fail(
          "error: container \(options.container) is not valid for pod \(pod.metadata.name)")
      }
      let names: [String] =
        arguments.isSet("all-containers")
        ? all
        : [options.container.isEmpty ? PodFinder.defaultContainer(of: pod, &io) : options.container]
      for name in names {
        var query: LogOptions = options
        query.container = name
        io.send(.log(of: pod.key, query))
      }
    }
  }
}
