import Benchmarks
import Foundation
import TestSupport
import Testing

struct BrowserTests {
  @Test(.enabled(if: Tool.find("chromium") != nil, "needs chromium"))
  func aClassVotesOnWhoActsNext() throws {
    let folder = try TemporaryFolder()
    let browser = try Browser(try #require(Tool.find("chromium")))
    let teacher = try ServedClass("L25", in: folder)
    let link = teacher.link
    let phone = try Window(in: browser, isPhone: true, downloads: folder.url)
    try phone.join("\(link.origin)/#\(link.code)", as: "Ada")
    try phone.see("The shop is busy")
    try teacher.command("scene L26 4", expecting: "everyone is at L26 4/")
    try teacher.command("fail process/worker-2/kubelet\nquiz", expecting: "who acts next")
    try phone.see("Who acts next?")
    try phone.click("b)")
    try teacher.board(showing: /1 of 1 voted/)
    try teacher.command("next", expecting: "the answer is shown")
    try phone.see("1 vote")
    try phone.picture("quiz-phone")
  }

  @Test func theLessonsOnRolesAreGraded() throws {
    let folder = try TemporaryFolder()
    let teacher = try ServedClass("L25", in: folder)
    let ada = try Learner("Ada", at: teacher)
    try ada.see("Create a pod")
    try ada.press("right")
    try ada.press("enter")
    try ada.see("You sent")
    try ada.press("enter")
    try ada.see("Solved")
    try teacher.command("scene L26 2", expecting: "everyone is at L26 2/")
    try ada.see("Ten lines")
    try ada.type("sed -i 's/-l LABEL/-l disk=ssd/' mine.sh && sh mine.sh")
    try ada.see("[x] Both pods run")
    try teacher.command("quit", expecting: "marks it")
    let book = try grades(in: folder, as: "--gradebook").map { $0.components(separatedBy: ",") }
    let marks = Dictionary(uniqueKeysWithValues: zip(book[0], book[1]))
    for column in ["L25 T1", "L26 T2"] { #expect(marks["\"\(column)\""] == "yes", "\(book)") }
  }

  @Test(.enabled(if: Tool.find("chromium") != nil, "needs chromium"))
  func aClassSurvivesItsServer() throws {
    let folder = try TemporaryFolder()
    let browser = try Browser(try #require(Tool.find("chromium")))
    var teacher: ServedClass? = try ServedClass("L01", in: folder)
    let link = try #require(teacher?.link)
    func join(_ name: String, isPhone: Bool = false) throws -> Window {
      let window = try Window(in: browser, isPhone: isPhone, downloads: folder.url)
      try window.call("Page.navigate", ["url": "\(link.origin)/#\(link.code)"])
      try window.see("Your name")
      try window.call("Input.insertText", ["text": name])
      try window.picture(isPhone ? "1-join-phone" : "1-join")
      try window.click("Join")
      return window
    }
    let (ada, bo) = (try join("Ada"), try join("<b>Bo</b>"))
    let phone = try join("=1+1", isPhone: true)
    for window in [ada, bo, phone] { try window.see("What exists at that moment?") }
    try bo.see("<b>Bo</b>")

    try ada.press("c")
    try bo.press("a")
    try phone.click("c)")
    try phone.click("Raise hand")
    let board = try teacher?.board(showing: /(?s)3 of 3 voted.*=1\+1 .*hand up.*Ada/)
    #expect(board?.contains("A record in etcd") == false)
    #expect(try !phone.text.contains("2 votes"))
    try ada.picture("2-vote")
    try phone.picture("2-vote-phone")
    try teacher?.command("reveal", expecting: "c) A record in etcd: 2")
    try phone.see("2 votes")
    try phone.picture("3-reveal-phone")
    // Too late to count.
    try bo.press("c")
    try bo.see("does not count: the question is closed")

    try teacher?.command("scene 4", expecting: "everyone is at L01 4/")
    for window in [ada, bo, phone] { try window.see("Create a Service named web") }
    try phone.picture("4-task-phone")
    try ada.command("expose deployment web --port=80")
    try ada.see("service/web exposed")
    try ada.press("PageDown")
    try ada.click("Next")
    try ada.see("Solved.")
    try ada.picture("4-solved")

    try bo.command("edit deployment web")
    try bo.see("Ctrl+S saves")
    try bo.evaluate(
      #"{ const at = draft.value.indexOf("replicas: 3"); draft.setSelectionRange(at, at + 11) }"#)
    try bo.call("Input.insertText", ["text": "replicas: 4"])
    try bo.evaluate("window.isOld = true; location.reload()")
    try eventually("no reload") { (try? bo.evaluate("'isOld' in window") as? Bool) == false }
    try bo.see("Ctrl+S saves")
    #expect(browser.farewells == 1)
    try bo.picture("5-edit")
    try bo.press("s", modifiers: 2)
    try bo.see("deployment.apps/web edited")
    try bo.evaluate(
      """
      { const list = new DataTransfer();
        list.items.add(new File(["{apiVersion: v1, kind: Namespace, metadata: {name: up}}"], "up.yaml"));
        chooser.files = list.files; chooser.dispatchEvent(new Event("change")) }
      """)
    try bo.see("up.yaml is on the workstation")
    try bo.command(
      "apply -f up.yaml && kubectl get deployment web -o yaml > web.yaml && echo $((6 * 7))!")
    try bo.see("42!")
    try bo.click("Download")
    try bo.click("web.yaml")
    try eventually("no download") { folder.read("web.yaml").contains("replicas: 4") }
    try bo.picture("6-download")
    try bo.click("Close")
    try teacher?.board(showing: /(?s)(?=.*Ada .*\[x\]\[x\] +solved).*apply -f up/)

    try teacher?.command(
      "set image deployment/web nginx=ngnix:broken\nfail node/worker-2\nhandout",
      expecting: "everyone has a copy")
    for window in [ada, bo] { try window.see("This is the teacher's cluster") }
    try ada.picture("7-handed-out")
    try ada.command("create configmap ada-was-here")
    try ada.see("configmap/ada-was-here created")
    try eventually("not saved") {
      folder.read("class/seat-1/work.json").contains("ada-was-here")
        && folder.read("class/seat-2/work.json").contains("handed out")
    }

    teacher = nil
    for window in [phone, ada] { try window.see("The server does not answer") }
    try ada.picture("8-killed")
    try ada.press("q")
    teacher = try ServedClass("--resume", in: folder)
    try ada.see("what you typed meanwhile was dropped")
    try teacher?.board(showing: /(?s)3 here.*own cluster.*own cluster/)
    try phone.see("Create a Service named web")
    try ada.command("get configmaps,deployments -o wide")
    for text in ["ada-was-here", "ngnix:broken"] { try ada.see(text) }
    try ada.picture("9-resumed")
    try bo.command("faults")
    try bo.see("worker-2")
    try bo.press("Escape", "B")
    for text in ["my L01 scene 4", "handed out"] { try bo.see(text) }
    try bo.picture("9-branches")

    #expect(
      try grades(in: folder).dropFirst() == [
        #""Ada",c*,,,yes,,1,1"#, #""'<b>Bo</b>",a,,,no,,0,0"#, #""'=1+1",c*,,,,,1,0"#,
      ])
    #expect(browser.errors == [])
  }
}
