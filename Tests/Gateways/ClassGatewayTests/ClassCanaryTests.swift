import Benchmarks
import Foundation
import TestSupport
import Testing

/// What lies in the teacher's folder reaches no learner unless the teacher names it, and what lies in
/// a learner's home folder reaches their answers only if they use it.
@Suite(.enabled(if: Repository.playsLongTests)) struct ClassCanaryTests {
  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    try FileManager.default.createDirectory(
      at: folder.url.appending(path: "desk/k8s"), withIntermediateDirectories: true)
    let lesson = "{apiVersion: orrery/v1, kind: Lesson, metadata: {name: CanaryInALesson}}"
    for (name, text) in [
      ("demo.yaml", "answer: CanaryInDemo"), ("CanaryInAName.pdf", "x"),
      ("marks.txt", "CanaryOnlyRead"), ("k8s/lesson.yaml", lesson),
      ("k8s/given.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: for-everyone}}"),
    ] {
      _ = try folder.write("desk/" + name, Data((text + "\n").utf8))
    }
  }

  private func teach(_ arguments: String...) throws -> ServedClass {
    let top = folder.url.path
    return try ServedClass(
      ["/usr/bin/env", "-C", top + "/desk", "XDG_STATE_HOME=" + top, Repository.binary.path],
      arguments + ["--folder", top + "/class"])
  }

  /// The ZIP file has no compression.
  private func download(of learner: Learner) throws -> String {
    try learner.send(["type": "archive"])
    try learner.hear("base64")
    let encoded = try #require(learner.heard.firstMatch(of: /"base64":"([^"]+)"/)).1
    let bytes = try #require(Data(base64Encoded: String(encoded.filter { $0 != "\\" })))
    return String(decoding: bytes, as: UTF8.self)
  }

  @Test(arguments: [false, true]) func aSeatGetsOnlyWhatTheTeacherHasNamed(startsFromFolder: Bool)
    throws
  {
    let served = startsFromFolder ? try teach("k8s") : try teach()
    let ada = try Learner("Ada", at: served)
    try ada.see("worker-1")
    try served.command("give k8s", expecting: "every home folder has")
    try served.command("ls", expecting: "CanaryInAName")
    try served.command("cat marks.txt", expecting: "CanaryOnlyRead")
    try served.command(
      "cat k8s/given.yaml | kubectl create -n kube-public -f -", expecting: "created")
    try served.command("handout", expecting: "cluster")
    try eventually("the handout: \(ada.screen)") {
      try ada.type("get configmaps -n kube-public")
      try ada.catchUp()
      return ada.heard.contains("for-everyone")
    }
    for line in ["ls -R", "cat demo.yaml marks.txt k8s/*"] {
      try ada.type(line)
      try ada.catchUp()
    }
    let archive = try download(of: ada)
    #expect(archive.contains("given.yaml") && archive.contains("kind: Scenario"))
    #expect(!ada.heard.contains("Canary") && !archive.contains("Canary"))
    #expect(!folder.read("class/seat-1/work.json").contains("Canary"))
  }

  @Test func aSeatsAnswersLackTheFilesThatWereOnlyRead() throws {
    let served = try teach("lab")
    let ada = try Learner("Ada", at: served)
    try ada.see("Step 1 of 3")
    try ada.send(["type": "upload", "name": "CanaryInAName.txt", "text": "CanaryOnlyRead"])
    for (line, answer) in [("ls; cat *.txt", "CanaryOnlyRead"), ("answer 3", "Step 2 of 3")] {
      try ada.send(["type": "paste", "text": line])
      try ada.press("enter")
      try ada.see(answer)
    }
    try eventually("the answers") { folder.read("class/seat-1/answers.yaml").contains("finding") }
    #expect(!folder.read("class/seat-1/answers.yaml").contains("Canary"))
  }

  @Test func aClassThatLeavesHTTPSNamesItsCookieAnew() throws {
    let port = try Tool.freePort()
    func cookieName(url: String, learner: String) throws -> String {
      let served = try teach("--resume", "--listen", "127.0.0.1:\(port)", "--url", url)
      let link = served.link
      let headers = ["Origin": url]
      let cookie = try link.apply(name: learner, code: link.code, headers: headers).cookie
      return withExtendedLifetime(served) { String(cookie?.prefix { $0 != "=" } ?? "") }
    }
    let secure = try cookieName(url: "https://127.0.0.1:\(port)", learner: "Ada")
    let plain = try cookieName(url: "http://127.0.0.1:\(port)", learner: "Bo")
    #expect(secure.hasPrefix("orrery-") && plain.hasPrefix("orrery-") && secure != plain)
  }
}
