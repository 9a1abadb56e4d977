import Engine
import Foundation
import Importing
import KubeAPI
import Manifests
import Scenarios
import TestSupport

/// The result of importing some files.
struct Imported {
  static let managed: String =
    (try? String(
      contentsOfFile: Repository.path("Tests/Analysis/ImportingTests/Data/managed.yaml"),
      encoding: .utf8))
    ?? ""

  let text: String
  /// On one line.
  let report: String

  init(_ files: [String: Data]) throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    for (name, data) in files { _ = try folder.write(name, data) }
    var dump = Dump()
    try dump.read(path: folder.url.path)
    let copy = try ClusterCopy(dump, source: "dump")
    text = copy.text(name: "copy")
    report = copy.report.text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  init(_ dump: String) throws { try self.init(["dump.yaml": Data(dump.utf8)]) }

  func scenario(steps: String = " []") throws -> Scenario {
    let edited = text.replacing("\ntimeline: []\n", with: "\ntimeline:\(steps)\n")
    return try ScenarioReader.read(bytes: Array(edited.utf8), file: "copy.yaml")
  }
}

extension World {
  /// The node of each pod, by the pod's name.
  var placement: [String: String] {
    Dictionary(
      uniqueKeysWithValues: objects(.pod).compactMap(\.pod).map {
        ($0.metadata.name, $0.spec.nodeName)
      })
  }
}
