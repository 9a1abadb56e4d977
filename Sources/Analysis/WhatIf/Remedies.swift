import Basics
import Engine
import Explain
import KubeAPI
import Scenarios
import Troubleshooting

/// Looks for a remedy for one finding: applies each candidate to a copy, and plays the failure again.
struct RemedySearch {
  let finding: Impact
  let failure: SingleFailure
  let baseline: Baseline
  let span: Span

  /// The first candidate that ends the finding, or else the one that helps most.
  func run(isCancelled: () -> Bool) -> Remedy? {
    guard let workload = baseline.workloads.first(where: { $0.name == finding.workload }) else {
      return nil
    }
    var best: (remedy: Remedy?, impact: Impact) = (nil, finding)
    func consider(
      _ commands: [Command], _ result: Impact?, isResponse: Bool = false, addsReplicas: Bool = false
    ) -> Bool {
      guard result.map(best.impact.isWorse) ?? true else { return false }
      let remedy = Remedy(
        steps: commands, isResponse: isResponse, addsReplicas: addsReplicas,
        result: result?.verdict ?? "the failure does not affect it")
      best = (remedy, result ?? finding)
      return result.map { $0.outage == .zero && !$0.blocksDrain } ?? true
    }
    for commands in candidates(for: workload) {
      var world = baseline.world
      guard !isCancelled(), Repair(commands).apply(to: &world) else { continue }
      world.advance(to: world.now + .seconds(2))
      world.comeToRest(isCancelled: isCancelled)
      guard HarmCheck(world).harm(since: baseline.world) == nil else { continue }
      let changed = Baseline(
        world, notes: [], skippedFloors: baseline.skippedFloors, allowances: baseline.allowances)
      // A change that keeps replicas from starting is no remedy.
      guard let patched = changed.workloads.first(where: { $0.name == workload.name }),
        patched.strength >= patched.controller.flatMap(world.desiredReplicas) ?? 1
      else { continue }
      let addsReplicas =
        changed.fewestReplicas(of: patched) != baseline.fewestReplicas(of: workload)
      let results = variants(of: changed, isCancelled).flatMap { cluster -> [Impact] in
        let placed = cluster.workloads.first { $0.name == workload.name } ?? patched
        return failures(hitting: placed, in: cluster.world).compactMap {
          replay($0, from: cluster, isCancelled)
        }
      }
      let worst = results.max { $1.isWorse(than: $0) }
      if consider(commands, worst, addsReplicas: addsReplicas) { return best.remedy }
    }
    guard best.remedy == nil, failure.kind == "node", finding.isLasting else { return best.remedy }
    let taint = [Command.markOutOfService(failure.name)]
    let results = variants(of: baseline, isCancelled).compactMap {
      replay(failure, from: $0, response: Repair(taint), isCancelled)
    }
    _ = consider(taint, results.max { $1.isWorse(than: $0) }, isResponse: true)
    return best.remedy
  }

  /// A remedy must also help at the autoscalers' minimum.
  private func variants(of cluster: Baseline, _ isCancelled: () -> Bool) -> [Baseline] {
    cluster.atMinimum(isCancelled: isCancelled).map { [cluster, $0] } ?? [cluster]
  }

  private func replay(
    _ failure: SingleFailure, from baseline: Baseline, response: Repair? = nil,
    _ isCancelled: () -> Bool
  ) -> Impact? {
    var trial = Trial(failure, from: baseline, lasting: span)
    trial.response = response
    return trial.run(isCancelled: isCancelled)?.findings.first {
      $0.workload == finding.workload && $0.severity > .harmless
    }
  }

  /// The pods may have moved, so the failure is played where they are now: in the fullest places.
  private func failures(hitting workload: Baseline.Workload, in world: World) -> [SingleFailure] {
    guard failure != .upgrade else { return [failure] }
    let places = workload.replicas.compactMap(\.host).map {
      failure.kind == "zone" ? world.hosts[$0].zone : world.hosts[$0].name
    }
    let fullest = Set(places).sorted { a, b in
      (places.count { $0 == b }, a) < (places.count { $0 == a }, b)
    }
    return fullest.prefix(3).compactMap { SingleFailure(failure.kind + "/" + $0) }
  }

  // MARK: Candidates

  private func candidates(for workload: Baseline.Workload) -> [[Command]] {
    guard let controller = workload.controller, !workload.isDaemonSet,
      let pod = workload.replicas.first?.pod,
      let selector = baseline.world.object(controller.kind, controller.key)?.json()["spec"]?[
        "selector"],
      selector["matchLabels"] != nil
    else { return [] }
    // Wherever the members run, a failure takes one.
    let losesOnlyOne = finding.severity == .losesMember && finding.missingAllowance != nil
    guard !losesOnlyOne || finding.blocksDrain else { return [] }
    let isEviction = failure.kind == "drain" || failure == .upgrade
    let budgets = baseline.world.objects(.podDisruptionBudget).map(PodDisruptionBudget.init).filter
    { $0.covers(pod) }
    func patch(
      _ fields: [(path: String, value: JSONValue)], of object: ObjectReference = controller
    ) -> Command {
      var body = JSONObject()
      for (path, value) in fields { body[path: "spec." + path] = value }
      return object.kubectl("patch", with: ["-p", JSONValue.object(body).text()])
    }
    if finding.severity == .losesRequests {
      let hook = JSONValue.fields([
        "preStop": JSONValue.fields(["sleep": JSONValue.fields(["seconds": Int64(5)])])
      ])
      let containers = pod.spec.containers.map {
        JSONValue.fields(["name": $0.name, "lifecycle": hook])
      }
      let hasHook = pod.spec.containers.contains { $0.carried["lifecycle"]?["preStop"] != nil }
      return isEviction && !hasHook
        ? [[patch([("template.spec.containers", .array(containers))])]] : []
    }
    // The replicas of a Deployment would share one disk, which only one node can use.
    let hasOwnDisk = pod.claims.contains {
      baseline.world.object(.persistentVolumeClaim, $0.key)?.json()["spec"]?["accessModes"]?.text()
        .contains("Once") == true
    }
    if hasOwnDisk, controller.kind != .statefulSet, finding.severity != .blocksDrain { return [] }
    let desired =
      hasOwnDisk && controller.kind != .statefulSet
      ? .max : baseline.world.desiredReplicas(of: controller) ?? 1
    let needed = finding.severity == .belowBudget ? (workload.budget?.needed ?? 1) + 1 : 2
    let count: [(path: String, value: JSONValue)] =
      desired < needed ? [("replicas", .integer(Int64(needed)))] : []
    let constraint = JSONValue.fields([
      "maxSkew": Int64(1),
      "topologyKey": failure.kind == "zone"
        ? "topology.kubernetes.io/zone" : "kubernetes.io/hostname",
      "whenUnsatisfiable": "DoNotSchedule", "nodeTaintsPolicy": "Honor", "labelSelector": selector,
      "matchLabelKeys": controller.kind == .deployment ? ["pod-template-hash"].json : nil,
    ])
    let spread =
      count + [
        (path: "template.spec.topologySpreadConstraints", value: JSONValue.array([constraint]))
      ]
    let freed =
      spread
      + ["nodeSelector", "affinity"].map { (path: "template.spec." + $0, value: JSONValue.null) }
    var budget: [Command] = []
    if isEviction, let old = budgets.first {
      budget = budgets.dropFirst().map { $0.object.reference.kubectl("delete") }
      if finding.severity == .blocksDrain {
        budget.append(
          patch(
            [
              ("minAvailable", .null), ("maxUnavailable", .integer(1)),
              ("unhealthyPodEvictionPolicy", .string("AlwaysAllow")),
            ], of: old.object.reference))
      }
    } else if isEviction {
      let labels = (selector["matchLabels"]?.objectValue?.fields ?? []).map {
        "\($0.key)=\($0.value.stringValue ?? "")"
      }
      let name =
        controller.key.name + (baseline.idleBudgets.contains(controller.key) ? "-pods" : "")
      let flags = ["--selector=" + labels.joined(separator: ","), "--max-unavailable=1"]
      budget = [.kubectl(["create", "pdb", name] + flags, in: controller.key.namespace)]
    }
    let raised = baseline.floors(of: workload).filter { $0.replicas < needed }.compactMap {
      $0.patch(needed...max(needed, Int($0.autoscaler?.maxReplicas ?? 0)))
    }
    var lists = [[patch(spread)] + budget]
    if isEviction, !budget.isEmpty {
      lists.insert((count.isEmpty ? [] : [patch(count)]) + budget, at: 0)
    }
    if finding.severity == .staysShort || !finding.recovers {
      lists += [[Command.addWorker, patch(spread)] + budget, [.addWorker]]
    }
    if !pod.spec.nodeSelector.isEmpty || pod.boxed.json()["spec"]?["affinity"] != nil {
      lists.append([patch(freed)] + budget)
    }
    return lists.map { (desired == .max ? [] : raised) + $0 }
  }
}
