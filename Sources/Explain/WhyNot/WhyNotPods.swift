import Basics
import Engine
import Inspection
import KubeAPI
import KubeScheduler
import Kubelet
import SimulationKernel

/// The requirement chains of pods.
extension World {
  private func requirement(
    _ words: String, _ isMet: Bool, _ details: [String] = []
  ) -> WhyNot.Requirement {
    WhyNot.Requirement(words: words, isMet: isMet, details: details)
  }

  func whyNotRunning(_ key: ObjectKey) -> WhyNot {
    let runs = object(.pod, key)?.pod?.status.phase == "Running"
    let question = "why is pod \(key.text) not \(runs ? "ready" : "running")?"
    func answer(_ list: [WhyNot.Requirement], _ waiter: WhyNot.Waiter?) -> WhyNot {
      WhyNot(question: question, requirements: list, waiter: waiter)
    }
    guard let pod = object(.pod, key)?.pod else {
      return answer(
        [requirement("there is such a pod", false)],
        WhyNot.Waiter(nil, "nobody is asked to create it"))
    }
    var list = [requirement("there is such a pod", true)]
    if pod.metadata.deletionTimestamp != nil {
      list.append(requirement("it is not being deleted", false))
      return answer(list, whyNotGone(pod.reference).waiter)
    }
    let isBound = !pod.spec.nodeName.isEmpty
    guard isBound else {
      let (more, waiter) = whyUnbound(pod)
      return answer(list + more, waiter)
    }
    list.append(requirement("it is bound to a node: \(pod.spec.nodeName)", true))
    let (more, waiter) = whyNotStarted(pod)
    return answer(list + more, waiter)
  }

  /// What keeps a pod from being ready, in a line of another answer.
  func whatIsMissing(to pod: Pod) -> String {
    guard let unmet = whyNotRunning(pod.key).unmet else { return "ready any moment" }
    // On its node the first detail is the cause; before, there is one for every kind of node.
    let cause = pod.spec.nodeName.isEmpty ? nil : unmet.details.first
    return unmet.lack + (cause.map { "; \($0)" } ?? "")
  }

  /// From the scheduler's leader to the verdict on every node.
  private func whyUnbound(_ pod: Pod) -> ([WhyNot.Requirement], WhyNot.Waiter?) {
    guard let leader = leaders(of: "kube-scheduler").first, let host = host(named: leader),
      let process = process(.scheduler, on: host.id)
    else {
      let election = whyNoLeader("kube-scheduler")
      return (
        [requirement("a scheduler leads", false, election.obstacle)], election.waiter
      )
    }
    var list = [requirement("a scheduler leads: \(leader)", true)]
    let scheduler = schedulers[process.index]
    guard let waiting = scheduler.waiting(pod.metadata.uid) else {
      list.append(requirement("the scheduler has it in its queue", false))
      let message = next {
        $0.process == process.id && ($0.subject == pod.reference || $0.topic == .watch)
      }
      return (
        list,
        message.map { WhyNot.Waiter($0) }
          ?? WhyNot.Waiter(name(of: process.id), "hears of the pod, or its binding is under way")
      )
    }
    if let gate = waiting.gate {
      list.append(requirement("no scheduling gate: \(gate)", false))
      return (
        list, WhyNot.Waiter(nil, "until somebody takes the gate off, or its victims are gone")
      )
    }
    let verdict = scheduler.verdicts(for: pod.key)
    let nodes = verdict?.nodes ?? []
    let fits = nodes.filter(\.isFeasible)
    list.append(
      requirement(
        "some node passes every filter: \(fits.count) of \(nodes.count)", !fits.isEmpty,
        refusals(nodes, of: pod)))
    let retry = next { $0.process == process.id && $0.subject == pod.reference }
    let cycle = next { $0.process == process.id && $0.topic == .scheduling && $0.kind == .timer }
    if !fits.isEmpty {
      list.append(requirement("its turn has come", false))
      return (list, (retry ?? cycle).map { WhyNot.Waiter($0) })
    }
    let names = waiting.rejectors.map(\.name).joined(separator: ", ")
    let evidence =
      "a change that may help \(names.isEmpty ? "it" : names): a node added or changed, a pod gone"
    guard let retry else { return (list, WhyNot.Waiter(name(of: process.id), evidence)) }
    return (
      list,
      WhyNot.Waiter(
        who: retry.owner, evidence: evidence + "; without one, " + retry.words,
        earliest: retry.due, item: retry, suppressor: nil)
    )
  }

  /// Each reason once with the nodes that have it, that of the most nodes first.
  private func refusals(_ nodes: [Decision.NodeVerdict], of pod: Pod) -> [String] {
    var groups: [(words: String, nodes: [String])] = []
    for node in nodes where !node.isFeasible {
      let words =
        "\(node.plugin?.name ?? "PreFilter"): " + node.reasons.joined(separator: ", ")
        + (node.plugin == .taintToleration ? untolerated(by: pod, on: node.name) : "")
      if let at = groups.firstIndex(where: { $0.words == words }) {
        groups[at].nodes.append(node.name)
      } else {
        groups.append((words, [node.name]))
      }
    }
    let order = groups.indices.sorted { a, b in
      (-groups[a].nodes.count, a) < (-groups[b].nodes.count, b)
    }
    return order.map { at in
      let names = groups[at].nodes
      let few = names.prefix(3).joined(separator: ", ")
      return "\(names.count == 1 ? "" : "\(names.count) nodes, ")"
        + "\(few)\(names.count > 3 ? ", …" : ""): \(groups[at].words)"
    }
  }

  /// The taint that turns the pod away, as `kubectl taint` writes it: the scheduler's own words only
  /// say that there is one.
  private func untolerated(by pod: Pod, on node: String) -> String {
    let taints = object(.node, ObjectKey(name: node))?.node?.spec.taints ?? []
    let first = TaintToleration.firstUntolerated(pod.spec.tolerations, taints)
    return first.map { " (\($0.text))" } ?? ""
  }

  /// From the node to the container.
  private func whyNotStarted(_ pod: Pod) -> ([WhyNot.Requirement], WhyNot.Waiter?) {
    var list: [WhyNot.Requirement] = []
    guard let host = host(named: pod.spec.nodeName), let kubelet = process(.kubelet, on: host.id)
    else {
      return (
        [requirement("there is a machine \(pod.spec.nodeName)", false)],
        WhyNot.Waiter(nil, "no kubelet of that name exists")
      )
    }
    guard kubelet.isRunning else {
      list.append(requirement("its kubelet runs", false, [state(of: kubelet)]))
      return (list, restart(of: kubelet) ?? eviction(of: pod, without: kubelet))
    }
    list.append(requirement("its kubelet runs", true))
    // Containers that run do without it: a pod that is ready stays so for a while.
    if let runtime = process(.containerRuntime, on: host.id), !runtime.isRunning,
      !pod.status.conditions.isTrue("Ready")
    {
      list.append(requirement("its container runtime answers", false, [state(of: runtime)]))
      return (list, restart(of: runtime) ?? eviction(of: pod, without: runtime))
    }
    let view = kubelets[kubelet.index].view(at: time(of: kubelet.id).monotonic)
    guard let worker = view.pods.first(where: { $0.uid == pod.metadata.uid }) else {
      list.append(requirement("its kubelet has heard of it", false))
      let message = next { $0.process == kubelet.id && $0.subject == pod.reference }
      return (
        list,
        message.map { WhyNot.Waiter($0) }
          ?? WhyNot.Waiter(
            name(of: kubelet.id), "a watch event with the pod",
            suppressor: suppressors(of: kubelet, from: now, to: now).first)
      )
    }
    list.append(requirement("its kubelet has heard of it", true))
    let broken = worker.containers.filter { !$0.isReady }
    var details = broken.map { "container \($0.name): \(Self.words($0, of: pod))" }
    if worker.operation == "mounting volumes", let problem = worker.mountProblem {
      // What keeps every container waiting is told first: few details are shown.
      details.insert("its worker is mounting volumes: \(problem)", at: 0)
    } else if !worker.operation.isEmpty {
      details.append("its worker is \(worker.operation)")
    }
    list.append(
      requirement(
        broken.isEmpty ? "all its containers run and are ready" : "all its containers are ready",
        broken.isEmpty, details))
    let status = pod.status.conditions.isTrue("Ready")
    list.append(requirement("the API has been told", status))
    let step = next { item in
      item.subject == pod.reference && !item.isRoutine
        && (item.process == kubelet.id || processes[item.process].host == host.id)
    }
    let isImage = worker.operation == "pulling image"
    let pull = isImage ? next { $0.topic == .image && processes[$0.process].host == host.id } : nil
    guard broken.isEmpty && status else {
      return (
        list,
        (step ?? pull).map { WhyNot.Waiter($0) }
          ?? WhyNot.Waiter(
            name(of: kubelet.id),
            worker.operation.isEmpty
              ? "its probes, or a change of its containers" : "its worker is \(worker.operation)")
      )
    }
    return (list, nil)
  }

  /// What comes next for a pod whose node misses a process that nobody is about to start.
  private func eviction(of pod: Pod, without missing: Process) -> WhyNot.Waiter {
    let eviction = whyNotEvicted(pod.key).waiter
    return WhyNot.Waiter(
      who: eviction?.who, evidence: eviction?.evidence ?? "until its node is back",
      earliest: eviction?.earliest, item: eviction?.item, suppressor: suppressor(of: missing))
  }

  private static func words(_ container: KubeletView.Container, of pod: Pod) -> String {
    let specs = pod.spec.containers + pod.spec.initContainers
    let spec = specs.first { $0.name == container.name }
    let found = words(ofProblem: container.probeProblem)
    var killed = ""
    if container.wasKilledByLiveness {
      let count = max(1, spec?.livenessProbe?.failureThreshold ?? 1)
      killed = "killed after \(count) failed liveness probe\(count == 1 ? "" : "s")\(found); "
    }
    switch container.state {
    case .waiting(let reason, let message):
      return killed + (message.isEmpty ? reason : "\(reason): \(message)")
    case .terminated(let end):
      return killed + "exited with code \(end.exitCode) (\(end.reason))"
    case .running:
      if !killed.isEmpty { return killed + "running again, not ready yet" }
      // Until a startup probe has passed there is no other.
      let statuses = pod.status.containerStatuses + pod.status.initContainerStatuses
      let isStarted = statuses.first { $0.name == container.name }?.started ?? false
      let probe = spec?.startupProbe != nil && !isStarted ? "startup" : "readiness"
      return "running, its \(probe) probe "
        + (container.probeProblem == nil ? "has not passed" : "fails\(found)")
    default: return "not made yet"
    }
  }

  /// What a probe has found, in one line: what its command prints may have several, or none.
  private static func words(ofProblem found: String?) -> String {
    let lines = (found ?? "").split(whereSeparator: \.isNewline)
    return lines.isEmpty ? "" : ": " + lines.joined(separator: " ")
  }

  func whyNotRescheduled(_ key: ObjectKey) -> WhyNot {
    let question = "why is pod \(key.text) not moved back?"
    guard let pod = object(.pod, key)?.pod else {
      return WhyNot(
        question: question, requirements: [requirement("there is such a pod", false)],
        waiter: WhyNot.Waiter(
          nil, "a pod that was deleted does not come back: its owner made others"))
    }
    let isBound = !pod.spec.nodeName.isEmpty
    return WhyNot(
      question: question,
      requirements: [
        requirement("there is such a pod", true),
        requirement(
          "it has no node: the scheduler places only pods without one"
            + (isBound ? ", this one is on \(pod.spec.nodeName)" : ""), !isBound),
      ],
      waiter: isBound
        ? WhyNot.Waiter(
          nil, "no component moves a running pod; delete or drain it, and its owner makes another")
        : whyNotRunning(key).waiter)
  }
}
