import Basics
import Branching
import Engine
import Explain
import Inspection
import KubeAPI

/// Tests symptoms on copies of a timeline's present, and for those that fail, looks ahead, finds the
/// cause by replay and tries repairs.
struct Troubleshooter {
  private var world: World
  private let actor: String
  private var search: CauseSearch
  private var lab: Lab
  private var diagnosis: Diagnosis = Diagnosis()
  /// Budgets grow with the cluster, up to a point.
  private let scale: Int

  /// The events that each step may use in the default cluster.
  private static let budgets: (test: Int, ahead: Int, cause: Int, repair: Int) = (
    60_000, 260_000, 220_000, 240_000
  )
  /// Long enough for a lost node's pods to be evicted and their volumes to be detached.
  static let horizon: Span = .minutes(12)
  /// How many findings are followed up.
  private static let depth: Int = 3

  // Swift 6.3's optimiser crashes when it inlines this.
  @inline(never)
  init(_ timeline: Timeline, actor: String, isCancelled: @escaping () -> Bool) {
    world = timeline.world
    search = CauseSearch(timeline)
    self.actor = actor
    lab = Lab(budget: 0, isCancelled: isCancelled)
    scale = min(max(world.hosts.count / 8, world.objects(.pod).count / 30, 1), 4)
  }

  /// Only what the present shows, without the experiments on its past and its future.
  mutating func glance(at symptoms: [Symptom]) -> Diagnosis {
    lab.budget = Self.budgets.test * scale
    diagnosis.question = symptoms.first
    test(symptoms)
    sort()
    diagnosis.isComplete = true
    return diagnosis
  }

  /// - Parameter leads: whether the first symptom is the one that was asked about.
  mutating func run(_ symptoms: [Symptom], leads: Bool, report: (Diagnosis) -> Void) -> Diagnosis {
    lab.budget = Self.budgets.test * scale
    diagnosis.question = leads ? symptoms.first : nil
    if !leads { diagnosis.troubles = Triage(world).list.all }
    test(symptoms)
    lab.budget = Self.budgets.test * scale
    if diagnosis.findings.isEmpty, skipToTrouble(symptoms.filter { !$0.isCostly }) {
      lab.budget = Self.budgets.test * scale
      test(symptoms)
    }
    lab.budget = Self.budgets.ahead * scale
    if diagnosis.findings.isEmpty {
      diagnosis.remarks += diagnosis.troubles.filter(\.isWorthARemark).map(\.clause)
      diagnosis.remarks += WarningSigns(world).clauses(about: symptoms)
      diagnosis.faults = world.activeFaults.map(\.text)
      diagnosis.latest = search.acts.suffix(leads ? 0 : 3).reversed().map { act in
        "At \(act.at.clock), \(act.clause(by: actor, changes: search.undo(act, &lab)?.changes ?? []))."
      }
    } else {
      sort()
      report(diagnosis)
      lookAhead()
      sort()
      report(diagnosis)
      for index in 0..<(leads ? 1 : Self.depth) where index < diagnosis.findings.count {
        followUp(index, share: index == 0 ? 1 : 2, report: report)
      }
    }
    diagnosis.isComplete = true
    return diagnosis
  }

  private mutating func sort() {
    let asked = diagnosis.question
    let rank = { (finding: Finding) in
      (
        finding.symptom == asked ? 1 : 0, finding.prognosis?.isLasting == true ? 1 : 0,
        finding.urgency
      )
    }
    diagnosis.findings.sort { rank($0) > rank($1) }
    let told = [asked, diagnosis.findings.first?.symptom].compactMap(\.self)
    diagnosis.staticPod = told.compactMap(Mechanism(world).staticPod(behind:)).first
  }

  // MARK: The present

  private mutating func test(_ symptoms: [Symptom]) {
    var hasErrorPage = false
    diagnosis.remarks = []
    diagnosis.passed = []
    diagnosis.staticPod = diagnosis.question.flatMap(Mechanism(world).staticPod(behind:))
    for symptom in symptoms.filter({ $0 == .writes }) + symptoms.filter({ $0 != .writes }) {
      let cannotWrite = diagnosis.findings.first?.urgency == .allWrites
      if cannotWrite, symptom.isCostly || isOnlyUnheard(symptom) { continue }
      // These would run out of time, and show nothing new.
      if diagnosis.findings.first?.urgency == .slowWrites, symptom.isCostly { continue }
      let (reading, detail) = lab.examine(symptom, in: world)
      if case .pages = symptom, reading != .absent { hasErrorPage = true }
      switch reading == .works ? Grounds(world).ground(of: symptom) : reading {
      case .works: diagnosis.passed.append(symptom)
      case .assumed(let what): diagnosis.assumed.appendNew(what)
      case .unobserved(let what): diagnosis.untried.appendNew(what)
      case .unknown: diagnosis.untried.appendNew(symptom.topic + ", since the cluster is too large")
      case .notable(let clause): diagnosis.remarks.append(clause)
      case .absent: break
      case .fails(let problem, let urgency):
        var finding = Finding(symptom: symptom, problem: problem, urgency: urgency)
        if symptom == .newPods {
          finding.reason = detail
        } else {
          finding.evidence = detail.map { "The error is: " + $0.clipped(to: 240) }
        }
        diagnosis.findings.append(finding)
      }
    }
    // What the restore was to bring back is missing, and no test misses it.
    if diagnosis.question?.subject.map({ world.object($0.kind, $0.key) == nil }) ?? true {
      diagnosis.remarks += world.unusedRestores.map {
        "a snapshot was restored into \($0.folder) on \($0.host), which etcd does not use as its --data-dir"
      }
    }
    if hasErrorPage { diagnosis.passed.removeAll(where: \.isRequest) }
    diagnosis.findings.sort { $0.urgency > $1.urgency }
    for index in diagnosis.findings.indices.prefix(Diagnosis.listLimit * 2) {
      explain(&diagnosis.findings[index])
    }
  }

  private func explain(_ finding: inout Finding) {
    let chain = Mechanism(world).chain(for: finding.symptom).flatMap { $0.isFailing ? $0 : nil }
    finding.reason = chain?.rootProblem ?? finding.reason
    finding.details = chain?.facts ?? []
    finding.advice = chain?.suggestion
    finding.obstacle = chain?.rootObstacle
    finding.culprit = Culprit(behind: finding.symptom, in: world)
    func advice(_ role: Process.Role, on name: String) -> Advice? {
      world.host(named: name).flatMap { world.process(role, on: $0.id) }.flatMap {
        ProcessDiagnosis(world).misconfiguration(of: $0)
      }?.advice
    }
    switch finding.symptom {
    case .ownCalls(let client):
      finding.reason = Mechanism(world).addressProblem(of: client) ?? finding.reason
      finding.reason = Mechanism(world).accountProblem(of: client) ?? finding.reason
    case .workload(let client):
      if let tie = Mechanism(world).tie(of: client) { finding.facts = [tie] }
      if let problem = Mechanism(world).addressProblem(of: client), let reason = finding.reason {
        finding.reason = "\(reason); its calls fail, because \(problem)"
      }
    case .writes where chain == nil:
      // The first refused write may be what raises etcd's alarm.
      var copy = world
      var scratch = lab
      _ = scratch.probe(.writes, on: &copy)
      let later = WhyNot(.committed, in: copy)
      if later.isFailing {
        finding.reason = later.rootProblem
        finding.advice = later.suggestion
      }
    case .access(let user, let access):
      // A refusal may be intended, so the near miss is all that is said.
      finding.reason =
        RBACDiagnosis(world).nearMiss(of: access, by: user)
        ?? "no role that is bound to them allows it"
    case .process(let role, let name): finding.advice = advice(role, on: name) ?? finding.advice
    case .node(let name) where world.host(named: name) == nil:
      finding.advice = "Delete the Node with \(Command.kubectl(["delete", "node", name]))"
    case .node(let name):
      let join = world.host(named: name).flatMap {
        ControlPlaneDiagnosis(world).blockedJoin(of: $0.id)
      }
      finding.reason = join?.long ?? Mechanism(world).addressProblem(ofNode: name)
      finding.details += Mechanism(world).deadMembers(keepingOut: name)
      finding.advice = join?.advice ?? advice(.kubelet, on: name)
    case .oneEtcd: finding.advice = ControlPlaneDiagnosis(world).split?.advice
    default: break
    }
  }

  // MARK: The future

  private mutating func lookAhead() {
    // A cure must outlast the cycle of a crash loop, of a client's calls and of an autoscaler.
    let runs = world.objects(.pod).prefix(1_000).flatMap { $0.pod?.status.containerStatuses ?? [] }
      .filter { $0.restartCount > 1 || !$0.ready }.compactMap(\.lastRun)
    let scales = diagnosis.findings.contains {
      $0.symptom.subject?.kind == .horizontalPodAutoscaler
    }
    let cycles =
      runs
      + world.calls.filter(world.isFailing).compactMap(\.interval).map { min($0 * 2, .minutes(2)) }
      + [
        .seconds(scales ? 60 : 5)
      ]
    lab.patience = (cycles.max() ?? .zero) + .seconds(15)
    var copy = world
    let symptoms = diagnosis.findings.prefix(Diagnosis.listLimit * 2).map(\.symptom)
    for (index, end) in lab.watch(symptoms, in: &copy, for: Self.horizon).enumerated() {
      diagnosis.findings[index].prognosis = prognosis(
        of: symptoms[index], endingAfter: end, in: copy)
    }
  }

  /// Nil where the copy has shown neither that the failure ends nor that it stays.
  private func prognosis(of symptom: Symptom, endingAfter end: Span?, in copy: World)
    -> Finding.Prognosis?
  {
    if let end {
      // The test stops counting an old eviction, but nothing has been put right.
      if case .workload(let workload) = symptom,
        let object = world.object(workload.kind, workload.key),
        case .unstable(_, _, .evicted)? = Triage(world).trouble(ofWorkload: object)
      {
        return nil
      }
      return .ends(after: end)
    }
    guard !symptom.isCostly, Readings(copy).reading(of: symptom) == .absent else {
      return copy.now > world.now ? .stays(for: copy.now - world.now) : nil
    }
    let isRemoved = symptom.subject.map { copy.object($0.kind, $0.key) == nil } == true
    return isRemoved ? .vanishes : nil
  }

  /// A fault or a change may not have shown yet. If it does within two minutes, the investigation
  /// moves to that time.
  private mutating func skipToTrouble(_ symptoms: [Symptom]) -> Bool {
    let isRecent = search.acts.last.map { world.now - $0.at < .minutes(2) } ?? false
    guard isRecent || !world.activeFaults.isEmpty else { return false }
    var copy = world
    var failing: [Symptom] = []
    while copy.now - world.now < .minutes(2), lab.advance(&copy, to: copy.now + .seconds(10)) {
      let before = failing
      failing = symptoms.filter { lab.test($0, in: copy).isFailure }
      guard failing.contains(where: before.contains) else { continue }
      var later = search.timeline
      // An input in the past leaves the recorded future behind.
      if later.isInPast { _ = try? later.apply(.request(.harmless)) }
      later.advance(to: copy.now)
      diagnosis.delay = copy.now - world.now
      world = later.world
      search = CauseSearch(later)
      return true
    }
    return false
  }

  // MARK: Cause and repair

  /// - Parameter share: the budgets are divided by this.
  private mutating func followUp(_ index: Int, share: Int, report: (Diagnosis) -> Void) {
    var finding = diagnosis.findings[index]
    lab.budget = Self.budgets.cause * scale / share
    finding.evidence = finding.evidence ?? lab.evidence(of: finding.symptom, in: world)
    if let quote = finding.evidence?.suffix(40), finding.headline.contains(quote) {
      finding.evidence = nil
    }
    let isLasting = finding.prognosis?.isLasting == true
    // The cause and the repair are those of what the headline blames.
    var blamed = finding.symptom
    if case .part(let part)? = finding.culprit { blamed = part }
    var cause = search.cause(of: blamed, isLasting: isLasting, &lab)
    lab.budget = Self.budgets.cause * scale / share
    let triggers = search.triggers(in: cause, of: blamed, &lab).map(\.start)
    if !triggers.isEmpty {
      blamed = .newPods
      cause = search.cause(of: blamed, isLasting: isLasting, &lab)
    }
    lab.budget = Self.budgets.test * scale
    search.qualify(&cause, of: blamed, for: finding.symptom, &lab)
    if case .oneOfSeveral = cause.kind, let culprit = finding.culprit {
      blamed = .blaming(culprit, for: finding.symptom)
    }
    lab.budget = Self.budgets.repair * scale / share
    let undos = cause.spared == nil ? [] : cause.acts.map { search.undo($0, &lab) }
    finding.origin = cause.account(by: actor, changes: undos.map { $0?.changes ?? [] })
    finding.history = cause.proof.map { proof in finding.origin.map { "\($0) \(proof)" } ?? proof }
    // The change may be the right one, and only has not arrived.
    if case .configuration = finding.symptom, let act = cause.acts.last {
      finding.history =
        "At \(act.at.clock) \(act.clause(by: actor, changes: undos.last??.changes ?? []))."
      finding.origin = finding.history
    }
    if cause.spared != nil { finding.rewindTo = cause.acts.first?.at }
    diagnosis.findings[index] = finding
    report(diagnosis)

    var steps = undos.reversed().compactMap { $0?.steps }.filter { !$0.isEmpty }
    var undoing = steps.map { Repair(steps: $0, isUndo: true) }
    if steps.count > 1 { undoing.append(Repair(steps: steps.flatMap { $0 }, isUndo: true)) }
    if cause.spared != nil, let first = cause.acts.first {
      // One mistake may hide another that was made shortly before or after it.
      let suspects = search.acts.filter { !triggers.contains($0.start) }
      let near = suspects.filter { first.at - $0.at < .seconds(10) }.prefix(4)
      steps = near.reversed().compactMap { search.undo($0, &lab)?.steps }
      undoing.append(Repair(steps: steps.flatMap { $0 }, isUndo: true))
    }
    undoing.removeAll { $0.steps.isEmpty || $0.steps.count > 4 }
    var repairs = RepairSearch(for: finding, in: world, lab: lab)
    let cured = repairs.run(undoing: undoing, curing: blamed)
    (finding, lab) = (repairs.finding, repairs.lab)
    if isLasting, finding.isUnexplained { finding.history = cause.admission }
    diagnosis.findings[index] = finding
    lab.budget = Self.budgets.test * scale
    group(under: index, healthy: [cured, cause.spared].compactMap { $0 })
    report(diagnosis)
  }

  /// Moves the findings that have the same reason, cause or cure below this one.
  private mutating func group(under index: Int, healthy: [World]) {
    let leader = diagnosis.findings[index]
    var rest: [Finding] = []
    for other in diagnosis.findings[(index + 1)...] {
      let isShared = other.reason != nil && other.reason == leader.reason
      if isShared || healthy.contains(where: { lab.test(other.symptom, in: $0) == .works }) {
        if !leader.headline.contains(other.problem) {
          diagnosis.findings[index].followers.append(other.problem)
        }
      } else {
        rest.append(other)
      }
    }
    diagnosis.findings.replaceSubrange((index + 1)..., with: rest)
  }

  /// A node that is well, but whose heartbeats are not being stored.
  private func isOnlyUnheard(_ symptom: Symptom) -> Bool {
    guard case .node(let name) = symptom,
      let silent = EvictionDiagnosis(world).silentProcess(ofNode: name)
    else {
      return false
    }
    return silent.isRunning && ProcessDiagnosis(world).misconfiguration(of: silent) == nil
      && ActiveFaults(world).faultImpacts(toHost: silent.host).isEmpty
  }
}

extension Trouble {
  /// Whether it rules out an all-clear, although no test fails. A Service's own test remarks on a
  /// missing load balancer.
  fileprivate var isWorthARemark: Bool {
    if case .noBalancer = self { false } else { !isWorkInProgress }
  }
}
