import Basics
import KubeAPI

/// Counts what has followed a step at once. It gives no reason.
struct ChainSummary {
  private let steps: [Step]
  private var clauses: [String] = []
  /// From the longest form to the shortest: `Then 3 pods are created and placed.`
  private(set) var sentences: [String] = []

  init(_ steps: [Step]) {
    self.steps = steps
    guard !steps.isEmpty else { return }
    let created = pods { $0 == .createsPod }
    let deleted = pods { $0 == .deletesPod }
    let placed = pods { if case .picksNode = $0 { true } else { false } }
    let evicted = pods { $0 == .writes(.evict) }
    let refused = pods { $0 == .evictionRefused }.subtracting(evicted)
    let creation = placed == created ? "created and placed" : "created"
    say(evicted, "is evicted", "are evicted")
    say(refused, "cannot be evicted", "cannot be evicted")
    say(created, "is " + creation, "are " + creation)
    if placed != created { say(placed, "gets a node", "get nodes") }
    say(deleted, "is deleted", "are deleted")
    let brief = clauses
    let services = steps.flatMap(\.workloads).unique.count > 1 ? "Services" : "Service"
    say(pods(where: \.addsToService), "joins its Service", "join their " + services)
    let left = pods { if case .removesEndpoint = $0 { true } else { false } }
    if deleted.isEmpty { say(left, "leaves a Service", "leave their " + services) }
    if steps.contains(where: \.kind.isFailedRequest) { clauses.append("a request fails") }
    if clauses.isEmpty, steps.contains(where: { $0.role == .kubeProxy }) {
      clauses = ["kube-proxy follows"]
    }
    sentences = [clauses, brief].filter { !$0.isEmpty }.map { "Then \($0.listed)." }.unique
  }

  private func pods(where matches: (Step.Kind) -> Bool) -> Set<ObjectKey> {
    Set(steps.filter { matches($0.kind) }.flatMap(\.pods))
  }

  private mutating func say(_ pods: Set<ObjectKey>, _ one: String, _ several: String) {
    guard !pods.isEmpty else { return }
    guard pods.count > 1 else {
      return clauses.append((clauses.isEmpty ? "a pod " : "one ") + one)
    }
    // A step lists only so many of its objects.
    let amount = pods.count < Step.mostTargets ? String(pods.count) : "many"
    clauses.append(amount + (clauses.isEmpty ? " pods " : " ") + several)
  }
}

extension Step.Kind {
  fileprivate var addsToService: Bool {
    switch self {
    case .addsEndpoint, .swapsEndpoints: true
    default: false
    }
  }

  fileprivate var isFailedRequest: Bool {
    switch self {
    case .requestRefused, .requestUnanswered: true
    default: false
    }
  }
}
