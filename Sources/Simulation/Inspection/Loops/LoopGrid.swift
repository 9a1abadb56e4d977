import Basics
import Engine
import KubeAPI

/// The loops that bring a pod to its users, in the order in which they act.
package enum Loop: Int, Sendable, CaseIterable {
  case deployment
  /// The ReplicaSet controller, or that of another kind of workload.
  case replicas
  case scheduler, kubelets, endpoints, proxy

  /// Whether its output is in etcd, and not on the nodes.
  package var isStored: Bool { self != .proxy }
}

/// A row for each loop, and a column for each pod. It is a function of one world, and a cell shows a
/// loop's output, never its cache.
package struct LoopGrid: Sendable {
  package enum Cell: Sendable, Equatable {
    case blank
    /// One of the pods that a workload asks for.
    case asked
    case has(PodFacts)
    /// The pod has succeeded or failed, and no loop counts it any more.
    case ended(PodFacts)
    /// The loop's stored input calls for output that is missing.
    case lacks

    package var isPresent: Bool { self != .blank && self != .lacks }

    package var facts: PodFacts? {
      switch self {
      case .has(let pod), .ended(let pod): pod
      case .blank, .asked, .lacks: nil
      }
    }

    fileprivate var isSettled: Bool {
      facts.map { $0.isSettled && !$0.isCutOff } ?? (self != .lacks)
    }
  }

  package struct Column: Sendable, Equatable {
    /// Nil if there is no pod yet.
    package var pod: ObjectKey?
    /// Which of its workload's templates it has.
    package var revision: Int = 1
    /// Whether it is one of the replicas that its controller counts, or has yet to create.
    var isReplica: Bool = false
    private var cells: [Cell] = Loop.allCases.map { _ in .blank }

    init(pod: ObjectKey? = nil, revision: Int = 1) {
      self.pod = pod
      self.revision = revision
    }

    package subscript(loop: Loop) -> Cell {
      get { cells[loop.rawValue] }
      set { cells[loop.rawValue] = newValue }
    }

    var isSettled: Bool { cells.allSatisfy(\.isSettled) }
  }

  package struct Workload: Sendable {
    /// Its place among the picture's workloads, which gives its colour.
    package let index: Int
    package let reference: ObjectReference
    package let desired: Int
    /// The pods that are ready and alive, or a Job's completions.
    package let working: Int
    /// One for each ReplicaSet of a Deployment, oldest first. Any other workload has one.
    package var groups: [[Column]]
    /// What its cells do not tell, such as which Service they are about.
    package var notes: [Loop: String] = [:]
    /// Whether the workers have different rules for its Service.
    package var rulesDiffer: Bool = false

    package var columns: [Column] { groups.flatMap(\.self) }

    package var isSettled: Bool { groups.allSatisfy { $0.allSatisfy(\.isSettled) } }

    /// The name of the controller that makes its pods; nil for a bare pod.
    package var controller: String? {
      switch reference.kind {
      case .pod: nil
      case .deployment: "replicaset-controller"
      default: reference.kind.singular + "-controller"
      }
    }
  }

  /// Oldest first. Jobs that have finished are left out. Empty in a cluster with too many pods.
  package private(set) var workloads: [Workload] = []
  /// The pods that only a runtime or a rule knows.
  package private(set) var strays: [Column] = []
  /// The Services whose selectors match neither a pod nor a template.
  package let idleServices: [String]

  package init(_ picture: ClusterPicture, of world: World) {
    guard picture.hasTiles else {
      idleServices = []
      return
    }
    var routes = RouteReading(of: world)
    for (index, own) in picture.workloads.enumerated() {
      let object = world.object(own.reference.kind, own.reference.key)
      if let job: Job = object?.view(), job.outcome?.type == "Complete" { continue }
      var workload = Workload(
        index: index, reference: own.reference, desired: own.desired,
        working: own.working, groups: PodColumns(of: own, object, in: world).groups)
      routes.fill(&workload, from: own.tiles, template: object?.workload?.template)
      workloads.append(workload)
    }
    idleServices = routes.idleServices
    let ghosts = world.hosts.flatMap { picture.tiles(on: $0.name) }.compactMap(\.self)
      .filter { $0.workload == nil && $0.isTerminating }
    strays = routes.strays(running: ghosts)
  }

  package func cells(in loop: Loop) -> [Cell] {
    (workloads.flatMap(\.columns) + strays).map { $0[loop] }
  }
}

extension ClusterView {
  package func loopGrid(_ picture: ClusterPicture) -> LoopGrid {
    LoopGrid(picture, of: world)
  }

  package func isAtWork(_ role: Process.Role) -> Bool { ClusterAbility(of: world).isAtWork(role) }
}
