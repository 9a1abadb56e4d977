import APIServer
import Basics
import ControllerRuntime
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
    try restore((containersRun ? held(objects) : objects).map(Self.entry))
  }

  /// Stores the Nodes and `spec.preload` in etcd. The pods' images are on their nodes already, and
  /// their containers start when the machines do.
  mutating func preload() {
    var stored = PreloadedObjects(spec)
    for (number, host) in hosts.filter({ $0.role == .master || $0.role == .worker }).enumerated() {
      let node = registeredNode(host, number: number)
      stored.add(node.boxed)
      // Without its network a node would be NotReady at first, and evict impatient pods.
      guard let runtime = process(.containerRuntime, on: host.id) else { continue }
      runtimes[runtime.index].setNetwork(node.spec.podCIDR)
    }
    stored.addPreload()
    var pulled: Set<[String]> = []
    for object in stored.objects {
      if let handle = object.view(as: PersistentVolume.self)?.csi?.handle {
        _ = cloud.handle(CloudRequest(id: 0, operation: .disk(.create, handle: handle)))
      }
      guard let pod = object.pod, let host = hostNumbers[pod.spec.nodeName],
        let runtime = process(.containerRuntime, on: host)
      else { continue }
      for container in pod.spec.initContainers + pod.spec.containers
      where pulled.insert([pod.spec.nodeName, container.image]).inserted {
        runtimes[runtime.index].hold(image: container.image)
      }
    }
    let ports = stored.nodePorts.map { (APIServer.key(ofNodePort: $0.port), Blob($0.service.text)) }
    // Only a cluster without etcd members fails here, and it has nowhere to keep objects.
    try? restore(stored.objects.map(Self.entry) + ports)
  }

  private func registeredNode(_ host: Host, number: Int) -> Node {
    let machine = spec.machines.first { $0.name == host.name }
    var node = kubeletConfig(host: host.id, seed: 0).registeredNode(at: spec.startTime)
    if machine?.isManaged == false, !host.zone.isEmpty {
      node.metadata.labels["topology.kubernetes.io/zone"] = host.zone
    }
    if machine?.isCordoned == true {
      node.spec.unschedulable = true
      node.spec.taints.append(Taint(key: Taint.unschedulable, effect: "NoSchedule"))
    }
    node.spec.podCIDR = CIDR(base: podNetwork.address(UInt64(number) << 8), prefix: 24).text
    node.spec.podCIDRs = [node.spec.podCIDR]
    node.spec.providerID = cloud.instances[host.name]?.providerID ?? ""
    node.status.addresses = cloud.instances[host.name]?.addresses ?? []
    return node
  }

  private static func entry(_ object: APIObject) -> (Key, Blob) {
    (Key(storageKey(of: object.reference)), .boxed(object))
  }

  private mutating func restore(_ entries: [(Key, Blob)]) throws(FaultProblem) {
    let revisions = zip(entries, Int64(2)...).map { entry, revision in
      KeyValue(
        key: entry.0, createRevision: revision, modRevision: revision, version: 1, value: entry.1)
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
    begin(restored.clusterID, from: restored.state)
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
