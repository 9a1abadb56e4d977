import Basics
import Branching
import Engine
import Etcdctl
import FileAccess
import Inspection
import KubeAPI
import Kubectl
import Scenarios

// A kubectl or etcdctl command is repeated as it was typed, and is expected to end as it did.
extension SessionActions {
  /// A drain that is refused for longer shows nothing new.
  private static let longestRefusal: TimeSpan = .seconds(20)

  /// There are several if it was held up until the user had done something else.
  func actions(of command: RecordedCommand, inputs group: [Int]) -> [DraftAction] {
    if let snapshot = snapshotAction(of: command, inputs: group) { return [snapshot] }
    let text = source.standardInputs.first { $0.command === command }?.text
    let changes = group.filter { inputs[$0].input.isChange }
    if let hindrance = command.hindrance(hasInput: text != nil) {
      return [action(inPlaceOf: command, inputs: group, lacking: hindrance)]
    }
    let typed: ScenarioStep.Action =
      command.isKubectl
      ? .kubectl(command.arguments, exitCode: nil)
      : .etcdctl(command.words, input: text, exitCode: nil)
    let next = nextChange(after: group[0])
    guard let outcome = CommandOutcome(of: typed, inputs: group, before: next, in: timeline) else {
      return [action(inPlaceOf: command, inputs: group, lacking: .unrepeatable)]
    }
    var action = DraftAction(.change, startingAt: group[0], in: timeline)
    action.name = DraftAction.name(ofCommand: command.words)
    action.duration = outcome.duration
    let end = action.at + outcome.duration
    // etcdctl's step is made when it sends its request, whatever becomes of that.
    if command.isKubectl || !outcome.hasFailed {
      action.describe(by: steps(of: group).filter { $0.at <= end || outcome.exitCode == 0 })
    }
    if action.title == nil {
      action.role = role(of: command, outcome, hasChanges: !changes.isEmpty)
    }
    var fields = [command.field(command.arguments)]
    if let text { fields.append("input: " + text.lessonText) }
    let showsOutput = action.title == nil && outcome.hasOutput
    action.steps = [outcome.step(fields, isLook: action.role == .look, showsOutput: showsOutput)]
    if outcome.exitCode == 0 { action.requests = requestSteps(of: changes) }
    action.describeByName()
    if command.verb == "drain" { shape(drain: &action, command, outcome, changes: changes) }
    guard outcome.exitCode == nil else { return [action] }
    return [action] + resumption(of: command, inputs: group, after: end)
  }

  func action(ofLocal local: LocalCommand) -> DraftAction {
    let command = local.command
    let hasFailed = local.exitCode != 0
    let needsSnapshot = !command.isKubectl && SnapshotFiles.file(of: command.words) != nil
    var action = DraftAction(local.role, start: local.start)
    action.name = DraftAction.name(ofCommand: command.words)
    if let hindrance = needsSnapshot ? .file : command.hindrance(hasInput: false) {
      action.role = .leftOut(hindrance)
      return action
    }
    let failure = hasFailed ? ", exitCode: \(local.exitCode)" : ""
    action.steps = ["{\(command.field(command.arguments))\(failure), show: true}"]
    action.describeByName()
    return action
  }

  /// For a command that has stored nothing.
  private func role(of command: RecordedCommand, _ outcome: CommandOutcome, hasChanges: Bool)
    -> DraftAction.Role
  {
    guard outcome.exitCode != 0 else { return hasChanges ? .change : .look }
    let getsNoAnswer = outcome.hasFailed && outcome.duration > CommandOutcome.answerTime
    guard !hasChanges, !getsNoAnswer else { return .attempt }
    let context = KubectlContext().discovering(timeline.world.registry)
    let isReading =
      command.isKubectl
      ? KubectlInvocation(command.words, context: context).isReading
      : EtcdctlInvocation(command.words).isReading
    return isReading ? .look : .attempt
  }

  /// The command once more, if it has gone on to store something.
  private func resumption(of command: RecordedCommand, inputs group: [Int], after end: Tick)
    -> [DraftAction]
  {
    let rest = group.dropFirst().drop { inputs[$0].at <= end || !isStored($0) }
    guard !rest.isEmpty else { return [] }
    var again = actions(of: command, inputs: Array(rest))
    again[0].title = nil
    again[0].intentions = [
      ["Then we try the \(command.verb == "drain" ? "drain" : "command") again."]
    ]
    again[0].steps = again[0].steps.map { $0.replacing(", show: true}", with: "}") }
    return again
  }

  private func isStored(_ index: Int) -> Bool {
    inputs[index].input.isChange && parts(ofRequest: index).contains { !$0.isTrouble }
  }

  /// A drain's steps do not say that they are a drain, and one that is blocked never ends by itself.
  private func shape(
    drain action: inout DraftAction, _ command: RecordedCommand, _ outcome: CommandOutcome,
    changes: [Int]
  ) {
    guard !changes.isEmpty,
      let node = command.words.first(where: { timeline.world.host(named: $0) != nil })
    else { return }
    action.role = .change
    action.title = "Drain " + node
    action.intentions = [["We drain \(node)."]]
    let own = changes.filter { inputs[$0].at <= action.at + outcome.duration }
    let isRefused = own.flatMap(parts).contains { $0.kind == .evictionRefused }
    guard outcome.exitCode == nil, isRefused else { return }
    let progress = own.last(where: isStored).map { inputs[$0].at } ?? action.at
    let seconds = min(outcome.duration, progress + Self.longestRefusal - action.at).wholeSeconds
    let words = command.arguments.filter { !$0.hasPrefix("--timeout=") } + ["--timeout=\(seconds)s"]
    action.duration = .seconds(seconds)
    action.steps = ["{\(command.field(words)), exitCode: 1}"]
  }

  /// A lesson keeps its snapshots in memory, by their names. The user's file is not touched.
  private func snapshotAction(of command: RecordedCommand, inputs group: [Int]) -> DraftAction? {
    guard !command.isKubectl, let path = SnapshotFiles.file(of: command.words)?.name else {
      return nil
    }
    let verb = ["snapshot", command.words.contains("restore") ? "restore" : "save"]
    let flags = command.arguments.filter { $0 != path && !verb.contains($0) }
    var action = DraftAction(.change, startingAt: group[0], in: timeline)
    action.name = (command.words.prefix(1) + verb).joined(separator: " ")
    action.steps = [command.field(verb + [Paths.name(of: path)] + flags)]
    action.describeByName()
    return action
  }
}

extension RecordedCommand {
  fileprivate var isKubectl: Bool { words.first == "kubectl" }

  var verb: String? { isKubectl ? words.first(where: KubectlInvocation.verbs.contains) : nil }

  /// With the namespace, since each of a lesson's commands starts in the default one.
  fileprivate var arguments: [String] {
    (namespace.isEmpty ? [] : ["-n", namespace]) + words.dropFirst()
  }

  fileprivate func field(_ arguments: [String]) -> String {
    "\(words.first ?? ""): " + ShellWords.line(arguments).lessonText
  }

  /// Why a lesson cannot run it; nil if it can.
  fileprivate func hindrance(hasInput: Bool) -> DraftAction.Omission? {
    let own = Set(words.prefix { $0 != "--" }.map { String($0.prefix { $0 != "=" }) })
    guard isKubectl else {
      if !own.isDisjoint(with: ["watch", "keep-alive"]) { return .watch }
      let lacksInput = own.contains("txn") && !hasInput
      return lacksInput || !EtcdctlInvocation.programs.contains(words.first ?? "") ? .etcd : nil
    }
    let watches = ["-w", "--watch", "--watch-only", "--follow"] + (verb == "logs" ? ["-f"] : [])
    if !own.isDisjoint(with: watches) { return .watch }
    if verb == "edit" || !own.isDisjoint(with: ["-it", "-ti", "-t", "--tty"]) { return .terminal }
    let readsFile = !KubectlInvocation.inputPaths(of: words, in: FileScope()).isEmpty
    return readsFile || !own.isDisjoint(with: ["-f", "--filename", "-k", "cp"]) ? .file : nil
  }
}
