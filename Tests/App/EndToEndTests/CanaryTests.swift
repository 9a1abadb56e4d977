import Foundation
import TestSupport
import Testing

/// Uses every way in which Orrery writes a file, and then looks for the canaries.
struct CanaryTests {
  private static let secret = "Canary7f3kQ9zLwAx"
  /// It is on the screen before its Secret exists, and that Secret is undone.
  private static let undone = "Undone4rT8mW2xKpq"
  private static let searched = "CanaryOnlySearched55"
  private static let passedOn = [
    "run.yaml", "again.yaml", "lesson.yaml", "trace.jsonl", "still.svg",
    "still.txt", "still.html", "still.ans", "film.svg", "film.cast", "page.html", "handout.md",
    "undone.txt", "branches.txt", "over.txt", "late.cast",
  ]

  private func mode(of path: String) throws -> Int? {
    try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aBuiltInLessonPassesNoCanaryOn() throws {
    let story = Story(
      name: "canary",
      text: "# Canaries\nsize 120 36\nrun lesson lab --answers $DIR/a.yaml --cast $DIR/lab.cast\n")
    let session = try #require(try StorySession(story))
    let folder = session.folder
    let manifest =
      "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {b: \(Self.secret)}}"
    try FileManager.default.createDirectory(
      at: folder.url.appending(path: "own"), withIntermediateDirectories: true)
    for (name, text) in [
      ("secret.yaml", manifest), ("own/CanaryInAName.pdf", "x"), ("own/diary.txt", Self.searched),
    ] {
      _ = try folder.write(name, Data((text + "\n").utf8))
    }
    try #require(session.wait { $0.place(of: "Step 1 of 3") != nil })
    for (line, answer) in [
      ("ls @own", "CanaryInAName"), ("cat @own/*.txt", Self.searched),
      ("kubectl apply -f @secret.yaml", "secret/a created"), ("cat @secret.yaml", Self.secret),
      (":export @lab.txt", "written"), ("answer 3", "Step 2 of 3"),
    ] {
      session.type(line.replacing("@", with: folder.url.path + "/") + "\r")
      try #require(session.wait { $0.place(of: answer) != nil }, "\(line): \(session.text)")
      session.settle()
    }
    session.type("quit\r")
    try #require(session.waitForEnd(seconds: 60))
    let answers = folder.read("a.yaml")
    #expect(answers.contains("finding") && !answers.contains("CanaryInAName"))
    #expect(!answers.contains(Self.searched) && !answers.contains("diary"))
    for name in ["lab.txt", "lab.cast"] {
      #expect(folder.read(name).contains("stringData") && !folder.read(name).contains(Self.secret))
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func aCanaryIsOnlyInPrivateFiles() throws {
    let story = Story(
      name: "canary",
      text: "# Canaries\nsize 120 36\nrun --paused --masters 1 --workers 1 --empty "
        + "--record $DIR/run.yaml --cast $DIR/film.svg\n")
    let session = try #require(try StorySession(story))
    let folder = session.folder
    func path(_ name: String) -> String { folder.url.path + "/" + name }
    let manifest =
      "{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {b: \(Self.secret)}}"
    for (name, text) in [
      ("secret.yaml", manifest), ("prod.env", "TOKEN=\(Self.searched)"),
      ("db.env", "PIN=\(Self.undone)"),
    ] {
      chmod(try folder.write(name, Data((text + "\n").utf8)).path, 0o600)
    }
    func type(_ line: String, until text: String) throws {
      session.type(":" + line.replacing("@", with: folder.url.path + "/") + "\r")
      try #require(session.wait { $0.place(of: text) != nil }, "\(line) never showed \(text)")
      session.settle()
    }
    try #require(session.wait { $0.place(of: "PAUSE") != nil })
    try type("apply -f @secret.yaml", until: "secret/a created")
    try type("grep -c TOKEN @prod.env > @count.txt", until: "wrote")
    try type("grep -h TOKEN @prod.env | head -n 1", until: Self.searched)
    try type("export @still.txt", until: "written")
    try type("kubectl get secret a -o yaml > @saved.yaml", until: "saved.yaml")
    try type("etcdctl snapshot save @backup.db", until: "Snapshot saved")
    try type("create configmap mistake", until: "mistake created")
    try type("undo", until: "Undone")
    try type("get secret a -o yaml", until: Self.secret)
    for name in ["still.svg", "still.html", "still.ans"] {
      try type("export @" + name, until: name)
    }
    try type("cast @film.cast", until: "casting")
    try type("create secret generic c --from-literal=d=\(Self.secret)", until: "secret/c created")
    try type("lesson save @lesson.yaml", until: "written")
    session.type("\u{1B}")
    session.settle()
    try type("cast @late.cast", until: "casting")
    try type("cat @db.env", until: Self.undone)
    #expect(try mode(of: path("late.cast")) == 0o600, "it has a value that is not known yet")
    try type(
      "create secret generic db --from-literal=PIN=\(Self.undone)", until: "secret/db created")
    for (line, answer, name) in [
      ("undo", "Undone", "undone.txt"), ("redo", "Redone", "branches.txt"),
      ("reset", "Started over", "over.txt"),
    ] {
      try type(line, until: answer)
      try type("echo \(Self.undone) \(Self.secret)", until: Self.undone + " " + Self.secret)
      try type("export @" + name, until: name)
      #expect(folder.read(name).contains("***************** *****************"), "\(name)")
    }
    try type("redo", until: "Redone")
    session.type("\u{1B}")
    session.settle()
    session.type(":quit\r")
    try #require(session.waitForEnd(seconds: 60))
    let replay = try OrreryCommand(
      ["run", path("run.yaml"), "--record", path("again.yaml"), "--trace", path("trace.jsonl")])
    #expect(replay.exitCode == 0, "\(replay.output)\(replay.errors)")
    _ = try OrreryCommand(["lesson", path("lesson.yaml"), "--html", path("page.html")])
    let handout = try OrreryCommand(["lesson", path("lesson.yaml"), "--handout"])
    _ = try folder.write("handout.md", Data(handout.output.utf8))

    var holders: [String] = []
    for name in try FileManager.default.subpathsOfDirectory(atPath: folder.url.path) {
      guard let bytes = try? Data(contentsOf: URL(fileURLWithPath: path(name))) else { continue }
      func has(_ canary: String) -> Bool {
        let spellings = [Data(canary.utf8), Data(canary.utf8).base64EncodedData()]
        return spellings.contains { bytes.range(of: $0) != nil }
      }
      #expect(!has(Self.searched) || name == "prod.env", "\(name) has the searched file's text")
      guard has(Self.secret) || has(Self.undone) else { continue }
      holders.append(name)
      #expect(try mode(of: path(name)) == 0o600, "\(name) has the Secret, and others can read it")
    }
    #expect(try mode(of: path("late.cast")) == mode(of: path("still.txt")), "it has been covered")
    #expect(Self.passedOn.filter { folder.read($0).isEmpty } == [])
    #expect(Set(holders).isSuperset(of: ["run.yaml", "lesson.yaml", "saved.yaml", "backup.db"]))
  }
}
