import Basics
import Engine
import Etcdctl
import Foundation
import Testing

/// Runs etcdctl commands against the test's own copy of a booted world.
struct Shell {
  var world: World

  init(_ spec: ClusterSpec = ClusterSpec(masters: 3, workers: 0, seed: 7)) throws {
    world = World(spec)
    world.powerOn()
    world.advance(to: world.now + .seconds(40))
    try #require(world.etcdHealth.healthy == spec.etcdMachines.count)
  }

  private static let booted: World? = try? Shell().world

  /// Three masters with stacked etcd.
  static func three() throws -> Shell {
    Shell(try #require(booted))
  }
  private init(_ world: World) { self.world = world }

  /// Runs a command to completion. Returns its output and exit code, which is nil after a
  /// two-minute timeout.
  mutating func run(_ line: String, input: String? = nil) -> (text: String, code: Int32?) {
    var invocation = EtcdctlInvocation(line: line, input: input)
    world.run(&invocation, for: .minutes(2))
    return (invocation.output + invocation.errorOutput, invocation.exitCode)
  }

  /// Runs a command that must succeed and returns its output.
  @discardableResult
  mutating func ok(
    _ line: String, input: String? = nil, _ place: SourceLocation = #_sourceLocation
  ) -> String {
    let (text, code) = run(line, input: input)
    #expect(code == 0, "\(line): \(text)", sourceLocation: place)
    return text
  }

  /// Lets time pass.
  mutating func wait(_ span: Span) { world.advance(to: world.now + span) }
}

/// A temporary folder that is deleted after the test.
final class Folder {
  let path: String
  init() throws {
    let url = FileManager.default.temporaryDirectory
      .appendingPathComponent("orrery-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    path = url.path
  }
  deinit { try? FileManager.default.removeItem(atPath: path) }
  var files: [String] { (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? [] }
}
