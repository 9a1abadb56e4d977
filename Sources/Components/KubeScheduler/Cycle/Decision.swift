import KubeAPI

/// One complete scheduling decision: every node's filter verdict and scores, and the outcome. It is
/// built on demand from the tables of a cycle.
public struct Decision: Sendable, Equatable {
  /// `Unschedulable`: removing pods may help; `UnschedulableAndUnresolvable`: it does not.
  public enum Code: String, Sendable {
    case success = "Success"
    case unschedulable = "Unschedulable"
    case unschedulableAndUnresolvable = "UnschedulableAndUnresolvable"
  }

  /// One plugin's score for a node.
  public struct PluginScore: Sendable, Equatable {
    public var plugin: Plugin
    public var raw: Int64
    /// 0 to 100.
    public var normalized: Int64
    public var weighted: Int64 { normalized * plugin.weight }
  }

  /// The filter result and scores of one node.
  public struct NodeVerdict: Sendable, Equatable {
    public var name: String
    /// False if the search stopped before reaching this node.
    public var isEvaluated: Bool
    public var isFeasible: Bool
    /// The first plugin that refuses the node.
    public var plugin: Plugin?
    public var code: Code
    public var reasons: [String]
    /// Only feasible nodes have scores.
    public var scores: [PluginScore] = []
    public var total: Int64 = 0
  }

  /// The result of preemption, which runs if no node fits.
  public struct Preemption: Sendable, Equatable {
    public struct Candidate: Sendable, Equatable {
      public var node: String
      /// The most important first.
      public var victims: [ObjectKey]
      public var budgetViolations: Int
    }
    /// Why the pod may not preempt.
    public var ineligible: String?
    /// Sorted by node.
    public var candidates: [Candidate] = []
    /// The nodes that remain after all tie-breaking rules, sorted.
    public var best: [String] = []
  }

  public var pod: ObjectKey
  /// Why the pod may not enter the queue (PreEnqueue).
  public var gate: String?
  /// The selected node. Ties are broken at random.
  public var node: String?
  /// All nodes with the highest total, sorted.
  public var bestNodes: [String] = []
  /// Sorted by name.
  public var nodes: [NodeVerdict] = []
  /// Why PreFilter rejected the pod for all nodes.
  public var preFilterReason: String?
  public var skippedFilters: [Plugin] = []
  public var skippedScores: [Plugin] = []
  public var nominatedNodeUsed = false
  public var preemption: Preemption?
  /// The message of the PodScheduled condition if no node fits; otherwise empty.
  public var message = ""

  public init(pod: ObjectKey) { self.pod = pod }

  public var feasibleCount: Int { nodes.reduce(0) { $0 + ($1.isFeasible ? 1 : 0) } }

  /// The verdict on one node.
  public subscript(node name: String) -> NodeVerdict? { nodes.first { $0.name == name } }
}

extension Decision {
  /// Fills in verdicts and scores from the tables of a cycle.
  mutating func read(_ table: CycleTable, _ state: CycleState?, _ cache: SchedulerCache) {
    skippedScores = table.skippedScores.sorted()
    nominatedNodeUsed = table.nominatedNodeUsed
    var position: [Int] = Array(repeating: -1, count: cache.rows.count)
    for (index, slot) in table.feasible.enumerated() where Int(slot) < position.count {
      position[Int(slot)] = index
    }
    nodes = []
    nodes.reserveCapacity(cache.nodeCount)
    let named = cache.tree.order.map { (name: cache.details[Int($0)].name, slot: Int($0)) }
    for (name, slot) in named.sorted(by: { $0.name < $1.name }) {
      let verdict = slot < table.verdicts.count ? table.verdicts[slot] : .unknown
      var node = NodeVerdict(
        name: name, isEvaluated: !verdict.isUnknown,
        isFeasible: verdict.isFeasible, plugin: verdict.plugin, code: .success, reasons: [])
      if verdict.isRefusal {
        node.code = verdict.isResolvable ? .unschedulable : .unschedulableAndUnresolvable
        node.reasons = state?.texts(verdict) ?? []
      }
      let index = position[slot]
      if index >= 0, index < table.totals.count {
        node.total = table.totals[index]
        node.scores = table.columns.map {
          PluginScore(plugin: $0.plugin, raw: $0.raw[index], normalized: $0.normalized[index])
        }
      }
      nodes.append(node)
    }
    let best = table.best.total
    bestNodes = table.feasible.indices
      .filter { $0 < table.totals.count && table.totals[$0] == best }
      .map { cache.details[Int(table.feasible[$0])].name }.sorted()
  }
}

extension Decision.Preemption {
  init(_ result: DefaultPreemption.Result, _ cache: SchedulerCache) {
    func name(_ candidate: DefaultPreemption.Candidate) -> String {
      cache.details[Int(candidate.slot)].name
    }
    ineligible = result.ineligible
    candidates = result.candidates.map {
      Candidate(node: name($0), victims: $0.victims.map(\.key), budgetViolations: $0.violations)
    }.sorted { $0.node < $1.node }
    best = result.best.map(name).sorted()
  }
}
