import Basics
import Engine
import Screens
import SessionInterface

/// A command that the teacher runs in every learner's cluster. It asks nothing, and works in a drill.
extension AppState {
  /// The dashboard's commands that act on the cluster, and not on the screen or the host.
  private static let clusterWords: [String] = [
    "fail", "heal", "kill", "restart", "load", "node", "kubeadm", "ssh",
  ]

  /// Why a line is of no use in any cluster, if it is not.
  package static func problem(inTeachersLine line: String) -> String? {
    let words = ShellWords.split(line)
    guard let word = words.first else { return "expected a command" }
    let isOwn = (CommandWord.names + ["class", "drill", "lessons", "q!"]).contains(word)
    guard !isOwn || clusterWords.contains(word) else {
      return "\(word) does not act on a cluster; expected a shell line, or fail or heal"
    }
    guard word == "fail" else { return nil }
    do throws(FaultProblem) { _ = try Fault(words: Array(words.dropFirst())) } catch {
      return error.message
    }
    return nil
  }

  /// Queues the line's commands. Returns how many overlays are the learner's own.
  package mutating func submit(teachersLine line: String) -> Int {
    let words = ShellWords.split(line)
    if overlays.last is LogSheet { back() }
    notice = nil
    let ownOverlays = overlays.count
    if words.first == "fail", let fault = try? Fault(words: Array(words.dropFirst())) {
      act { [.send(FaultActions(context: $0).injection(of: fault))] }
    } else if !Self.clusterWords.contains(words.first ?? "") || !submitOwn(words) {
      send(.run(line))
    }
    return ownOverlays
  }

  /// Whether a question lies on top of so many overlays.
  package func hasQuestion(above count: Int) -> Bool {
    context == .question && overlays.count > count
  }
}
