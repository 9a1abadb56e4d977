import Basics
import Engine
import Inspection
import KubeAPI

/// Gives a story's time to its subject. It marks the steps that need no time of their own: those whose
/// actor has had its turn in this story, and those that happen beside the subject.
struct Attention: Sendable {
  private var subject: StorySubject?
  private var command: TraceID?
  /// When the user's recent commands were given.
  private var commands: [(id: TraceID, at: Tick)] = []
  /// When each actor's first turn in this story began.
  private var introduced: [Actor: Tick] = [:]
  /// A budget that runs out, and one that recovers, are each told once.
  private var budgetCounts: Set<String> = []
  /// When the first container of each workload was started in this story.
  private var firstStarts: [String: Tick] = [:]
  /// A rollout has so many steps that kube-proxy gets none of its own.
  private var isRollout: Bool = false
  /// After a repair, the kube-proxies catch up one by one, and the first stands for all.
  private var isRepair: Bool = false
  private var lostLeases: [Step.Component: Tick] = [:]
  /// When each pod last had a step.
  private var pods: [ObjectKey: Tick] = [:]

  /// What an earlier command has set off belongs to the story for this long.
  private static let aftermath: Span = .minutes(1)
  /// A pod that takes longer to stop is worth waiting for.
  private static let promptStop: Span = .seconds(4)
  private static let mostPods: Int = 1_000

  mutating func weigh(_ step: Step, in world: World) -> Step {
    if StorySubject.begins(with: step), let own = step.command {
      begin(with: step, own, in: world)
    }
    guard command != nil else { return step }
    var weighed = step
    let turn = step.turn ?? step.at
    let hasHadTurn = introduced[step.actor].map { $0 != turn } ?? false
    weighed.isFamiliar = step.canBeSequel && hasHadTurn
    if case .createsReplicaSet(let set?) = step.kind, set.version != nil { isRollout = true }
    if isRollout, step.role == .kubeProxy { weighed.isFamiliar = true }
    if step.recountsBudget { weighed.isFamiliar = !budgetCounts.insert(step.form).inserted }
    let mayBeAside = !step.isTrouble || !step.kind.startedComponents.isEmpty
    if mayBeAside, step.actor != .user, isAside(step) { weighed.isRepeat = true }
    if isRepair, step.role == .kubeProxy, hasHadTurn { weighed.isRepeat = true }
    if !weighed.isRepeat, !hasHadTurn { introduced[step.actor] = turn }
    if step.kind.isContainerStart, let name = step.workloads.first, firstStarts[name] == nil {
      firstStarts[name] = step.at
    }
    if step.kind == .losesLease, let role = step.role {
      lostLeases[Step.Component(role: role, host: step.host)] = step.at
    }
    if pods.count > Self.mostPods { pods = [:] }
    for pod in step.pods { pods[pod] = step.at }
    return weighed
  }

  private mutating func begin(with step: Step, _ own: TraceID, in world: World) {
    // A large cluster has too many pods to look through, and a line may write several objects.
    let isSingle = own != command && world.spec.recordsCircumstances
    subject = isSingle ? StorySubject(of: step, in: world) : nil
    guard own != command else { return }
    command = own
    commands = commands.filter { step.at - $0.at < Self.aftermath } + [(own, step.at)]
    introduced = [:]
    budgetCounts = []
    firstStarts = [:]
    isRollout = false
    if case .repairs = step.kind { isRepair = true } else { isRepair = false }
  }

  private func isAside(_ step: Step) -> Bool {
    if step.kind == .removesPod, let pod = step.pods.first {
      return pods[pod].map { step.at - $0 < Self.promptStop } ?? false
    }
    if step.kind.isContainerStart, let first = step.workloads.first.flatMap({ firstStarts[$0] }) {
      // The report that the pods are ready is the news of a later round.
      let isLaterRound = step.pods.contains { pods[$0].map { $0 > first } == true }
      if isLaterRound { return true }
    }
    if let exit = step.kind.startedComponents.only.flatMap({ lostLeases[$0] }) {
      // Who takes over is the news.
      if step.at - exit < Self.promptStop { return true }
    }
    let isAftermath = commands.contains { $0.id == step.origin }
    return !isAftermath && subject?.isBeside(step) == true
  }
}

extension Step {
  var recountsBudget: Bool { actor == Actor(controller: "disruption") && !isTrouble }

  /// Whether it only passes on what the step before it has decided.
  fileprivate var canBeSequel: Bool {
    switch kind {
    case .createsPod, .deletesPod: actor == Actor(controller: "replicaset")
    case .picksNode: !isAttempt && !onlyNominates
    case .addsEndpoint, .removesEndpoint, .swapsEndpoints, .updatesRules: !isAttempt
    default: false
    }
  }
}
