import Basics
import Engine
import Inspection
import KubeAPI
import Story

/// The steps of a scene's run that are news. A drafted text, a handout's table and the measure
/// `firstStep` all read these.
package struct SceneChain: Sendable {
  /// The user's too, oldest first.
  package let steps: [Step]
  package let start: Tick

  /// So many records before the scene are enough to know its subject, and a retry from news.
  private static let memory: UInt64 = 4_000

  /// Without the steps that were made before the scene opened, at the same time.
  package init(in world: World, after opening: World) {
    self.init(in: world, since: opening.now, after: TraceID(opening.trace.total))
  }

  package init(in world: World, since start: Tick, after earlier: TraceID = .none) {
    let last = world.trace.newest(1, scanning: .max) { $0.at < start }.first?.id.rawValue ?? 0
    var story = Storyteller(after: TraceID(last - min(last, Self.memory)))
    let entries = story.read(world, inputs: []) + story.finish()
    steps = entries.filter { !$0.isRepeat && $0.step.at >= start && $0.step.id > earlier }.map(
      \.step)
    self.start = start
  }

  /// What the cluster does by itself.
  package var reactions: [Step] {
    steps.filter { $0.actor != .user && !$0.actor.isCommand && $0.at > start }
  }

  /// The same, with what becomes of the user's evictions, and any refusal.
  package var consequences: [Step] {
    steps.flatMap { step -> [Step] in
      guard step.actor == .user else { return step.at > start ? [step] : [] }
      return step.parts.filter { $0.isTrouble || $0.kind == .writes(.evict) }
    }
  }

  /// Those that a handout's table has. A drafted explanation tells no others.
  package func rows(in scene: Scene) -> [Step] {
    let mostRows = 8
    return consequences.filter { scene.caption(of: $0) != nil }.condensed(to: mostRows)
  }

  /// Since the scene's start, in whole seconds as the clock and an ending count them.
  package func time(of step: Step) -> Span {
    .seconds((step.at - start).wholeSeconds)
  }

  /// - Parameter name: a workload or a machine; nil for any step.
  package func firstReaction(about name: String?) -> Step? {
    reactions.first { step in name.map { step.isAbout($0) } ?? true }
  }
}

extension Step {
  /// The reason that its caption leaves to the picture, for a text that is read without one.
  package var drawnReason: String? {
    guard case .findsNoNode(let message) = kind else { return nil }
    return Complaint.misfits(in: message)
  }

  package func isAbout(_ name: String) -> Bool {
    parts.contains { $0.workloads.contains(name) || $0.subjects.contains { $0.key.name == name } }
  }
}

extension [Step] {
  /// At most so many that tell the same story: each kind of step once, and the least telling ones left out.
  package func condensed(to count: Int) -> [Step] {
    var kept: [Step] = []
    for step in self {
      // What follows an eviction is news again.
      let round = kept.lastIndex { $0.kind == .writes(.evict) } ?? 0
      if !kept[round...].contains(where: step.repeats) { kept.append(step) }
    }
    while kept.count > count,
      let least = kept.indices.dropFirst().max(by: {
        kept[$0].dispensability < kept[$1].dispensability
      })
    {
      kept.remove(at: least)
    }
    return kept
  }
}

extension Step {
  fileprivate func repeats(_ earlier: Step) -> Bool {
    parts.allSatisfy { part in earlier.parts.contains { $0.form == part.form } }
  }

  /// The higher, the sooner a short account does without it.
  fileprivate var dispensability: Int {
    switch kind {
    case _ where isTrouble || actor == .user: 0
    case .createsPod, .evicts, .preempts, .marksNotReady, .leads, .reportsRolledOut: 0
    case .updatesRules, .removesPod, .startsInitContainer, .seesInitContainerEnd, .campaigns,
      .startsContainers, .startsComponents:
      4
    case .addsEndpoint, .picksNode, .writes(.bind): 3
    case .removesEndpoint, .schedulesEviction, .deletesPod, .reportsReady: 2
    default: 1
    }
  }
}
