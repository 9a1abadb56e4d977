import Basics
import Lessons
import Screens
import SessionInterface
import TerminalCore
import Widgets

// Gives a line to whom it is for.
extension TerminalSession {
  mutating func enter(_ typed: String, in context: LayerContext) -> [LayerAction] {
    guard standing(in: context.status) != .reading else { return [Self.typing(typed)] }
    let prompt = Prompt(in: context.status)
    guard unfinished.isEmpty else { return continueCommand(with: typed, at: prompt, in: context) }
    let line: String
    do throws(HistoryExpansion.MissingEvent) {
      line = try HistoryExpansion(history: history(at: prompt, in: context)).expand(typed)
    } catch {
      echo([typed], after: prompt)
      transcript.print("bash: \(error.event): event not found")
      return []
    }
    let kind = TerminalLine(line, on: prompt, in: context)
    let remembering = remember(kind.textForHistory ?? line, at: prompt)
    if case .shell(let command) = kind {
      return remembering + continueCommand(with: command, at: prompt, in: context)
    }
    echo([line], after: prompt)
    switch kind {
    case .shell: break
    case .clear: transcript.clear()
    case .leave: return remembering + leave(in: context)
    case .history(let count):
      let earlier = history(at: prompt, in: context)
      list(earlier + (earlier.last == line ? [] : [line]), last: count)
    case .dashboard(let command):
      hasJustSent = true
      return [.enter([command])]
    }
    return remembering
  }

  func history(at prompt: Prompt, in context: LayerContext) -> [String] {
    prompt.machine == Prompt.workstation ? context.history : historiesOfNodes[prompt.machine] ?? []
  }

  /// `exit` on the workstation.
  mutating func leave(in context: LayerContext) -> [LayerAction] {
    guard context.hasTerminal else { return [.closeTerminal] }
    return [.say("You are on the workstation. :quit leaves Orrery.")]
  }

  private mutating func remember(_ line: String, at prompt: Prompt) -> [LayerAction] {
    guard !line.allSatisfy(\.isWhitespace) else { return [] }
    guard prompt.machine != Prompt.workstation else { return [.remember(line)] }
    let earlier = historiesOfNodes[prompt.machine] ?? []
    historiesOfNodes[prompt.machine] =
      earlier.suffix(TextInput.historyLimit - 1) + (earlier.last == line ? [] : [line])
    return []
  }

  private mutating func list(_ history: [String], last count: Int?) {
    let numberWidth = 5
    let lines = history.enumerated().suffix(count ?? history.count).map { index, line in
      let number = String(index + 1)
      return Transcript.Line(text: padded("", numberWidth - number.count) + number + "  " + line)
    }
    transcript.append(lines)
  }

  private mutating func continueCommand(
    with line: String, at prompt: Prompt, in context: LayerContext
  ) -> [LayerAction] {
    unfinished.append(line)
    // A long document would be parsed again for each of its lines.
    let mayEndDocument = !line.contains { $0 == " " || $0 == ":" }
    guard mayEndDocument || !hasOpenDocument else { return [] }
    let script = unfinished.joined(separator: "\n")
    hasOpenDocument = CommandVocabulary.hasOpenDocument(script)
    guard !hasOpenDocument, !CommandVocabulary.isIncomplete(script) else { return [] }
    defer { unfinished = [] }
    hasJustSent = true
    awaitsPager = held.isEmpty && CommandVocabulary.endsInPager(script)
    let advice = Self.adviceOnFinding(script, in: context)
    guard prompt.isOnWorkstation else { return [Self.typing(script)] + advice }
    echo(unfinished, after: prompt)
    guard !script.allSatisfy(\.isWhitespace) else { return [] }
    return [.send(.runInTerminal(script, lastExitCode: lastExitCode))] + advice
  }

  private static func typing(_ script: String) -> LayerAction {
    .send(.typeInShell(Array((script.replacing("\n", with: "\r") + "\r").utf8)))
  }

  private static func adviceOnFinding(_ line: String, in context: LayerContext) -> [LayerAction] {
    let isUnknownWord =
      !line.isEmpty && !line.contains(where: \.isWhitespace)
      && !CommandVocabulary.shellCommands.contains(line)
    guard isUnknownWord, context.lesson?.progress?.current?.finding != nil else { return [] }
    return [.say("If that is your finding, type: \(TerminalLine.answerWord) \(line)")]
  }
}

extension TerminalLine {
  fileprivate var textForHistory: String? { if case .shell(let line) = self { line } else { nil } }
}
