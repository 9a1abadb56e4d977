import Foundation
import TestSupport
import Testing

struct WhatIfCommandTests {
  struct Report: Decodable {
    struct Workload: Decodable {
      let namespace: String
      let kind: String
      let name: String
      let downSeconds: Int
      let recovers: Bool
    }
    struct Failure: Decodable {
      let target: String
      let workloads: [Workload]
    }
    let failures: [Failure]
  }

  static let dump: String = Repository.shared("cases/import/dump.yaml")

  @Test(
    .enabled(if: Repository.playsLongTests),
    .enabled(if: FileManager.default.fileExists(atPath: dump), "needs ../shared"))
  func theSharedDumpGetsItsVerdicts() throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let copy = folder.url.path + "/cluster.yaml"
    #expect(try OrreryCommand(["import", Self.dump, "--to", copy]).exitCode == 0)
    let run = try OrreryCommand(["what-if", copy, "--output", "json", "--max-down", "1h"])
    #expect(run.exitCode == 1 && run.errors.contains("shop/render is down, and does not recover"))
    let failures = try JSONDecoder().decode(Report.self, from: Data(run.output.utf8)).failures
    func workload(_ name: String, on node: Int) throws -> Report.Workload {
      let failure = try #require(failures.first { $0.target == "node/pool-a-\(node)" })
      return try #require(failure.workloads.first { $0.name == name })
    }
    #expect(failures.count == 18)
    let (render, billing) = (try workload("render", on: 2), try workload("billing", on: 4))
    #expect(render.downSeconds == 1800 && !render.recovers)
    #expect((330...390).contains(billing.downSeconds) && billing.recovers)
    for edge in try (1...4).map({ try workload("edge", on: $0) }) {
      #expect(edge.downSeconds == 0 && !edge.recovers)
    }
    let catalog = try workload("catalog", on: 4)
    #expect(catalog.downSeconds == 0 && catalog.recovers)
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func theReportsCommandOpensTheClusterBeforeTheFailure() throws {
    let cluster = [dataFile("k8s/shop.yaml"), "--masters", "1", "--workers", "2"]
    let run = try OrreryCommand(["what-if", "--max-down=10m", "--for", "8m"] + cluster)
    #expect(run.exitCode == 0, "\(run.errors)")
    let command = try #require(run.output.firstMatch(of: /Watch it: orrery (.*)/)).1
    #expect(
      command.contains("--masters 1 --workers 2 --before node/") && !command.contains("--for"))
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let opened = try OrreryCommand(
      [], input: Data("get deployment shop\n".utf8),
      environment: ["XDG_STATE_HOME": folder.url.path],
      after: "exec \"$0\" \(command) --plain")
    #expect(opened.exitCode == 0 && opened.output.contains("6/6"), "\(opened.errors)")
  }

  @Test(.enabled(if: Repository.playsLongTests))
  func objectsInAnUnreadSubfolderFailTheCheck() throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let root = folder.url.path
    let object = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}"
    let files = [
      "shop.yaml": try String(contentsOfFile: dataFile("k8s/shop.yaml"), encoding: .utf8),
      "db/deep/map.yaml": object, ".old/map.yaml": object, "docs/values.yaml": "colour: red",
    ]
    for (name, text) in files {
      let file = folder.url.appending(path: name)
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try text.write(to: file, atomically: true, encoding: .utf8)
    }
    let flags = ["--masters", "1", "--workers", "2", "--max-down=10m", "--for", "8m"]
    let run = try OrreryCommand(["what-if", root] + flags)
    #expect(run.exitCode == 1)
    #expect(run.errors.contains("objects in \(root)/db/deep were not read; add -R"))
    for more in ["-R", root + "/db/deep/map.yaml"] {
      let whole = try OrreryCommand(["what-if", root, more] + flags)
      #expect(whole.exitCode == 0, "\(whole.errors)")
    }
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ["what-if"], ["what-if", dataFile("k8s/shop.yaml"), "--threads", "0"],
      ["what-if", dataFile("k8s/shop.yaml"), "--max-down", "soon"],
      ["--plain", "--before", "worker-1"], ["--plain", "--empty", "--before", "node/worker-9"],
    ])
  func badInputGetsOneLine(arguments: [String]) throws {
    let run = try OrreryCommand(arguments)
    #expect(run.exitCode == 2 && run.errorLines.count == 1, "\(run.errors)")
  }
}
