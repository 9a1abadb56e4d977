import Foundation
import TestSupport
import Testing

@testable import EtcdGateway
@testable import GatewayCore

/// The system's etcd, started on loopback with its own data folder.
final class RealEtcd {
  let port: Int
  /// `3.4`, `3.5`, …
  let version: String
  private let process: ChildProcess
  private let folder: URL

  static let binary = Tool.find("etcd")

  /// Nil if etcd is not installed.
  init?() async throws {
    guard let binary = Self.binary else { return nil }
    port = try Tool.freePort()
    let peerPort = try Tool.freePort()
    folder = FileManager.default.temporaryDirectory
      .appendingPathComponent("orrery-etcd-" + UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let words =
      try await Tool.run(binary, ["--version"]).output.split(separator: "\n").first ?? ""
    version =
      words.split(separator: " ").last.map {
        $0.split(separator: ".").prefix(2).joined(separator: ".")
      } ?? ""
    let client = "http://127.0.0.1:\(port)"
    let peer = "http://127.0.0.1:\(peerPort)"
    process = try ChildProcess(
      binary,
      [
        "--name", "real", "--data-dir", folder.path, "--listen-client-urls", client,
        "--advertise-client-urls", client, "--listen-peer-urls", peer,
        "--initial-advertise-peer-urls", peer, "--initial-cluster", "real=\(peer)",
        "--max-txn-ops", "128",
      ])
  }

  /// Retries until a read succeeds. Connections are refused until etcd listens.
  ///
  /// - Throws: the last failure, after 30 seconds.
  func waitUntilServing() async throws {
    var range = WireRangeRequest()
    range.key = Data("health".utf8)
    let deadline = ContinuousClock.now + .seconds(30)
    while true {
      do {
        _ = try await WireClient.with(port: port) { [range] client in
          try await client.call("etcdserverpb.KV", "Range", range, WireRangeResponse.self)
        }
        return
      } catch {
        guard ContinuousClock.now < deadline else { throw error }
        try await Task.sleep(for: .milliseconds(100))
      }
    }
  }

  /// Stops etcd and deletes its data.
  func stop() {
    process.send(SIGTERM)
    try? FileManager.default.removeItem(at: folder)
  }
}
