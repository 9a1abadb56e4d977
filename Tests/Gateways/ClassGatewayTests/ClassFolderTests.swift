import Benchmarks
import Foundation
import TestSupport
import Testing

struct ClassFolderTests {
  private func lesson(view: String, flags: String) -> Data {
    Data(
      """
      apiVersion: orrery/v1
      kind: Lesson
      metadata: {name: kept, title: Kept}
      cluster: {masters: 1, workers: 1, flags: \(flags)}
      scenes:
        - title: One member
          view: \(view)
          say: etcd has one member.
          predict: {question: Is it healthy?, options: [It is, It is not], answer: a}
          run: [{check: It is healthy, that: {etcd: {healthy: 1}}}]
      """.utf8)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("topology", "{etcd: {heartbeat-interval: 100ms, election-timeout: 1000.5}}", true),
      ("net", "{kube-controller-manager: {controllers: '*,-pv-protection-controller'}}", false),
      (
        "Control Plane", "{etcd: {corrupt-check-time: 1m, experimental-corrupt-check-time: 2m}}",
        true
      ),
      ("PODS", "{kubelet: {max-container-restart-period: 10m}}", false),
    ])
  func itsLessonMayBeOfAnEarlierRelease(view: String, flags: String, keepsOriginal: Bool) throws {
    let folder = try TemporaryFolder()
    let (new, old) = (lesson(view: "map", flags: "{}"), lesson(view: view, flags: flags))
    let file = try folder.write("lesson.yaml", new)
    var served: ServedClass? = try ServedClass(file.path, in: folder)
    try served?.command("quit", expecting: "marks it")
    served = nil
    let course = folder.read("class/course.json").replacing("\\/", with: "/")
    try #require(course.contains(new.base64EncodedString()))
    let aged = course.replacing(new.base64EncodedString(), with: old.base64EncodedString())
    _ = try folder.write("class/course.json", Data(aged.utf8))
    _ = try folder.write("lesson.yaml", old)
    #expect(try ChildProcess(Repository.binary, ["lesson", file.path, "--check"]).wait() == 2)
    if !keepsOriginal { try FileManager.default.removeItem(at: file) }

    let resumed = try ServedClass("--resume", in: folder)
    let ada = try Learner("Ada", at: resumed)
    try ada.see("Is it healthy?")
    try ada.press("a")
    try resumed.board(showing: "1 of 1 voted")
    try resumed.command("quit", expecting: "marks it")
    #expect(try grades(in: folder, as: "--gradebook").last?.contains("a*") == true)
    #expect(folder.read("class/teacher/work.json.damaged").isEmpty)
  }

  /// The sample names its lesson and its tasks by paths that do not exist.
  @Test func itNeedsNoOtherFileAndOverwritesNothingUnread() throws {
    let (folder, stored) = (try TemporaryFolder(), Repository.path("Tests/Stored/139a6a24"))
    let copy = folder.url.path + "/class"
    try FileManager.default.copyItem(atPath: stored + "/class", toPath: copy)
    for name in FileManager.default.subpaths(atPath: copy) ?? [] where name.contains(".") {
      let text = folder.read("class/" + name).replacing("@HERE@", with: folder.url.path + "/gone")
      _ = try folder.write("class/" + name, Data(text.utf8))
    }
    #expect(try grades(in: folder).contains { $0.hasPrefix("\"north\"") && $0.contains("yes") })
    let teachers = folder.read("class/teacher/work.json")
    _ = try folder.write("class/seat-2/work.json", Data("{ cut".utf8))
    let served = try ServedClass("--resume", in: folder)
    try served.command("get configmaps -o name", expecting: "configmap/by-teacher")
    #expect(folder.read("class/teacher/work.json.revision-4") == teachers)
    let cookies = try String(contentsOfFile: stored + "/cookies.txt", encoding: .utf8)
    let south = try Learner(cookie: String(cookies.split(separator: "\n")[1]), at: served.link)
    try south.see("could not be opened")
    try eventually("no copy") { folder.read("class/seat-2/work.json.damaged") == "{ cut" }
  }
}
