import APIServer
import Basics
import Engine
import Etcd
import KubeAPI
import MVCC

// What clients read from the present world, some after every delivery. An unoptimised caller that
// went through `world` would copy it each time.
extension Timeline {
  public var etcdHosts: [String] { world.etcdHosts }
  public var runningEtcdHosts: [String] { world.runningEtcdHosts }
  public var nextTick: Tick? { world.nextTick }

  public func hasEtcdEvents(_ client: UInt64) -> Bool { world.hasEtcdEvents(client) }
  public func etcdHeader(_ client: UInt64) -> EtcdHeader? { world.etcdHeader(client) }
  public func etcdKnowsLeader(_ member: String) -> Bool { world.etcdKnowsLeader(member) }

  /// An ID for a terminal that the next input opens.
  package var nextTerminal: UInt64 { UInt64(seen) + 1 }

  package func terminal(_ id: UInt64, after cursor: Int) -> TerminalUpdate {
    world.terminal(id, after: cursor)
  }

  /// Serves a request from a copy of the world, so that it needs no input and starts no branch.
  package func read(_ request: APIRequest, from origin: RequestOrigin) -> ExternalRead {
    var copy: World = world
    return copy.serveAlone(request, from: origin)
  }

  /// The store that a linearizable read through this master sees; nil if the read would block.
  package func linearizableStore(through master: String) -> MVCC.Store? {
    world.apiServerProcess(on: master).flatMap { world.linearizableStore(through: $0) }
  }

  /// Whether etcd has enough members for a quorum but no leader.
  package var isElectingEtcdLeader: Bool { world.quorumLeader == nil && world.etcdHealth.hasQuorum }

  package var apiEndpoints: APIEndpoints { world.apiEndpoints }
  package var wallClock: Timestamp { world.wallClock }
  package var unusedCommandNumber: UInt64 { world.unusedCommandNumber }
  package var eventCount: UInt64 { world.events }
  package var restoreCount: Int { world.restores.count }
  /// The newest revision of any running etcd member.
  package var etcdRevision: Int64 { world.etcd.members.reduce(0) { max($0, $1.revision) } }

  package func wallClock(on master: String) -> Timestamp {
    world.apiServerProcess(on: master).map { world.time(of: $0.id).wall } ?? wallClock
  }

  package func apiServer(on master: String) -> APIServer? {
    world.apiServerProcess(on: master).map { world.apiServers[$0.index] }
  }

  package var serverVersion: KubernetesVersion { world.serverVersion }

  package func serverVersion(on master: String) -> KubernetesVersion {
    world.serverVersion(on: master)
  }
}
