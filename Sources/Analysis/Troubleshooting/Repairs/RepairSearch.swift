import Basics
import Engine
import Explain
import KubeAPI

/// Tries repairs for one finding on copies, and keeps the first that cures and does no harm.
struct RepairSearch {
  private(set) var finding: Finding
  private(set) var lab: Lab
  private let world: World
  /// How long a repair may take.
  private var limit: Span = .minutes(1)

  private typealias Result = (cure: Finding.Cure, copy: World)

  init(for finding: Finding, in world: World, lab: Lab) {
    (self.finding, self.world, self.lab) = (finding, world, lab)
  }

  /// - Parameter blamed: the finding's own symptom, or the test of what its headline blames.
  /// - Returns: the cured copy.
  mutating func run(undoing: [Repair], curing blamed: Symptom) -> World? {
    guard blamed != finding.symptom else { return run(undoing: undoing) }
    var narrow = self
    narrow.finding.symptom = blamed
    guard let copy = narrow.run(undoing: undoing), var cure = narrow.finding.repair else {
      // There may be a way around a part that cannot be repaired.
      return run(undoing: undoing)
    }
    lab = narrow.lab
    let rest = lab.test(finding.symptom, in: copy)
    if let whole = attempt(cure.repair, nudges: true) {
      finding.repair = whole.cure
      return whole.copy
    }
    cure.ground = rest.isFailure ? rest : .unobserved(finding.symptom.examined)
    finding.repair = cure
    return copy
  }

  private mutating func run(undoing: [Repair]) -> World? {
    if case .ends(let end)? = finding.prognosis {
      guard end > .seconds(30) else { return nil }
      // It is no cure unless it is clearly faster than waiting.
      limit = min(limit, end / 2)
    }
    let advised = [Repair(finding.advice?.commands ?? [])].filter { !$0.steps.isEmpty }
    // Taking the change back would end the difference too, but nobody wants that.
    let undoing = if case .configuration = finding.symptom { [Repair]() } else { undoing }
    let onMasters =
      RepairCandidates(world).certificateRenewal + RepairCandidates(world).kubeletRestart
    let likely =
      advised + onMasters + undoing
      + zip(undoing, advised).map { Repair(steps: $0.steps + $1.steps) }
    let ends =
      finding.prognosis?.isLasting == true
      ? LooseEnds(world).looseEnds(behind: finding.symptom) : []
    // An edit keeps what the user was adding, so it comes before deleting that.
    let isEditFirst = likely.first.map { $0.isUndo && $0.deletes } ?? true
    var found = first(of: restartForChangedConfiguration, nudges: false)
    if found == nil, isEditFirst { found = edit(ends) }
    if found == nil { found = first(of: likely, nudges: true) }
    if found == nil, !isEditFirst { found = edit(ends) }
    if found == nil {
      let tried = likely.map(\.text)
      let others = RepairCandidates(world).usualRepairs(for: finding.symptom).filter {
        !tried.contains($0.text)
      }
      found = first(of: others, nudges: false)
    }
    // A back-off, or a kubelet's distrust after a shortage, can last five minutes.
    if found == nil, finding.prognosis?.isLasting == true, let undo = undoing.first,
      lab.budget > 120_000
    {
      limit = .minutes(6)
      found = attempt(undo)
    }
    finding.repair = found?.cure
    finding.facts += found?.cure.edit.map { [$0.end.sentence] } ?? ends.map(\.sentence)
    return found?.copy
  }

  /// Pods that have missed a correction only need to start again. An edit that suits them as they are
  /// would break at their next restart.
  private var restartForChangedConfiguration: [Repair] {
    guard let workload = Mechanism(world).suspect(of: finding.symptom)?.reference,
      StaleConfiguration(world).reading(ofConfigurationOf: workload).isFailure
    else { return [] }
    return [Repair([workload.kubectl("rollout", "restart")])]
  }

  /// The only edit of a single field that cures; nil if none or several do.
  private mutating func edit(_ ends: [LooseEnd]) -> Result? {
    var cures: [Result] = []
    for end in ends {
      // A CronJob's edit acts on its next run.
      let usual = limit
      if end.object.kind == .cronJob { limit = .seconds(150) }
      defer { limit = usual }
      for value in end.candidates.prefix(4) where cures.count < 2 {
        guard var found = first(of: end.repairs(to: value, in: world), nudges: true) else {
          continue
        }
        found.cure.edit = (end, end.diff(to: value))
        cures.append(found)
      }
    }
    return cures.count == 1 && !lab.isSpent ? cures[0] : nil
  }

  /// - Parameter nudges: a repair that fails is tried again with what ends a back-off.
  private mutating func first(of repairs: [Repair], nudges: Bool) -> Result? {
    var tried: [String] = []
    for repair in repairs where !tried.contains(repair.text) {
      tried.append(repair.text)
      if let found = attempt(repair, nudges: nudges && limit == .minutes(1)) { return found }
    }
    return nil
  }

  /// Every repair passes through here.
  private mutating func attempt(_ repair: Repair, nudges: Bool = false) -> Result? {
    let symptom = finding.symptom
    var copy = world
    guard !lab.isSpent, lab.charging(&copy, repair.apply(to:)) else { return nil }
    let typing = copy.now - world.now
    // Without a control plane nothing is written, however well the repair is going.
    let quiet: Span? =
      limit > .minutes(1) || [nil, .node].contains(symptom.subject?.kind) ? nil : .seconds(20)
    guard let time = lab.watch([symptom], in: &copy, for: limit, givingUpAfter: quiet)[0] else {
      guard nudges, let nudge = RepairCandidates(copy).nudge(for: symptom) else { return nil }
      return attempt(Repair(steps: repair.steps + nudge.steps, isUndo: repair.isUndo))
    }
    if let harm = HarmCheck(copy).harm(since: world, isUndo: repair.isUndo) {
      finding.harm = finding.harm ?? harm
      return nil
    }
    return (
      Finding.Cure(repair: repair, time: time + typing, ground: Grounds(copy).ground(of: symptom)),
      copy
    )
  }
}

extension Repair {
  fileprivate var deletes: Bool {
    steps.contains {
      if case .command(.kubectl(let words)) = $0 { words.first == "delete" } else { false }
    }
  }
}
