import Basics
import KubeAPI
import SimulationKernel

/// Shortens the story of a command that creates a whole application. Each step on a pod's way into
/// its Service is told once, and so is any trouble. The list of actions has the others.
struct Abridgement: Sendable {
  private var command: TraceID?
  private var createdWorkloads: Int = 0
  private var toldForms: Set<String> = []
  private var lastStepAt: Tick = .zero

  /// The story of fewer workloads is short enough as it is.
  private static let leastWorkloads: Int = 3
  /// A step after a longer wait, such as a CronJob's, is no part of the application's start.
  private static let longestWait: Span = .seconds(30)
  private static let workloadKinds: [ResourceKind] = [
    .deployment, .statefulSet, .daemonSet, .replicaSet, .job, .cronJob,
  ]

  func applies(at time: Tick) -> Bool {
    createdWorkloads >= Self.leastWorkloads && time - lastStepAt <= Self.longestWait
  }

  mutating func note(_ step: Step) {
    let isNewCommand = step.command != nil && step.command != command
    if isNewCommand || step.at - lastStepAt > Self.longestWait {
      self = Abridgement()
      command = step.command
    }
    lastStepAt = step.at
    guard step.kind == .writes(.create), command != nil, step.origin == command else { return }
    createdWorkloads += step.targets.count { Self.workloadKinds.contains($0.reference.kind) }
  }

  /// Whether the step is not told even once.
  func isSecondary(_ step: Step) -> Bool {
    applies(at: step.at) && !step.isTrouble && step.command == nil && !step.kind.leadsPodToService
  }

  mutating func passesOver(_ entry: Storyteller.Entry) -> Bool {
    let step = entry.step
    guard !isSecondary(step) else { return true }
    guard !entry.isRepeat else { return false }
    let isFirst = toldForms.insert(step.form).inserted
    // That more pods are ready is the news of each later round.
    return applies(at: step.at) && !isFirst && !step.isTrouble && step.kind != .reportsReady
  }
}

extension Step.Kind {
  fileprivate var leadsPodToService: Bool {
    switch self {
    case .createsReplicaSet, .createsPod, .picksNode, .bindsVolume, .startsContainers,
      .reportsReady, .addsEndpoint, .updatesRules:
      true
    default: false
    }
  }
}
