import Basics
import Engine
import KubeAPI

extension Step {
  /// What is done. A particular that is optional is nil in a row whose steps differ in it.
  package enum Kind: Sendable, Equatable {
    // The user, or a program outside the simulation
    case writes(Change)
    case runsCommand(String)
    case evictionRefused
    case requestRefused(code: Int, message: String)
    case requestUnanswered(error: String)
    case injectsFault(Fault)
    /// With nil, every fault.
    case repairs(Fault?)
    case killsProcess(ProcessName?)
    case addsMachine
    case removesMachine
    case setsLoad(rate: Int)
    case takesRole(PlayedRole)
    case handsBackRole(PlayedRole)

    // Workload controllers
    case createsReplicaSet
    /// The ReplicaSet of an earlier template is the new one again, and gets the next number.
    case returnsToVersion(Int, renumbered: Int)
    case scalesReplicaSet(Scaling)
    case createsPod(MissingPod?)
    case deletesPod(Tally?)
    case releasesPod
    case adoptsPod
    case reportsRolledOut
    case reportsStalled
    case failsToReconcile(error: String)
    case addsEndpoint(service: String?)
    /// Its pods are added, and so many others are taken out in the same write.
    case swapsEndpoints(service: String?, removed: Int)
    case removesEndpoint(service: String?, reason: EndpointLoss?)
    /// The Service's selector matches no pod, and no workload's template either.
    case findsNoPod(service: String)
    case bindsVolume(isNew: Bool?)
    case warns(reason: String, message: String)

    // Node controllers
    case marksNotReady(silence: Span?)
    case schedulesEviction(node: String, delay: Span?)
    case evicts(node: String, tolerated: Span?)
    case cancelsEviction(node: String)

    // The scheduler
    case picksNode(Placement?)
    case findsNoNode(message: String)
    case preempts(preemptor: String, node: String)

    // The kubelet
    case reportsReady(isProbed: Bool?)
    case reportsNotReady
    case reportsCompleted
    case seesExit(code: Int, isOutOfMemory: Bool)
    case seesProbeFail(probe: String, output: String)
    case stopsContainer(String, Note.KillReason)
    case restarts(RestartReason?)
    case delaysRestart
    case failsToPull(image: String)
    case failsToStart(status: String)
    case rejectsPod(message: String)
    case stopsDeletedPod
    case removesPod
    case registersNode
    case reportsNodeReady
    case reportsNodeProblem(condition: String, message: String)

    // kube-proxy
    case updatesRules([Note.RouteChange])

    // The control plane's processes
    case takesLease
    case losesLease
    case skipsServer
    case usesServer
    case asksForPreVotes(hearsNoLeader: Bool)
    case campaigns(term: UInt64)
    case leads(term: UInt64)
    case stepsDown
    case dropsUncommittedEntries
    case rejoins(leader: String)

    // The application's users
    case seesRequestsFail(reason: String)
    case seesRequestsRecover

    /// Any other record, in its component's own words. Steps with one `topic` are alike.
    case other(Phrase, topic: String, isTrouble: Bool)
  }

  package enum Change: Sendable, Equatable {
    case create, edit, delete, evict, cordon, uncordon
    case scale(replicas: Int)
    case bind(node: String?)
  }

  package struct ProcessName: Sendable, Equatable {
    package let name: String
    package let host: String
  }

  package struct Scaling: Sendable, Equatable {
    package var from: Int
    package var to: Int
    package var rule: Note.ScalingRule
  }

  /// How many pods a ReplicaSet wants and has.
  package struct Tally: Sendable, Equatable {
    package let desired: Int
    package let current: Int?
    /// Which template of its Deployment it has, if there have been several.
    package let version: Int?
    /// Whether it is the sum for several workloads.
    var isSum: Bool = false
  }

  /// Why a controller creates a pod.
  package enum MissingPod: Sendable, Equatable {
    case replica(Tally)
    case completion, ordinal, daemon
  }

  package enum EndpointLoss: Sendable, Equatable {
    case notReady, deleted, notSelected, serviceDeleted
  }

  package struct Placement: Sendable, Equatable {
    package var nodes: [String]
    /// How many nodes passed the filters; nil for several pods.
    package var feasible: Int?
    package let total: Int
  }

  package enum RestartReason: Sendable, Equatable {
    case exited(code: Int)
    case killed(Note.KillReason)
    /// Its end is not in the part of the trace that was read.
    case stopped
  }
}

// Which steps are bad news, which are alike, and what is true of two that are.
extension Step.Kind {
  var isTrouble: Bool {
    switch self {
    case .evictionRefused, .requestRefused, .requestUnanswered, .reportsStalled, .failsToReconcile,
      .findsNoNode, .reportsNotReady, .seesExit, .seesProbeFail, .stopsContainer, .restarts,
      .delaysRestart, .failsToPull, .failsToStart, .rejectsPod, .reportsNodeProblem, .losesLease,
      .asksForPreVotes, .stepsDown, .seesRequestsFail, .warns, .findsNoPod:
      true
    case .other(_, _, let isTrouble): isTrouble
    default: false
    }
  }

  /// Whether it matters which of a component's replicas does it.
  var namesItsHost: Bool {
    switch self {
    case .takesLease, .losesLease, .asksForPreVotes, .campaigns, .leads, .stepsDown,
      .dropsUncommittedEntries, .rejoins:
      true
    default: false
    }
  }

  var isScaling: Bool { if case .scalesReplicaSet = self { true } else { false } }
  /// Within a turn, what is taken away or refused is told last.
  var isToldLast: Bool {
    switch self {
    case .preempts, .deletesPod, .evictionRefused: true
    case .scalesReplicaSet(let scaling): scaling.to < scaling.from
    default: false
    }
  }

  package var isCreation: Bool { if case .createsPod = self { true } else { false } }

  /// What the actor compared, from the longest form to the shortest.
  var comparison: [String] {
    switch self {
    case .createsPod(.replica(let tally)?), .deletesPod(let tally?):
      tally.current.map {
        ["wants \(tally.desired), counts \($0)", "wants \(tally.desired), has \($0)"]
      }
        ?? ["wants \(tally.desired)"]
    case .marksNotReady(let silence?): ["no word for \(silence.wholeSeconds)s"]
    default: []
    }
  }

  /// Equal for steps that differ only in the pod or, unless they are bad news, in the workload.
  func topic(on host: String, about target: Step.Target?) -> String {
    let name = target?.reference.key.name ?? ""
    switch self {
    case .other(_, let topic, _): return topic
    case .scalesReplicaSet(let scaling):
      return "scales \(scaling.setName) \(scaling.to > scaling.from ? "up" : "down")"
    default:
      let phrase = general.phrase(about: TargetNames.anonymous)
      let troubled = isTrouble ? target?.workload ?? name : ""
      let scope = namesItsHost ? host : troubled
      return "\(phrase.verb.base) \(phrase.object) \(scope)"
    }
  }

  func merged(with other: Self, addsWorkload: Bool) -> Self {
    switch (self, other) {
    case (.scalesReplicaSet(var first), .scalesReplicaSet(let last)):
      first.to = last.to
      return .scalesReplicaSet(first)
    case (.picksNode(var first?), .picksNode(let last?)):
      let mostNamed = 2
      first.nodes = (first.nodes + last.nodes).unique
      first.feasible = nil
      return .picksNode(first.nodes.count <= mostNamed ? first : nil)
    // The first count is the one that the ReplicaSet acted on.
    case (.createsPod(.replica(let first)?), .createsPod(.replica(let last)?)):
      return .createsPod(first.merged(with: last, addsWorkload: addsWorkload).map { .replica($0) })
    case (.deletesPod(let first?), .deletesPod(let last?)):
      return .deletesPod(first.merged(with: last, addsWorkload: addsWorkload))
    case (.createsPod(.ordinal?), .createsPod(.ordinal?)): return .createsPod(nil)
    case (.swapsEndpoints(let first, let some), .swapsEndpoints(let last, let more)):
      return .swapsEndpoints(service: first == last ? first : nil, removed: some + more)
    case (.removesEndpoint(let first, let reason), .removesEndpoint(let last, let other)):
      let sharedReason = reason == other ? reason : nil
      return .removesEndpoint(service: first == last ? first : nil, reason: sharedReason)
    case (.updatesRules(let first), .updatesRules(let last)):
      return .updatesRules(last.reduce(first) { $0.adding($1) })
    default: return self == other ? self : general
    }
  }

  /// The kind without the particulars in which like steps may differ.
  private var general: Self {
    switch self {
    case .writes(.bind): .writes(.bind(node: nil))
    case .killsProcess: .killsProcess(nil)
    case .createsPod: .createsPod(nil)
    case .deletesPod: .deletesPod(nil)
    case .addsEndpoint: .addsEndpoint(service: nil)
    case .removesEndpoint: .removesEndpoint(service: nil, reason: nil)
    case .swapsEndpoints: .swapsEndpoints(service: nil, removed: 0)
    case .updatesRules: .updatesRules([])
    case .marksNotReady: .marksNotReady(silence: nil)
    case .schedulesEviction(let node, _): .schedulesEviction(node: node, delay: nil)
    case .evicts(let node, _): .evicts(node: node, tolerated: nil)
    case .picksNode: .picksNode(nil)
    case .bindsVolume: .bindsVolume(isNew: nil)
    case .reportsReady: .reportsReady(isProbed: nil)
    case .restarts: .restarts(nil)
    default: self
    }
  }
}

extension Step.Tally {
  /// Nil if one workload has been counted twice, with different results.
  fileprivate func merged(with other: Self, addsWorkload: Bool) -> Self? {
    guard addsWorkload else { return isSum || desired == other.desired ? self : nil }
    let sum = current.flatMap { own in other.current.map { own + $0 } }
    return Self(desired: desired + other.desired, current: sum, version: nil, isSum: true)
  }
}

extension [Note.RouteChange] {
  /// With one entry for each Service.
  fileprivate func adding(_ later: Note.RouteChange) -> Self {
    guard let index = firstIndex(where: { $0.service == later.service }) else {
      return self + [later]
    }
    var changes = self
    changes[index].added = (self[index].added + later.added).unique
    changes[index].removed = (self[index].removed + later.removed).unique
    changes[index].pods = later.pods
    return changes
  }
}
