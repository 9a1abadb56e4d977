import Foundation
import TestSupport
import Testing

struct StartErrorTests {
  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [("labels: {app: shop}", "name may not be empty"), ("name: Bad_", "RFC 1123")])
  func aRefusedManifestIsToldWithItsFileAndCause(metadata: String, cause: String) throws {
    let folder = try TemporaryFolder()
    let file = folder.url.appendingPathComponent("shop.yaml")
    let manifest = "apiVersion: v1\nkind: ConfigMap\nmetadata: {\(metadata)}\n"
    try manifest.write(to: file, atomically: false, encoding: .utf8)
    let run = try OrreryCommand(
      ["shop.yaml", "--plain", "--paused", "--masters", "1", "--workers", "1"],
      input: Data("quit\n".utf8), after: "cd '\(folder.url.path)'")
    let said = run.output + run.errors
    #expect(said.contains("in \"shop.yaml\": "), "\(said)")
    #expect(said.contains(cause), "\(said)")
    withExtendedLifetime(folder) {}
  }
}
