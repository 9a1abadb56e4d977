import Basics
import Inspection
import KubeAPI
import Story

/// What the drawing of the machines needs to know.
struct MachineRows: Sendable {
  let picture: ClusterPicture
  let wiring: Wiring
  /// Nil while the subject is the whole cluster.
  let subject: StorySubject?
  /// That of the lit step. It is read once.
  private let lit: (step: TraceID, path: MessagePath?)?
  /// Nil if the picture has no users, or they have no Service.
  let traffic: UsersTraffic?
  /// The most tiles in one card.
  let capacity: Int
  /// The scheduler's verdicts for the lit step, or else for the first pod that waits for a node.
  private(set) var choice: (step: TraceID?, choice: SchedulingChoice)?

  /// - Parameters:
  ///   - hasVerdicts: whether the scheduler's verdicts will be drawn.
  ///   - action: the user's step that has chosen the subject.
  init(
    _ context: ScreenContext, hasVerdicts: Bool, following action: Step? = nil,
    after last: MachineRows?
  ) {
    var picture = context.picture(after: last?.picture)
    subject =
      picture.hasTiles ? action.flatMap { Self.subject(of: $0, context, last?.subject) } : nil
    picture.mark(subject: subject?.workloads ?? [])
    if let stage = context.parts.stage, !stage.workloads.isEmpty {
      picture.fold(
        besides: Set(picture.workloads.map(\.reference).filter(stage.isAbout(workload:))))
    }
    self.picture = picture
    wiring = context.cluster.wiring(context.observation)
    lit = (context.step ?? context.keptStep).map { step in
      last?.lit.flatMap { $0.step == step.id ? $0 : nil } ?? (
        step.id, context.cluster.path(of: step)
      )
    }
    let mayHaveUsers = context.parts.stage?.has(.users) ?? context.parts.isOverview
    traffic = mayHaveUsers ? context.snapshot.health.reach.map(context.cluster.usersTraffic) : nil
    let nodes = context.observation.nodes.prefix(200)
    capacity = Self.steady(
      nodes.map { picture.tiles(on: $0.name).count }.max() ?? 0, last?.capacity)
    guard hasVerdicts else { return }
    if let step = context.step, let pod = step.scheduledPod {
      // The scheduler goes on to the next pods while the step is still shown.
      choice =
        last?.choice?.step == step.id
        ? last?.choice : context.cluster.schedulingChoice(for: pod).map { (step.id, $0) }
    } else if context.parts.has(.filter), let pod = picture.queue.first {
      choice = context.cluster.schedulingChoice(for: pod.key).map { (nil, $0) }
    } else if context.step == nil, let pod = picture.queue.first,
      let found = context.cluster.schedulingChoice(for: pod.key), found.chosen == nil,
      !found.verdicts.values.contains(where: { if case .fits = $0 { true } else { false } })
    {
      choice = (nil, found)
    }
  }

  var path: MessagePath? { lit?.path }

  /// It is found once, unless the user's command goes on to more objects.
  private static func subject(of step: Step, _ context: ScreenContext, _ known: StorySubject?)
    -> StorySubject?
  {
    if let known, known.id == step.record, known.objects.count >= step.subjects.unique.count {
      return known
    }
    return context.cluster.subject(of: step)
  }

  /// A size that shrinks only when half is left over, so that a stage does not move with every pod.
  static func steady(_ wanted: Int, _ before: Int?) -> Int {
    before.flatMap { wanted * 2 >= $0 ? max($0, wanted) : nil } ?? wanted
  }
}
