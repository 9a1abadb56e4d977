import Basics
import Engine
import Inspection
import KubeAPI
import Lessons

/// The sentences of a drafted scene. They name only what its stage draws.
struct SceneText {
  let stage: DraftStage
  let before: World
  let after: World

  /// A shorter wait goes unmentioned.
  private static let notableWait: TimeSpan = .seconds(5)
  private static let mostSteps: Int = 5
  private static let mostActions: Int = 3

  /// - Parameter intentions: for each of the user's steps, its forms.
  func introduction(to intentions: [[String]]) -> String {
    let actions = intentions.prefix(Self.mostActions).compactMap(firstDrawn)
    return actions.isEmpty ? "Watch the cluster." : actions.unique.joined(separator: " ")
  }

  var openingState: String { "At this point, \(state(in: before))." }

  /// The chain with its waits, and the outcome.
  ///
  /// - Parameter isSequel: whether the scene begins in the middle of a wait.
  func explanation(of steps: [Step], isSequel: Bool) -> String {
    let decisions = steps.flatMap(\.toldParts)
    var lastActor: Actor?
    let chain = decisions.condensed(to: Self.mostSteps).compactMap { step -> String? in
      guard let sentence = sentence(for: step) else { return nil }
      let goesOn = step.actor.isController && step.actor == lastActor
      lastActor = step.actor
      let previous = decisions.filter { $0.id < step.id }.map(\.at).max()
      let wait = step.at - (previous ?? before.now)
      guard wait >= Self.notableWait, step.actor != .user else {
        return goesOn ? "It" + sentence.trimmingPrefix(step.actor.subject) : sentence
      }
      let lead = isSequel && previous == nil ? "After another" : "After"
      let clause = sentence.hasPrefix("The ") ? "t" + sentence.dropFirst() : sentence
      return "\(lead) \(wait.inWords), \(clause)"
    }
    let staysPut = steps.isEmpty && stage.node != nil && !stage.workloads.isEmpty
    let events = staysPut ? ["No pod has been moved or replaced."] : chain.withoutEchoes
    return (events + ["Now \(state(in: after))."] + remarks).joined(separator: " ")
  }

  private func firstDrawn(of forms: [String]) -> String? {
    forms.first { stage.shows(allIn: $0, worlds: [before, after]) }
  }

  private func sentence(for step: Step) -> String? {
    // The eviction gives that reason, after the question how long it takes.
    let announcesWait = if case .schedulesEviction = step.kind { true } else { false }
    let captions = step.isRoutine || announcesWait ? step.captionsWithoutReason : step.captions
    let forms = captions.map(\.text).flatMap { [$0, withoutUndrawnNames($0, of: step)] }
    guard let form = firstDrawn(of: forms) else { return nil }
    return step.actor == .user ? "We" + form.trimmingPrefix("You") : form
  }

  /// A stage with machines draws no Service, and none draws a pod's generated name.
  private func withoutUndrawnNames(_ caption: String, of step: Step) -> String {
    var text = caption
    if let service = stage.service {
      text.replace("the Service " + service.name, with: "its Service")
    }
    for quota in after.objects(.resourceQuota) {
      text.replace("the quota " + quota.key.name, with: "the quota")
    }
    for target in step.targets {
      guard let workload = target.workload else { continue }
      text.replace("pod " + target.reference.key.name, with: "a pod of " + workload)
    }
    return text
  }

  // MARK: The outcome

  private func workloads(in world: World) -> [ClusterPicture.Workload] {
    let all = ClusterPicture(world, world.observe(), waits: [], after: nil).workloads
    return stage.workloads.compactMap { reference in all.first { $0.reference == reference } }
  }

  /// How the subject is, as a clause.
  private func state(in world: World) -> String {
    let observation = world.observe()
    let hasLostMember = [before.observe(), observation].contains { $0.healthyMembers < $0.voters }
    if stage.isAboutControlPlane, hasLostMember || stage.workloads.isEmpty {
      let members = "\(observation.healthyMembers) of \(counted(observation.voters, "member"))"
      let quorum = observation.hasQuorum ? "a quorum" : "no quorum"
      let requests = stage.servedShare(in: world).map { ", and " + $0.clause } ?? ""
      return "etcd has \(members), which is \(quorum)" + requests
    }
    let ready = observation.pods.readyCount
    let application =
      "the application has " + (ready == 0 ? "no ready pod" : counted(ready, "ready pod"))
    let gone = stage.workloads.filter {
      before.object($0.kind, $0.key) != nil && world.object($0.kind, $0.key) == nil
    }
    var clauses = gone.map { "\($0.key.name) is gone" } + workloads(in: world).map(\.state)
    // That stage draws no workload, so the text names none.
    if stage.isAboutControlPlane { clauses = [application] }
    if let served = stage.servedShare(in: world) { clauses.append(served.clause) }
    guard let last = clauses.popLast() else { return application }
    return clauses.isEmpty ? last : clauses.joined(separator: ", ") + ", and " + last
  }

  /// What a student would wonder at in the outcome, when it first appears.
  private var remarks: [String] {
    let known = remarks(on: before)
    return remarks(on: after).filter { !known.contains($0) } + remarksOnClaims
  }

  private var remarksOnClaims: [String] {
    guard stage.parts.contains(.claims) else { return [] }
    let pods = stage.workloads.filter { $0.kind == .statefulSet }.flatMap(before.pods)
    let remarks = pods.compactMap { pod -> String? in
      guard let key = pod.claims.first?.key, let claim = after.object(.persistentVolumeClaim, key),
        claim.metadata.uid == before.object(.persistentVolumeClaim, key)?.metadata.uid
      else { return nil }
      guard let successor = after.object(.pod, pod.key) else {
        return "A deleted pod's claim stays."
      }
      let isNew = successor.metadata.uid != pod.metadata.uid
      return isNew ? "The new pod has the old one's name and claim." : nil
    }
    return remarks.unique
  }

  private func remarks(on world: World) -> [String] {
    guard !stage.isAboutControlPlane else { return [] }
    let workloads = workloads(in: world)
    var remarks: [String] = []
    if workloads.contains(where: { $0.dead > 0 }) {
      remarks.append("A dead pod still counts as ready, because nobody has reported its end.")
    }
    if workloads.contains(where: { $0.strandedPods > 0 }) {
      remarks.append("A deleted pod stays until its kubelet confirms that it has stopped.")
    }
    if workloads.contains(where: \.livesOnOldPods) {
      remarks.append("Only the old version is ready, and the rollout waits for the new one.")
    }
    return remarks
  }
}

extension ClusterPicture.Workload {
  fileprivate var strandedPods: Int {
    tiles.count { $0.isTerminating && [.dead, .ghost].contains($0.state) }
  }

  fileprivate var livesOnOldPods: Bool {
    let new = tiles.filter { $0.revision == newestRevision }
    let areNewStuck = new.allSatisfy { [.failing, .notReady, .unscheduled].contains($0.state) }
    return isMixed && ready > 0 && !new.isEmpty && areNewStuck
  }

  fileprivate var state: String {
    let name = reference.key.name
    let working = ready - dead
    if reference.kind == .pod {
      return "the pod \(name) has no owner and is \(working > 0 ? "ready" : "not ready")"
    }
    if desired == 0, tiles.isEmpty { return "\(name) has no pod" }
    var condition = dead > 0 ? "running" : "ready"
    if reference.kind == .job { condition = "done" }
    var counts = ["\(working) of \(counted(desired, "pod")) \(condition)"]
    if working > desired {
      counts = ["\(counted(working, "pod")) \(condition) instead of \(desired)"]
    }
    let failing = tiles.count { $0.state == .failing }
    if failing > 0 { counts.append("\(failing) failing") }
    if strandedPods > 0 { counts.append("\(strandedPods) still Terminating") }
    return "\(name) has " + counts.joined(separator: " and ")
  }
}

extension [String] {
  fileprivate var withoutEchoes: [String] { zip([""] + self, self).filter { $0 != $1 }.map { $1 } }
}

extension Step {
  /// After an undo, "old" and "new" have changed places, so its scalings would only confuse.
  fileprivate var toldParts: [Step] {
    if case .returnsToVersion = kind { [parts[0]] } else { parts }
  }

  /// Whether its reason goes without saying.
  fileprivate var isRoutine: Bool {
    switch kind {
    case .picksNode, .reportsReady, .addsEndpoint, .updatesRules, .removesPod, .startsContainers:
      true
    default: false
    }
  }
}
