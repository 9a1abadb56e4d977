import Engine
import Inspection
import KubeAPI
import Manifests
import Scenarios
import Story

extension Scene {
  /// What a scene draws. Everything else is absent.
  public struct Stage: Sendable, Equatable {
    public enum Part: String, Sendable, CaseIterable {
      // Machines
      case masters, workers, kubectl, etcdctl, cloud
      /// The bar on which requests reach the workers.
      case users
      case loadBalancer = "load-balancer"
      // Components
      case etcd, scheduler, kubelet, runtime
      case apiServer = "api-server"
      case controllerManager = "controller-manager"
      case cloudControllerManager = "cloud-controller-manager"
      case kubeProxy = "kube-proxy"
      /// The masters' own kubelets, runtimes and proxies.
      case masterAgents = "master-agents"
      // Details
      case raft, leaders, heartbeats, labels, addresses, selection
      /// Which nodes fit a pod that has none yet, and what the scheduler gives each of those.
      case filter, scores
      /// The taints that evict pods.
      case taints
      /// What the pods on each worker have requested, and where its kube-proxy sends requests.
      case cpu, rules
      /// What the cluster believes about a node, and the deadlines on its card.
      case nodeStatus = "node-status"
      /// The same without the deadlines, for the scene before a question about them.
      case nodeReadiness = "node-readiness"
      /// Each member's newest keys, with their revisions.
      case etcdKeys = "etcd-keys"
      /// Their old values too, until those are compacted.
      case revisions
      /// The file that the user has saved of etcd, beside kubectl.
      case snapshot
      // Panes
      case workloads, application, members, actions
      /// The grid of loops, with their words.
      case loops
      /// Raft's log, below the members in the etcd view.
      case log
      /// The same with only three entries, each named by what it writes.
      case entries
      /// The user's Roles and RoleBindings.
      case access
      case nowAndNext = "now-next"
      /// What the last actor has compared.
      case decision
      /// What the scene has cost, and what it would have cost with the other etcd topology.
      case ending
      case otherTopology = "other-topology"
      /// The cloud as a box, with what it runs for the cluster.
      case cloudProvider = "cloud-provider"
      // Close-ups
      /// A beat's REST call with the API server's checks, and the token that kubectl has printed.
      case checks, token
      /// Three controllers, each as a loop that watches, compares and acts.
      case controlLoops = "control-loops"
      /// Every machine with its proxy and its rules.
      case routes
      /// Stacked and external etcd, side by side.
      case topologies
      // Objects in the application
      case configmaps, secrets, serviceaccounts, claims, budgets, autoscalers, quotas
      case networkpolicies, ingresses
      /// The bar in which the learner does the work of a component that stands aside.
      case role
      // Figures in the header
      case requests, health
    }

    public private(set) var parts: Set<Part> = []
    /// Machines that are drawn although their tier is not.
    public private(set) var machines: Set<String> = []

    /// The workloads that it is about, as `deployment/web`. Others are only marks. Empty for all.
    public private(set) var workloads: [String] = []

    package func isAbout(workload: ObjectReference) -> Bool {
      workloads.isEmpty || place(ofWorkload: workload) != nil
    }

    package func place(ofWorkload workload: ObjectReference) -> Int? {
      workloads.firstIndex(of: "\(workload.kind.singular)/\(workload.key.name)")
    }

    /// What the keys that etcd lists begin with. Empty for the user's own keys and workloads.
    public private(set) var keyPrefixes: [String] = []

    /// They belong to one scene, and the next does not inherit them.
    public internal(set) var cards: [Card] = []

    /// The parts that later beats add. The picture keeps their places free, so that nothing moves.
    var comingParts: Set<Part> = []
    /// Whether some scene of the lesson has an inset. An only master then stands beside its place in all.
    package internal(set) var keepsRoomForInset: Bool = false

    var isEmpty: Bool { parts.isEmpty && machines.isEmpty && keyPrefixes.isEmpty && cards.isEmpty }

    package func hasPlace(for role: Process.Role) -> Bool {
      draws(role) || comingParts.contains(Part(role))
    }

    public func has(_ part: Part) -> Bool {
      parts.contains(part) || isImplied(part)
    }

    /// A close-up is drawn from the picture's own parts, and brings those along.
    private func isImplied(_ part: Part) -> Bool {
      switch part {
      case .etcdKeys: !keyPrefixes.isEmpty
      case .log: parts.contains(.entries)
      case .nodeStatus: parts.contains(.controlLoops)
      case .masters: hasInset || parts.contains(.topologies) || parts.contains(.routes)
      case .etcd: hasInset && !parts.contains(.apiServer) || parts.contains(.topologies)
      case .apiServer: hasInset || parts.contains(.topologies) || parts.contains(.routes)
      case .kubectl, .scheduler, .controllerManager: !cards.isEmpty && parts.isEmpty
      case .workers, .masterAgents, .kubeProxy, .rules: parts.contains(.routes)
      default: false
      }
    }

    /// Whether it shows what etcd holds: cards, or without machines the values that keys have had.
    public var hasInset: Bool { !cards.isEmpty || parts.contains(.revisions) && !namesMachines }

    private var namesMachines: Bool {
      parts.contains(.masters) || parts.contains(.workers) || !machines.isEmpty
    }

    public var hasMachines: Bool { has(.masters) || has(.workers) || !machines.isEmpty }

    public func draws(machine name: String, isWorker: Bool) -> Bool {
      has(isWorker ? .workers : .masters) || machines.contains(name)
    }

    package func withholding(_ hidden: Set<Part>) -> Self {
      var stage = self
      stage.parts.subtract(hidden)
      return stage
    }

    /// The same stage, in a scene whose beats make it `whole`. The cards come with etcd.
    func leading(to whole: Self) -> Self {
      var stage = self
      stage.comingParts = whole.parts.subtracting(parts)
      if stage.comingParts.contains(.etcd) { stage.cards = [] }
      return stage
    }

    func changing(adding added: Set<Part>, dropping dropped: Set<Part>) -> Self {
      var stage = self
      stage.parts = Set(Part.allCases.filter(has)).union(added).subtracting(dropped)
      if hasInset, cards.isEmpty { stage.parts.remove(.masters) }
      return stage
    }

    public func draws(_ role: Process.Role) -> Bool { has(Part(role)) }

    /// Whether the step's actor is on the stage. One without machines draws no actor, and has all.
    func isAbout(_ step: Step) -> Bool {
      switch step.kind {
      // A script takes a component away, or brings it in, behind the scenes.
      case .takesRole, .handsBackRole: return false
      case .startsComponents(let started, _) where !started.contains { draws($0.role) }:
        return false
      default: break
      }
      let names = workloads.map { String($0.drop { $0 != "/" }.dropFirst()) }
      let isAboutOthers =
        !step.pods.isEmpty && !names.isEmpty && !step.workloads.contains(where: names.contains)
      guard !isAboutOthers || step.actor == .user else { return false }
      guard namesMachines, let role = step.role else { return true }
      return role == .etcd ? has(.raft) : shows(Part(role))
    }

    /// As a box, or as a row of the grid.
    package func shows(_ part: Part) -> Bool {
      let inGrid: [Part] = [.controllerManager, .scheduler, .kubelet, .kubeProxy]
      let isInPane =
        has(.loops) && inGrid.contains(part) || has(.controlLoops) && part == .controllerManager
      return has(part) || isInPane || part == .etcd && hasInset
    }
  }
}

extension Scene.Stage.Part {
  init(_ role: Process.Role) {
    self =
      switch role {
      case .etcd: .etcd
      case .apiServer: .apiServer
      case .scheduler: .scheduler
      case .controllerManager: .controllerManager
      case .cloudControllerManager: .cloudControllerManager
      case .kubelet: .kubelet
      case .containerRuntime: .runtime
      case .kubeProxy: .kubeProxy
      case .loadBalancer: .loadBalancer
      case .cloud: .cloud
      case .user: .kubectl
      }
  }
}

extension Scene.Stage {
  package static let workloadKinds: [ResourceKind] = [
    .deployment, .statefulSet, .daemonSet, .replicaSet, .replicationController, .job, .pod,
  ]

  /// Reads a list of parts, `{add: […], drop: […]}` or `none`.
  static func read(
    _ tree: YAMLTree, after previous: Self?, cluster: ClusterSpec, _ syntax: ScenarioSyntax
  ) throws(ManifestProblem) -> Self? {
    if tree.json == .string("none") { return nil }
    var stage = Self()
    guard case .object = tree.json else {
      try stage.change(tree, isAdding: true, cluster, syntax)
      return stage
    }
    try syntax.check(tree, ["add", "drop"])
    guard let previous else {
      throw syntax.problem(tree, "expected a list of parts, since the scene before has no stage")
    }
    stage = previous
    stage.cards = []
    for field in tree.fields {
      try stage.change(field.tree, isAdding: field.key == "add", cluster, syntax)
    }
    return stage
  }

  mutating func change(
    _ list: YAMLTree, isAdding: Bool, _ cluster: ClusterSpec, _ syntax: ScenarioSyntax
  ) throws(ManifestProblem) {
    for item in try syntax.list(list, of: "parts", 0...100) {
      let word = try syntax.text(item)
      if let part = Part(rawValue: word) {
        if isAdding { parts.insert(part) } else { parts.remove(part) }
        if part == .etcdKeys, !isAdding { keyPrefixes = [] }
      } else if word.hasPrefix("/") {
        keyPrefixes.removeAll { $0 == word }
        if isAdding { keyPrefixes.append(word) }
      } else if Self.workloadKinds.contains(where: { word.hasPrefix($0.singular + "/") }) {
        workloads.removeAll { $0 == word }
        if isAdding { workloads.append(word) }
      } else if machines.contains(word) || cluster.machines.contains(where: { $0.name == word }) {
        if isAdding { machines.insert(word) } else { machines.remove(word) }
      } else {
        let known = Part.allCases.map(\.rawValue).joined(separator: ", ")
        throw syntax.problem(
          item,
          "expected the name of a machine, a workload such as deployment/web, a key that starts with /, "
            + "or one of \(known)")
      }
    }
  }
}
