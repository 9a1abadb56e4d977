import Basics
import Engine
import Inspection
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

    /// An object without a workload stands for itself.
    var owner: String { workload ?? reference.key.name }

    func isOfSameWorkload(as other: Target) -> Bool {
      owner == other.owner && reference.key.namespace == other.reference.key.namespace
    }
  }

  struct End: Sendable, Equatable {
    let id: TraceID
    let revision: Int64?
  }

  /// The record at which it is told. For a decision that is a write, that is the commit.
  package internal(set) var id: TraceID
  package internal(set) var at: Tick
  /// The record that explains it.
  package let record: TraceID
  /// The `id` of the step that led to this one; nil if the trace does not show one.
  package internal(set) var cause: TraceID?
  package private(set) var actor: Actor
  /// The process that acted; nil for the user and for a program outside the simulation.
  package internal(set) var role: Process.Role?
  package let host: String
  /// The hosts of the other steps that it stands for.
  package private(set) var otherHosts: [String] = []
  /// For the user's step: the first record of the command or the key that made it.
  package internal(set) var command: TraceID?
  /// For a request of the user's command: who is said to make it, if it is not the command's first step.
  var program: Actor?
  /// For a request of the user's command: the typed line, or its first words if it cannot be quoted.
  var line: String?
  /// When the turn began in which it was made; nil without turns.
  var turn: Tick?
  /// Nil for a step that no component has recorded.
  package internal(set) var grounds: StepGrounds?
  /// The reason, as made from the grounds; nil if they give none.
  package var because: Clause?
  /// The `command` that has led to it, if the trace shows one.
  package internal(set) var origin: TraceID?
  /// The record of the request that the user or an outside program sent for it.
  package internal(set) var request: TraceID?
  package internal(set) var kind: Kind
  package internal(set) var targets: [Target]
  /// A machine that it concerns besides its targets.
  var machine: String?
  /// What its words assert about the moment after it.
  var claims: [Claim] = []
  /// The revision of etcd that its write has made. The claims held then.
  package internal(set) var revision: Int64?
  /// Where the first of the steps that it stands for has ended; nil unless it is merged.
  private(set) var firstEnd: End?
  /// Whether it travels through an API server.
  package internal(set) var isWrite: Bool = false
  /// Whether its write was sent, and has not been stored.
  package var isAttempt: Bool = false
  /// How many like steps it stands for.
  package internal(set) var count: Int = 1
  /// Whether it only says again what is known, as a retry does.
  var isRepeat: Bool = false
  /// Whether the guided pace passes it by, as `Relevance` finds.
  var isSideEffect: Bool = false
  /// Whether it passes on an earlier step's decision, as its actor has done before in this story.
  var isFamiliar: Bool = false
  /// The familiar steps that have followed at once, and that are told with it.
  package private(set) var sequels: [Step] = []
  /// The unlike requests of one line of the user's. It has the kind of the first.
  private var requests: [Step] = []
  /// Equal for steps that differ only in their particulars.
  package private(set) var form: String = ""

  static let mostTargets: Int = 100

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

  /// One step for several like ones, or for one line of the user's. It has the end of the last.
  init(merging steps: [Step]) {
    assert(!steps.isEmpty, "a step stands for at least one")
    assert(steps.areInOrder, "a merged step ends with its last member")
    let news = steps.filter { !$0.isRepeat }
    var parts: [Step] = []
    for step in news.isEmpty ? steps : news {
      guard let index = parts.firstIndex(where: step.isLike) else {
        parts.append(step)
        continue
      }
      parts[index].merge(step)
      parts[index].takeEnd(of: step)
    }
    parts = parts.filter { !$0.isTrouble } + parts.filter(\.isTrouble)
    self = parts[0]
    takeEnd(of: steps[steps.count - 1])
    if parts.count > 1 { requests = parts }
  }

  /// The same step, which now ends with the last of these.
  func followed(by later: [Step]) -> Step {
    var chain = self
    chain.sequels = later
    if let last = later.last, last.id >= id { chain.takeEnd(of: last) }
    return chain
  }

  private mutating func takeEnd(of last: Step) {
    if firstEnd == nil { firstEnd = End(id: id, revision: revision) }
    id = last.id
    at = last.at
    revision = last.revision
    claims = last.claims
  }

  /// What the actor compared, from the longest form to the shortest: `wants 6, counts 5`.
  package var comparison: [String] {
    switch grounds?.comparison {
    case .count(let count)? where kind == .createsPod || kind == .deletesPod:
      guard workloads.count > 1 || addsUp else { return [] }
      let wish = (workloads.count > 1 ? workloads[0] + " " : "") + "wants \(count.wanted)"
      return ["\(wish), counts \(count.counted)", "\(wish), has \(count.counted)"]
    case .time(let patience)? where kind == .marksNotReady && because != nil:
      return ["no word for \(patience.elapsed.wholeSeconds)s"]
    default: return []
    }
  }

  /// Whether one step can stand for both.
  func isLike(_ other: Step) -> Bool {
    form == other.form && (!kind.isScaling || workloads == other.workloads)
  }

  /// Each kind of request that a line of the user's has made. Any other step is its own only part.
  package var parts: [Step] { requests.isEmpty ? [self] : requests }

  /// The objects and machines that were acted on. A machine is given as a node.
  package var subjects: [ObjectReference] {
    let own = (machine.map { [Claim.node($0)] } ?? []) + targets.map(\.reference)
    return requests.dropFirst().flatMap(\.subjects) + own
  }

  package var isTrouble: Bool { isAttempt || kind.isTrouble }
  package var isElection: Bool { role == .etcd }

  package var pods: [ObjectKey] { targets.map(\.reference).filter { $0.kind == .pod }.map(\.key) }

  /// Whether the other step is the beginning of this one.
  package func continues(_ other: Step) -> Bool { form == other.form && record == other.record }

  package func isActing(on machine: String) -> Bool {
    machine == host || otherHosts.contains(machine)
      || requests.contains { $0.isActing(on: machine) }
  }

  /// The pod that the scheduler has just judged the nodes for, unless it has placed several.
  package var scheduledPod: ObjectKey? {
    switch kind {
    case .picksNode where count == 1, .findsNoNode: targets.first?.reference.key
    default: nil
    }
  }

  package var workloads: [String] { targets.map(\.owner).unique }

  /// Makes it stand for a like step too. It keeps only what is true of both.
  package mutating func merge(_ other: Step) {
    assert(other.form == form, "only like steps are merged")
    // Only a count of pods depends on it, and a step may have a hundred targets to compare.
    let addsWorkload =
      (because?.tally ?? other.because?.tally) != nil
      && !other.targets.allSatisfy { targets.contains(where: $0.isOfSameWorkload) }
    kind = kind.merged(with: other.kind)
    let isOtherVersion = because?.tally?.version != other.because?.tally?.version
    if case .updatesRules(let changes) = kind {
      because = Clause(changes)
    } else if isOtherVersion, !addsWorkload, because?.tally?.isSum != true {
      because = nil
    } else {
      because = other.because.flatMap { because?.merged(with: $0, addsWorkload: addsWorkload) }
    }
    count += 1
    guard targets.count < Self.mostTargets else { return }
    if !isActing(on: other.host) { otherHosts.append(other.host) }
    targets += other.targets.filter { !targets.contains($0) }
    if because?.tally?.isSum == false, !addsUp { because = nil }
  }

  /// Whether one count explains all the pods that it creates or deletes. Those of two passes need two.
  private var addsUp: Bool {
    let movesPods = kind == .createsPod || kind == .deletesPod
    guard movesPods, !isByRivalCopies, case .count(let count)? = grounds?.comparison else {
      return true
    }
    return targets.count <= abs(count.wanted - count.counted)
  }

  /// The number of objects. Beyond the limit of the list, each step is taken to have its own.
  var targetCount: Int { targets.count < Self.mostTargets ? targets.count : count }

  /// The same request, as what a command does by itself after the user's step.
  func asProgramsOwn() -> Step {
    guard let program else { return self }
    var later = self
    later.actor = program
    later.origin = command
    later.command = nil
    if case .runsCommand = kind { later.kind = .writes(.edit(nil)) }
    return later
  }

  /// Whether both are requests of one command line.
  func isOfSameLine(as other: Step) -> Bool {
    program != nil && other.program != nil && command != nil && command == other.command
  }

  /// The same step, whose write has not been stored.
  func asAttempt() -> Step {
    var attempt = self
    attempt.isAttempt = true
    attempt.claims = []
    attempt.form = "attempt " + form + (targets.first?.reference.key.name ?? "")
    return attempt
  }
}

extension [Step] {
  /// Whether none is told at an earlier record than the one before it.
  var areInOrder: Bool { zip(self, dropFirst()).allSatisfy { $0.id <= $1.id } }
}
