import Basics
import Engine
import KubeAPI

/// One thing that one actor does: an action row, a caption, or what NEXT announces.
package struct Step: Sendable, Equatable {
  /// An object that a step is about.
  package struct Target: Sendable, Equatable {
    package let reference: ObjectReference
    /// The name of the workload that owns it, if one does.
    package let workload: String?

    package init(_ reference: ObjectReference, of workload: String? = nil) {
      self.reference = reference
      self.workload = workload
    }
  }

  /// The record at which it is told. For a decision that is a write, that is the commit.
  package internal(set) var id: TraceID
  package internal(set) var at: Tick
  /// The record that explains it.
  package let record: TraceID
  /// The `id` of the step that led to this one; nil if the trace does not show one.
  package internal(set) var cause: TraceID?
  package let actor: Actor
  /// The process that acted; nil for the user and for a program outside the simulation.
  package internal(set) var role: Process.Role?
  package let host: String
  package internal(set) var kind: Kind
  package internal(set) var targets: [Target]
  /// A machine that it concerns besides its targets.
  var machine: String?
  /// What its words assert about the moment after it.
  var claims: [Claim] = []
  /// The revision of etcd at which the claims held, if it is a write.
  var revision: Int64?
  /// Whether it travels through an API server.
  package internal(set) var isWrite: Bool = false
  /// Whether its write was sent, and has not been stored.
  package var isAttempt: Bool = false
  /// How many like steps it stands for.
  package internal(set) var count: Int = 1
  /// Equal for steps that differ only in their particulars.
  private(set) var form: String = ""

  private static let mostTargets: Int = 100

  package init(
    _ kind: Kind, by actor: Actor, on host: String = "", about targets: [Target] = [],
    record: TraceID = .none, at time: Tick = .zero
  ) {
    self.kind = kind
    self.actor = actor
    self.host = host
    self.targets = targets
    self.record = record
    id = record
    at = time
    form = "\(actor.name) \(kind.topic(on: host, about: targets.first))"
  }

  /// The objects and machines that were acted on. A machine is given as a node.
  package var subjects: [ObjectReference] {
    (machine.map { [Claim.node($0)] } ?? []) + targets.map(\.reference)
  }

  package var isTrouble: Bool { isAttempt || kind.isTrouble }
  package var isElection: Bool { role == .etcd }

  /// The pod that the scheduler has just judged the nodes for.
  package var scheduledPod: ObjectKey? {
    switch kind {
    case .picksNode, .findsNoNode: targets.first?.reference.key
    default: nil
    }
  }

  var workloads: [String] { targets.map { $0.workload ?? $0.reference.key.name }.unique }

  /// Makes it stand for a like step too. It keeps only what is true of both.
  package mutating func merge(_ other: Step) {
    assert(other.form == form, "only like steps are merged")
    kind = kind.merged(with: other.kind, ofSameWorkload: workloads == other.workloads)
    count += 1
    guard targets.count < Self.mostTargets else { return }
    targets += other.targets.filter { !targets.contains($0) }
  }

  /// The number of objects. Beyond the limit of the list, each step is taken to have its own.
  var targetCount: Int { targets.count < Self.mostTargets ? targets.count : count }

  /// The same step, whose write has not been stored.
  func asAttempt() -> Step {
    var attempt = self
    attempt.isAttempt = true
    attempt.claims = []
    attempt.form = "attempt " + form + (targets.first?.reference.key.name ?? "")
    return attempt
  }
}
