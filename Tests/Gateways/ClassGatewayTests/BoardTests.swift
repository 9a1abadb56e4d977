import Benchmarks
import Foundation
import Ncurses
import TerminalCore
import TestSupport
import Testing

struct BoardTests {
  @Test func theTeacherRunsAClassFromTheBoard() throws {
    let folder = try TemporaryFolder()
    let words = [
      "/usr/bin/env", "TERM=xterm-256color", "LC_ALL=C.UTF-8", "XDG_CONFIG_HOME=" + folder.url.path,
      Repository.binary.path, "class", "L01", "--listen", ":0", "--folder", folder.url.path,
    ]
    let terminal = try #require(PseudoTerminal(running: words, width: 80, height: 24))
    defer { terminal.close() }
    var screen = VTScreen(width: 80, height: 24)
    var text: String { screen.buffer.plainText() }
    func type(_ keys: String, toSee expected: String) throws {
      terminal.type(keys)
      try eventually("expected \(expected) on:\n\(text)") {
        while let bytes = terminal.read(timeoutMilliseconds: 20), !bytes.isEmpty {
          screen.feed(bytes)
        }
        return text.contains(expected)
      }
    }
    try type("", toSee: "--listen 0.0.0.0:8080")
    let link = ServedClass.Link(
      port: try #require(text.firstMatch(of: /127.0.0.1:(\d+)/).flatMap { Int($0.1) }),
      code: try #require(text.firstMatch(of: /\d{4}-\d{4}/).map { String($0.0) }))
    let learners = try ["Ada", "Bo"].map {
      try Learner(cookie: link.apply(name: $0, code: link.code).cookie, at: link)
    }
    try learners[1].press("b")
    try learners[1].type("get nodes")
    try learners[1].send(["type": "hand", "number": 1])
    try type("\t", toSee: "1 of 2 voted")
    try type("", toSee: "get nodes")
    #expect(text.contains(/(?s)2 Bo +L01 1\/\d +hand up.*1 Ada/) && !text.contains("1  b)"))
    try type("r", toSee: "1  b) Three scheduled pods")
    #expect(text.contains("closed, 1 of 2 voted"))
    try type("o", toSee: "open, 1 of 2 voted")
    try type("sIt's time\r", toSee: "sees your line")
    try learners[0].hear("It's time")
    try type(" ", toSee: ", paused")
    try type("afail node/worker-2\r", toSee: "Done in 2 of 2 clusters")
    try type(" ", toSee: "the class goes on")
    try type("f\(try folder.write("a.txt", Data()).path)\r", toSee: "has a.txt")
    try type("v", toSee: ", sharing")
    try learners[0].hear(#"{"projector""#)
    #expect(!learners[0].heard.contains("get nodes"))
    try type("n", toSee: "Learners")
    try type(":lock\r", toSee: "the class is locked")
    #expect(!text.contains("Ada") && !text.contains("get nodes"))
    try type("p", toSee: "Seat 2")
    try type("", toSee: "master-3")
    try learners[1].hear("on the projector")
    try type("\r:scene 9\r", toSee: "L01 has scenes 1 to")
    try type("d", toSee: "start a drill for everyone")
    try type("applications-1\r", toSee: "drill applic")
    try learners[0].see("nginx 1.28")
    try type("\u{1B}OQ", toSee: "Predict")
    try type("q", toSee: "end the class")
    terminal.type("\r")
    while terminal.read(timeoutMilliseconds: 40_000)?.isEmpty == false {}
    #expect(terminal.wait() == 0)
  }
}
