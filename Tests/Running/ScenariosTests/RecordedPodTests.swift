import Basics
import Engine
import Foundation
import KubeAPI
import Manifests
import TestSupport
import Testing

/// Replays, in virtual time, manifests whose outcome was recorded on a real node.
struct RecordedPodTests {
  private static let comparisons: String = Repository.path("Tests/Comparisons/pods")

  private static func manifests(in folder: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: folder).sorted()
      .filter { $0.hasSuffix(".yaml") }.map { String($0.dropLast(".yaml".count)) }
  }

  @Test(
    .enabled(if: Repository.playsLongTests), arguments: try manifests(in: DataFile.path("Pods")))
  func agreesWithTheRealNode(name: String) throws {
    try compare(name, in: DataFile.path("Pods"))
  }

  @Test(.enabled(if: Repository.playsLongTests), arguments: try manifests(in: comparisons))
  func agreesWithTheComparisons(name: String) throws {
    try compare(name, in: Self.comparisons)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [("nginx:alpine", 80), ("nginxinc/nginx-unprivileged:alpine", 8080)])
  func theStockNginxIsTheOneThatItsConfigurationDescribes(image: String, port: Int) throws {
    // Any security setting makes nginx read its files.
    let logs = try ["", "securityContext: {privileged: false},"].map { setting in
      let text = """
        # at 20: exec app -- wget -qSO- 127.0.0.1:\(port)
        # at 21: exec app -- sh -c 'echo new >/usr/share/nginx/html/index.html; wget -qO- 127.0.0.1:\(port)'
        {apiVersion: v1, kind: Pod, metadata: {name: app}, spec: {containers: [{name: app,
          image: "\(image)", \(setting) readinessProbe: {httpGet: {port: \(port)}}}]}}
        """
      var watch = try PodWatch(text, named: "stock", in: cluster())
      return watch.facts()["logs"]
    }
    #expect(logs[0] == logs[1])
    #expect(logs[0]?["app app"]?.text().contains("kube-probe") == true)
  }

  private func cluster() throws -> World {
    var cluster = World(ClusterSpec(masters: 1, workers: 1, seed: 1))
    cluster.powerOn()
    try #require(cluster.converge(deadline: cluster.now + .minutes(5)) == true)
    return cluster
  }

  /// In status and exit codes, in the reasons of events, and in logs.
  private func compare(_ name: String, in folder: String) throws {
    let text = try String(contentsOfFile: "\(folder)/\(name).yaml", encoding: .utf8)
    let recording = try String(contentsOfFile: "\(folder)/\(name).golden", encoding: .utf8)
      .replacing(#/(HTTP\/1\.0" \d+) \d+/#) { "\($0.1) <size>" }
    let golden = try #require(try YAMLTree.documents(recording, file: name).first).json
    var world = try cluster()
    // The real node had these images from an earlier manifest.
    let present = recording.matches(of: #/image "([^"]+)" already present/#).map(\.1)
    for image in Set(present).sorted() where !recording.contains("Pulling image \"\(image)\"") {
      _ = world.kubectl("run earlier --restart=Never --image=\(image) --command -- true")
      world.advance(to: world.now + .seconds(30))
      _ = world.kubectl("delete pod earlier --now")
    }
    var watch = try PodWatch(text, named: name, in: world)
    let skipped = text.matches(of: #/(?m)^# skip ([\w ]+):/#).flatMap { $0.1.split(separator: " ") }
    for (aspect, facts) in watch.facts() where !skipped.contains(aspect[...]) {
      let recorded = try #require(golden[aspect]?.objectValue).fields.map(\.key)
      for key in Set(recorded + facts.keys).sorted() {
        // A recording lists every value that a run has seen.
        let (real, ours) = (golden[aspect]?[key]?.arrayValue ?? [.null], facts[key] ?? .null)
        #expect(
          real.contains(ours),
          "\(aspect): \(key): \(ours.text()), not \(JSONValue.array(real).text())")
      }
    }
  }
}
