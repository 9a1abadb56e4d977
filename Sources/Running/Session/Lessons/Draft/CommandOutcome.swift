import Basics
import Branching
import Engine
import Kubectl
import Scenarios

/// How a command of the session has ended. A timeline keeps only inputs, so this is found on a copy.
struct CommandOutcome {
  /// Nil if it was interrupted, or was still running when the user went on.
  private(set) var exitCode: Int32?
  private(set) var duration: TimeSpan = .zero
  private(set) var hasOutput: Bool = false

  /// A command that is answered at once takes less.
  static let answerTime: TimeSpan = .seconds(2)
  private static let pollInterval: TimeSpan = .milliseconds(20)

  /// Runs the command again from just before its first input. Nil if it then sends nothing.
  ///
  /// - Parameter next: when the user made the next change, which a lesson cannot make meanwhile.
  init?(of command: ScenarioStep.Action, inputs: [Int], before next: Tick?, in timeline: Timeline) {
    let start = timeline.world(beforeInput: inputs[0])
    let last = timeline.inputs[inputs[inputs.count - 1]]
    let lastSent = last.at
    let end = min(next ?? .distantFuture, lastSent + CommandRun.responseTimeout)
    var step = ScenarioStep(command)
    let limit = max(end - start.now, .zero) + Self.answerTime
    step.timeout = limit
    var runner = ScenarioRunner(
      Scenario(name: "", cluster: start.spec, steps: [step]), world: start)
    try? runner.run()
    guard case .act(let act)? = runner.entries.first, !runner.inputs.isEmpty else { return nil }
    duration = act.end - act.at
    hasOutput = !act.output.isEmpty
    exitCode = act.exitCode
    let goesOnSending = runner.inputs.contains {
      if case .request = $0.input { $0.at > lastSent + Self.answerTime } else { false }
    }
    var wasInterrupted = goesOnSending
    if case .hangUp = last.input, act.end > lastSent + Self.answerTime { wasInterrupted = true }
    guard wasInterrupted || duration >= limit else { return }
    exitCode = nil
    duration = max((wasInterrupted ? min(lastSent, end) : end) - start.now, Self.answerTime)
  }

  /// The same for kubectl with the files that it has read.
  init(of invocation: KubectlInvocation, inputs: [Int], before next: Tick?, in timeline: Timeline) {
    var copy = Timeline(timeline.world(beforeInput: inputs[0]))
    var run = CommandRun(invocation, line: "", at: copy.now)
    let last = timeline.inputs[inputs[inputs.count - 1]]
    var end = min(next ?? .distantFuture, last.at + CommandRun.responseTimeout)
    if case .hangUp = last.input { end = min(end, last.at) }
    run.pump(&copy)
    while run.isAwaited, copy.now < end + Self.answerTime {
      copy.advance(to: copy.now + Self.pollInterval)
      run.pump(&copy)
    }
    exitCode = run.exitCode
    duration = run.isFinished ? copy.now - run.startedAt : max(end - run.startedAt, Self.answerTime)
    hasOutput = !run.text.isEmpty
  }

  /// Replays a shell's line, which may have needed the user's files on its way.
  ///
  /// - Parameter close: the input that has closed its terminal, and so has discarded its exit code.
  init(of login: NodeLogin, input: Int, close: Int?, in timeline: Timeline) {
    var past = timeline
    past.rewind(toBeforeInput: input)
    let start = past.now
    var cursor = 0
    let closedAt = close.map { timeline.inputs[$0].at } ?? .distantFuture
    while past.now <= timeline.now {
      let isLast = past.now + Self.pollInterval >= closedAt
      if isLast, let close {
        past.rewind(toBeforeInput: close)
      } else {
        past.advance(to: past.now + Self.pollInterval)
      }
      duration = past.now - start
      let update = past.world.terminal(login.terminal, after: cursor)
      cursor = update.cursor
      hasOutput = hasOutput || !update.chunks.isEmpty
      if case .exited(let code)? = update.end { exitCode = code }
      if update.end != nil || isLast { break }
    }
  }

  var hasFailed: Bool { exitCode != nil && exitCode != 0 }

  /// A step with these fields, which expects the same of its command.
  func step(_ fields: [String], isLook: Bool, showsOutput: Bool) -> String {
    var all = fields
    if let exitCode {
      if hasFailed { all.append("exitCode: \(exitCode)") }
    } else {
      all += ["timeout: \(isLook ? 1 : max(duration.wholeSeconds, 1))s", "exitCode: any"]
    }
    if showsOutput || isLook || hasFailed { all.append("show: true") }
    return all.count == 1 ? all[0] : "{\(all.joined(separator: ", "))}"
  }
}

extension Timeline {
  func world(beforeInput index: Int) -> World {
    guard index < seen else { return world }
    var past = self
    past.rewind(toBeforeInput: index)
    return past.world
  }
}
