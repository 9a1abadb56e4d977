import Engine
import TerminalCore
import TestSupport
import Testing

@testable import Dashboard
@testable import Session
@testable import SessionInterface

/// The shell in a pod, in its pane below the view.
struct PodShellTests {
  private var desk: Desk = Desk()

  init() {
    desk.command("exec -it deploy/web -- sh")
  }

  private mutating func enter(_ line: String) {
    desk.frame(keys: [.paste(line), .enter])
    desk.settle()
  }

  @Test mutating func oneKeyOpensItAndExitClosesIt() {
    enter("exit")
    #expect(!desk.text.contains("Terminal in"))
    desk.press("4 i")
    desk.type("echo q$((6*8")
    desk.press("backspace 7 ) ) enter")
    desk.settle()
    #expect(desk.text.contains("Terminal in") && desk.text.contains("Running"))
    #expect(desk.text.contains(" q42") && !desk.state.effects.contains(.quit))
    desk.press("ctrl-d")
    desk.settle()
    #expect(desk.session.podShell == nil)
  }

  @Test(.enabled(if: Repository.playsLongTests)) mutating func controlCInterruptsTheCommand() {
    let start = desk.microseconds
    enter("sleep 1000")
    #expect(desk.microseconds - start < 61_000_000)
    desk.press("ctrl-c")
    enter("echo status $?")
    #expect(desk.text.contains("status 130") && !desk.state.effects.contains(.quit))
  }

  @Test mutating func aDeadNodeDropsIt() throws {
    let name = desk.session.podShell?.pod ?? ""
    let pod = desk.state.timeline.world.object(.pod, .init(namespace: "default", name: name))?.pod
    desk.press("ctrl-]")
    desk.command("fail node/\(try #require(pod).spec.nodeName)")
    #expect(desk.text.contains("connection lost"))
    desk.press("esc")
    #expect(!desk.text.contains("Terminal in"))
  }

  @Test mutating func aRewindEndsItWithoutABranch() {
    enter("echo hello")
    desk.press("ctrl-] <")
    #expect(desk.text.contains("time was rewound"))
    desk.press("esc")
    #expect(desk.session.podShell == nil && !desk.session.hasBranches)
  }

  @Test mutating func escapeSequencesDoNotReachTheScreen() {
    enter(#"printf '\033[31mred\033[0m \033]0;title\007 \033[9;9Hend\n'"#)
    #expect(desk.text.contains("red ^[]0;title end"))
  }

  @Test(.enabled(if: Repository.playsLongTests))
  mutating func anEndlessPasteIsCut() {
    enter("sleep 1000")
    desk.frame(keys: [.paste(String(repeating: "x", count: 1 << 20))])
    #expect(desk.text.contains("the paste was cut"))
    desk.settle()
    desk.press("ctrl-c")
    enter("echo $((6*7))x")
    #expect(desk.text.contains("42x"))
  }

  @Test mutating func aPipeStillGetsTheOutput() {
    enter("exit")
    desk.command("exec -it deploy/web -- env | grep HOSTNAME")
    #expect(desk.session.podShell == nil && desk.text.contains("HOSTNAME=web-"))
  }

  @Test mutating func everyViewFitsAboveIt() {
    for key in "1234567890" {
      desk.press("ctrl-] \(key) i")
      for height in [16, 17, 20, 24, 34] {
        desk.height = height
        desk.frame()
        #expect(desk.text.contains("Terminal in"))
      }
    }
  }

  @Test func splitAndWideCharactersWrap() {
    var scrollback = Scrollback()
    for byte in "a日本語\r\nxyz\u{8}\u{8}Y".utf8 { scrollback.write([byte]) }
    let wrap = TerminalRows(columns: 4)
    let lines = (scrollback.lines(after: 0) + [scrollback.currentLine]).map {
      Transcript.Line(text: $0)
    }
    #expect(wrap.rows(of: lines).map { $0.map(\.text).joined() } == ["a日", "本語", "xYz"])
    #expect(wrap.cursor(after: scrollback.head) == Point(x: 2, y: 0))
  }
}
