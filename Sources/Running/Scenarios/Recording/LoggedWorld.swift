import Basics
import Engine
import Etcdctl
import KubeAPI

/// A world whose inputs are logged as clients send them.
struct LoggedWorld: APIAccess, EtcdAccess {
  var world: World
  var log: InputLog

  var now: Tick { world.now }
  var wallClock: Timestamp { world.wallClock }
  var seed: UInt64 { world.spec.seed }
  var serverVersion: KubernetesVersion { world.serverVersion }
  var unusedCommandNumber: UInt64 { world.unusedCommandNumber }
  var etcdHosts: [String] { world.etcdHosts }
  var runningEtcdHosts: [String] { world.runningEtcdHosts }
  var etcdInitialCluster: [(name: String, peerURLs: [String])] { world.etcdInitialCluster }
  var hasKubernetes: Bool { world.hasKubernetes }
  func machine(at address: String) -> (name: String, ip: String)? { world.machine(at: address) }
  func etcdHeader(_ client: UInt64) -> EtcdHeader? { world.etcdHeader(client) }

  mutating func apply(_ input: Input) throws(FaultProblem) -> UInt64? {
    try log.apply(input, to: &world)
  }

  mutating func takeEtcdEvents(_ client: UInt64) -> [EtcdClientEvent] {
    world.takeEtcdEvents(client)
  }

  mutating func takeAnswer(_ id: UInt64) -> APIResponse? { world.takeAnswer(id) }
  mutating func takeWatchEvents(_ id: UInt64) -> WatchEvents? { world.takeWatchEvents(id) }
  func terminal(_ id: UInt64, after cursor: Int) -> TerminalUpdate {
    world.terminal(id, after: cursor)
  }
  mutating func step(through deadline: Tick) -> Bool { world.step(through: deadline) }
}
