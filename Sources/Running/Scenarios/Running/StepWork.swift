import Basics
import Engine
import Etcdctl
import KubeAPI
import Kubectl

// The meaning of a step. `orrery run`, lessons, drills and the dashboard differ only in how they let
// time pass.
extension ScenarioStep {
  package enum Work: Sendable {
    case inputs([Input])
    case kubectl(KubectlInvocation)
    case etcdctl(EtcdctlInvocation)
    case ssh(host: String, command: String)
    case wait(Span)
    /// The predicate must come true within the span.
    case check(Predicate, within: Span, endsRun: Bool)
    case compare(digest: String)
    case etcdClients(EtcdClientsStep)
    case why(WhyCheck)
  }

  /// One expectation of a command's step.
  package struct Verdict: Sendable {
    package let text: String
    package let holds: Bool
    package let found: String
    let endsRun: Bool
  }

  /// What the step asks for, if it runs now.
  package func work(in world: World, context: KubectlContext) -> Work {
    var context = context
    context.files = files
    switch action {
    case .apply(let manifests, _): return .kubectl(.apply(manifests, context: context))
    case .kubectl(let words, _):
      return .kubectl(KubectlInvocation(words, context: context.discovering(world.registry)))
    case .etcdctl(let words, let input, _):
      return .etcdctl(EtcdctlInvocation(words, input: input, files: files))
    case .ssh(let host, let command, _): return .ssh(host: host, command: command)
    case .fail, .heal, .healAll, .kill, .request, .input: return .inputs(inputs(in: world))
    case .reach(let digest): return digest.map(Work.compare) ?? .inputs([])
    case .wait(let span): return .wait(span)
    case .etcdClients(let step): return .etcdClients(step)
    case .why(let check): return .why(check)
    case .until(let predicate, let timeout):
      return .check(predicate, within: timeout, endsRun: true)
    case .expect(let predicate, let within):
      return .check(predicate, within: within, endsRun: false)
    }
  }

  /// Empty for a command, a wait or a check.
  package func inputs(in world: World) -> [Input] {
    switch action {
    case .fail(let fault): faults(fault, in: world).map(Input.fail)
    case .heal(let target): target.healing(in: world).map(Input.heal)
    default: recordedInput.map { [$0] } ?? []
    }
  }

  /// How long the step's command may run.
  package var commandLimit: Span {
    if case .etcdctl = action { timeout ?? .minutes(10) } else { timeout ?? Self.defaultTimeout }
  }

  /// The command as a report names it; nil for other steps.
  package var commandText: String? {
    switch action {
    case .apply: return "apply"
    case .kubectl(let words, _): return "kubectl " + words.joined(separator: " ")
    case .etcdctl(let words, _, _): return words.joined(separator: " ")
    case .ssh(let host, let command, _):
      let lines = command.split(separator: "\n")
      return "ssh \(host) \(lines.first ?? "")\(lines.count > 1 ? " …" : "")"
    default: return nil
    }
  }

  /// Compares a command's result with the step's `exitCode` and `output`.
  package func verdict(exitCode: Int32?, output: String, after span: Span) -> Verdict? {
    let text = commandText ?? ""
    if let wanted = expectedExitCode, exitCode != wanted {
      let found =
        exitCode == ScenarioRunner.Act.interrupted
        ? "still running after \(span.brief)"
        : output.isEmpty ? "exit code \(exitCode ?? 0), and nothing printed" : output
      return Verdict(
        text: "\(text) exits with \(wanted)", holds: false, found: found, endsRun: true)
    }
    return expectedOutput.map { wanted in
      Verdict(
        text: "\(text) prints \"\(wanted)\"", holds: output.contains(wanted),
        found: output.isEmpty ? "nothing printed" : output, endsRun: false)
    }
  }

  private var expectedExitCode: Int32? {
    switch action {
    case .apply(_, let code), .kubectl(_, let code), .etcdctl(_, _, let code), .ssh(_, _, let code):
      code
    default: nil
    }
  }
}

extension ScenarioStep.Action {
  package init(_ input: Input) {
    if case .request(let request) = input { self = .request(request) } else { self = .input(input) }
  }
}

extension Input {
  /// Describes the input for a report.
  package var summary: String {
    switch self {
    case .fail(let fault): fault.text
    case .heal(let target): "\(target.text) is healed"
    case .healAll: "everything is healed"
    case .kill(let host, let process): "\(process) on \(host) is killed"
    case .request(let request): "\(request.verb.rawValue) \(request.path)"
    case .hangUp: "close a command's connection"
    case .deliver: "deliver a message"
    case .hold: "hold a message"
    case .drop: "drop a message"
    case .terminal: "type into a shell"
    case .files: "bring files to the workstation"
    case .ssh(let login):
      "ssh \(login.host)" + (login.command.isEmpty ? "" : " " + login.command.prefix { $0 != "\n" })
    case .load(let load): "set the load on \(load.target.text) to \(load.rate) requests/s"
    case .role(let role, let isTaken): "\(isTaken ? "take over" : "hand back") the \(role.title)"
    case .etcdRestore(let restore): "restore etcd on \(restore.host)"
    case .addMachine(let machine): "add a \(machine.role.rawValue)"
    case .removeMachine(let name): "remove \(name)"
    case .etcdForceNewCluster(let host): "force a new etcd cluster on \(host)"
    case .etcdJoin(let host): "join \(host) to the etcd cluster"
    case .etcdOpen, .etcdRequest, .etcdClose: "a call to etcd"
    }
  }

  /// Whether a run's report has a line for it. A recording may have thousands of the others.
  var isReported: Bool {
    switch self {
    case .fail, .heal, .healAll, .kill: true
    case .request(let request): request.isMutating
    default: false
    }
  }
}
