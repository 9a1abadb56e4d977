import Basics
import ControllerRuntime
import Engine
import Explain
import Inspection
import KubeAPI

// Turns the end of a trial into findings, with their causes.
extension Trial {
  func outcome() -> Outcome {
    var findings = watched.compactMap(finding)
    for place in baseline.entrances.indices {
      if let own = finding(ofEntrance: place, beside: findings) { findings.append(own) }
    }
    for blocker in blockers {
      guard let earlier = findings.firstIndex(where: { $0.workload == blocker.workload }) else {
        findings.append(blocker)
        continue
      }
      if findings[earlier].severity < blocker.severity {
        findings[earlier].severity = blocker.severity
        findings[earlier].effect = blocker.effect
        findings[earlier].cause = blocker.cause
      } else if blocker.severity == .blocksDrain {
        findings[earlier].effect += "; also " + blocker.effect
        findings[earlier].cause += blocker.cause
      }
      findings[earlier].blocksDrain = blocker.blocksDrain
    }
    if baseline.world.etcdHealth.hasQuorum, isControlPlaneDown, world.managedMachines.isEmpty {
      findings.append(
        Impact(
          workload: .controlPlane, severity: .controlPlaneDown,
          effect: "down; the other pods run on, but nothing is replaced or taken out of a Service",
          isLasting: true,
          recovers: false,
          cause: [WhyNot(.committed, in: world).summary]))
    }
    // Whoever asks for one master knows what its loss does. That of an import is a finding.
    if world.spec.masters.count == 1, world.spec.preload.isEmpty,
      failure.kind == "zone" || failure.kind == "node",
      world.host(named: world.spec.masters[0].name).map(isAffected) == true
    {
      for index in findings.indices
      where findings[index].workload == .controlPlane
        || findings[index].workload == .clusterDNS
        || findings[index].workload == WorkloadName(Reach.dnsService)
      {
        findings[index].accepted = "The cluster was made with only one master."
      }
    }
    findings.sortWorstFirst()
    return Outcome(failure: failure, findings: findings)
  }

  private func finding(_ entry: Watched) -> Impact? {
    let workload = baseline.workloads[entry.index]
    let lostRequests = loss(of: workload).requests
    guard entry.fewest < workload.strength || entry.down.longest > .zero || lostRequests > 0 else {
      return nil
    }
    var finding = Impact(
      workload: workload.name, severity: .harmless, effect: "recovers", down: entry.down.longest,
      recovers: !entry.down.holds && entry.missing == 0 && !losesRequests(entry),
      strength: workload.strength,
      fewest: entry.fewest, last: workload.strength - entry.missing, lostRequests: lostRequests,
      accepted: workload.annotations.acceptance(of: failure.kind))
    if workload.isPerNode {
      finding.effect = "goes with its node, like a daemon pod"
      finding.lostRequests = 0
    } else if workload.isOperated {
      finding.severity = .unknown
      finding.effect =
        "unknown; it loses \(entry.missing) of \(counted(workload.strength, "pod")), and its operator decides what follows"
      finding.lostRequests = 0
      finding.cause = ["The controller of \(workload.name.kind) is not simulated."]
    } else {
      judge(&finding, entry, workload)
      if let members = entry.members { finding.add(members, of: workload) }
      let silent = baseline.entrances.indices.filter(requests.isSilent)
      let deadWebhook = finding.isLasting ? webhook(servedBy: silent) : nil
      finding.cause = cause(of: finding, entry, workload, canEvict: deadWebhook == nil)
      if !finding.isLasting, finding.outage > .zero,
        let webhook = webhook(servedBy: workload.services)
      {
        finding.cause.append(
          "Meanwhile its webhook \(webhook) fails closed, and refuses the pods that it covers.")
      }
      if let webhook = deadWebhook {
        finding.cause.append(
          "The webhook \(webhook) fails closed and has no backend, so it refuses the writes that it covers."
        )
      }
      if finding.outage > .zero, failure.kind == "drain" || failure == .upgrade,
        workload.budget == nil,
        let idle = baseline.idleBudgets.first(where: { $0.namespace == workload.name.namespace })
      {
        finding.cause.append(
          "It has no disruption budget: the selector of \(idle.name) matches no workload.")
      }
    }
    let isDNS = workload.services.contains { baseline.entrances[$0].reference == Reach.dnsService }
    if isDNS, finding.down > .zero, finding.outage > .zero {
      finding.effect += "; lookups in the cluster's DNS fail meanwhile"
    }
    // The cluster's own CoreDNS is of interest only if lookups fail.
    if isDNS, finding.outage == .zero, finding.lostRequests > 0 {
      finding.effect += " (these are DNS lookups)"
    }
    let isUnnoticed = finding.outage == .zero && finding.lostRequests == 0
    return workload.isClusterDNS && isUnnoticed ? nil : finding
  }

  /// What the worst of its Services loses.
  private func loss(of workload: Baseline.Workload) -> (span: Span, requests: Int) {
    let losses = workload.services.map { place -> (span: Span, requests: Int) in
      let loss = requests.loss(of: place)
      let load = world.load(on: baseline.entrances[place].reference)
      let rate = load > 0 ? load : Analysis.assumedRate
      return (loss.span, Int((loss.weightedSeconds * Double(rate)).rounded()))
    }
    return losses.max { $0.requests < $1.requests } ?? (.zero, 0)
  }

  /// A webhook behind one of these Services that refuses pods when it cannot check them.
  private func webhook(servedBy services: [Int]) -> String? {
    let dead = services.map { baseline.entrances[$0].object.key }
    return world.kindsInUse.filter { $0.kind.hasSuffix("WebhookConfiguration") }.flatMap(
      world.objects
    )
    .flatMap { $0.json().items("webhooks") }.first { webhook in
      let service = webhook["clientConfig"]?["service"] ?? .null
      return webhook.string("failurePolicy") != "Ignore"
        && webhook["rules"]?.text().contains(/"pods"|"\*(\/\*)?"/) == true
        && dead.contains(
          ObjectKey(namespace: service.string("namespace"), name: service.string("name")))
    }?.string("name")
  }

  private func judge(_ finding: inout Impact, _ entry: Watched, _ workload: Baseline.Workload) {
    let short = "\(entry.missing) of \(counted(workload.strength, "replica")) short"
    let left = "\(entry.fewest) of \(workload.strength) replicas left"
    func set(_ severity: Severity, _ effect: String, outage: Streak? = nil) {
      finding.severity = severity
      finding.effect = effect
      finding.outage = outage?.longest ?? .zero
      finding.isLasting = outage?.holds ?? false
    }
    let hasNoReplica = entry.down.holds || entry.down.longest > .zero
    // Where there is a Service, requests decide. Other workloads behind it may stand in.
    let outage =
      workload.services.isEmpty
      ? RequestWatch.Outage(streak: entry.down, isTotal: true, answer: nil, part: .whole)
      : outage(inFrontOf: entry.index)
    if hasNoReplica, let outage, outage.isTotal {
      let streak = outage.streak
      let aftermath = streak.holds || entry.missing == 0 ? "" : ", then " + short
      set(
        outage.severity, (streak.holds ? "down, " : "down ") + streak.words + aftermath,
        outage: streak)
      finding.down = streak.longest
    } else if hasNoReplica {
      let names = workload.services.map { baseline.entrances[$0].object.key.name }.listed(limit: 3)
      set(
        finding.recovers ? .losesRequests : .staysShort,
        "has no replica \(entry.down.words)"
          + (outage == nil ? ", but Service \(names) keeps serving" : ""))
    } else if entry.belowMajority.longest > .zero {
      let lost = "\(finding.missing.atWorst) of \(workload.strength) replicas"
      set(
        .losesMajority, "loses \(lost), and so its majority, \(entry.belowMajority.words)",
        outage: entry.belowMajority)
    } else if let budget = workload.budget, entry.belowBudget.longest > .zero {
      set(
        .belowBudget,
        "falls below its budget \(budget.name) with \(left), \(entry.belowBudget.words)",
        outage: budget.isFloor ? entry.belowBudget : nil)
    } else if entry.missing > 0 {
      set(.staysShort, (outage == nil ? "keeps serving, but stays " : "stays ") + short)
    } else if outage != nil {
      // The Service has the finding.
      finding.lostRequests = 0
    } else if finding.lostRequests > 0 {
      set(
        .losesRequests,
        "keeps serving and recovers; some requests fail for \(loss(of: workload).span.roundedText)")
    }
  }

  /// - Parameter canEvict: whether the end of a pod's toleration would change anything.
  private func cause(
    of finding: Impact, _ entry: Watched, _ workload: Baseline.Workload, canEvict: Bool
  ) -> [String] {
    func summary(_ answer: WhyNot) -> String? {
      guard case .waiting(let wait)? = answer.rootObstacle, case .toleration = wait.reason else {
        return answer.summary
      }
      return canEvict ? answer.summary : nil
    }
    let placement = finding.severity >= .belowBudget ? [placement(of: workload)] : []
    if finding.recovers {
      guard finding.severity > .harmless else { return [] }
      if finding.severity > .losesRequests { return placement + entry.delays.compactMap(summary) }
      return failure.kind == "node" || failure.kind == "zone"
        ? ["Services keep sending requests to the dead pods."] + (routingCause.map { [$0] } ?? [])
        : workload.services.compactMap(requests.lastFailure).prefix(1).map {
          "Requests fail because \($0.reason)."
        }
    }
    if workload.controller == nil { return ["The pod is not replaceable: it has no controller."] }
    if isControlPlaneDown {
      return placement + [
        "Its pods are neither replaced nor taken out of Services while the control plane is down."
      ]
    }
    if workload.isDaemonSet, entry.missing == 0 { return placement }
    let limits = [confinement(of: workload), strandedVolume(of: workload)].compactMap { $0 }
    return (workload.strength == 1 && !limits.isEmpty ? [] : placement) + limits
      + (obstacle(entry).flatMap(summary).map { [$0] } ?? [])
  }

  private func placement(of workload: Baseline.Workload) -> String {
    guard failure != .upgrade else {
      if workload.strength == 1 { return "Only one replica of it works." }
      let nodes = workload.replicas.map(\.pod.spec.nodeName)
      let majority = Majority(of: nodes.count)
      guard
        let shared = nodes.first(where: { node in
          majority.isReached(by: nodes.count { $0 == node })
        })
      else {
        return "The upgrade drains one node after another."
      }
      return
        "\(nodes.count { $0 == shared }) of its replicas run on \(shared), and one drain evicts them."
    }
    let hit = workload.replicas.count {
      $0.isReady && $0.host.map { isAffected(world.hosts[$0]) } == true
    }
    let drained = failure.kind == "drain" ? " The drain does not wait for a replacement." : ""
    if hit == 0 { return "None of its ready replicas runs \(place)." }
    if workload.strength == 1 {
      return "Its only \(workload.replicas.count > 1 ? "ready " : "")replica runs \(place)."
        + drained
    }
    let share = hit >= workload.replicas.count ? "All" : String(hit)
    return "\(share) of its replicas \(hit == 1 ? "runs" : "run") \(place)." + drained
  }

  private var place: String { (failure.kind == "zone" ? "in zone " : "on ") + failure.name }

  private func isAffected(_ host: Host) -> Bool {
    failure == .zone(host.zone) || failure.kind != "zone" && failure.name == host.name
  }

  private func allowsOnlyFailedNodes(_ matches: (APIObject) -> Bool) -> Bool {
    !world.objects(.node).contains {
      matches($0) && world.host(named: $0.key.name).map(isAffected) == false
    }
  }

  /// Nil unless the workload's node selector or affinity allows only machines that have failed.
  private func confinement(of workload: Baseline.Workload) -> String? {
    guard let spec = workload.replicas.first?.pod.spec else { return nil }
    let affinity = RequiredNodeAffinity(spec)
    guard !affinity.isEmpty,
      allowsOnlyFailedNodes({ affinity.matches($0.metadata.labels, name: $0.key.name) })
    else { return nil }
    let isBySelector =
      !spec.nodeSelector.isEmpty
      && allowsOnlyFailedNodes { spec.nodeSelector.isSubset(of: $0.metadata.labels) }
    return "Its \(isBySelector ? "nodeSelector" : "node affinity") lets it run only \(place)."
  }

  /// Nil unless a lost pod's volume can be used only on machines that have failed.
  private func strandedVolume(of workload: Baseline.Workload) -> String? {
    let lost = workload.replicas.filter { $0.host.map { isAffected(world.hosts[$0]) } == true }
    for claim in lost.flatMap(\.pod.claims) {
      guard
        let bound = world.object(.persistentVolumeClaim, claim.key).map(PersistentVolumeClaim.init),
        let volume: PersistentVolume = world.object(.persistentVolume, bound.volumeKey)?.view(),
        volume.nodeAffinity != nil,
        allowsOnlyFailedNodes({ volume.isAccessible(from: $0.metadata.labels) })
      else { continue }
      return
        "No node \(failure.kind == "zone" ? "outside zone" : "but") \(failure.name) can use the volume of claim \(claim.key.name)."
    }
    return nil
  }

  /// Records the workloads whose pods are still on a node that could not be drained.
  mutating func noteBlockers(on node: String) {
    guard let drain, drain.invocation.exitCode != 0 else { return }
    let budgets = world.objects(.podDisruptionBudget).map(PodDisruptionBudget.init)
    for (index, workload) in baseline.workloads.enumerated()
    where !workload.isDaemonSet && workload.strength > 0
      && !blockers.contains(where: { $0.workload == workload.name })
    {
      guard let staying = replicas(of: index).first(where: { $0.pod.spec.nodeName == node })?.pod
      else { continue }
      let covering = budgets.filter { $0.covers(staying) }
      let answer = WhyNot(
        covering.count == 1 && covering[0].objection != nil
          ? .reconciled(covering[0].object.reference) : .drained(node), in: world)
      let effect = "blocks the drain" + (failure == .upgrade ? " of " + node : "")
      blockers.append(
        Impact(
          workload: workload.name, severity: workload.isOperated ? .unknown : .blocksDrain,
          effect: workload.isOperated ? "unknown; it \(effect) unless its operator acts" : effect,
          blocksDrain: true, strength: workload.strength, fewest: workload.strength,
          last: workload.strength,
          cause: [
            workload.isOperated
              ? "Its operator, which is not simulated, keeps its budget." : answer.summary
          ],
          accepted: workload.annotations.acceptance(of: failure.kind)))
    }
  }
}
