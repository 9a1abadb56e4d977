import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Scenarios
@testable import Session

/// Input does what the user meant, or says that it does nothing.
struct InputMeaningTests {
  @Test(.enabled(if: Repository.playsLongTests), arguments: ["1", "?", ":", "ctrl-k", "3 i"])
  func aKeyThatDoesNothingSaysSo(after keys: String) {
    for key in [Key.function(9), .unreadable(.unknownKey)] {
      var desk = Desk()
      desk.press(keys)
      desk.frame(keys: [key])
      #expect(desk.text.contains("does nothing"), "\(desk.text)")
    }
  }

  @Test func anotherLayoutAndAStrayPasteAreExplained() {
    var desk = Desk()
    desk.frame(keys: [.redraw])
    #expect(!desk.text.contains("does nothing"))
    desk.frame(keys: [.char("ц")])
    #expect(desk.text.contains("keyboard layout"))
    desk.frame(keys: [.paste("get pods")])
    #expect(desk.text.contains("press : and paste"))
  }

  @Test func aRightClickOnTheSelectionOpensOnlyItsFaults() throws {
    var desk = Desk()
    desk.press("3")
    let row = try #require(desk.lines.firstIndex { $0.contains("● worker-2") })
    for _ in 0..<2 {
      desk.frame(keys: [.mouse(MouseEvent(.press, .right, at: Point(x: 8, y: row)))])
      #expect(desk.text.contains("Faults for worker-2") && desk.state.overlays.count == 1)
      desk.press("esc")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: ["echo", "echo -n"])
  func aShellsLongLineIsCopiedWhole(program: String) {
    let long = String(repeating: "0123456789", count: 30)
    var desk = Desk()
    desk.press("3 i")
    for line in ["hostname", "cd /tmp", "\(program) \(long)", ""] {
      desk.frame(keys: [.paste(line), .enter])
      desk.settle()
    }
    desk.press("ctrl-] y")
    #expect(desk.loop.state.takeEffects() == [.copy(long)])
    desk.press("G y")
    #expect(desk.text.contains("copied: worker-"))
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "--from-file=a=/dev/stdin", "--from-file a=/dev/fd/0", "--from-env-file=/dev/stdin",
    ])
  func standardInputIsThePipe(flag: String) {
    let create = "kubectl create configmap c \(flag) -o yaml"
    var desk = Desk()
    desk.command(create)
    #expect(desk.text.contains("standard input is the keyboard"))
    desk.command("echo colour=teal | " + create)
    #expect(desk.session.command?.text.contains("teal") == true)
  }

  @Test func aReplayTellsReadingFromWriting() {
    for line in ["kubectl get pods | grep Pending", "sudo systemctl is-active kubelet"] {
      #expect(ReadingLine.matches(line), "\(line)")
    }
    for line in ["grep a b > c", "test -f a && rm a", "systemctl stop kubelet", "echo $(rm a)"] {
      #expect(!ReadingLine.matches(line), "\(line)")
    }
  }
}
