import Benchmarks
import Foundation
import TestSupport
import Testing

@Suite(.enabled(if: Tool.find("unzip") != nil, "needs unzip"))
struct MarksTests {
  private static let lesson: String = """
    apiVersion: orrery/v1
    kind: Lesson
    metadata: {name: maps, title: Maps, description: One task., minutes: 1}
    cluster: {masters: 1, workers: 1}
    scenes:
      - title: First map
        say: Settings live in ConfigMaps.
        task: Create the ConfigMap first.
        solution: [{kubectl: create configmap first}]
        run: [{check: first exists, that: {object: {kind: configmap, name: first}}}]

    """

  /// Unpacks the learner's download into the folder `home`.
  private func download(as learner: Learner, into folder: TemporaryFolder) throws {
    try learner.send(["type": "archive"])
    try learner.hear("base64")
    let encoded = try #require(learner.heard.firstMatch(of: /"base64":"([^"]*)"/)).1
    let bytes = Data(base64Encoded: String(encoded), options: .ignoreUnknownCharacters)
    let archive = try folder.write("work.zip", try #require(bytes))
    let unzip = try ChildProcess(
      try #require(Tool.find("unzip")), [archive.path, "-d", folder.url.path + "/home"])
    #expect(unzip.wait() == 0)
  }

  @Test func theLatestVoteCountsEverywhereAfterAResume() throws {
    let folder = try TemporaryFolder()
    var served = try ServedClass("L01", in: folder)
    var ada = try Learner("Ada", at: served)
    try ada.see("What exists")
    try ada.press("a")
    try served.board(showing: "1 of 1 voted")
    try served.command("quit", expecting: "marks it")

    served = try ServedClass("--resume", in: folder)
    try served.board(showing: /Ada +L01 1\/5/)
    // As on a phone, the vote comes while the seat is stopped.
    let phone = try served.link.sit(with: ada.cookie, showsDashboard: false)
    phone.send(#"{"type":"vote","name":"L01 0","number":2}"#.utf8)
    let row = #""Ada",c*,,,,,1,0"#
    try eventually("no new vote") { try grades(in: folder).last == row }
    ada = try Learner(cookie: ada.cookie, at: served.link)
    try ada.see("Predicted: c")
    try download(as: ada, into: folder)
    let marks = folder.read("home/marks.txt")
    #expect(marks.contains("predicted c (not marked until the question closes)"))
    #expect(marks.contains("Predictions right: 0 of 4.") && marks.contains("not marked yet: 1."))
    try served.command("reveal", expecting: "c) A record in etcd: 1")
    #expect(try grades(in: folder).last == row)
  }

  @Test func aDownloadNamesNoFolderOfTheTeachers() throws {
    let folder = try TemporaryFolder()
    func manifest(_ name: String) throws -> String {
      let text = "{apiVersion: v1, kind: ConfigMap, metadata: {name: \(name)}}"
      return try folder.write(name + ".yaml", Data(text.utf8)).path
    }
    let lesson = try folder.write("lesson.yaml", Data(Self.lesson.utf8))
    let served = try ServedClass(lesson.path, in: folder)
    let ada = try Learner("Ada", at: served)
    try ada.see("First map")
    try ada.type("create configmap first")
    try served.board(showing: /\[x\] +solved/)
    try served.command("apply -f " + manifest("direct"), expecting: "direct created")
    try served.command("cat \(manifest("piped")) | kubectl apply -f -", expecting: "piped created")
    try served.command("handout", expecting: "has a copy")
    try ada.see("This is the teacher's cluster")
    try download(as: ada, into: folder)
    #expect(folder.read("home/marks.txt").hasPrefix("Ada: lesson.yaml. Tasks solved: 1 of 1."))
    #expect(!folder.read("home/recording.yaml").contains(folder.url.lastPathComponent))
    let home = try ChildProcess(
      Repository.binary, ["--plain", "--paused", folder.url.path + "/home/recording.yaml"],
      input: Data("get configmaps -o name\nquit\n".utf8))
    #expect(home.wait() == 0 && home.errors == "")
    #expect(home.output.contains(/(?s)configmap\/direct.*configmap\/piped/), "\(home.output)")
  }
}
