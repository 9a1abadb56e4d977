import Benchmarks
import Foundation
import TestSupport
import Testing

struct WholeLessonTests {
  /// A seat has no real folder to keep a snapshot in.
  @Test func aLearnerRestoresTheirOwnBackup() throws {
    let folder = try TemporaryFolder()
    let teacher = try ServedClass("tour", in: folder)
    let ada = try Learner("Ada", at: teacher)
    try teacher.command("scene 33", expecting: "33/37")
    try ada.see("Your own backup")
    try ada.type("etcdctl snapshot save tour.db")
    try ada.see("Snapshot saved")
    try ada.type("kubectl delete deployment web")
    try ada.see("deleted")
    try ada.type("etcdutl snapshot restore tour.db --bump-revision 1000000000 --mark-compacted")
    try ada.see("y Confirm")
    try ada.press("y")
    try ada.see("[x] etcd has web")
  }

  @Test(
    .enabled(if: Tool.find("chromium") != nil, "needs chromium"),
    .enabled(if: Tool.find("unzip") != nil, "needs unzip"))
  func aTeacherTwoLaptopsAndAPhone() throws {
    let folder = try TemporaryFolder()
    let browser = try Browser(try #require(Tool.find("chromium")))
    let teacher = try ServedClass("L01", in: folder)
    func join(_ name: String, isPhone: Bool = false) throws -> Window {
      let window = try Window(in: browser, isPhone: isPhone, downloads: folder.url)
      try window.join(teacher.page, as: name)
      try window.see("L01 ")
      return window
    }

    // One `next` too many closes the first question, and the teacher opens it again.
    let (ada, phone) = (try join("Ada"), try join("Cy", isPhone: true))
    try teacher.command("next", expecting: "nobody has voted yet")
    try teacher.command("next", expecting: "you are at L01 1/5")
    try phone.see("Voting is closed")
    try ada.press("c")
    try ada.see("does not count: the question is closed")
    try ada.picture("lesson-1-closed")
    try teacher.board(showing: "0 of 2 voted. The question is closed")
    try teacher.command("reopen", expecting: "the question is open")
    try phone.see("Choose an answer")
    try phone.click("a)")
    try teacher.board(showing: "2 of 2 voted. The question is open")

    // Everyone follows, and a latecomer lands on the teacher's scene.
    try teacher.command("next", expecting: "you are at L01 1/5")
    try eventually("the scene does not end") { try phone.text.contains("Answer: c)") }
    try teacher.command("next", expecting: "you are at L01 2/5")
    let bo = try join("Bo")
    for window in [ada, bo, phone] { try window.see("What does it create?") }
    try ada.press("a")
    try bo.click("b")
    try bo.see("Predicted: b")
    try phone.click("a)")
    try teacher.board(showing: "3 of 3 voted")
    try bo.picture("lesson-2-latecomer")

    try teacher.command("say Don't look ahead, <b>please</b>", expecting: "sees your line")
    try teacher.command("share", expecting: "every browser shows")
    for window in [ada, bo, phone] {
      try window.see("Don't look ahead, <b>please</b>")
      try eventually("no projector") {
        try (window.evaluate("projected.innerText") as? String ?? "").contains("L01 2/5")
      }
    }
    try bo.click("Show my cluster")
    try bo.see("Predicted: b")
    for (name, window) in [("", ada), ("-beside", bo), ("-phone", phone)] {
      try window.picture("lesson-3-shared" + name)
    }
    try teacher.command("unshare\nsay\nreveal", expecting: "a) A ReplicaSet: 2")

    // A fault in every cluster, while the room is paused.
    try teacher.command("scene 4\npause", expecting: "the class is paused")
    try teacher.command(
      "everyone fail process/master-2/kube-scheduler", expecting: "Done in 2 of 2")
    for window in [ada, bo] { try window.see("is stopped") }
    try ada.press("H")
    try ada.see("paused, so that was dropped")
    try ada.picture("lesson-4-paused")
    try teacher.command("resume", expecting: "the class goes on")

    // Ada solves the task with the teacher's file. Bo is still at it when the teacher moves on.
    let service = "apiVersion: v1\nkind: Service\nmetadata: {name: web}\n"
    let file = try folder.write(
      "web.yaml", Data((service + "spec: {selector: {app: web}, ports: [{port: 80}]}\n").utf8))
    try teacher.command("give " + file.path, expecting: "every home folder has web.yaml")
    try ada.see("in your home folder: web.yaml")
    try ada.command("apply -f web.yaml")
    try ada.see("[x] Requests succeed")
    try ada.see("Solved")
    try ada.picture("lesson-5-solved")
    try bo.command("expose deployment web --port=80 --name=wrong")
    try bo.see("service/wrong exposed")
    try teacher.command("next", expecting: "you are at L01 5/5")
    for window in [ada, phone] { try window.see("What state is the pod in") }
    try bo.see("The teacher is at L01 5/5")
    try bo.see("Create a Service named web")
    try bo.picture("lesson-6-behind")
    try bo.click("Join the teacher")
    try bo.see("What state is the pod in")

    // Ada may still be typing, so her letters are no votes yet.
    try ada.see("The task's terminal has closed.")
    try ada.press("Escape")

    // The download has no mark for the question that is still open.
    try ada.press("b")
    try ada.command("create configmap from-class")
    try ada.see("configmap/from-class created")
    try ada.click("Download")
    try ada.click("Everything")
    try eventually("no download") { !folder.read("orrery-class.zip").isEmpty }
    try ada.picture("lesson-7-download")
    let path = folder.url.path
    let unzip = try ChildProcess(
      try #require(Tool.find("unzip")), [path + "/orrery-class.zip", "-d", path + "/home"])
    #expect(unzip.wait() == 0, "\(unzip.output)\(unzip.errors)")
    #expect(folder.read("home/files/web.yaml") == folder.read("web.yaml"))
    #expect(
      folder.read("home/marks.txt").contains("Predictions right: 2 of 4. Tasks solved: 1 of 1"))
    let home = try ChildProcess(
      Repository.binary, ["--plain", "--paused", path + "/home/recording.yaml"],
      input: Data("get configmaps,services -o name\nquit\n".utf8))
    #expect(home.wait() == 0 && home.errors == "")
    #expect(home.output.contains(/(?s)configmap\/from-class.*service\/web/), "\(home.output)")

    try teacher.command("quit", expecting: "marks it")
    for window in [ada, bo, phone] { try window.see("The class has ended") }
    try phone.picture("lesson-8-ended-phone")
    #expect(
      try grades(in: folder, as: "--gradebook") == [
        #"learner,"L01 Q1","L01 Q2","L01 Q3","L01 T4","L01 Q5","L01 right","L01 solved""#,
        #""Ada",c*,a*,,yes,b*,3,1"#, #""Cy",a,a*,,,,1,0"#, #""Bo",,b,,no,,0,0"#,
      ])
    #expect(browser.errors == [])
  }
}
