import Basics
import Engine
import KubeAPI

/// The columns of one workload, with the rows from its own controller to the kubelets.
struct PodColumns {
  typealias Column = LoopGrid.Column

  private let workload: ClusterPicture.Workload
  /// Nil for a workload that is gone.
  private let object: APIObject?
  private let world: World
  private let pods: [(tile: ClusterPicture.Tile, pod: Pod)]

  /// More missing pods than this are not drawn one by one anyway.
  private static let mostMissing: Int = ClusterPicture.tileLimit

  init(of workload: ClusterPicture.Workload, _ object: APIObject?, in world: World) {
    self.workload = workload
    self.object = object?.metadata.deletionTimestamp == nil ? object : nil
    self.world = world
    pods = workload.tiles.compactMap { tile in world.object(.pod, tile.key)?.pod.map { (tile, $0) }
    }
  }

  var groups: [[Column]] {
    switch workload.reference.kind {
    case .deployment: return replicaSets
    case .statefulSet: return [asking(ordinals, for: desired)]
    case .pod, .job: return [asking(pods.map(column), for: pods.count)]
    case .daemonSet: return [filled(daemons, to: desired)]
    default: return [filled(pods.map(column), to: desired)]
    }
  }

  private var desired: Int { object == nil ? 0 : workload.desired }

  private func column(_ tile: ClusterPicture.Tile, _ pod: Pod) -> Column {
    var column = Column(pod: tile.key, revision: tile.revision)
    // A StatefulSet's pod keeps its ordinal until it is gone.
    column.isReplica = pod.isActive || workload.reference.kind == .statefulSet
    let hasEnded = !pod.isActive && !tile.isTerminating
    let cell: LoopGrid.Cell = hasEnded ? .ended(tile.facts) : .has(tile.facts)
    column[.replicas] = cell
    guard !pod.spec.nodeName.isEmpty else {
      if pod.isActive, pod.awaitsDefaultScheduler { column[.scheduler] = .lacks }
      return column
    }
    column[.scheduler] = cell
    if !hasEnded { column[.kubelets] = pod.isReady || tile.isTerminating ? cell : .lacks }
    return column
  }

  /// - Parameter loop: the one that has to act, if any has.
  private func missing(revision: Int, in loop: Loop?) -> Column {
    var column = Column(revision: revision)
    column.isReplica = true
    if let loop { column[loop] = .lacks }
    return column
  }

  private func filled(_ columns: [Column], to wanted: Int, revision: Int? = nil) -> [Column] {
    let lacking = min(max(wanted - columns.count(where: \.isReplica), 0), Self.mostMissing)
    let empty = missing(revision: revision ?? workload.newestRevision, in: .replicas)
    return asking(columns + repeatElement(empty, count: lacking), for: wanted)
  }

  /// Fills the first row.
  private func asking(_ columns: [Column], for count: Int) -> [Column] {
    var asked = columns
    for index in columns.indices.filter({ columns[$0].isReplica }).prefix(count) {
      asked[index][.deployment] = .asked
    }
    return asked
  }

  // MARK: Deployments

  private var replicaSets: [[Column]] {
    let key = workload.reference.key
    let sets = world.oldestFirst(
      world.objects(.replicaSet, in: key.namespace, prefix: String((key.name + "-").prefix(40)))
        .filter { world.workload(of: $0) == workload.reference })
    var groups = sets.map { set -> [Column] in
      let own = pods.filter { $0.pod.metadata.controller?.name == set.key.name }.map(column)
      let asked = set.metadata.deletionTimestamp == nil ? set.desiredPods : 0
      return filled(own, to: asked, revision: set.rolloutRevision)
    }.filter { !$0.isEmpty }
    let asked = groups.joined().count { $0[.deployment] == .asked }
    // With the strategy Recreate, it rightly asks for none while old pods go.
    guard object != nil, asked < workload.desired, !pods.contains(where: \.tile.isTerminating)
    else { return groups }
    let revision = groups.last?.last?.revision ?? workload.newestRevision
    let rest = repeatElement(
      missing(revision: revision, in: .deployment),
      count: min(workload.desired - asked, Self.mostMissing))
    groups.append((groups.popLast() ?? []) + rest)
    return groups
  }

  // MARK: DaemonSets

  /// If it wants fewer pods than it has, the others are those on nodes that are lost.
  private var daemons: [Column] {
    let byNode = pods.sorted { $0.pod.intendedNode < $1.pod.intendedNode }
    let active = byNode.map(\.pod).filter(\.isActive)
    let unwanted = active.filter { !$0.isReady }.suffix(max(active.count - desired, 0)).map(\.key)
    return byNode.map { tile, pod in
      var own = column(tile, pod)
      if unwanted.contains(pod.key) { own.isReplica = false }
      return own
    }
  }

  // MARK: StatefulSets

  private var ordinals: [Column] {
    let numbered = pods.map { (Int($0.pod.key.name.split(separator: "-").last ?? "") ?? 0, $0) }
    let set: StatefulSet? = object?.view()
    let wanted = set.map { $0.ordinals.prefix(Self.mostMissing) } ?? 0..<0
    let isParallel = object?.json().field("spec", "podManagementPolicy") == "Parallel"
    var isDue = true
    return Set(numbered.map(\.0)).union(wanted).sorted().map { ordinal in
      guard let own = numbered.first(where: { $0.0 == ordinal })?.1 else {
        defer { isDue = isParallel }
        return missing(revision: workload.newestRevision, in: isDue ? .replicas : nil)
      }
      if own.tile.facts.stored != .ready { isDue = isParallel }
      return column(own.tile, own.pod)
    }
  }
}

extension Pod {
  fileprivate var awaitsDefaultScheduler: Bool {
    ["", "default-scheduler"].contains(spec.schedulerName) && spec.schedulingGates.isEmpty
  }

  /// A DaemonSet's pod names its node before it is bound.
  fileprivate var intendedNode: String {
    guard spec.nodeName.isEmpty else { return spec.nodeName }
    return spec.affinity?.nodeAffinity?.required?.first?.matchFields.first?.values.first ?? ""
  }
}
