import Engine
import TerminalCore
import TestSupport
import Testing

@testable import Dashboard
@testable import Session

/// The ways from the dashboard to a node's shell.
struct NodeShellTests {
  @Test func oneKeyLogsInToTheSelectedNode() {
    var desk = Desk()
    desk.press("3 i")
    desk.frame(keys: [.paste("systemctl is-active kubelet | tr a-z A-Z"), .enter])
    desk.settle()
    #expect(desk.text.contains("Terminal on ") && desk.text.contains("ACTIVE"))
    #expect(desk.state.geometry.shell.height >= 15)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aCommandKeepsItsPipesAndShowsItsExitCode() {
    var desk = Desk()
    desk.command("ssh root@worker-1 sleep 100; hostname | tr a-z A-Z && exit 3")
    #expect(desk.session.command?.text == "WORKER-1\n" && desk.text.contains("exit code 3"))
  }

  @Test func aMachineThatIsOffTimesOut() {
    var desk = Desk()
    desk.command("fail node/worker-1")
    desk.command("ssh worker-1")
    #expect(desk.session.podShell == nil && desk.text.contains("port 22: Connection timed out"))
  }

  @Test func aCommandInQuotesIsUnquoted() throws {
    #expect(try SSHCommand(line: "ssh a 'ls | wc'")?.command == "ls | wc")
    #expect(try SSHCommand(line: "$ ssh -t a  echo 'b  c' > d")?.command == "echo 'b  c' > d")
    #expect(throws: SSHCommand.Problem.self) { try SSHCommand(line: "ssh -p 22 a") }
  }

  @Test func noTwoItemsOfAMachinesMenuShareAKey() {
    let keys = FaultMenu(context: Desk().state.layerContext).items(.host("master-1")).compactMap(
      \.key)
    #expect(Set(keys).count == keys.count && Set(keys).isSuperset(of: ["N", "E", "I"]))
  }

  @Test func aDebriefRecoversTypedCommands() {
    var typed = TypedLines()
    #expect(typed.add(Array("lx\u{7F}s\rca\t".utf8)) == ["# ls"])
    #expect(typed.add([13, 13]) == ["a command in a shell"])
  }
}
