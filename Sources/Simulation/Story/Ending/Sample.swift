import Basics
import Engine
import Inspection
import KubeAPI

/// What a user could find out at one moment. It knows no earlier world and no action.
package struct Sample: Sendable, Equatable {
  struct Requests: Sendable, Equatable {
    let target: ObjectReference
    let failedPercent: Int

    var name: String { target.key.name }
  }

  /// In the order in which users meet them.
  let requests: [Requests]
  /// The share of the nodes on which no name can be resolved, and why, if all pods are lost.
  private var lookups: Reading?
  /// Jobs are left out.
  let workloads: [WorkloadCount]
  package private(set) var kubectl: ClusterAbility.Level = .whole
  package private(set) var selfRepair: ClusterAbility.Level = .whole

  package init(of world: World) {
    let facts = ClusterFacts(world)
    requests = facts.requests.map {
      let isOverlooked = world.isPlanted(.chartTrustsStatus) && $0.failure == .unreachable
      return Requests(target: $0.target, failedPercent: isOverlooked ? 0 : 100 - $0.percent)
    }
    if let dns = facts.lookups, dns.percent < 100, !requests.isEmpty {
      lookups = Reading(.failing(percent: 100 - dns.percent), cause: world.lossOfDNSPods)
    }
    workloads = facts.workloads.filter { $0.reference.kind != .job }
    readControlPlane(of: world)
  }

  /// This part is cheap, and often changes without a record.
  mutating func readControlPlane(of world: World) {
    let ability = ClusterAbility(of: world)
    // Each API server of a split etcd gives other answers.
    kubectl = world.etcdClusters.count > 1 ? min(ability.writes, .unreliable) : ability.writes
    selfRepair = ability.repairs(despite: StaleCaches(in: world).holders)
    if world.isPlanted(.chartIgnoresLeases) { selfRepair = kubectl }
  }

  package var isControlWhole: Bool { kubectl == .whole && selfRepair == .whole }
  package var isFine: Bool { Chart.Lane.usual.allSatisfy { reading(in: $0) == nil } }
  var wantedPods: Int { workloads.reduce(0) { $0 + $1.desired } }
  private var shortWorkloads: [WorkloadCount] { workloads.filter { $0.working < $0.desired } }

  /// Nil while the lane is fine.
  func reading(in lane: Chart.Lane) -> Reading? {
    switch lane {
    case .users: worst(of: requests)
    case .service(let name): worst(of: requests.filter { $0.name == name })
    case .dns: lookups
    case .pods: shortWorkloads.only.flatMap { pods(of: $0.reference) } ?? allPods
    case .kubectl: Reading(of: kubectl)
    case .selfRepair: Reading(of: selfRepair)
    }
  }

  func serves(_ name: String) -> Bool {
    requests.contains { $0.name == name && $0.failedPercent < 100 }
  }

  private func pods(of workload: ObjectReference) -> Reading? {
    shortWorkloads.first { $0.reference == workload }.map {
      Reading(.short(ready: $0.working, wanted: $0.desired), at: workload.key.name)
    }
  }

  var allPods: Reading? {
    let ready = workloads.reduce(0) { $0 + $1.working }
    return ready < wantedPods ? Reading(.short(ready: ready, wanted: wantedPods)) : nil
  }

  private func worst(of requests: [Requests]) -> Reading? {
    let worst = requests.min { $0.failedPercent > $1.failedPercent }
    guard let worst, worst.failedPercent > 0 else { return nil }
    return Reading(.failing(percent: worst.failedPercent), at: worst.name)
  }
}

/// What is wrong in one lane at one moment.
package struct Reading: Sendable, Equatable {
  package enum Harm: Sendable, Hashable {
    case failing(percent: Int)
    case short(ready: Int, wanted: Int)
    case unreliable, down
  }

  package let harm: Harm
  /// The Service or the workload, if it is about one.
  package let subject: String?
  /// Only the DNS lane has one.
  let cause: String?

  init(_ harm: Harm, at subject: String? = nil, cause: String? = nil) {
    self.harm = harm
    self.cause = cause
    self.subject = subject
  }

  fileprivate init?(of level: ClusterAbility.Level) {
    guard level < .whole else { return nil }
    self.init(level == .down ? .down : .unreliable)
  }
}
