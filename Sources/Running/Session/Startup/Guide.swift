import Basics
import Branching
import Engine
import KubeAPI
import Kubectl
import Scenarios
import SessionInterface
import StoryPlayback

/// Offers a scenario's steps to the user one at a time.
package struct Guide: Sendable {
  package let steps: [ScenarioStep]
  package private(set) var next: Int
  /// When the previous step finished; nil until the cluster is ready for the first.
  private(set) var since: Tick?
  /// How many inputs the branch had then.
  private var inputCount: Int = 0
  /// The number of the command that the current step has started.
  private(set) var command: Int?
  /// `since` and `inputCount`, as they were for each step that has finished.
  private var finished: [(since: Tick?, inputCount: Int)] = []

  package init(steps: [ScenarioStep], next: Int = 0) { (self.steps, self.next) = (steps, next) }

  package var current: ScenarioStep? { next < steps.count ? steps[next] : nil }

  /// The current step for display, such as `2/5 heal everything (press x)`.
  package var text: String? {
    guard let step = current else { return nil }
    let words = command == nil ? Self.words(step) : "running: " + (step.commandText ?? "")
    return "\(next + 1)/\(steps.count) " + words
  }

  /// When the current wait ends, or the current check fails.
  package var waitEnd: Tick? {
    guard let step = current, let since else { return nil }
    let start = max(since, step.at ?? since)
    switch step.action {
    case .wait(let span), .until(_, let span), .expect(_, let span): return start + span
    case .reach: return start
    default: return nil
    }
  }

  private static func words(_ step: ScenarioStep) -> String {
    switch step.action {
    case .apply(let manifests, _):
      "apply \(manifests.map { $0.object.reference.text }.joined(separator: ", ")) (press x)"
    case .kubectl(let words, _): ":\(words.joined(separator: " ")) (press x)"
    case .etcdctl, .ssh: ":\(step.commandText ?? "") (press x)"
    case .fail(let fault): "\(fault.text) (press x)"
    case .heal(let target): "heal \(target.noun) (press x)"
    case .healAll: "heal everything (press x)"
    case .kill(let host, let process): "kill \(process) on \(host) (press x)"
    case .request, .input: "\(step.recordedInput?.summary ?? "") (press x)"
    case .reach: "let time pass"
    case .etcdClients: "etcd clients need `orrery run` (press x to skip)"
    case .why: "a why step needs `orrery run` (press x to skip)"
    case .wait(let span): "let \(span.humanDuration) pass"
    case .until(let predicate, _): "let time pass until \(predicate.text)"
    case .expect(let predicate, _): "check: \(predicate.text)"
    }
  }

  /// Offers those steps again that have been undone.
  mutating func goBack(with timeline: Timeline) {
    while let end = since, end > timeline.now || inputCount > timeline.seen,
      let earlier = finished.popLast()
    {
      next -= 1
      (since, inputCount) = earlier
    }
    since = since.map { min($0, timeline.now) }
    inputCount = min(inputCount, timeline.seen)
    command = nil
  }

  /// Starts the time of the first step.
  mutating func begin(_ timeline: Timeline) {
    guard since == nil else { return }
    since = timeline.now
    inputCount = timeline.seen
  }

  mutating func wait(forCommand number: Int) { command = number }

  mutating func finish(_ timeline: Timeline) {
    finished.append((since, inputCount))
    (next, since, inputCount, command) = (next + 1, timeline.now, timeline.seen, nil)
  }

  /// Whether the user has given this step's fault or repair by hand since the last step.
  fileprivate func wasDoneByHand(_ step: ScenarioStep, _ timeline: Timeline) -> Bool {
    guard timeline.seen > inputCount else { return false }
    switch step.action {
    case .fail, .heal, .healAll, .kill:
      let given = timeline.inputs[inputCount..<timeline.seen].map(\.input.summary)
      let wanted = step.inputs(in: timeline.world).map(\.summary)
      return !wanted.isEmpty && wanted.allSatisfy(given.contains)
    default: return false
    }
  }
}

extension ClusterSession.Options {
  /// Uses a scenario's cluster, its leading `apply` steps as the initial manifests, and its other
  /// steps as the guide.
  public mutating func take(_ scenario: Scenario) {
    spec = scenario.cluster
    var rest = scenario.steps[...]
    while let step = rest.first, case .apply(let applied, let exitCode) = step.action,
      exitCode ?? 0 == 0
    {
      manifests += applied
      rest.removeFirst()
    }
    steps = Array(rest)
  }
}

extension ClusterSession {
  /// Performs the guide's current step.
  mutating func doStep() {
    followGuide()
    guard !isBooting, let step = guide?.current else {
      return say(
        guide.map { "scenario complete: all \($0.steps.count) steps are done" }
          ?? "no scenario is running")
    }
    guard guide?.command == nil, guide?.waitEnd == nil, step.at ?? .zero <= timeline.now else {
      guard isRunning else { return toggleRun() }
      let left = (guide?.waitEnd ?? step.at).map { ", \(($0 - timeline.now).brief) more" } ?? ""
      return say("still waiting: \(guide?.text ?? "")\(left) (press + to speed up)")
    }
    switch step.work(in: timeline.world, context: commands.kubectlContext) {
    case .inputs(let inputs): for input in inputs { give(input, said: input.notice) }
    case .kubectl(let invocation):
      commands.adopt(invocation.context)
      let line = step.commandText?.trimmingPrefix("kubectl ") ?? ""
      start(invocation, words: line == "apply" ? "apply -f \(step.source)" : String(line))
    case .etcdctl(let invocation): start(invocation)
    case .ssh(let host, let command):
      launch(
        CommandRun(SSHCommand(host: host, command: command), hasEditor: false, at: timeline.now))
    case .etcdClients: say("skipped: etcd clients need `orrery run`")
    case .why: say("skipped: a why step needs `orrery run`")
    case .wait, .check, .compare: return
    }
    if step.commandText == nil {
      opening.finishStep(on: timeline)
    } else {
      opening.awaitStep(command: jobs.count)
      commands.setScripted(!story.isGuided)
    }
    followGuide()
  }

  /// Passes the steps that are over. One that has failed pauses the clock.
  mutating func followGuide() {
    guard setup == nil, guide?.current != nil else { return }
    opening.beginSteps(on: timeline)
    while let guide, let step = guide.current, let failure = result(of: step, guide) {
      opening.finishStep(on: timeline)
      guard let failure else { continue }
      clock.pause()
      return emit(.refused("check failed: " + failure))
    }
  }

  /// Nil while the step goes on, and otherwise how it failed, if it did.
  private mutating func result(of step: ScenarioStep, _ guide: Guide) -> String?? {
    if let number = guide.command {
      // It has ended, and the user has closed it or started another.
      guard let startedAt = jobs[number]?.startedAt else { return .some(nil) }
      if timeline.now >= startedAt + step.commandLimit {
        commands.interrupt(number, on: &playhead)
      }
      guard let run = jobs[number], run.isFinished else { return nil }
      // One that a rewind has ended has not failed.
      if run.isInterrupted, timeline.isInPast || run.isRewound { return .some(nil) }
      let verdict = step.verdict(
        exitCode: run.exitCode, output: run.text, after: timeline.now - startedAt)
      return .some(verdict.flatMap { $0.holds ? nil : "\($0.text): \($0.found)" })
    }
    guard step.at ?? .zero <= timeline.now else { return nil }
    guard let end = guide.waitEnd else {
      return guide.wasDoneByHand(step, timeline) ? .some(nil) : nil
    }
    guard
      case .check(let predicate, _, _) = step.work(
        in: timeline.world, context: commands.kubectlContext)
    else { return timeline.now >= end ? .some(nil) : nil }
    let finding = predicate.evaluate(timeline.world)
    if finding.holds { return .some(nil) }
    return timeline.now >= end ? "\(predicate.text): \(finding.found)" : nil
  }

  /// Clamps `tick` to the end of the guide's current wait, so that a following check runs at
  /// exactly that time.
  func clampedToGuideWait(_ tick: Tick) -> Tick {
    guard setup == nil, let end = guide?.waitEnd, end > timeline.now else { return tick }
    return min(tick, end)
  }

  /// Moves the guide on when its wait has ended. Returns true if a check has failed.
  mutating func pausesForGuide() -> Bool {
    guard let end = guide?.waitEnd, timeline.now >= end, isRunning else { return false }
    followGuide()
    return !isRunning
  }
}

extension Input {
  fileprivate var notice: String {
    if case .heal(let target) = self { target.healNotice } else { summary }
  }
}
