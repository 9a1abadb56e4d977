import Basics
import KubeAPI

/// A step for several workloads or Services has only the first one's grounds. Its decision is opened
/// for that one, so that the figures and the outcome belong together.
struct FirstShare {
  private(set) var step: Step
  /// The workloads or Services that are left out.
  private var others: [String] = []

  init(of whole: Step) {
    step = whole
    if case .updatesRules(let changes) = whole.kind {
      step.kind = .updatesRules(Array(changes.prefix(1)))
      others = changes.dropFirst().map(\.service.name)
      return
    }
    let listsAllTargets = whole.targets.count < Step.mostTargets
    guard whole.hasGroundsByWorkload, listsAllTargets, let first = whole.targets.first else {
      return
    }
    others = whole.targets.filter { !first.isOfSameWorkload(as: $0) }.map(\.owner).unique
    guard !others.isEmpty else { return }
    step.targets = whole.targets.filter(first.isOfSameWorkload)
    step.count = step.targets.count
    assert(step.targets.first == first && step.count < whole.targets.count)
  }

  /// What the decision's subject ends with.
  var remark: String { others.isEmpty ? "" : ", and likewise for " + (others.only ?? "others") }
}

extension Step {
  fileprivate var hasGroundsByWorkload: Bool {
    switch kind {
    case .createsReplicaSet, .createsPod, .deletesPod, .releasesPod, .adoptsPod, .reportsRolledOut,
      .reportsReady, .reportsCompleted, .startsInitContainer, .seesInitContainerEnd,
      .seesStartupProbePass, .restarts, .bindsVolume, .startsContainers:
      true
    case .other: !pods.isEmpty && grounds?.circumstances?.reconciled?.workload != nil
    default: false
    }
  }
}
