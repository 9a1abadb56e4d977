import Foundation
import TestSupport
import Testing

@Suite(.enabled(if: Repository.playsLongTests)) struct PlainSentenceTests {
  private func output(of lines: [String], _ flags: [String], in folder: String = ".") throws
    -> String
  {
    let script = (lines + ["quit\n"]).joined(separator: "\n")
    return try OrreryCommand(
      ["--plain", "--paused"] + flags, input: Data(script.utf8), after: "cd '\(folder)'"
    ).output
  }

  @Test func aSentencesFirstLetterDoesNotChooseItsCapital() throws {
    let text = try output(of: ["exprot", "wyh"], ["--masters", "1", "--workers", "1"])
    #expect(text.contains("Exprot: no such command") && text.contains("Wyh: no such"), "\(text)")
  }

  /// With this seed, the deletion is stored before the adoption.
  @Test func aPodThatIsAdoptedAndDeletedInOnePassIsToldAsDeleted() throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let manifest = """
      apiVersion: v1
      kind: ReplicationController
      metadata: {name: rc}
      spec:
        replicas: 2
        template:
          metadata: {labels: {app: x}}
          spec: {containers: [{name: c, image: "nginx:1.27"}]}
      """
    try manifest.write(to: folder.url.appending(path: "rc.yaml"), atomically: true, encoding: .utf8)
    func run(_ pod: String) -> String { "run \(pod) --image=nginx:1.27 -l app=x" }
    let lines = [
      run("a"), "goto 45s", run("b"), run("c"), "goto 55s", "apply -f rc.yaml", "goto 60s",
      run("d"), "goto 70s",
    ]
    let text = try output(
      of: lines, ["--masters", "3", "--workers", "3", "--seed", "4"], in: folder.url.path)
    #expect(text.contains("The replication controller deletes d: it wants 2"), "\(text)")
    #expect(text.contains("tries to adopt d, but that is not stored"), "\(text)")
  }
}
