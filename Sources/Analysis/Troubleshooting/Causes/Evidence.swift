import Engine
import Inspection
import KubeAPI
import Kubectl

// Finds the line that a real cluster would offer: from a log, an Event or a condition.
extension Lab {
  mutating func evidence(of symptom: Symptom, in world: World) -> String? {
    guard let subject = symptom.subject else { return nil }
    let pod = Mechanism(world).pods(behind: subject).first
    let isCalling = symptom == .ownCalls(subject)
    if let pod, let line = logLine(of: pod, isCalling: isCalling, in: world) { return line }
    // The scheduler's message is about all nodes, and a daemon pod is meant for one.
    if pod?.metadata.controller?.kind == "DaemonSet", pod?.spec.nodeName == "" { return nil }
    let isUnready = pod.map { !$0.isReady || PodSummary($0).restarts > 1 }
    let sets = world.objects(.replicaSet, in: subject.key.namespace, prefix: subject.key.name + "-")
      .filter { world.workload(of: $0) == subject && $0.workload?.progress?.isComplete == false }
    let claims = (pod?.claims ?? []).map { ObjectReference(.persistentVolumeClaim, $0.key) }.filter
    {
      world.object($0.kind, $0.key)?.view(as: PersistentVolumeClaim.self)?.phase == "Pending"
    }
    let objects =
      claims + (isUnready == true ? [pod?.reference].compactMap { $0 } : []) + sets.map(\.reference)
      + (subject.kind == .node ? [] : [subject])
    return objects.lazy.compactMap { Self.warning(about: $0, in: world) }.first
  }

  private mutating func logLine(of pod: Pod, isCalling: Bool, in world: World) -> String? {
    let statuses = pod.status.initContainerStatuses + pod.status.containerStatuses
    let crashed = statuses.first { status in
      if case .terminated(let end) = status.state { return end.exitCode != 0 }
      return status.restartCount > 0 && !status.ready || status.restartCount > 1
    }
    guard
      let container = crashed
        ?? statuses.first(where: { $0.state.isRunning && (isCalling || !$0.ready) })
    else { return nil }
    var copy = world
    let previous = crashed?.state.isRunning == true ? ["--previous"] : []
    let logs = ["logs", pod.key.name, "-n", pod.key.namespace, "-c", container.name, "--tail=15"]
    let result = charging(&copy) { KubectlInvocation.run(logs + previous, on: &$0) }
    let lines = result.output.split(whereSeparator: \.isNewline).filter {
      !$0.allSatisfy(\.isWhitespace)
    }
    // A program that goes on failing has said the present reason last.
    let telling = (crashed == nil ? lines.reversed() : lines).first(where: Complaint.isFailure)
    // A container that was killed has not said why.
    let exit = [container.state, container.lastState].compactMap { state -> Int32? in
      if case .terminated(let end) = state { end.exitCode } else { nil }
    }.first
    let hasGivenUp = crashed != nil && (1..<128).contains(exit ?? 0)
    guard let quoted = telling ?? (hasGivenUp ? lines.last : nil) else { return nil }
    return "The log of \(container.name) says: \(String(quoted).clipped(to: 200))"
  }

  private static func warning(about object: ObjectReference, in world: World) -> String? {
    let events = world.allEvents(about: object.kind, object.key)
    let warnings = events.filter { event in
      // A FailedCreate is out of date once a SuccessfulCreate follows it, and so on.
      let success = "Successful" + event.reason.dropFirst("Failed".count)
      let isOutdated = events.contains {
        $0.reason == success && $0.resourceVersion > event.resourceVersion
      }
      return event.type == "Warning" && !isOutdated
    }
    // A back-off only repeats that something else has failed.
    let telling = warnings.filter { $0.reason != "BackOff" && Complaint($0.message) != .imageState }
    // A container that is killed for one probe usually fails its readiness probe too.
    let killing = telling.filter { $0.reason == "Unhealthy" && !$0.message.hasPrefix("Readiness") }
    let newest = telling.max { $0.resourceVersion < $1.resourceVersion }
    let chosen = newest?.reason == "Unhealthy" ? killing.last ?? newest : newest
    return chosen.map {
      "Its \($0.reason) event says: " + Complaint.withoutPreemption($0.message).clipped(to: 240)
    }
  }
}
