import Lessons
import TerminalCore
import TestSupport
import Testing

@testable import Application
@testable import Dashboard

/// The ways in which a learner gets a command onto the line, and sees it work.
struct LessonCommandTests {
  private func task() throws -> Desk {
    var desk = Desk(cold: Desk.options)
    let player = try LessonPlayer(builtIn: "L01", scene: 3)
    desk.loop.edit { $0.play(player) }
    desk.frame()
    return desk
  }

  @Test(arguments: [
    ("Type :describe pod big, and read its events.", ["describe pod big"]),
    ("Use :fail node/worker-2, or repair it with :heal all.", ["fail node/worker-2", "heal all"]),
    ("By ID. :etcdctl member list shows the IDs.", ["etcdctl member list"]),
    (":etcdctl defrag rewrites the file.", ["etcdctl defrag"]),
    ("Someone runs kubectl delete pod db-0 --force. That", ["kubectl delete pod db-0 --force"]),
    ("Try `kubectl label pod a in=to`, then `web`.", ["kubectl label pod a in=to"]),
    ("kubectl retries at 0:05: see :nothing", []),
  ])
  func commandsAreFoundInProse(text: String, lines: [String]) {
    #expect(QuotedCommand.all(in: text).map(\.line) == lines)
  }

  @Test func aLetterWithinACommandAnswersNoQuestion() throws {
    var desk = Desk()
    let player = try LessonPlayer(builtIn: "L20", scene: 0)
    desk.loop.edit { $0.play(player) }
    desk.type("kubectl get nodes")
    desk.press("enter")
    desk.settle()
    #expect(desk.state.lesson?.choice == nil && desk.text.contains("Ready"), "\(desk.text)")
    desk.press("b")
    #expect(desk.state.lesson?.choice != nil, "\(desk.text)")
  }

  @Test func aClickPutsACommandOnTheLine() throws {
    var desk = try task()
    desk.press("ctrl-g ctrl-g")
    let y = try #require(desk.lines.firstIndex { $0.contains("expose deployment NAME") })
    desk.frame(keys: [.mouse(MouseEvent(.press, at: Point(x: 20, y: y)))])
    #expect(desk.text.contains("# kubectl expose deployment NAME --port=PORT"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aClickedKillIsTheDashboards() throws {
    var desk = Desk(cold: Desk.options)
    let player = try LessonPlayer(builtIn: "tour3", scene: 5)
    desk.loop.edit { $0.play(player) }
    desk.frame()
    let place = try #require(desk.last.geometry.lessonCommands.keys.first)
    desk.frame(keys: [.mouse(MouseEvent(.press, at: Point(x: place.x, y: place.y)))])
    #expect(desk.terminal.input.text.hasPrefix(":kill process/"), "\(desk.text)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aSolvedTaskDoesNotPauseOnAFailure() throws {
    var desk = try task()
    desk.type(":expose deployment web --port=80")
    desk.press("enter")
    desk.watch(seconds: 13)
    #expect(desk.text.contains("Solved"), "\(desk.text)")
    #expect(desk.text.contains("[x] Requests succeed") && !desk.state.isRunning, "\(desk.text)")
    #expect(!desk.text.contains("fail"), "\(desk.text)")
  }

  @Test(arguments: [
    ("kubectl desc\tdeploym\tw\t", "kubectl describe deployment web "),
    ("k -n kube-sy\tget deploy cored\t", "k -n kube-system get deploy coredns "),
    ("echo | kubectl cordon worker-2\t", "echo | kubectl cordon worker-2 "),
    ("cat /etc/os-rel\t", "cat /etc/os-release "),
  ])
  func tabCompletesInTheTerminal(typed: String, line: String) {
    var desk = Desk()
    desk.press("$")
    desk.watch(seconds: 1)
    desk.frame(keys: typed.unicodeScalars.map { $0 == "\t" ? .tab : .char($0) })
    desk.watch(seconds: 1)
    #expect(desk.terminal.input.text == line, "\(desk.text)")
  }
}
