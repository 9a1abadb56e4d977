import Benchmarks
import Foundation
import TestSupport
import Testing

struct ResilienceTests {
  @Test func oneSeatHoldsUpNoOther() throws {
    let folder = try TemporaryFolder()
    let served = try ServedClass("L01", in: folder)
    let ada = try Learner("Ada", at: served)
    try ada.see("What exists")
    try ada.press("b")
    try ada.type("create configmap kept")
    try eventually("not saved") {
      folder.read("class/seat-1/work.json").contains(/(?=.*kept).*"choice":1/)
    }
    let (bo, deaf) = (try Learner("Bo", at: served), try Learner("Deaf", at: served))
    try bo.type("speed max")
    try bo.press("space")
    try bo.type("while true; do echo again; done")
    try bo.see("again")
    // Each of these asks for a whole frame, and none is read.
    for _ in 0..<150 { try deaf.send(["type": "view", "x": 400, "y": 150]) }
    try deaf.press("space")

    kill(try #require(served.seats.first), SIGKILL)
    try ada.hear("Your cluster stopped")
    // Her write may have been saved while it was still on its way.
    try ada.type("wait --for=create configmap/kept")
    try ada.see("configmap/kept condition met")
    // Her write has left the script, and the way back has survived too.
    try ada.press("esc", "page-down")
    try ada.see("Predicted: b")

    try bo.send(["type": "paste", "text": String(repeating: "x", count: 300 << 10)])
    try bo.hear("larger than 256 KiB")
    bo.socket.send([UInt8](repeating: 32, count: 2 << 20))
    #expect(throws: Failure.self) { try bo.hear("never") }
    try ada.catchUp()
    try served.command("watch 1", expecting: "mark-101")
    try ada.hear("The teacher is watching")
  }

  @Test func seatsOutliveTheirStarter() throws {
    let folder = try TemporaryFolder()
    let served = try ServedClass("L01", in: folder)
    let (ada, bo) = (try Learner("Ada", at: served), try Learner("Bo", at: served))
    try ada.type("create configmap mine")
    // The second seat has inherited the later scenes, and nothing of the first learner's.
    try bo.type("lesson 4")
    try bo.see("Make it reachable")
    try bo.type("get configmap mine")
    try bo.see("NotFound")

    let starter = try #require(served.starters.first)
    kill(starter, SIGKILL)
    try eventually("the starter lives") { ServedClass.text("stat", of: starter).contains(") Z ") }
    try Learner("Cy", at: served).see("What exists")
    try ada.type("get configmaps -o name")
    try ada.see("configmap/mine")
  }

  @Test func anExamContinuesAndIsMarked() throws {
    let folder = try TemporaryFolder()
    let drills = ["first", "second"].map { name in
      """
      apiVersion: orrery/v1
      kind: Task
      metadata: {name: \(name), title: A setting, topic: applications, level: 1}
      cluster: {masters: 1, workers: 1}
      task: Create the ConfigMap \(name).
      hints: [Use create., It is a ConfigMap., Name it.]
      check: [{check: It exists, that: {object: {kind: configmap, name: \(name)}}}]
      solution: [{kubectl: create configmap \(name)}]
      explain: Done.

      """
    }
    let file = try folder.write("exam.yaml", Data(drills.joined(separator: "---\n").utf8))
    var served = try ServedClass("L01", in: folder)
    var ada = try Learner("Ada", at: served)
    try served.command("exam \(file.path) 30", expecting: "2 questions in 30 minutes")
    try ada.see("Create the ConfigMap first")
    try ada.type("create configmap unfinished")
    try eventually("not saved") {
      folder.read("class/seat-1/work.json").contains("configmap unfinished")
    }
    try ada.press("ctrl-n")
    try ada.see("Create the ConfigMap second")
    try ada.type("drill off")
    try ada.see("Finish the exam first")
    try ada.type("create configmap second")
    try ada.see("configmap/second created")
    try ada.type("drill wait 1m")
    try eventually("not solved") {
      folder.read("class/seat-1/work.json").contains("outcome: solved")
    }

    try served.command("quit", expecting: "marks it")
    try FileManager.default.removeItem(at: file)
    served = try ServedClass("--resume", in: folder)
    ada = try Learner(cookie: ada.cookie, at: served.link)
    try served.board(showing: /exam 2\/2 .* 1 solved, 30m left/)
    try ada.press("ctrl-n")
    try ada.see("Create the ConfigMap first")
    try ada.type("get configmaps -o name")
    try ada.see("configmap/unfinished")
    let rows = try grades(in: folder).suffix(2).map { $0.split(separator: ",") }
    #expect(
      rows.map { [$0[1], $0[3], $0[4]] } == [
        ["\"second\"", "true", "solved"], ["\"first\"", "true", "unfinished"],
      ])
  }

  @Test(arguments: [
    (["L99"], "no such lesson or file"), (["--seats", "0"], "from 1 to 500"),
    (["--listen", "here"], "--listen here"), (["--url", "ftp://x"], "--url ftp://x"),
    (["--resume"], "no class is saved"), (["L01", "L02"], "no other files"),
    (["--folder", Repository.path("Tests")], "or an empty one"),
  ])
  func badInputGetsOneLine(arguments: [String], message: String) throws {
    let process = try ChildProcess(Repository.binary, ["class", "--plain"] + arguments)
    #expect(process.wait() == 2)
    #expect(process.errors.contains(message) && process.errors.count { $0 == "\n" } == 1)
  }
}
