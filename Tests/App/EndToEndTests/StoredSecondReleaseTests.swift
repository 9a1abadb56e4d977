import Foundation
import TestSupport
import Testing

private let stored = Repository.path("Tests/Stored/d3714d7")

/// Each file of release 0.3.0 gives what `notes.txt` beside it says.
struct StoredSecondReleaseTests {
  private func orrery(_ line: String, input: String = "") throws -> OrreryCommand {
    let command = try OrreryCommand(
      line.split(separator: " ").map(String.init), input: Data(input.utf8), after: "cd '\(stored)'")
    #expect(command.exitCode == 0, "\(command.output)\(command.errors)")
    return command
  }

  private func text(_ name: String) throws -> String {
    try String(contentsOfFile: stored + "/" + name, encoding: .utf8)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func scenario() throws {
    #expect(
      try orrery("run scenario.yaml").output.split(separator: "\n").count { $0.hasPrefix("ok") }
        == 15)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func recording() throws {
    let run = try orrery("run -", input: text("recording.yaml") + text("recording-checks.txt"))
    #expect(!run.output.contains("FAIL"))
    let skipped = run.output.split(separator: "\n").filter { $0.contains("not applied") }
    #expect(skipped.count <= 1 && skipped.allSatisfy { $0.contains("jane") }, "\(skipped)")
    let opened = try orrery("--plain --paused recording.yaml", input: "get configmaps\nquit\n")
    #expect(opened.output.contains("0:03:00") && opened.output.contains("  janes "))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func lessonAndAnswers() throws {
    #expect(
      try orrery("lesson lesson.yaml --check").output.contains(
        "PASS stored: 5 of 5 checkpoints hold"))
    #expect(try orrery("lesson lesson.yaml --handout").output.contains("Write $(x) for a literal."))
    let grades = try orrery("grade answers.yaml").output
    for part in [
      "Predictions right: 0 of 1. Tasks solved: 2 of 3.", "predicted b (wrong)",
      "not attempted, saw the solution",
    ] {
      #expect(grades.contains(part), "\(grades)")
    }
  }

  @Test(.enabled(if: Repository.playsLongTests)) func snapshot() throws {
    _ = try orrery("run check-snapshot.yaml")
    _ = try orrery(
      "run -",
      input: """
        apiVersion: orrery/v1
        kind: Scenario
        cluster: {masters: 1, workers: 0}
        timeline:
          - {etcdutl: snapshot status snapshot.db, output: "c5e1520c, 385, 300, 414 kB, 3.6.0"}
          - {etcdutl: hashkv snapshot.db, output: "1364411227, 385, 380"}
        """)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func configurationAndTheme() throws {
    var story = Story(file: "opens.story")
    story.width = 120
    story.arguments = ["--masters", "1", "--workers", "1", "--config", stored + "/config.yaml"]
    let session = try #require(try StorySession(story))
    #expect(
      session.wait { ["PAUSE", "10x", "F3 Lessons"].allSatisfy($0.text.contains) },
      "\(session.text)")
    // The picture names the leader in words, so the theme's mark for it is in the tables.
    session.type("v")
    #expect(session.wait { $0.text.contains("L master-1") }, "\(session.text)")
    session.type(":export \(session.folder.url.path)/screen.ansi\r")
    #expect(session.wait { $0.folder.read("screen.ansi").contains("48;2;17;34;51") })
    for (key, title) in [
      ("\u{10}", "What do you want to do?"), ("\u{1B}OQ", "Faults for"), ("\u{1B}OR", "L01"),
      ("\u{1B}OS", "Add a worker"),
    ] {
      session.type(key)
      #expect(session.wait { $0.text.contains(title) }, "\(session.text)")
      session.type("\u{1B}")
      #expect(session.wait { !$0.text.contains(title) })
    }
    #expect(session.finish(isDone: false) == 0)
  }
}
