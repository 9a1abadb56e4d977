import Basics
import Branching
import ContainerModel
import Engine
import KubeAPI
import Lessons
import Manifests
import Scenarios
import Story
import StoryPlayback

// A line that needs a shell, as one with a pipe or a here-document does, becomes an `ssh` step.
extension SessionActions {
  private static let commandNotFound: Int32 = 127

  /// Nil for a line that has only opened a terminal, or that names no command.
  func action(of login: NodeLogin, input index: Int) -> DraftAction? {
    guard !login.command.isEmpty else { return nil }
    let typed = TypedCommand(login.command, .initial)
    guard !typed.isEndless else { return leftOut(.watch, index) }
    guard !login.isTTY, !isTypedInto(login, after: index) else { return leftOut(.terminal, index) }
    let close = inputs[index...].firstIndex {
      if case .terminal(login.terminal, .close) = $0.input { true } else { false }
    }
    let line = inputs[index..<(close ?? nextLogin(after: index))]
    let searches = line.flatMap(\.input.searches)
    let onlySearches = !searches.isEmpty && ReadingLine.matches(login.command)
    guard !onlySearches, !searches.contains(where: { $0.use == .shown }) else {
      return leftOut(.search, index)
    }
    let outcome = CommandOutcome(of: login, input: index, close: close, in: timeline)
    let calls = ShellLine(login.command).calls.map { $0.words.compactMap(\.self) }
    guard outcome.exitCode != Self.commandNotFound || calls.count > 1 else { return nil }
    // The time that it took becomes a wait.
    let onlySleeps = calls.map(\.first) == ["sleep"] && !outcome.hasFailed
    guard !onlySleeps else { return nil }

    var action = DraftAction(.change, startingAt: index, in: timeline)
    let main = calls.last { ["kubectl", "k", "etcdctl"].contains($0.first) } ?? calls.first
    action.name = DraftAction.name(ofCommand: main ?? [])
    action.duration = outcome.duration
    action.files = files(ofLine: index..<(close ?? nextLogin(after: index)))
    action.describe(by: steps(ofLine: index))
    if action.title == nil { action.role = role(of: login, words: calls.flatMap(\.self), outcome) }
    let fields = ["ssh: " + login.host, "run: " + login.command.lessonText]
    let showsOutput = action.title == nil && outcome.hasOutput
    action.steps = [outcome.step(fields, isLook: action.role == .look, showsOutput: showsOutput)]
    action.describeByName()
    return action
  }

  /// For a line that has stored nothing.
  private func role(of login: NodeLogin, words: [String], _ outcome: CommandOutcome)
    -> DraftAction.Role
  {
    let isQuick = outcome.duration <= CommandOutcome.answerTime
    if outcome.hasFailed, !login.isReading || !isQuick { return .attempt }
    let staysHome =
      login.host == NodeLogin.workstation && Set(words).isDisjoint(with: ["exec", "ssh", "cp"])
    guard staysHome, isQuick else { return .change }
    return outcome.hasOutput || outcome.hasFailed ? .look : .preparation
  }

  private func isTypedInto(_ login: NodeLogin, after index: Int) -> Bool {
    inputs[index..<nextLogin(after: index)].contains {
      switch $0.input {
      case .terminal(login.terminal, .bytes), .terminal(login.terminal, .edited): true
      default: false
      }
    }
  }

  private func isLogin(_ index: Int) -> Bool {
    if case .ssh = inputs[index].input { true } else { false }
  }

  private func nextLogin(after index: Int) -> Int {
    inputs.indices.dropFirst(index + 1).first(where: isLogin) ?? inputs.endIndex
  }

  /// A shell's requests are no inputs, so its steps are known by when they were begun.
  private func steps(ofLine index: Int) -> [Step] {
    let next = nextLogin(after: index)
    let first = timeline.world(beforeInput: index).trace.total
    let last = next < inputs.endIndex ? timeline.world(beforeInput: next).trace.total : .max
    let others = Set(inputs.dropFirst(index + 1).map(\.record))
    return story.filter { step in
      guard let command = step.command, !others.contains(command) else { return false }
      return command.rawValue > first && command.rawValue <= last
    }
  }

  // MARK: The user's files

  /// A line gets some files just before it starts, and the others when it asks for them.
  private func files(ofLine own: Range<Int>) -> [GivenFile] {
    var files: [GivenFile] = []
    for place in max(own.lowerBound - 1, 0)..<own.upperBound {
      guard case .files(let delivery) = inputs[place].input else { continue }
      // Of a file that was only searched, the lesson gets the lines that the search has passed on.
      let found = delivery.searches.filter { $0.use == .passedOn && !$0.lines.isEmpty }
      for file in delivery.updates.compactMap(GivenFile.init)
        + found.map({ GivenFile(path: $0.path, text: $0.lines) })
      where !files.contains(where: { $0.path == file.path }) {
        files.append(file)
      }
    }
    return files
  }

  /// The action without the files that earlier lines of the lesson write themselves.
  func withoutWrittenFiles(_ action: DraftAction, among all: [DraftAction]) -> DraftAction {
    func isShellLine(_ start: SessionCut) -> Bool {
      start.localCommand == .max && isLogin(start.input)
    }
    guard !action.files.isEmpty, !isShellLine(action.start) else { return action }
    func has(_ file: GivenFile, before input: Int) -> Bool {
      let world = timeline.world(beforeInput: input)
      return world[filesOf: world.workstation][file.path] == file.text
    }
    let earlier = all.filter { $0.start < action.start }
    let lines = earlier.reversed().prefix { $0.omission != .terminal }.filter {
      isShellLine($0.start)
    }
    var trimmed = action
    trimmed.files.removeAll { file in
      guard has(file, before: action.start.input) else { return false }
      let writer = lines.first { !has(file, before: $0.start.input) }
      return writer != nil && writer?.omission == nil
    }
    return trimmed
  }
}
