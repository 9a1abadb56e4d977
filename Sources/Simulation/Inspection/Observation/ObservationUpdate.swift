import Basics
import Engine
import KubeAPI
import MVCC

/// Updates an observation incrementally. Only new writes are read, so the cost depends on how much
/// changed and not on the cluster's size.
extension World {
  /// Updates `old` to equal `observe()`, rereading anything that cannot be updated incrementally.
  ///
  /// - Parameter old: an observation of this world or of an earlier state of it. One from a world
  ///   with a different history gives wrong results.
  public func update(_ old: inout Observation) {
    guard let store, old.seed == spec.seed, old.etcdRestores == etcd.restoreCount, old.now <= now,
      old.machinesVersion == machineChanges.version,
      let changed = Self.changes(in: store, after: old.revision)
    else {
      old = observe()
      return
    }

    var pods = LookupTable<String, KeyValue>()
    var nodes = LookupSet<String>()
    var renewals: [(node: String, lease: KeyValue)] = []
    for position in changed {
      let kv = store.history[position].kv
      let path = kv.key.text
      if path.hasPrefix(Self.podPrefix) {
        pods[path] = kv
      } else if path.hasPrefix(Self.nodePrefix) {
        nodes.insert(Self.name(in: path, after: Self.nodePrefix))
      } else if path.hasPrefix(Self.heartbeatPrefix) {
        renewals.append((Self.name(in: path, after: Self.heartbeatPrefix), kv))
      }
    }
    let passed = now - old.now
    let faultsBefore = old.faults
    var (table, rows, load) = old.takeRows()
    table.wall = wallClock
    merge(pods, into: &table, &load, touching: &nodes)
    update(&rows, load, nodes, renewals, passed, faultsBefore)
    old = observation(pods: table, nodes: rows, load: load)
  }

  /// The history indexes of all writes after a revision; nil if they are compacted, or so many that
  /// rereading the current state is faster.
  static func changes(in store: MVCC.Store, after revision: Int64) -> Range<Int>? {
    guard revision <= store.revision, revision >= max(store.compactRevision, 1) else { return nil }
    let first = store.firstPosition(atOrAfter: revision + 1)
    return store.history.endIndex - first <= mostChanges ? first..<store.history.endIndex : nil
  }

  private static let mostChanges = 50_000
  private static let podPrefix = ResourceKind.pod.registryPrefix
  private static let nodePrefix = ResourceKind.node.registryPrefix
  private static let heartbeatPrefix = ResourceKind.lease.registryPrefix + "kube-node-lease/"

  private static func name(in path: String, after prefix: String) -> String {
    String(Substring(path.utf8.dropFirst(prefix.utf8.count)))
  }

  private func merge(
    _ changes: LookupTable<String, KeyValue>, into table: inout PodTable,
    _ load: inout Observation.Load, touching nodes: inout LookupSet<String>
  ) {
    guard !changes.isEmpty else { return }
    var updates: [(key: ObjectKey, pod: Observation.Pod?)] = []
    for path in changes.sortedKeys {
      guard let kv = changes[path],
        let slash = path.dropFirst(Self.podPrefix.count).firstIndex(of: "/")
      else { continue }
      let key = ObjectKey(
        namespace: String(path[..<slash].dropFirst(Self.podPrefix.count)),
        name: String(path[path.index(after: slash)...]))
      let pod =
        kv.isTombstone
        ? nil : StoredObject.object(in: kv.value)?.at(resourceVersion: kv.modRevision).pod
      updates.append((key, pod.map { observe($0) }))
    }
    for change in table.update(updates) {
      for (pod, sign) in [(change.old, -1), (change.new, 1)] {
        guard let pod else { continue }
        load.take(pod, sign: sign)
        nodes.insert(pod.node)
      }
    }
  }

  /// Rereads the rows whose node, pods or machine changed. A Lease renewal updates only the
  /// heartbeat age, because 5,000 nodes renew 500 Leases per second.
  private func update(
    _ rows: inout [Observation.Node], _ load: Observation.Load, _ changed: LookupSet<String>,
    _ renewals: [(node: String, lease: KeyValue)], _ passed: Span, _ faultsBefore: [Fault]
  ) {
    var changed = changed
    let hasOtherFaults = faultsBefore != activeFaults
    for index in rows.indices {
      // Access the fields in place, to avoid copying thousands of rows.
      if hasOtherFaults || rows[index].isPowered != hosts[rows[index].host].isPowered {
        changed.insert(rows[index].name)
      }
      if let age = rows[index].heartbeatAge {
        rows[index].heartbeatAge =
          heartbeats.nodes[rows[index].host].wrappedValue.map { now - $0 } ?? age + passed
      }
      rows[index].age = rows[index].age.map { $0 + passed }
    }
    for (name, kv) in renewals {
      guard let row = row(of: name, in: rows) else { continue }
      let lease = StoredObject.object(in: kv.value)?.lease
      rows[row].heartbeatAge = silence(of: rows[row].host, lease)
    }
    for name in changed.sorted {
      guard let row = row(of: name, in: rows) else { continue }
      let object = object(.node, ObjectKey(name: name))?.node
      rows[row] = observe(hosts[rows[row].host], object, load[name])
    }
  }

  /// The rows are in the order of the hosts.
  private func row(of name: String, in rows: [Observation.Node]) -> Int? {
    guard let host = hostNumbers[name] else { return nil }
    let row = rows.partitioningIndex { $0.host >= host }
    return row < rows.count && rows[row].host == host ? row : nil
  }
}
