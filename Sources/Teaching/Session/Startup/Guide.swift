import Basics
import Engine
import Etcdctl
import KubeAPI
import Kubectl
import Scenarios

/// Guides the user through a scenario by offering its steps one at a time.
package struct Guide: Sendable {
  package let steps: [ScenarioStep]
  package private(set) var next = 0
  /// When the previous step finished.
  var since = Tick.zero

  package init(steps: [ScenarioStep]) { self.steps = steps }

  package var current: ScenarioStep? { next < steps.count ? steps[next] : nil }

  /// The current step for display, such as `2/5 heal everything (press x)`.
  package var text: String? {
    guard let step = current else { return nil }
    return "\(next + 1)/\(steps.count) " + Self.words(step.action)
  }

  /// The time left in the current `wait` step; nil for other steps.
  package func remaining(at now: Tick) -> Basics.Span? {
    waitEnd.map { max(.zero, $0 - now) }
  }

  /// The end time of the current `wait` step; nil for other steps.
  package var waitEnd: Tick? {
    guard case .wait(let span)? = current?.action else { return nil }
    return since + span
  }

  private static func words(_ action: ScenarioStep.Action) -> String {
    switch action {
    case .apply(let manifests, _):
      "apply \(manifests.map { $0.object.reference.text }.joined(separator: ", ")) (press x)"
    case .etcdctl(let words, _, _): ":\(words.joined(separator: " ")) (press x)"
    case .kubectl(let words, _): ":\(words.joined(separator: " ")) (press x)"
    case .ssh(let host, let command, _): ":ssh \(host) \(command.prefix { $0 != "\n" }) (press x)"
    case .fail(let fault): "\(fault.text) (press x)"
    case .heal(let target): "heal \(target.text) (press x)"
    case .healAll: "heal everything (press x)"
    case .kill(let host, let process): "kill \(process) on \(host) (press x)"
    case .request(let request): "\(request.verb.rawValue) \(request.path) (press x)"
    case .input: "apply a recorded input (press x)"
    case .reach: "let time pass"
    case .etcdClients: "etcd clients need `orrery run` (press x to skip)"
    case .wait(let span): "let \(span.humanDuration) pass"
    case .until(let predicate, _): "let time pass until \(predicate.text)"
    case .expect(let predicate, _): "check: \(predicate.text)"
    }
  }

  /// Skips the steps that are already satisfied.
  package mutating func poll(_ world: World) {
    while let step = current, Self.isDone(step.action, world, since) { finish(world) }
  }

  package mutating func finish(_ world: World) {
    next += 1
    since = world.now
  }

  private static func isDone(_ action: ScenarioStep.Action, _ world: World, _ since: Tick) -> Bool {
    switch action {
    case .fail(let fault): !fault.isMomentary && world.isFailed(fault.target)
    case .heal(let target): !target.healing(in: world).contains { world.isFailed($0) }
    case .healAll: world.activeFaults.isEmpty
    case .wait(let span): world.now >= since + span
    case .until(let predicate, _), .expect(let predicate, _): predicate.evaluate(world).holds
    case .reach: true
    case .apply, .kubectl, .etcdctl, .ssh, .kill, .request, .input, .etcdClients: false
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
    guard !isBooting, let step = guide?.current else {
      return say(
        guide.map { "scenario complete: all \($0.steps.count) steps are done" }
          ?? "no scenario is running")
    }
    switch step.action {
    case .apply(let manifests, _):
      start(.apply(manifests, context: kubectlContext), words: "apply -f \(step.source)")
    case .kubectl(let words, _):
      let invocation: KubectlInvocation = KubectlInvocation(
        words, context: kubectlContext.discovering(timeline.world.registry))
      kubectlContext = invocation.context
      start(invocation, words: words.joined(separator: " "))
    case .etcdctl(let words, let input, _):
      start(EtcdctlInvocation(SnapshotFiles.resolve(words, in: step.files), input: input))
    case .ssh(let host, let command, _):
      launch(CommandRun(SSHCommand(host: host, command: command), hasEditor: false, on: &timeline))
    case .fail(let fault):
      for fault in step.faults(fault, in: timeline.world) { give(.fail(fault), said: fault.text) }
    case .heal(let target):
      for target in target.healing(in: timeline.world) { perform(.heal(target)) }
    case .healAll: perform(.healAll(count: timeline.world.activeFaults.count))
    case .kill(let host, let process): perform(.kill(process, on: host))
    case .request(let request): give(.request(request), said: "\(request.verb.rawValue) is sent")
    case .input(let input): give(input, said: "done")
    case .etcdClients: say("skipped: etcd clients need `orrery run`")
    case .expect(let predicate, _):
      // Evaluate the check once, without waiting for it to hold.
      let found = predicate.evaluate(timeline.world)
      if !found.holds {
        emit(.refused("check failed: \(predicate.text): \(found.found)"))
      }
    case .wait, .until, .reach:
      guard isRunning else { return toggleRun() }
      let left = guide?.remaining(at: timeline.now).map { ", \($0.brief) more" } ?? ""
      return say("still waiting: \(guide?.text ?? "")\(left) (+ is faster)")
    }
    guide?.finish(timeline.world)
  }
}
