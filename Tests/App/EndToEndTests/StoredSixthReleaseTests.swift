import Foundation
import TestSupport
import Testing

/// Each file of release 0.6.0 with engine revision 6 gives what `notes.txt` beside it says.
struct StoredSixthReleaseTests {
  private func check(_ parts: String...) throws {
    let script = Repository.path("Tests/Stored/836e1efd/check.sh")
    let check = try ChildProcess(
      URL(fileURLWithPath: "/bin/bash"), [script] + parts, input: Data(),
      environment: ["ORRERY": Repository.binary.path])
    #expect(check.wait() == 0, "\(check.output)\(check.errors)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func theCreatedFilesAndTheSavedLessonOpen() throws
  { try check("created", "demo") }

  @Test(
    .enabled(if: Repository.playsLongTests), .enabled(if: Tool.find("tmux") != nil, "needs tmux"))
  func theRunAndTheLessonsResume() throws { try check("run", "lesson", "tour") }
}
