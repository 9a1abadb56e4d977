import Benchmarks
import Foundation
import TestSupport
import Testing

/// As the dashboard's keys, the letters of `cat file` cast a vote and power a node off.
struct TypingTests {
  private func typeLine(_ line: String, as learner: Learner) throws {
    try learner.send(["type": "key", "names": line.map(String.init) + ["enter"]])
  }

  private func openShell(_ learner: Learner) throws {
    try learner.press("$")
    try learner.see("root@workstation")
  }

  private func expectTextIgnored(after cause: String, _ learner: Learner) throws {
    try learner.see(cause)
    try typeLine("echo a:b $c", as: learner)
    try typeLine("cat file", as: learner)
    try learner.see(cause + " Text ignored.")
    try learner.catchUp()
    try learner.press("esc")
    #expect(!learner.screen.contains(/\bOFF\b|\d faults?\b/), "\(learner.screen)")
  }

  @Test func typingNeverTurnsIntoKeys() throws {
    let folder = try TemporaryFolder()
    let served = try ServedClass("L01", in: folder)
    let ada = try Learner("Ada", at: served)
    try ada.see("What exists")
    try openShell(ada)
    try served.command("everyone get nodes", expecting: "Done in 1 of 1")
    try typeLine("cat file", as: ada)
    try ada.see("No such file")

    try served.command("lesson 2\njoin", expecting: "Join: ")
    try expectTextIgnored(after: "Your shell has closed.", ada)

    try openShell(ada)
    try ada.send(["type": "back"])
    try ada.see("L01 1/5")
    try expectTextIgnored(after: "Your shell has closed.", ada)

    try ada.press("ctrl-k")
    try ada.send(["type": "join"])
    try expectTextIgnored(after: "The menu has closed.", ada)

    try served.command("pause", expecting: "is paused")
    try ada.press(":")
    try ada.hear("so that was dropped")
    try served.command("resume", expecting: "goes on")
    try expectTextIgnored(after: "Some keys did not arrive.", ada)

    try openShell(ada)
    kill(try #require(served.seats.first), SIGKILL)
    try expectTextIgnored(after: "Your cluster has restarted.", ada)

    try openShell(ada)
    try ada.send(["type": "next"])
    try served.board(showing: /Ada .*play(ing|ed)/)
    try served.command("handout", expecting: "has a copy")
    try expectTextIgnored(after: "Your shell has closed.", ada)
    #expect(try grades(in: folder).last == #""Ada",,,,,,0,0"#)
  }
}
