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
