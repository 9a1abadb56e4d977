import Basics
import Engine
import KubeAPI
import MVCC
import NodeOS

/// What the overview draws: each pod as it really is and as etcd has it, each workload's desired
/// and current state, and what everything is waiting for.
package struct ClusterPicture: Sendable {
  package struct Tile: Sendable {
    package enum Volume: Sendable { case bound, unbound }

    package let uid: UID
    package let key: ObjectKey
    package let node: String
    package let facts: PodFacts
    package let isTerminating: Bool
    /// The index of its workload; nil if etcd no longer has the pod.
    package let workload: Int?
    /// Which of the workload's templates it has, counted from 1.
    package let revision: Int
    package fileprivate(set) var restarts: Int = 0
    /// The state of its claims; nil if it has none.
    package fileprivate(set) var volume: Volume?
  }

  package struct Workload: Sendable {
    package let reference: ObjectReference
    package fileprivate(set) var desired: Int
    /// The ready pods according to etcd, or the completions of a Job.
    package internal(set) var ready: Int
    /// The ready pods that do not run, as when their machines are off.
    package internal(set) var dead: Int = 0
    /// Its pods, oldest first. Empty in a large cluster.
    package internal(set) var tiles: [Tile] = []
    package internal(set) var newestRevision: Int = 1
    /// A Job's verdict, a DaemonSet's surplus, or an autoscaler's load against its target, from the
    /// longest form to the shortest.
    package internal(set) var remarks: [String] = []
    package internal(set) var hasFailed: Bool = false
    package fileprivate(set) var isSubject: Bool = false
    /// Whether its pods are only marks, since the story is about something else.
    package fileprivate(set) var isFolded: Bool = false

    /// The pods that are ready and really run, or the completions of a Job.
    package var working: Int { ready - dead }

    /// Whether it has all that it wants, from one template.
    package var isWhole: Bool {
      let isSteady = tiles.allSatisfy(\.facts.isSettled)
      return working == desired && !isMixed && isSteady
    }

    /// Whether pods of more than one template exist.
    package var isMixed: Bool {
      tiles.contains { $0.revision != newestRevision && $0.facts.stored != .completed }
    }
  }

  /// Oldest first, so that each keeps its colour.
  package private(set) var workloads: [Workload] = []
  /// The pods without a node, oldest first.
  package private(set) var queue: [Tile] = []
  package private(set) var waits: [Wait]
  /// False in a cluster with too many pods to draw one by one.
  package let hasTiles: Bool
  /// The length of the longest pod name.
  package private(set) var longestName: Int = 0
  /// The keys of the node labels that pods ask for.
  package private(set) var wantedLabels: [String] = []
  /// A pod keeps its slot for life; a new one takes the first that is free.
  private var slots: [String: [Tile?]] = [:]

  package static let tileLimit: Int = 600

  package func tiles(on node: String) -> [Tile?] { slots[node] ?? [] }

  package mutating func mark(subject: [ObjectReference]) {
    for index in workloads.indices {
      workloads[index].isSubject = subject.contains(workloads[index].reference)
    }
  }

  package mutating func fold(besides kept: Set<ObjectReference>) {
    for index in workloads.indices {
      workloads[index].isFolded = !kept.contains(workloads[index].reference)
    }
  }

  package init(
    _ facts: ClusterFacts, _ observation: Observation, waits: [Wait], after last: ClusterPicture?
  ) {
    let world = facts.world
    hasTiles = observation.pods.userCount <= Self.tileLimit
    self.waits = waits
    let owners = world.oldestFirst(world.topWorkloads)
    workloads = owners.map(Workload.init)
    var indices = Dictionary(workloads.enumerated().map { ($1.reference, $0) }) { first, _ in first
    }
    for scaler in world.objects(.horizontalPodAutoscaler).map(HorizontalPodAutoscaler.init) {
      guard let index = scaler.target(in: world.registry).flatMap({ indices[$0] }),
        let metric = scaler.metrics.first
      else { continue }
      let (current, target) = (metric.currentText, metric.targetText)
      workloads[index].remarks = [
        "\(metric.name) \(current), target \(target)", "\(metric.name) \(current)/\(target)",
        "\(current)/\(target)",
      ]
    }
    guard hasTiles else {
      let removed = world.hosts.lazy.filter { $0.isRemoved && world.host(named: $0.name) == nil }
      let darkNodes = Set(observation.nodes.lazy.filter { !$0.isPowered }.map(\.name))
        .union(removed.map(\.name))
      for pod in darkNodes.sorted().flatMap({ observation.pods.pods(on: $0) }) where pod.isReady {
        guard let object = world.object(.pod, pod.key),
          let index = indices[world.workload(of: object)]
        else { continue }
        workloads[index].dead += 1
      }
      return
    }
    let pods = world.oldestFirst(
      observation.pods.userPods.compactMap { world.object(.pod, $0.key) })
    var placed: [String: [Tile]] = [:]
    for count in WorkloadCount.all(facts, owners: owners, pods: pods) {
      let index = indices[count.reference] ?? workloads.count
      if index == workloads.count {
        indices[count.reference] = index
        workloads.append(Workload(reference: count.reference, desired: 0, ready: 0))
      }
      workloads[index].take(count)
    }
    for object in pods {
      guard let pod = observation.pods[object.key], let stored = object.pod,
        let index = indices[world.workload(of: object)]
      else { continue }
      let tile = Tile(
        uid: pod.uid, key: pod.key, node: pod.node, facts: facts.facts(of: stored, pod.summary),
        isTerminating: pod.isTerminating, workload: index,
        revision: world.templateRevision(of: object), restarts: pod.summary.restarts,
        volume: world.volume(of: stored))
      workloads[index].add(tile)
      longestName = max(longestName, pod.key.name.utf8.count)
      for (key, _) in stored.wantedLabels
      where !wantedLabels.contains(key) && key != "kubernetes.io/os" {
        wantedLabels.append(key)
      }
      if pod.node.isEmpty { queue.append(tile) } else { placed[pod.node, default: []].append(tile) }
    }
    for node in observation.nodes {
      let strays = facts.strays(on: node.host).filter { !$0.key.isSystemComponent }.map {
        Tile(
          uid: $0.uid, key: $0.key, node: node.name, facts: $0.facts, isTerminating: !$0.isStatic,
          workload: nil, revision: 1)
      }
      let tiles = (placed[node.name] ?? []) + strays
      if !tiles.isEmpty {
        slots[node.name] = Self.arrange(tiles, like: last?.slots[node.name] ?? [])
      }
    }
  }

  private static func arrange(_ tiles: [Tile], like earlier: [Tile?]) -> [Tile?] {
    var slots = earlier.map { old in tiles.first { $0.uid == old?.uid } }
    for tile in tiles where !slots.contains(where: { $0?.uid == tile.uid }) {
      if let free = slots.firstIndex(where: { $0 == nil }) {
        slots[free] = tile
      } else {
        slots.append(tile)
      }
    }
    while let last = slots.last, last == nil { slots.removeLast() }
    return slots
  }
}

extension ClusterPicture.Workload {
  fileprivate init(_ object: APIObject) {
    // The commonest kind needs no JSON.
    if let deployment = object.deployment {
      self.init(
        reference: object.reference, desired: object.desiredPods,
        ready: Int(deployment.status.readyReplicas), newestRevision: object.rolloutRevision)
      return
    }
    let json = object.json()
    func number(_ part: String, _ field: String) -> Int? {
      json[part]?[field]?.integerValue.map(Int.init)
    }
    let readyField =
      switch object.kind {
      case .daemonSet: "numberReady"
      case .job: "succeeded"
      default: "readyReplicas"
      }
    self.init(
      reference: object.reference, desired: object.desiredPods,
      ready: number("status", readyField) ?? 0, newestRevision: object.rolloutRevision)
    if let strays = number("status", "numberMisscheduled"), strays > 0 {
      remarks = ["(\(strays) on a node that no longer suits it)", "(\(strays) misscheduled)"]
    }
    guard let job: Job = object.view() else { return }
    hasFailed = job.outcome?.type == "Failed"
    if let outcome = job.outcome {
      remarks = hasFailed ? ["Failed: " + outcome.reason, "Failed"] : [outcome.type]
    } else if job.failed > 0 {
      let failures = "\(job.failed) failed"
      remarks =
        (job.backoffLimit < .max ? ["\(failures), limit \(job.backoffLimit)"] : []) + [failures]
    }
  }

  fileprivate mutating func add(_ tile: ClusterPicture.Tile) {
    tiles.append(tile)
    newestRevision = max(newestRevision, tile.revision)
  }

  fileprivate mutating func take(_ count: WorkloadCount) {
    desired = count.desired
    ready = count.ready
    dead = count.dead
  }
}

extension World {
  /// By the revision that created them, because timestamps have only whole seconds.
  func oldestFirst(_ objects: [APIObject]) -> [APIObject] {
    let store = store
    return objects.map {
      ($0, store?.get(Key(Self.storageKey(of: $0.reference)))?.createRevision ?? 0)
    }
    .sorted { $0.1 < $1.1 }.map(\.0)
  }

  fileprivate func volume(of pod: Pod) -> ClusterPicture.Tile.Volume? {
    let claims = pod.claims.map { object(.persistentVolumeClaim, $0.key) }
    guard !claims.isEmpty else { return nil }
    return claims.allSatisfy { $0.map(PersistentVolumeClaim.init)?.isBound == true }
      ? .bound : .unbound
  }

  func templateRevision(of pod: APIObject) -> Int {
    let namespace = pod.key.namespace
    guard let owner = pod.metadata.controller else { return 1 }
    if owner.kind == "ReplicaSet" {
      return object(.replicaSet, ObjectKey(namespace: namespace, name: owner.name))?.rolloutRevision
        ?? 1
    }
    // A StatefulSet's pods name the revision in full, and a DaemonSet's only by its hash.
    guard let hash = pod.metadata.labels["controller-revision-hash"] else { return 1 }
    let revision = [hash, owner.name + "-" + hash].lazy.compactMap {
      self.object(.controllerRevision, ObjectKey(namespace: namespace, name: $0))
    }.first
    return revision?.json()["revision"]?.integerValue.map(Int.init) ?? 1
  }
}
