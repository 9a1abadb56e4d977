import ClusterDefinition
import Engine
import KubeAPI
import TestSupport
import Testing

@testable import NodeOS

/// A component starts with a command line only if the real one would.
struct RefusedSettingsTests {
  /// The error with which a component exits; nil if it starts.
  ///
  /// - Parameters:
  ///   - line: the component's name, and the words that are added to its command line.
  ///   - removed: a flag that is taken off it.
  private func error(
    _ line: String, without removed: String? = nil, cluster: String = "masters: 1, workers: 1"
  ) throws -> String? {
    let words: [String] = line.split(separator: " ").map(String.init)
    let roles: [ProcessRole] = ElectionTiming.roles + [.etcd, .apiServer]
    let role = try #require(roles.first { $0.name == words[0] })
    var world = try expectPasses("- until: converged", cluster: cluster).world
    let master = try #require(world.host(named: "master-1")).id
    world.open(master)
    let system = world[systemOf: master]
    var pod = try #require(system.staticPod(of: role))
    if let removed { pod.spec.containers[0].command.removeAll { $0.hasPrefix(removed + "=") } }
    pod.spec.containers[0].command += words.dropFirst()
    var launch = Launch()
    do throws(LaunchFailure) {
      try system.readManifest(pod, of: role, into: &launch)
      return nil
    } catch {
      return error.message
    }
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      "kube-apiserver --tls-curve-preferences=29 --apiserver-count=3",
      "kube-scheduler --min-compatibility-version=1.35",
      "kube-controller-manager --concurrent-resourceclaim-syncs=9 --controller-shutdown-timeout=5s",
      "cloud-controller-manager --concurrent-service-syncs=2",
      "etcd --v2-deprecation=write-only --v=2",
    ])
  func theComponentStarts(line: String) throws {
    #expect(try error(line) == nil)
  }

  @Test(
    .enabled(if: Repository.playsLongTests),
    arguments: [
      ("etcd --max-wals=many", "for flag -max-wals: parse error"),
      ("cloud-controller-manager --profiling=tRUE", "invalid argument"),
    ])
  func theComponentExits(line: String, words: String) throws {
    let message = try #require(try error(line))
    #expect(message.contains(words))
  }
}
