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
    let line = typedLine(of: command)
    let text = line?.input
    let changes = group.filter { inputs[$0].input.isChange }
    if let hindrance = command.hindrance(typed: line) {
      return [action(inPlaceOf: command, inputs: group, lacking: hindrance)]
    }
    let typed: ScenarioStep.Action =
      command.isKubectl
      ? .kubectl(command.arguments, exitCode: nil)
      : .etcdctl(command.words, input: text, exitCode: nil)
    let next = nextChange(after: group[0])
    let repeated =
      line?.reading.map {
        CommandOutcome(of: $0.invocation, inputs: group, before: next, in: timeline)
      }
      ?? CommandOutcome(of: typed, inputs: group, before: next, in: timeline)
    guard let outcome = repeated else {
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
    action.files = line?.reading?.files ?? []
    var fields = fields(of: command)
    if let text { fields.append("input: " + text.lessonText) }
    // No stage draws what etcdctl has done.
    let showsOutput = (action.title == nil || !command.isKubectl) && outcome.hasOutput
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
    let line = typedLine(of: command)
    var action = DraftAction(local.role, start: local.start)
    action.name = DraftAction.name(ofCommand: command.words)
    if let hindrance = command.hindrance(typed: line) {
      action.role = .leftOut(hindrance)
      return action
    }
    let failure = hasFailed ? ", exitCode: \(local.exitCode)" : ""
    action.files = line?.reading?.files ?? []
    action.steps = ["{\(fields(of: command).joined(separator: ", "))\(failure), show: true}"]
    action.describeByName()
    return action
  }

  private func typedLine(of command: RecordedCommand) -> TypedLine? {
    source.typedLines.first { $0.command === command }
  }

  /// Those that run the command. Only the workstation's shell can give it a lesson's files.
  private func fields(of command: RecordedCommand) -> [String] {
    let line = typedLine(of: command)
    let snapshot = command.snapshot
    let arguments = command.words.dropFirst().map { $0 == snapshot ? name(ofSnapshot: $0) : $0 }
    let spelling = line?.spelling(of: arguments) ?? ShellWords.line(arguments)
    let text = command.namespaceFlag.map { $0 + " " }.joined() + spelling
    guard line?.reading != nil else { return ["\(command.words.first ?? ""): " + text.lessonText] }
    return ["ssh: workstation", "run: " + ("kubectl " + text).lessonText]
  }

  /// A lesson keeps its snapshots in memory, so each needs one name: the first that was typed.
  private func name(ofSnapshot path: String) -> String {
    let name = Paths.name(of: path)
    let first = source.typedLines.first {
      $0.command.snapshot.map(Paths.canonical) == Paths.canonical(path)
    }
    return ShellWords.split(first?.text ?? "").last {
      Paths.name(of: $0) == name && $0.first != "-"
    } ?? name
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
      ? (typedLine(of: command)?.reading?.invocation
        ?? KubectlInvocation(command.words, context: context)).isReading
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
    action.duration = .seconds(seconds)
    action.steps = ["{\(fields(of: command)[0]), timeout: \(max(seconds, 1))s, exitCode: any}"]
  }

  private func snapshotAction(of command: RecordedCommand, inputs group: [Int]) -> DraftAction? {
    guard command.snapshot != nil else { return nil }
    let verb = ["snapshot", command.words.contains("restore") ? "restore" : "save"]
    var action = DraftAction(.change, startingAt: group[0], in: timeline)
    action.name = (command.words.prefix(1) + verb).joined(separator: " ")
    action.steps = fields(of: command)
    action.describeByName()
    return action
  }
}

extension RecordedCommand {
  fileprivate var isKubectl: Bool { words.first == "kubectl" }

  var verb: String? { isKubectl ? words.first(where: KubectlInvocation.verbs.contains) : nil }

  /// Each of a lesson's commands starts in the default namespace.
  fileprivate var namespaceFlag: [String] {
    ["", "default"].contains(namespace) ? [] : ["-n", namespace]
  }

  fileprivate var arguments: [String] { namespaceFlag + words.dropFirst() }

  /// The path of the file that it saves or reads.
  fileprivate var snapshot: String? { isKubectl ? nil : SnapshotFiles.file(of: words)?.name }

  /// Why a lesson cannot run it; nil if it can.
  fileprivate func hindrance(typed line: TypedLine?) -> DraftAction.Omission? {
    let own = Set(words.prefix { $0 != "--" }.map { String($0.prefix { $0 != "=" }) })
    guard isKubectl else {
      if !own.isDisjoint(with: ["watch", "keep-alive"]) { return .watch }
      let lacksInput = own.contains("txn") && line?.input == nil
      return lacksInput || !EtcdctlInvocation.programs.contains(words.first ?? "") ? .etcd : nil
    }
    let watches = ["-w", "--watch", "--watch-only", "--follow"] + (verb == "logs" ? ["-f"] : [])
    if !own.isDisjoint(with: watches) { return .watch }
    if verb == "edit" || !own.isDisjoint(with: ["-it", "-ti", "-t", "--tty"]) { return .terminal }
    guard line?.reading == nil else { return nil }
    let readsFile = !KubectlInvocation.inputPaths(of: words, in: FileScope()).isEmpty
    return readsFile || !own.isDisjoint(with: ["-f", "--filename", "-k", "cp"]) ? .file : nil
  }
}
