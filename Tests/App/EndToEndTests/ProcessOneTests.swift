import Foundation
import TestSupport
import Testing

/// In its image Orrery is process 1, to which the kernel delivers only signals that have a handler.
struct ProcessOneTests {
  private static let asProcessOne = "unshare --map-root-user --pid --fork env --default-signal"

  static func canBeProcessOne() throws -> Bool {
    try OrreryCommand([], after: "exec \(asProcessOne) true").exitCode == 0
  }

  @Test(
    .enabled("this system has no namespaces for users") { try canBeProcessOne() },
    arguments: [SIGINT, SIGTERM])
  func aSignalEndsIt(signal: Int32) throws {
    let folder = try TemporaryFolder()
    // The input is larger than a pipe, so the signal comes only when Orrery is reading it.
    let script = """
      mkfifo input
      { head -c 200000 /dev/zero; kill -\(signal) 1; sleep 60; } >input &
      exec "$1" run - <input
      """
    _ = try folder.write("script", Data(script.utf8))
    let run = try OrreryCommand(
      [], environment: ["TMPDIR": folder.url.path],
      after: "cd \"$TMPDIR\"; exec \(Self.asProcessOne) sh script \"$0\"")
    withExtendedLifetime(folder) { #expect(run.exitCode == 128 + signal, "\(run.errors)") }
  }
}
