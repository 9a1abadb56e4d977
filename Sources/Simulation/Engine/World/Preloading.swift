import Basics
import Etcd
import KubeAPI
import MVCC
import PersistentCollections

extension World {
  /// Creates a powered-off world whose etcd members already hold `objects`, as if one snapshot had
  /// been restored on each of them before the first boot.
  ///
  /// If `containersRun` is true, the container runtimes already have the containers of the Running
  /// pods, as if their machines had stayed on. The kubelets find them when they start.
  ///
  /// Each object gets its own revision, in the order given, and `resourceVersion` is set to it.
  /// Other metadata is kept as is: no UIDs or timestamps are generated.
  public init(
    _ spec: ClusterSpec, holding objects: [APIObject], containersRun: Bool = false,
    traceCapacity: Int = 50_000
  ) throws(FaultProblem) {
    self.init(spec, traceCapacity: traceCapacity)
    var revisions: [KeyValue] = []
    revisions.reserveCapacity(objects.count)
    for object in containersRun ? held(objects) : objects {
      let revision = Int64(revisions.count) + 2
      revisions.append(
        KeyValue(
          key: Key(Self.storageKey(of: object.reference)), createRevision: revision,
          modRevision: revision,
          version: 1, value: .boxed(object)))
    }
    let store = MVCC.Store(revisions: revisions, compactRevision: -1, leases: [])
    let restored: RestoredCluster
    do throws(BackendFile.Problem) {
      restored = try RestoredCluster(
        store, cluster: etcdInitialCluster, token: "etcd-cluster")
    } catch {
      throw FaultProblem(message: error.description)
    }
    for index in etcd.members.indices {
      let name = hosts[processes[processes.etcd[index]].host].name
      guard let own = restored.members.first(where: { $0.name == name }) else { continue }
      layOut(restored, for: own.id, at: index)
    }
    begin(restored)
  }

  /// Adds each pod's containers to its node's runtime, and returns the objects with updated pods.
  private mutating func held(_ objects: [APIObject]) -> [APIObject] {
    var runtimeOf: [String: Int] = [:]
    for host in hosts {
      if let process = process(.containerRuntime, on: host.id) {
        runtimeOf[host.name] = process.index
      }
    }
    return objects.map { object in
      guard let pod = object.pod, let index = runtimeOf[pod.spec.nodeName] else { return object }
      return runtimes[index].hold(pod, at: wallClock).boxed
    }
  }
}
