import Screens
import SessionInterface
import Widgets

/// What Tab makes of the word before the cursor.
struct TerminalCompletion {
  private let context: LayerContext
  private let prompt: Prompt
  /// The finished words of the call that is being typed.
  private let words: [String]
  private let word: String

  private static let wrappers: [String] = ["sudo", "watch", "time", "env"]
  private static let mostListed: Int = 100

  init(of input: TextInput, in context: LayerContext) {
    self.context = context
    prompt = Prompt(in: context.status)
    let call = input.head.split(omittingEmptySubsequences: false) { "|;&(".contains($0) }.last ?? ""
    let typed = call.firstMatch(of: /(?:\\.|[^\s<>])+$/)?.output ?? call.suffix(0)
    word = String(typed)
    let done = call[..<typed.startIndex].split(separator: " ").map(String.init)
    words = Array(done.drop { Self.wrappers.contains($0) || $0.contains("=") })
  }

  /// Nil if the word is a path, whose choices only the session knows.
  var choices: [String]? {
    let choices = candidates.filter { $0.hasPrefix(word) }
    return choices.isEmpty && (!words.isEmpty || word.contains("/")) ? nil : choices
  }

  var requestForPaths: SessionCommand {
    .listNames(
      prefix: path.replacing("\\", with: ""), machine: prompt.machine, folder: prompt.folder)
  }

  /// Completes as far as the choices agree. Returns them if that is no further.
  func complete(_ input: inout TextInput, with choices: [String]) -> [String] {
    complete(&input, word, with: choices)
  }

  func complete(_ input: inout TextInput, withPaths paths: [String]) -> [String] {
    let escaped = paths.map { $0.replacing(/[\s'"\\$&;|<>()*?!#]/) { "\\" + $0.output } }
    let folder = path.lastIndex(of: "/").map { path[...$0] } ?? ""
    return complete(&input, path, with: escaped).map { String($0.dropFirst(folder.count)) }
  }

  /// The word without a flag's name, as in `--cacert=/etc/k`.
  private var path: String {
    String(word.split(separator: "=", omittingEmptySubsequences: false).last ?? "")
  }

  private func complete(_ input: inout TextInput, _ begun: String, with choices: [String])
    -> [String]
  {
    guard let first = choices.first else { return [] }
    let text =
      choices.count == 1 ? PromptMode.completed(first) : PromptMode.commonPrefix(of: choices)
    guard text != begun || choices.count == 1 else { return Array(choices.prefix(Self.mostListed)) }
    input.replace(last: begun.count, with: text)
    return []
  }

  private var candidates: [String] {
    let dashboard = Candidates(context: context)
    guard let program = words.first else { return firstWords(dashboard) }
    let arguments = Array(words.dropFirst())
    if CommandVocabulary.kubectlNames.contains(program) {
      return dashboard.kubectlCandidates(after: arguments)
    }
    if program.first == ":" {
      return dashboard.candidates(after: [String(program.dropFirst())] + arguments)
    }
    let isBareVerb =
      CommandVocabulary.kubectlVerbs.contains(program) && !["cp", "diff"].contains(program)
    let isDashboards = isBareVerb || TerminalLine.isDashboards(program, in: context)
    let hasKnownWords = (["ssh"] + CommandVocabulary.etcdPrograms).contains(program)
    guard hasKnownWords || isDashboards && prompt.isOnWorkstation else { return [] }
    return dashboard.candidates(after: words)
  }

  private func firstWords(_ dashboard: Candidates) -> [String] {
    guard word.first != ":" else { return dashboard.candidates(after: []).map { ":" + $0 } }
    let own = prompt.isOnWorkstation ? context.status.commands.ownCommands : []
    let programs = Set(CommandVocabulary.shellCommands + own).filter { $0.hasPrefix(word) }
    guard programs.isEmpty else { return programs.sorted() }
    let finding = context.lesson?.scene.hasSteps == true ? [TerminalLine.answerWord] : []
    return finding + (prompt.isOnWorkstation ? dashboard.candidates(after: []) : [])
  }
}
