import Foundation
import TestSupport
import Testing

struct ImportCommandTests {
  private let dump: String = Repository.path("Tests/Analysis/ImportingTests/Data/managed.yaml")

  @Test func aContextIsReadWithGetAndWithoutSecrets() throws {
    let folder = try TemporaryFolder()
    let path = folder.url.path
    _ = try folder.write(
      "kubectl", Data("#!/bin/sh\necho \"$*\" >> \(path)/calls\ncat '\(dump)'\n".utf8))
    let run = try OrreryCommand(
      ["import", "--context", "prod", "--to", path + "/copy.yaml"],
      after: "chmod +x \(path)/kubectl; PATH=\(path):$PATH")
    #expect(run.exitCode == 0 && run.output.contains("4 nodes in 2 zones"), "\(run.errors)")
    let calls = folder.read("calls").split(separator: "\n")
    #expect(
      calls.count == 2
        && calls.allSatisfy { $0.hasPrefix("get ") && $0.hasSuffix(" --context=prod") })
    #expect(!folder.read("calls").contains(/secret|configmap|[ ,]all[ ,]/))
    #expect(folder.read("copy.yaml").contains("web-old1-b: b"))
  }

  @Test func aRefusedImportLeavesTheEarlierFile() throws {
    let folder = try TemporaryFolder()
    let arguments = ["import", "--to", folder.url.path + "/copy.yaml"]
    let whole = try Data(contentsOf: URL(fileURLWithPath: dump))
    for _ in 1...2 { #expect(try OrreryCommand(arguments, input: whole).exitCode == 0) }
    let written = folder.read("copy.yaml")
    let cut = try OrreryCommand(arguments, input: whole.dropLast(11))
    #expect(cut.exitCode == 2 && cut.errorLines.count == 1 && cut.errors.contains("cut off"))
    #expect(folder.read("copy.yaml") == written)
    _ = try folder.write(
      "copy.yaml", Data(written.replacing("timeline: []", with: "timeline: [wait: 1s]").utf8))
    #expect(try OrreryCommand(arguments, input: whole).errors.contains("--force"))
    withExtendedLifetime(folder) {}
  }
}
