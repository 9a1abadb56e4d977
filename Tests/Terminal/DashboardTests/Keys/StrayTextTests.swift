import Basics
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Screens

/// Text and unknown keys never break the cluster.
struct StrayTextTests {
  /// The keys that open each view and each overlay. A word after a colon is a command.
  private static let places =
    "1234567890Y".map(String.init) + [
      "v", "p", "V", ":svc", "4 d", "4 l", "4 E", "4 enter", "w", "C", "W", "F", "F m", "4 F",
      ":dp F", "J",
      "B", "T", "P", "K", "L", "?", "? ?", "ctrl-k", "Q", "O", ":views", ":help", ":get_nodes",
      ":fail_node/master-1 A", ":fail_node/master-1 :fail_node/master-2", ":lesson_tour",
      ":lesson_L01",
      ":lesson_architecture",
    ]

  private static let letters = Array(
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ".unicodeScalars)

  private func desk(at place: String) -> Desk {
    var desk = Desk(picture: (100, 30))
    for word in place.split(separator: " ") {
      let line = word.dropFirst().replacing("_", with: " ")
      if word.hasPrefix(":") { desk.command(String(line)) } else { desk.press(String(word)) }
      desk.settle()
    }
    if desk.state.isRunning { desk.loop.edit { $0.run([.pause]) } }
    return desk
  }

  private func isUntouched(_ start: Desk, by keys: [Key]) -> Bool {
    var desk = start
    desk.frame(keys: keys)
    desk.frame()
    return !desk.state.isRunning && desk.microseconds == start.microseconds
      && desk.state.timeline.inputs.count == start.state.timeline.inputs.count
      && desk.state.timeline.world.events == start.state.timeline.world.events
  }

  @Test(arguments: Repository.sweep(places, takingEvery: 6))
  func wordsAfterASlashOrAColonAndAltWithALetterChangeNothing(place: String) {
    let desk = desk(at: place)
    var random = PRNG(seed: UInt64(place.utf8.reduce(0) { $0 * 31 % 65_521 + Int($1) }))
    let alphabet = Self.letters + " .;()<>[]".unicodeScalars
    for opener: Unicode.Scalar in ["/", ":"] {
      for _ in 0..<3 {
        let word = (0..<12).map { _ in alphabet[random.index(below: alphabet.count)] }
        let keys = ([opener] + word).map(Key.char)
        #expect(isUntouched(desk, by: keys), "\(opener)\(String(String.UnicodeScalarView(word)))")
      }
    }
    #expect(isUntouched(desk, by: Self.letters.map { .character($0, .alt) }))
  }

  @Test func theSameLettersAloneDoChangeIt() {
    #expect(!isUntouched(desk(at: "1"), by: [.char("f")]))
    #expect(!isUntouched(desk(at: "4 d"), by: [.char(".")]))
  }
}
