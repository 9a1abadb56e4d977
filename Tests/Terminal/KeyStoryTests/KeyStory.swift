@testable import Dashboard

/// What a user does. After each move, `N` is pressed until no step comes.
struct KeyStory {
  enum Move {
    case keys(String)
    case keysOn(machine: String, String)
    /// `F` with this selected, and then these keys.
    case menu(FaultSubject, String)
    case line(String)
    /// Nothing but `N`.
    case watch
    /// These follow each other without `N`.
    case together([Move])
  }

  let title: String
  var cluster = Console.Cluster.usual
  var isOpening = false
  let moves: [Move]
  var repair: [Move] = [.keys("H")]
}

extension Console {
  /// Returns what the user has done, as a script has it.
  @discardableResult
  mutating func make(_ move: KeyStory.Move) -> [String] {
    var done: [String] = []
    switch move {
    case .watch: break
    case .together(let moves): done = moves.flatMap { make($0) }
    case .keys(let keys):
      done = ["> " + keys]
      press(keys)
    case .keysOn(let machine, let keys):
      done = ["> on \(machine): \(keys)"]
      select(machine: machine)
      press(keys)
    case .menu(let subject, let keys):
      done = ["> on \(subject.title(in: state.layerContext)): F \(keys)"]
      open(.faults(subject))
      press(keys)
    case .line(let line):
      done = ["> :" + line]
      enter(line)
    }
    if state.overlays.last is QuestionBox { done += make(.keys("y")) }
    if !state.overlays.isEmpty { press("esc") }
    return done
  }
}
