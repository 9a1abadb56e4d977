import Basics
import Engine
import Inspection
import KubeAPI
import Lessons
import SessionInterface
import Story

/// Asks what a scene will show. The answer is the run's, and the scene's checkpoint proves it.
struct DraftQuestions {
  typealias Question = DraftScene.Question

  /// What a scene holds, from its start to its end.
  struct Situation {
    let stage: DraftStage
    let start: World
    var end: World
    /// From its last action, or else from its start, to its checkpoint.
    let wait: TimeSpan
    /// Whether it only goes on with the wait of the scene before it.
    let isSequel: Bool
    /// The user's steps in its act.
    let actions: [Step]
    let reactions: [Step]

    /// The time of the checkpoint, as a question names it. Nil if the scene hardly waits.
    fileprivate var moment: String? {
      guard wait >= DraftQuestions.shortestWait else { return nil }
      let hasLongActions = end.now - start.now - wait > DraftQuestions.margin
      return wait.inExactWords + (hasLongActions ? " after the last action" : " later")
    }
  }

  private struct Wait {
    let words: String
    let range: Range<TimeSpan>
  }

  /// A planted bug: a wrong option is marked, although the checkpoint holds.
  let isMistaken: Bool
  /// What has been asked, so that nothing is asked twice.
  private var asked: Set<String> = []

  private static let shortestWait: TimeSpan = .seconds(2)
  /// An answer must still hold so much later, since nobody can guess more exactly.
  private static let margin: TimeSpan = .seconds(1)
  private static let waits: [Wait] = [
    Wait(words: "Under 15 seconds", range: .zero..<TimeSpan.seconds(15)),
    Wait(words: "15 to 90 seconds", range: TimeSpan.seconds(15)..<TimeSpan.seconds(90)),
    Wait(words: "90 seconds to 7 minutes", range: TimeSpan.seconds(90)..<TimeSpan.minutes(7)),
    Wait(words: "7 to 20 minutes", range: TimeSpan.minutes(7)..<TimeSpan.minutes(20)),
  ]
  /// The wrong answers to "who acts?", each with its real job.
  private static let usualActors: [(actor: Actor, job: String)] = [
    (Actor(.scheduler), "It only picks a node for a pod that has none."),
    (Actor(controller: "deployment"), "It manages ReplicaSets, and never a pod."),
    (Actor(controller: "replicaset"), "It only keeps up a ReplicaSet's number of pods."),
  ]

  init(isMistaken: Bool) { self.isMistaken = isMistaken }

  mutating func question(about situation: Situation) -> Question? {
    guard situation.end.now - situation.start.now >= Self.shortestWait else { return nil }
    var later = situation
    later.end.advance(to: situation.end.now + Self.margin)
    let lasting = candidates(about: later).map(\.check)
    let drawn = candidates(about: situation).filter {
      lasting.contains($0.check)
        && situation.stage.shows(allIn: $0.text, worlds: [situation.start, situation.end])
    }
    guard let question = drawn.first(where: { !asked.contains($0.topic) }) else { return nil }
    asked.insert(question.topic)
    return question
  }

  /// The best comes first.
  private func candidates(about situation: Situation) -> [Question] {
    let isRepair = !situation.actions.isEmpty && situation.actions.allSatisfy(\.isRepair)
    let isWait = situation.isSequel || situation.actions.isEmpty
    let kinds: [(Situation) -> Question?] =
      switch (isRepair, isWait) {
      // That a repair helps is no surprise, but that no pod returns is one.
      case (true, false): [podsOnNode]
      case (true, true): []
      case (false, true): [time, readyPods, requests]
      case (false, false): [podsOnNode, allPods, claim, requests, readyPods, actor]
      }
    return kinds.compactMap { $0(situation) }
  }

  /// - Parameter conditions: for each option, what the checkpoint requires if that is the answer.
  private func question(
    _ text: String, topic: String, options: [String], answer: Int, conditions: [String],
    feedback: (Int) -> String
  ) -> Question {
    let right = isMistaken ? (answer + 1) % options.count : answer
    return Question(
      topic: topic + options[answer], text: text,
      options: options.indices.map { (options[$0], $0 == right ? nil : feedback($0)) },
      check: "{check: \(options[right].lessonText), that: {\(conditions[answer])}}")
  }

  // MARK: What happens to the application

  private func requests(_ situation: Situation) -> Question? {
    guard let service = situation.stage.service, let moment = situation.moment,
      let before = situation.stage.servedShare(in: situation.start),
      let after = situation.stage.servedShare(in: situation.end)
    else { return nil }
    // That nothing changes is worth asking only if something has gone wrong.
    let isAtRisk =
      situation.actions.contains(where: \.breaksSomething)
      || situation.reactions.contains(where: \.isTrouble)
    let isWorse = after.rawValue > before.rawValue
    let isNews = situation.isSequel ? before != after : isWorse || before == after && isAtRisk
    guard isNews else { return nil }
    let value = "value: {traffic: \(service.name)\(Self.namespace(of: service))}"
    return question(
      "\(moment), how many requests succeed?",
      topic: situation.end.observe().hasQuorum ? "requests" : "requests without a quorum",
      options: ServedShare.allCases.map(\.option), answer: after.rawValue,
      conditions: ServedShare.allCases.map { "\(value), \($0.condition)" }
    ) { _ in "At that moment, \(after.clause)." }
  }

  /// After a drain, a label, a taint or a machine's return: whether pods leave it, or come to it.
  private func podsOnNode(_ situation: Situation) -> Question? {
    let isFault = situation.actions.contains {
      if case .injectsFault = $0.kind { true } else { false }
    }
    guard !isFault, let node = situation.stage.node, let workload = situation.stage.workloads.first,
      let selector = selector(of: workload, in: situation)
    else { return nil }
    func hasPod(_ world: World) -> Bool {
      undeletedPods(in: workload.key.namespace, of: world).contains {
        $0.spec.nodeName == node && selector.isSubset(of: $0.metadata.labels)
      }
    }
    // The picture still has a pod that is terminating, and the checkpoint does not count it.
    let isDrawn = situation.end.pods(of: workload).contains { $0.spec.nodeName == node }
    guard isDrawn == hasPod(situation.end) else { return nil }
    let feedback =
      switch (hasPod(situation.start), hasPod(situation.end)) {
      case (true, true): "Nothing has emptied the node."
      case (true, false): "They have had to go."
      case (false, true): "A new pod has been placed there."
      case (false, false): "Pods never move. Only a new one could be placed there."
      }
    let value =
      "value: {pods: \(selector.text.quotedYAML), node: \(node)\(Self.namespace(of: workload.key))}"
    return question(
      "Afterwards, how many pods of \(workload.key.name) are on \(node)?", topic: "node",
      options: ["None", "At least one"], answer: hasPod(situation.end) ? 1 : 0,
      conditions: ["is: 0", "above: 0"].map { "\(value), \($0)" }
    ) { _ in feedback }
  }

  /// When a pod changes its owner.
  private func allPods(_ situation: Situation) -> Question? {
    let handover = situation.reactions.flatMap(\.parts).first {
      $0.kind == .releasesPod || $0.kind == .adoptsPod
    }
    guard let pod = handover?.pods.first else { return nil }
    let before = undeletedPods(in: pod.namespace, of: situation.start).count
    let after = undeletedPods(in: pod.namespace, of: situation.end).count
    guard after == situation.end.objects(.pod, in: pod.namespace).count else { return nil }
    let value = "value: {pods: \"\"\(Self.namespace(of: pod))}"
    return question(
      "Afterwards, how many pods are there in all?", topic: "owner",
      options: ["Fewer", "As many as now", "More"], answer: (after - before).signum() + 1,
      conditions: ["below", "is", "above"].map { "\(value), \($0): \(before)" }
    ) { _ in "A controller counts only the pods whose labels match its selector." }
  }

  /// When a pod with a claim goes for good.
  private func claim(_ situation: Situation) -> Question? {
    let removed = situation.stage.workloads.flatMap(situation.start.pods).filter {
      situation.end.object(.pod, $0.key) == nil
    }
    guard situation.stage.parts.contains(.claims), let key = removed.flatMap(\.claims).first?.key,
      situation.start.object(.persistentVolumeClaim, key) != nil
    else { return nil }
    let stays = situation.end.object(.persistentVolumeClaim, key) != nil
    let claim = "kind: persistentvolumeclaim, name: \(key.name)\(Self.namespace(of: key))"
    return question(
      "What becomes of a deleted pod's claim?", topic: "claim",
      options: ["It is deleted too", "It stays"], answer: stays ? 1 : 0,
      conditions: [false, true].map { "object: {\(claim), present: \($0)}" }
    ) { _ in stays ? "In this run, the claim outlives its pod." : "In this run, the claim goes too."
    }
  }

  private func readyPods(_ situation: Situation) -> Question? {
    guard let workload = situation.stage.workloads.first, workload.kind != .job,
      let selector = selector(of: workload, in: situation), let moment = situation.moment
    else { return nil }
    func ready(_ world: World) -> Int {
      undeletedPods(in: workload.key.namespace, of: world).count {
        selector.isSubset(of: $0.metadata.labels)
          && $0.isReady
      }
    }
    let before = ready(situation.start)
    let after = ready(situation.end)
    let desired = situation.end.object(workload.kind, workload.key)?.workload?.desired.map(Int.init)
    // That a workload gets what it asks for is no surprise, and its command may say the number.
    guard let desired, after != desired else { return nil }
    let counts = Array([after, before, desired, 0, after + 1, after + 2].unique.prefix(3)).sorted()
    let value = "value: {readyPods: \(selector.text.quotedYAML)\(Self.namespace(of: workload.key))}"
    return question(
      "\(moment), how many pods of \(workload.key.name) are ready?",
      topic: "ready",
      options: counts.map { $0 == 0 ? "None" : counted($0, "pod") },
      answer: counts.firstIndex(of: after) ?? 0,
      conditions: counts.map { "\(value), is: \($0)" }
    ) { _ in "There were \(before), and in this run there are \(after) at the end." }
  }

  /// Nil unless it selects just the workload's pods.
  private func selector(of workload: ObjectReference, in situation: Situation) -> StringMap? {
    let owner = situation.start.object(workload.kind, workload.key)?.workload
    guard let labels = owner?.selector?.matchLabels, !labels.isEmpty else { return nil }
    let selected = situation.end.objects(.pod, in: workload.key.namespace).count {
      labels.isSubset(of: $0.metadata.labels)
    }
    return selected == situation.end.pods(of: workload).count ? labels : nil
  }

  // MARK: Who acts, and when

  private func actor(_ situation: Situation) -> Question? {
    let chain = SceneChain(in: situation.end, since: situation.start.now)
    guard let name = situation.stage.workloads.first?.key.name,
      let first = situation.reactions.first,
      chain.firstReaction(about: name)?.record == first.record
    else { return nil }
    let about = ", about: " + name.quotedYAML
    // That a Deployment's controller answers a change of the Deployment is no question.
    let touched = (situation.actions.flatMap(\.subjects) + situation.stage.workloads).map(
      \.kind.singular)
    guard !touched.contains(first.actor.name) else { return nil }
    var actors = Array(Self.usualActors.map(\.actor).filter { $0 != first.actor }.prefix(2))
    actors.insert(first.actor, at: (asked.count + 1) % (actors.count + 1))
    var asking = question(
      "Which component acts first for \(name)?", topic: "actor", options: actors.map(\.subject),
      answer: actors.firstIndex(of: first.actor) ?? 0,
      conditions: actors.map { "value: {firstStep: actor\(about)}, is: \($0.name.quotedYAML)" }
    ) { index in
      Self.usualActors.first { $0.actor == actors[index] }?.job ?? "It does not act first."
    }
    asking.actor = first.actor.name
    return asking
  }

  private func time(_ situation: Situation) -> Question? {
    guard let first = situation.reactions.first, let about = filter(finding: first, in: situation),
      case let delay = first.at - situation.start.now,
      let answer = Self.waits.firstIndex(where: { $0.range.contains(delay) }), answer > 0
    else { return nil }
    let events = first.presentForms
    guard
      let event = events.first(where: { situation.stage.shows(allIn: $0, worlds: [situation.end]) })
    else { return nil }
    var asking = question(
      "How much longer does it take until \(event)?", topic: first.form,
      options: Self.waits.map(\.words), answer: answer,
      conditions: Self.waits.map {
        "value: {firstStep: delay\(about)}, atLeast: \($0.range.lowerBound.wholeSeconds)s, below: \($0.range.upperBound.wholeSeconds)s"
      }
    ) { _ in "In this run, it takes another \(delay.inExactWords)." }
    asking.isAboutWait = true
    return asking
  }

  /// What the measure `firstStep` needs to find this step; nil if it cannot.
  private func filter(finding step: Step, in situation: Situation) -> String? {
    let chain = SceneChain(in: situation.end, since: situation.start.now)
    let names: [String?] = [nil] + step.workloads
    guard let name = names.first(where: { chain.firstReaction(about: $0)?.record == step.record })
    else { return nil }
    return name.map { ", about: " + $0.quotedYAML } ?? ""
  }

  private static func namespace(of key: ObjectKey) -> String {
    key.namespace == "default" ? "" : ", namespace: " + key.namespace
  }

  /// Those that a lesson's measures count.
  private func undeletedPods(in namespace: String, of world: World) -> [Pod] {
    world.objects(.pod, in: namespace).compactMap(\.pod).filter {
      $0.metadata.deletionTimestamp == nil
    }
  }
}

extension Step {
  fileprivate var isRepair: Bool { if case .repairs = kind { true } else { false } }

  fileprivate var breaksSomething: Bool {
    parts.contains { part in
      switch part.kind {
      case .injectsFault, .killsProcess, .writes(.evict), .evictionRefused: true
      default: false
      }
    }
  }
}

extension TimeSpan {
  /// `43 seconds`, `5 minutes and 3 seconds`.
  var inExactWords: String {
    guard wholeSeconds >= 100 else { return counted(wholeSeconds, "second") }
    let seconds = wholeSeconds % 60
    return counted(wholeSeconds / 60, "minute")
      + (seconds == 0 ? "" : " and " + counted(seconds, "second"))
  }
}
