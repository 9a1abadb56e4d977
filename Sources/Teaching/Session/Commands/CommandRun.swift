import Basics
import Engine
import Etcdctl
import KubeAPI
import Kubectl
import Scenarios

/// A command running on a timeline. `pump` sends its requests and delivers its responses without
/// blocking.
package struct CommandRun: Sendable {
  private enum Program: Sendable {
    case kubectl(KubectlInvocation)
    case etcd(EtcdctlInvocation)
  }

  private var program: Program
  private let recorded: RecordedCommand
  /// The arguments, filters and redirection.
  package private(set) var line: String
  /// The command's sequence number in the session.
  package internal(set) var number: Int = 0
  private var pipeline: OutputPipeline?
  package private(set) var isInterrupted: Bool = false
  package let startedAt: Tick
  /// The time of the last response, or else the start time. The timeout counts from here, because
  /// commands such as `rollout status` poll.
  package private(set) var lastResponseAt: Tick
  private var open: [(request: UInt64, token: Int)] = []
  /// Why the command or its watch ended, if it was interrupted or the watch closed.
  package private(set) var ending: String?
  /// Requests scheduled to be sent later.
  private var waiting: [(at: Tick, outgoing: KubectlInvocation.Outgoing)] = []

  /// How much virtual time to wait for a response. Matches how long kubectl waits for a dead API
  /// server.
  package static let responseTimeout = Basics.Span.seconds(90)

  package init(_ invocation: KubectlInvocation, line: String, at now: Tick) {
    program = .kubectl(invocation)
    recorded = RecordedCommand(invocation)
    self.line = line
    startedAt = now
    lastResponseAt = now
  }

  package init(_ invocation: EtcdctlInvocation, line: String, at now: Tick) {
    program = .etcd(invocation)
    recorded = RecordedCommand(invocation.arguments)
    self.line = line
    startedAt = now
    lastResponseAt = now
  }

  /// The program's name, for a title.
  package var name: String {
    switch program {
    case .kubectl: "kubectl"
    case .etcd(let invocation): invocation.arguments.first ?? "etcdctl"
    }
  }

  /// The server that the command is waiting for; nil between polls, as in `kubectl wait`.
  package var server: String? {
    guard case .kubectl = program else { return "etcd" }
    return open.isEmpty && !waiting.isEmpty ? nil : "the API server"
  }

  package var exitCode: Int32? {
    if isInterrupted { return 130 }
    return switch program {
    case .kubectl(let invocation): invocation.exitCode
    case .etcd(let invocation): invocation.exitCode
    }
  }
  package var output: String {
    switch program {
    case .kubectl(let invocation): invocation.output
    case .etcd(let invocation): invocation.output
    }
  }
  package var errorOutput: String {
    switch program {
    case .kubectl(let invocation): invocation.errorOutput
    case .etcd(let invocation): invocation.errorOutput
    }
  }

  /// What was printed, in the order in which a terminal shows it.
  package var pieces: [(text: String, isError: Bool)] {
    if let pipeline { return [(pipeline.shown, false), (errorOutput + pipeline.problem, true)] }
    return switch program {
    case .kubectl(let invocation): invocation.pieces.map { ($0.text, $0.isError) }
    case .etcd(let invocation): [(invocation.output, false), (invocation.errorOutput, true)]
    }
  }

  package var isFinished: Bool { exitCode != nil }

  /// Whether the command streams output until it is interrupted, like a watch.
  package var isEndless: Bool {
    if isInterrupted { return false }
    return switch program {
    case .kubectl(let invocation): invocation.isFollowing
    case .etcd(let invocation): invocation.isEndless
    }
  }

  /// Whether the command is read-only.
  package var isReading: Bool {
    switch program {
    case .kubectl(let invocation): invocation.isReading
    case .etcd(let invocation): invocation.isReading
    }
  }

  /// Advances time until the command stops waiting or times out.
  package mutating func answer(_ timeline: inout Timeline) {
    pump(&timeline)
    while isAwaited, timeline.now < lastResponseAt + Self.responseTimeout {
      timeline.step(through: horizon(timeline.now))
      pump(&timeline)
    }
  }

  /// Whether the command needs virtual time to pass in order to finish.
  package var isAwaited: Bool { !isFinished && !isEndless && draft == nil }

  /// The text that the command is waiting for the user to edit.
  package var draft: String? {
    if case .kubectl(let invocation) = program { invocation.draft } else { nil }
  }

  package mutating func takeEdited(_ text: String, in file: String) {
    changeKubectl { $0.takeEdited(text, in: file) }
  }

  package mutating func dropDraft(_ problem: String) { changeKubectl { $0.dropDraft(problem) } }

  private mutating func changeKubectl(_ change: (inout KubectlInvocation) -> Void) {
    guard case .kubectl(var invocation) = program else { return }
    change(&invocation)
    program = .kubectl(invocation)
  }

  /// The latest time at which `pump` must be called again.
  package func horizon(_ now: Tick) -> Tick {
    let limit = lastResponseAt + Self.responseTimeout
    guard case .etcd(let invocation) = program, let wake = invocation.nextWake else { return limit }
    return min(limit, max(now, wake))
  }

  package mutating func interrupt(_ timeline: inout Timeline) {
    guard !isInterrupted else { return }
    if !isFinished {
      isInterrupted = true
      ending = "interrupted"
      feedPipeline()
    }
    guard case .etcd(var invocation) = program else { return }
    invocation.interrupt(&timeline)
    program = .etcd(invocation)
  }

  /// Sends the requests that are due and delivers the responses that have arrived.
  package mutating func pump(_ timeline: inout Timeline) {
    guard !isInterrupted else { return }
    defer { feedPipeline() }
    timeline.command = recorded
    defer { timeline.command = nil }
    switch program {
    case .kubectl(var invocation):
      pump(&invocation, &timeline)
      program = .kubectl(invocation)
    case .etcd(var invocation):
      invocation.pump(&timeline)
      program = .etcd(invocation)
    }
  }

  private mutating func pump(
    _ invocation: inout KubectlInvocation, _ timeline: inout Timeline
  ) {
    send(&invocation, &timeline)
    let waiting = open
    open = []
    for entry in waiting {
      if let answer = timeline.takeAnswer(entry.request) {
        lastResponseAt = timeline.now
        invocation.receive(entry.token, answer, now: timeline.world.wallClock)
      } else {
        open.append(entry)
      }
    }
    send(&invocation, &timeline)
    guard let number = invocation.watchNumber, let batch = timeline.takeWatchEvents(number) else {
      return
    }
    invocation.follow(batch, now: timeline.world.wallClock)
    if batch.isOver {
      ending = "the watch has ended" + (batch.status.map { ": " + $0.message } ?? "")
    }
  }

  private mutating func send(
    _ invocation: inout KubectlInvocation, _ timeline: inout Timeline
  ) {
    waiting += invocation.takeRequests(seed: timeline.world.spec.seed).map {
      (timeline.now + $0.delay, $0)
    }
    let all = waiting
    waiting = []
    for (at, outgoing) in all {
      guard at <= timeline.now else {
        waiting.append((at, outgoing))
        continue
      }
      // Applying a request never throws; errors arrive in the response.
      if let id = try? timeline.apply(.request(outgoing.request)) {
        if outgoing.request.verb == .watch {
          invocation.watchNumber = id
        } else {
          open.append((id, outgoing.token))
        }
      }
    }
  }

  /// Everything printed so far.
  package var text: String { pieces.map(\.text).joined() }

  package var title: String { name + " " + line }
  package var isRedirected: Bool { pipeline?.isRedirected ?? false }

  /// Whether this is an etcdctl `watch` or `keep-alive`. Unlike `isEndless`, this is known before
  /// the command starts.
  package var isEtcdStream: Bool {
    guard case .etcd(let invocation) = program else { return false }
    return invocation.arguments.contains { $0 == "watch" || $0 == "keep-alive" }
  }

  /// Whether it succeeded and printed only a line for each object that it changed.
  package var printsProgress: Bool {
    guard case .kubectl(let invocation) = program, exitCode == 0 || isInterrupted else {
      return false
    }
    return ["apply", "delete", "drain"].contains(invocation.arguments.first)
      && !invocation.arguments.contains { word in
        ["-o", "--output", "-v", "--v="].contains { word.hasPrefix($0) }
      }
  }

  mutating func pipe(into pipeline: OutputPipeline?, shownAs suffix: String) {
    self.pipeline = pipeline
    line += suffix
  }

  private mutating func feedPipeline() {
    let (printed, code): (String, Int32?) = (output, exitCode)
    pipeline?.update(printed, exitCode: code)
  }
}
