import Foundation
import TerminalCore
import TestSupport
import Testing

private let stored = Repository.path("Tests/Stored/8df8354")

/// Files written by the first release still open, and have the contents that their notes describe.
struct StoredFileTests {
  private func run(_ scenario: String) throws -> OrreryCommand {
    let command = try OrreryCommand(["run", "-"], input: Data(scenario.utf8))
    #expect(command.exitCode == 0, "\(command.output)\(command.errors)")
    return command
  }

  @Test(.enabled(if: Repository.playsLongTests)) func dashboardRecording() throws {
    let command = try run(
      String(contentsOfFile: stored + "/recording.yaml", encoding: .utf8) + """
          - expect: converged
          - {kubectl: get deployment shop, output: 5/5}
          - {kubectl: get configmap undone, exitCode: 1, output: NotFound}
          - {etcdctl: get /stored, output: "yes"}
        """)
    #expect(command.output.contains("ok    132.110s"))
    #expect(command.output.contains("42.103s  worker-2"))
    #expect(!command.output.contains("not applied"))
  }

  @Test func recordingOfTwoCommands() throws {
    let command = try OrreryCommand(["run", stored + "/two-commands.yaml"])
    #expect(command.exitCode == 0)
    #expect(command.errorLines.count == 1 && command.errors.contains("older engine"))
    #expect(command.output.contains("virtual time 37.882s"))
  }

  @Test(.enabled(if: Repository.playsLongTests)) func snapshot() throws {
    _ = try run(
      """
      apiVersion: orrery/v1
      kind: Scenario
      timeline:
        - etcdutl: snapshot status '\(stored)/snapshot.db'
          output: 33271ae4, 393, 130, 516 kB, 3.6.0
        - etcdutl: hashkv '\(stored)/snapshot.db'
          output: 2478555889, 393, -1
        - etcdutl: snapshot restore '\(stored)/snapshot.db' --bump-revision 1000000 --mark-compacted
        - wait: 60s
        - {etcdctl: get /stored/a, output: two}
        - {etcdctl: get /stored/gone -w fields, output: '"Count" : 0'}
        - {kubectl: get deployment shop, output: 2/2}
      """)
  }

  @Test(.enabled(if: Repository.playsLongTests)) func configurationAndTheme() throws {
    var story = Story(file: "opens.story")
    story.width = 160
    story.arguments = ["--masters", "1", "--workers", "1", "--config", stored + "/config.yaml"]
    let session = try #require(try StorySession(story))
    #expect(session.wait { ["PAUSE", "10x"].allSatisfy($0.text.contains) }, "\(session.text)")
    session.type("??/search")
    #expect(session.wait { $0.text.contains("^P  Search actions") }, "\(session.text)")
    session.type("\r?")
    #expect(session.wait { !$0.text.contains("Help: keys") }, "\(session.text)")
    let picture = session.folder.url.path + "/screen.ansi"
    session.type(":export \(picture)\r")
    #expect(
      session.wait { _ in
        (try? String(contentsOfFile: picture, encoding: .utf8))?.contains("48;2;16;32;48") ?? false
      })
    for (key, title) in [("\u{10}", "What do you want to do?"), ("\u{1B}OQ", "Faults for")] {
      session.type(key)
      #expect(session.wait { $0.text.contains(title) }, "\(session.text)")
      session.type("\u{1B}")
      #expect(session.wait { !$0.text.contains(title) })
    }
    #expect(session.finish(isDone: false) == 0)
  }
}

struct VersionTests {
  @Test func versionNamesTheEngineRevision() throws {
    let command = try OrreryCommand(["--version"])
    #expect(command.exitCode == 0)
    #expect(command.output.contains(/^orrery \d+\.\d+\.\d+ \(engine revision \d+\)/))
  }
}
