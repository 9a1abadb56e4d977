import Foundation
import TestSupport
import Testing

/// Each file of release 0.4.0 with engine revision 4 gives what `notes.txt` beside it says. The
/// gateways' tests resume the class.
struct StoredFourthReleaseTests {
  @Test(.enabled(if: Repository.playsLongTests))
  func everySampleOpensWhole() throws {
    let script = Repository.path("Tests/Stored/139a6a24/check.sh")
    let check = try ChildProcess(
      URL(fileURLWithPath: "/bin/bash"), [script, "run", "bare", "what_if", "results", "marks"],
      input: Data(), environment: ["ORRERY": Repository.binary.path])
    #expect(check.wait() == 0, "\(check.output)\(check.errors)")
  }
}
