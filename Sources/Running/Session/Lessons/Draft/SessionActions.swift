import Basics
import Branching
import Engine
import Inspection
import KubeAPI
import Scenarios
import Story
import StoryPlayback

/// Reads a session's inputs as the things that its user has done.
struct SessionActions {
  let source: LessonDraft.Source
  /// The steps of the user and of the user's commands.
  let story: [Step]
  /// The same before like ones were merged.
  private let singleSteps: [Step]
  /// The indexes of the inputs of each command. Any other input stands alone.
  private var groups: [[Int]] = []

  var timeline: Timeline { source.timeline }
  var inputs: ArraySlice<Timeline.Recorded> { timeline.inputs[..<timeline.seen] }

  init(_ source: LessonDraft.Source) {
    self.source = source
    var reader = Storyteller(after: .none)
    let entries = (reader.read(source.timeline) + reader.finish())
      .filter { $0.step.actor == .user || $0.step.actor.isCommand }
    story = entries.map(\.step)
    singleSteps = entries.flatMap(\.members)
    groups = source.timeline.allActions.flatMap { action in
      action.command == nil ? action.inputs.map { [$0] } : [action.inputs]
    }.sorted { $0[0] < $1[0] }
  }

  /// In the order in which they were begun.
  var all: [DraftAction] {
    let sent = groups.flatMap { group -> [DraftAction] in
      let own = group.filter { inputs[$0].command != nil }
      if let command = own.first.flatMap({ inputs[$0].command }) {
        return actions(of: command, inputs: own)
      }
      return [action(ofInput: group[0])].compactMap(\.self)
    }
    let sorted = (sent + source.localCommands.map(action(ofLocal:))).sorted { $0.start < $1.start }
    return sorted.map { withoutWrittenFiles($0, among: sorted) }
  }

  private func action(ofInput index: Int) -> DraftAction? {
    let input = inputs[index].input
    if case .ssh(let login) = input { return action(of: login, input: index) }
    guard input.completesChange else { return nil }
    switch input {
    case .request: return action(sending: [index])
    case .fail, .heal, .healAll, .kill, .load, .role, .addMachine, .removeMachine:
      var recording = Recording(timeline.initialSpec)
      var action = DraftAction(.change, startingAt: index, in: timeline)
      action.steps = [recording.action(input)]
      action.describe(by: steps(of: [index]))
      return action
    case .ssh, .terminal, .files, .hangUp: return leftOut(.terminal, index)
    case .deliver, .hold, .drop: return leftOut(.message, index)
    case .etcdOpen, .etcdRequest, .etcdClose, .etcdRestore, .etcdJoin, .etcdForceNewCluster:
      return leftOut(.etcd, index)
    }
  }

  func leftOut(_ omission: DraftAction.Omission, _ index: Int) -> DraftAction {
    DraftAction(.leftOut(omission), startingAt: index, in: timeline)
  }

  /// When the user began the next change.
  func nextChange(after index: Int) -> Tick? {
    let next = groups.first { $0[0] > index && $0.contains { inputs[$0].input.completesChange } }
    return next.map { inputs[$0[0]].at }
  }

  /// The steps that these inputs have made.
  func steps(of group: [Int]) -> [Step] {
    let records = Set(group.map { inputs[$0].record }).subtracting([TraceID.none])
    let isRequest = group.contains { if case .request = inputs[$0].input { true } else { false } }
    return story.filter { step in
      // Faults that are made at one pause have the same `command`.
      let record = isRequest ? step.request : lastInputRecord(upTo: step)
      return (step.request != nil) == isRequest && record.map(records.contains) == true
    }
  }

  private func lastInputRecord(upTo step: Step) -> TraceID? {
    inputs.last { $0.at == step.at && $0.record != TraceID.none && $0.record <= step.record }?
      .record
  }

  /// What has become of one request.
  func parts(ofRequest index: Int) -> [Step] {
    singleSteps.filter { $0.request == inputs[index].record }
  }
}

extension DraftAction {
  /// Takes its title and its words from the steps in which it has succeeded.
  mutating func describe(by steps: [Step]) {
    let own = steps.filter { $0.actor == .user && (!$0.isTrouble || $0.request == nil) }
    guard let first = own.first else { return }
    intentions = own.map(\.intentions).unique
    // Without a command's flags, and without the changed field.
    let words = first.futureAction(isRepeat: false).trimmingPrefix("will ")
      .trimmingPrefix("run kubectl ").split(separator: " ")
    let brief = words.prefix { $0.first != "(" && $0.first != "-" }
    title = (brief.isEmpty ? words[...] : brief).joined(separator: " ").capitalisingFirst
  }

  /// For a command that has made no such step, or one whose words a stage cannot use.
  mutating func describeByName() {
    guard keepsItsTime, !name.isEmpty else { return }
    let verb = role == .attempt ? "try" : "run"
    let brief = name.split(separator: " ").prefix(2).joined(separator: " ")
    let forms = ["`\(name)`", "`\(brief)`", "a command"].map { "We \(verb) \($0)." }
    title = title ?? "\(verb.capitalisingFirst) \(name)"
    intentions = [(intentions.first ?? []) + forms] + intentions.dropFirst()
  }

  /// A command's program and its first words, without flags and values.
  static func name(ofCommand words: [String]) -> String {
    let mostWords = 4
    let plain = words.prefix {
      !$0.hasPrefix("-") && !$0.contains("=") && ShellWords.quoted($0) == $0
    }
    return plain.prefix(mostWords).joined(separator: " ")
  }
}
