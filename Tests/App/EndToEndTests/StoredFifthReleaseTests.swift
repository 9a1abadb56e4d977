import Foundation
import TestSupport
import Testing

/// Each file of release 0.5.0 with engine revision 5 gives what `notes.txt` beside it says. The
/// gateways' tests resume the class.
struct StoredFifthReleaseTests {
  private func check(_ parts: String...) throws {
    let script = Repository.path("Tests/Stored/015fe926/check.sh")
    let check = try ChildProcess(
      URL(fileURLWithPath: "/bin/bash"), [script] + parts, input: Data(),
      environment: ["ORRERY": Repository.binary.path])
    #expect(check.wait() == 0, "\(check.output)\(check.errors)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func everySampleOpensWhole() throws { try check("run", "exam", "mock", "marks") }

  @Test(.enabled(if: Tool.find("unzip") != nil, "needs unzip"))
  func aLearnersDownloadOpens() throws { try check("download") }
}
