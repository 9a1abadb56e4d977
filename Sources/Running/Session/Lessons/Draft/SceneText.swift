import Basics
import Engine
import Inspection
import KubeAPI
import Lessons
import Story

/// The sentences of a drafted scene. They name only what its stage draws.
struct SceneText {
  let stage: DraftStage
  let before: World
  let after: World

  /// A shorter wait goes unmentioned.
  private static let notableWait: TimeSpan = .seconds(5)
  private static let mostSteps: Int = 5
  /// With more, the explanation would not fit one page of a small screen.
  private static let mostStepsBeforeEnding: Int = 3
  private static let mostActions: Int = 3

  /// - Parameter intentions: for each of the user's steps, its forms.
  func introduction(to intentions: [[String]]) -> String {
    let actions = intentions.prefix(Self.mostActions).compactMap(firstDrawn)
    return actions.isEmpty ? "Watch the cluster." : actions.unique.joined(separator: " ")
  }

  var openingState: String? { state(in: before).map { "At this point, \($0)." } }

  /// The run's scenes with their explanations. The last scene of an act concludes with the story's ending.
  static func explained(_ run: DraftRun, pulse: () -> Void) -> [DraftScene] {
    var endings = DraftEndings(run, pulse: pulse)
    var scenes = run.scenes
    for (index, played) in run.played.enumerated() {
      guard let subject = scenes[index].subject else { continue }
      let goesOn = scenes.dropFirst(index + 1).first?.subject?.isSequel == true
      let ending = goesOn ? nil : endings.ending(ofScene: index, pulse: pulse)
      let text = SceneText(stage: subject.stage, before: played.start, after: played.end)
      var sentences = subject.failsSilently ? ["The command does not succeed."] : []
      let most = ending?.hasFault == true ? mostStepsBeforeEnding : mostSteps
      sentences += text.events(in: played.scene, atMost: most, isSequel: subject.isSequel)
      if ending == nil, let state = text.newState { sentences.append("Now \(state).") }
      let paragraphs = [
        (sentences + text.remarks).joined(separator: " "),
        ending.map { "What it cost: " + $0.barList } ?? "",
      ]
      scenes[index].explanation = paragraphs.filter { !$0.isEmpty }.joined(separator: "\n")
    }
    return scenes
  }

  private var newState: String? {
    let new = state(in: after)
    return new == state(in: before) ? nil : new
  }

  /// The chief rows of the handout's table. One that follows a wait has its time.
  private func events(in scene: Scene, atMost count: Int, isSequel: Bool) -> [String] {
    let chain = SceneChain(in: after, after: before)
    let isOwn = { (step: Step) in step.actor == .user || stage.isAbout(step) }
    guard chain.consequences.contains(where: isOwn) else {
      let staysPut = stage.node != nil && !stage.workloads.isEmpty
      return staysPut ? ["No pod has been moved or replaced."] : []
    }
    let rows = chain.rows(in: scene).filter(isOwn)
    var lastActor: Actor?
    var lastTime = TimeSpan.zero
    return rows.flatMap(\.toldParts).condensed(to: count).compactMap { step -> String? in
      guard let sentence = sentence(for: step) else { return nil }
      let goesOn = step.actor.isController && step.actor == lastActor
      lastActor = step.actor
      let time = chain.time(of: step)
      let isInTable = rows.contains { chain.time(of: $0) == time }
      guard isInTable, time - lastTime >= Self.notableWait, step.actor != .user else {
        return goesOn ? "It" + sentence.trimmingPrefix(step.actor.subject) : sentence
      }
      let lead = isSequel && lastTime == .zero ? "After another" : "After"
      lastTime = time
      let clause = sentence.hasPrefix("The ") ? "t" + sentence.dropFirst() : sentence
      return "\(lead) \(time.inExactWords), \(clause)"
    }.withoutEchoes
  }

  private func firstDrawn(of forms: [String]) -> String? {
    forms.first { stage.shows(allIn: $0, worlds: [before, after]) }
  }

  private func sentence(for step: Step) -> String? {
    // The eviction gives that reason, after the question how long it takes.
    let announcesWait = if case .schedulesEviction = step.kind { true } else { false }
    let captions = step.isRoutine || announcesWait ? step.captionsWithoutReason : step.captions
    let texts = captions.map(\.text)
    let reasoned =
      step.drawnReason.map { reason in texts.map { "\($0.dropLast()): \(reason)." } } ?? []
    let forms = (reasoned + texts).flatMap { [$0, withoutUndrawnNames($0, of: step)] }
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
    let all = ClusterPicture(ClusterFacts(world), world.observe(), waits: [], after: nil).workloads
    return stage.workloads.compactMap { reference in all.first { $0.reference == reference } }
  }

  /// How the subject is, as a clause; nil if the stage has none.
  private func state(in world: World) -> String? {
    let observation = world.observe()
    let hasLostMember = [before.observe(), observation].contains { $0.healthyMembers < $0.voters }
    if stage.isAboutControlPlane, hasLostMember || stage.workloads.isEmpty {
      let members = "\(observation.healthyMembers) of \(counted(observation.voters, "member"))"
      let quorum = observation.hasQuorum ? "a quorum" : "no quorum"
      let requests = stage.servedShare(in: world).map { ", and " + $0.clause } ?? ""
      return "etcd has \(members), which is \(quorum)" + requests
    }
    let gone = stage.workloads.filter {
      before.object($0.kind, $0.key) != nil && world.object($0.kind, $0.key) == nil
    }
    var clauses = gone.map { "\($0.key.name) is gone" } + workloads(in: world).map(\.state)
    // That stage draws no workload, so the text names none.
    if stage.isAboutControlPlane { clauses = [] }
    if let served = stage.servedShare(in: world) { clauses.append(served.clause) }
    guard let last = clauses.popLast() else { return nil }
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
    tiles.count { $0.facts.stored == .terminating && [.off, .running].contains($0.facts.real) }
  }

  fileprivate var livesOnOldPods: Bool {
    let new = tiles.filter { $0.revision == newestRevision }
    let areNewStuck = new.allSatisfy {
      [.crashed, .failing, .notReady, .unscheduled].contains($0.facts.stored)
    }
    return isMixed && ready > 0 && !new.isEmpty && areNewStuck
  }

  fileprivate var state: String {
    let name = reference.key.name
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
    let failing = tiles.count { [.crashed, .failing].contains($0.facts.stored) }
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
