import Scenarios
import Basics
import Engine
import Foundation
import KubeAPI
import Kubectl
import Testing

/// Runs kubectl commands against the test's own copy of a booted world.
struct Shell {
  var world: World

  /// One master, two workers, and a deployment `web` of three replicas, rolled out.
  static func withWeb() throws -> Shell { Shell(world: try #require(booted)) }

  private init(world: World) { self.world = world }

  private static let booted: World? = {
    var world = World(ClusterSpec(masters: 1, workers: 2, seed: 7))
    world.powerOn()
    guard world.converge(deadline: world.now + .minutes(5)) else { return nil }
    var shell = Shell(world: world)
    guard shell.run("create deployment web --image=nginx:1.27 --replicas=3").code == 0,
      shell.world.converge(deadline: shell.world.now + .minutes(5))
    else { return nil }
    return shell.world
  }()

  /// Runs a command to completion. Returns its standard output, standard error and exit code, which
  /// is nil on timeout.
  mutating func run(
    _ line: String, for span: Span = .minutes(20)
  ) -> (out: String, error: String, code: Int32?) {
    var invocation = KubectlInvocation(
      line: line, context: KubectlContext().discovering(world.registry))
    world.run(&invocation, for: span)
    return (invocation.output, invocation.errorOutput, invocation.exitCode)
  }

  /// Runs a command that must succeed and returns its output.
  @discardableResult
  mutating func ok(_ line: String, _ place: SourceLocation = #_sourceLocation) -> String {
    let (out, error, code) = run(line)
    #expect(code == 0, "\(line): \(out)\(error)", sourceLocation: place)
    return out
  }

  /// Runs a command that must fail and returns its error output.
  mutating func refusal(_ line: String, _ place: SourceLocation = #_sourceLocation) -> String {
    let (_, error, code) = run(line)
    #expect(code == 1, "\(line)", sourceLocation: place)
    return error
  }

  /// Expects a command to fail with exactly `text`, in a fresh world.
  static func expectRefusal(
    _ line: String, _ text: String, _ place: SourceLocation = #_sourceLocation
  ) throws {
    var shell = try withWeb()
    #expect(shell.refusal(line, place) == text, "\(line)", sourceLocation: place)
  }

  /// Lets time pass.
  mutating func wait(_ span: Span) { world.advance(to: world.now + span) }

  func deployment(_ name: String) -> Deployment? {
    world.object(.deployment, ObjectKey(namespace: "default", name: name))?.deployment
  }

  func service(_ name: String) -> Service? {
    world.object(.service, ObjectKey(namespace: "default", name: name))?.service
  }

  func pod(_ name: String) -> Pod? {
    world.object(.pod, ObjectKey(namespace: "default", name: name))?.pod
  }
}

/// A temporary file that is deleted after the test.
final class TemporaryFile {
  let path: String

  init(_ name: String, _ text: String) throws {
    let folder = FileManager.default.temporaryDirectory
      .appendingPathComponent("orrery-kubectl-\(UUID().uuidString)")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let url = folder.appendingPathComponent(name)
    try text.write(to: url, atomically: true, encoding: .utf8)
    path = url.path
  }

  deinit {
    try? FileManager.default.removeItem(
      at: URL(fileURLWithPath: path).deletingLastPathComponent())
  }
}
