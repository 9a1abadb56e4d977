import Foundation
import TestSupport
import Testing

/// Each file of release 0.3.0 with engine revision 3 gives what `notes.txt` beside it says.
@Suite(.serialized) struct StoredThirdReleaseTests {
  private let stored = Repository.path("Tests/Stored/a1a19f88")

  @Test(.enabled(if: Repository.playsLongTests))
  func everySampleOpensWhole() throws {
    let check = try ChildProcess(
      URL(fileURLWithPath: "/bin/bash"), [stored + "/check.sh"], input: Data(),
      environment: ["ORRERY": Repository.binary.path])
    #expect(check.wait() == 0, "\(check.output)\(check.errors)")
  }

  @Test(.enabled(if: Repository.playsLongTests)) func resumingLeavesTheOriginalFilesAsTheyWere()
    throws
  {
    let home = try TemporaryFolder()
    try FileManager.default.copyItem(
      atPath: stored + "/state/orrery", toPath: home.url.path + "/orrery")
    func resume(_ line: String) throws -> OrreryCommand {
      try OrreryCommand(
        ["--plain", "--paused", "--resume"], input: Data((line + "\nquit\n").utf8),
        environment: ["XDG_STATE_HOME": home.url.path])
    }
    let first = try resume("create configmap later")
    #expect(first.errors.contains("engine revision 3") && !first.errors.contains("not applied"))
    let second = try resume("get configmaps")
    #expect(second.output.contains("  later ") && !second.errors.contains("engine revision"))
    for name in ["run.json", "branch-0.yaml", "branch-1.yaml"] {
      let path = "orrery/runs/1798318127-1hwnasr/" + name
      #expect(
        try home.read(path) == String(contentsOfFile: stored + "/state/" + path, encoding: .utf8))
    }
  }
}
