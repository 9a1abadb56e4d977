import Basics
import Engine
import Screens
import Session

/// A command that the teacher runs in every learner's cluster. It asks nothing, and works in a drill.
extension AppState {
  /// The dashboard's commands that act on the cluster, and not on the screen or the host.
  private static let clusterWords: [String] = [
    "fail", "heal", "kill", "restart", "load", "node", "kubeadm", "ssh",
  ]

  /// Throws for a line that is of no use in any cluster.
  package static func check(teachersLine line: String) throws(ClassProblem) {
    let words = ShellWords.split(line)
    guard let word = words.first else { throw ClassProblem("expected a command") }
    let isOwn = (CommandWord.names + ["class", "drill", "lessons", "q!"]).contains(word)
    guard !isOwn || clusterWords.contains(word) else {
      throw ClassProblem(
        "\(word) does not act on a cluster; expected a shell line, or fail or heal")
    }
    guard word == "fail" else { return }
    do throws(FaultProblem) { _ = try Fault(words: Array(words.dropFirst())) } catch {
      throw ClassProblem(error.message)
    }
  }

  /// Whether a command can start without cutting one of the learner's short.
  package var isFreeForCommand: Bool {
    !isBooting && seek == nil && draft == nil && !session.jobs.holdsNextLine
  }

  /// Starts the line, and returns why it was refused, if it was.
  package mutating func start(teachersLine line: String) -> String? {
    let words = ShellWords.split(line)
    let risk = typingAtRisk
    defer { guardTyping(ifLost: risk) }
    if setup != nil { run([.finishSetup]) }
    if command?.isEndless == false { run([.closeCommand]) }
    if overlays.last is LogSheet { back() }
    notice = nil
    let ownOverlays = overlays.count
    if words.first == "fail", let fault = try? Fault(words: Array(words.dropFirst())) {
      act { [.send(FaultActions(context: $0).injection(of: fault))] }
    } else if !Self.clusterWords.contains(words.first ?? "") || !submitOwn(words) {
      send(.run(line))
    }
    run(takeCommands())
    // The learner's next letter must not answer a question about the teacher's command.
    if context == .question, overlays.count > ownOverlays { handle(Intent.confirm) }
    return notice.flatMap { $0.role == .error || $0.role == .warn ? $0.text : nil }
  }
}
