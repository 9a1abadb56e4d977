import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard
@testable import Session

/// The one terminal, as `$` opens it and as the lab has it.
struct TerminalTests {
  private let account: LearnersAccount
  private var desk: Desk

  init() throws {
    account = try LearnersAccount()
    desk = Desk.atTerminal(in: account)
  }

  @Test mutating func aPastedBlockRunsAsIfTyped() {
    desk.send([
      .paste("hostname\nssh master-1\nhostname\nssh worker-1\nhostname\nexit\nexit\nhostn")
    ])
    desk.run("ame")
    let hosts = desk.printed.filter { !$0.contains(" ") && !$0.isEmpty && $0 != "logout" }
    #expect(hosts == ["workstation", "master-1", "worker-1", "workstation"], "\(desk.text)")
  }

  @Test mutating func linesForANodeThatDoesNotAnswerAreNotRunHere() {
    desk.run(":fail node/worker-1")
    desk.send([.paste("ssh worker-1\ntouch made\n")])
    #expect(desk.text.contains("not run: touch made"), "\(desk.text)")
    desk.run("ls made")
    #expect(desk.printed.last?.contains("No such file") == true, "\(desk.text)")
  }

  @Test(arguments: [
    ("get nodes", "control-plane"), ("man ls", "--help"), ("kill %1", "not simulated"),
    ("history", "    1  history"), ("sudo cd /etc", "sudo: cd: command not found"),
    ("sudo export A=1", "sudo: export: command not found"), ("!nothing", "event not found"),
  ])
  mutating func theShellsWordsComeFirst(line: String, answer: String) {
    desk.run(line)
    #expect(desk.printed.joined().contains(answer), "\(desk.text)")
    #expect(!desk.text.contains("for \"kubectl\""), "\(desk.text)")
  }

  @Test mutating func aLineKnowsHowTheLastOneEnded() {
    desk.run("kubectl get pod none", "echo ended $?", "cd /etc; A=7", "echo $A in $PWD $?")
    #expect(desk.printed.suffix(2) == ["ended 1", "7 in /etc 0"])
    #expect(desk.text.contains("root@workstation:/etc# "), "\(desk.text)")
  }

  @Test mutating func aLoginShellOfSudoStartsAtHome() {
    desk.run("ssh master-1", "cd /etc", "sudo -i", "pwd", "exit", "pwd")
    #expect(desk.printed.filter { $0.first == "/" } == ["/root", "/etc"], "\(desk.text)")
  }

  @Test mutating func aDashboardCommandWorksInsideSSH() {
    desk.run("ssh master-1", ":fail node/worker-1", "hostname")
    #expect(desk.session.timeline.world.host(named: "worker-1")?.isPowered == false)
    #expect(desk.printed.last == "master-1", "\(desk.text)")
  }

  @Test(arguments: ["", "ssh worker-1"]) mutating func lessPagesAndSearches(login: String) {
    desk.run(login, "seq 1000 1200 | less")
    #expect(desk.text.contains("1000") && !desk.text.contains("1030"), "\(desk.text)")
    desk.press("space")
    #expect(desk.text.contains("1030") && !desk.text.contains(" 1000"), "\(desk.text)")
    desk.run("/1150")
    #expect(desk.lines[desk.state.geometry.shell.y].contains("1150"), "\(desk.text)")
    desk.press("G")
    #expect(desk.text.contains("(END)"), "\(desk.text)")
    desk.press("q")
    desk.run("echo back")
    #expect(desk.printed.last == "back" && !desk.printed.contains("1100"), "\(desk.text)")
  }

  @Test mutating func lessDoesNotSwallowTheRestOfAPaste() {
    desk.send([.paste("seq 3 | less\necho after\n")])
    #expect(desk.printed == ["1", "2", "3", "after"])
  }

  @Test mutating func theFirstLineOfALongOutputStaysInSight() {
    desk.run("seq 1000 1200")
    #expect(["# seq 1000 1200", " 1000", " 1200"].allSatisfy(desk.text.contains), "\(desk.text)")
  }

  @Test(arguments: [(120, 30), (100, 40), (139, 48)])
  func theLabsTerminalHasHalfOfTheScreen(width: Int, height: Int) throws {
    var lab = try account.open("lab", at: .scene(0))
    (lab.width, lab.height) = (width, height)
    lab.run("seq 30", "true")
    let titleRows = 1
    #expect(lab.state.geometry.shell.height + titleRows >= height / 2, "\(lab.text)")
  }

  @Test func inAWideWindowItStandsBesideTheLab() throws {
    var lab = try account.open("lab", at: .scene(0))
    (lab.width, lab.height) = (160, 48)
    lab.frame()
    let area = lab.state.geometry.shell
    #expect(area.x >= 80 && area.height >= 44, "\(lab.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theNextCommandSeesWhatTheLastOneDid() throws {
    var lab = try account.open("lab", at: .scene(0))
    lab.send([.paste("kubectl create deployment shop --image=nginx\nkubectl get rs -o name\n")])
    for _ in 0..<50 { lab.frame() }
    #expect(lab.printed.last?.hasPrefix("replicaset.apps/") == true, "\(lab.text)")
    #expect(lab.printed.contains { $0.hasPrefix("replicaset.apps/shop-") }, "\(lab.text)")
  }
}
