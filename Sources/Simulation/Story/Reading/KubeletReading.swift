import Basics
import Engine
import Inspection
import KubeAPI

// What the kubelet does about pods, and what it reports of them and of its node.
extension RecordReading {
  func outcome(of event: Note.PodEvent) -> Outcome {
    switch event {
    case .startedInit(let name, _, _, let isSidecar):
      return .step(Draft(.startsInitContainer(name, isSidecar: isSidecar)))
    case .restarted(_, let end): return .step(Draft(.restarts, because: Clause(end.text)))
    // The report that the pod is ready follows at once.
    case .probeDecided(_, "readiness", passes: true, _, _): return .partOfStep
    case .probeDecided(_, _, passes: true, _, _):
      var draft = Draft(.seesStartupProbePass)
      draft.comparison = compared
      return .step(draft)
    case .probeDecided: return .step(Draft(.countsAsUnready, comparing: compared))
    case .backsOff: return .step(Draft(.delaysRestart, comparing: compared))
    case .updatedVolume(let source):
      guard case .changed(let field)? = sights.first?.event else {
        return .step(Draft(.updatesVolume(from: source)))
      }
      let because = Clause("\(field.forms[field.forms.count - 1]) has changed")
      return .step(Draft(.updatesVolume(from: source), because: because))
    case .obtained(let requirement): return .step(Draft(.obtains(requirement)))
    }
  }

  func outcome(ofExit name: String, code: Int, reason: String) -> Outcome {
    guard let pod = note.subject.flatMap({ objects.pod($0.key) }),
      pod.metadata.deletionTimestamp == nil
    else { return .partOfStep }
    guard code == 0 else {
      let because =
        reason == "OOMKilled" ? Clause("a container ran out of memory (OOMKilled)") : nil
      return .step(Draft(.seesExit(code: code), because: because))
    }
    let isInit = pod.spec.initContainers.contains { $0.name == name && !$0.isSidecar }
    // The pod's completion, or the container's restart, tells any other.
    return isInit ? .step(Draft(.seesInitContainerEnd(name))) : .partOfStep
  }

  func draft(ofStop name: String, _ reason: Note.KillReason) -> Draft {
    Draft(.stopsContainer(name), comparing: compared, because: Clause(reason.text))
  }

  /// Without a probe, a container that is about to crash again counts as ready for a moment.
  func mayCrashAgain(_ pod: Pod) -> Bool {
    guard pod.spec.containers.allSatisfy({ $0.readinessProbe == nil }) else { return false }
    let moment = Span.seconds(5)
    let ageOfRecord = world.now - entry.at
    return pod.status.containerStatuses.contains { status in
      guard case .running(let start?) = status.state else { return true }
      let hasJustStarted = world.wallClock - start < ageOfRecord + moment
      return status.restartCount > 0 && hasJustStarted && !status.wasEndedByReboot
    }
  }

  /// The same, if its last run has ended at once.
  func isInCrashLoop(_ pod: Pod) -> Bool {
    mayCrashAgain(pod) && pod.status.containerStatuses.contains(where: \.keepsExiting)
  }

  // MARK: Reports

  func draft(removing pod: Pod?) -> Draft {
    guard let pod else { return Draft(.removesPod) }
    let running = pod.status.containerStatuses.count(where: \.state.isRunning)
    guard running == 0 else { return Draft(.removesPod) }
    return Draft(
      .removesPod, because: Clause("no container runs any more"))
  }

  func draft(from old: Pod, to new: Pod) -> Draft? {
    let before = PodSummary(old)
    let after = PodSummary(new)
    let hasNewStatus = before.status != after.status
    let isProbed = new.lastingContainers.contains { $0.readinessProbe != nil }
    let statusClaims = [Claim.podStatus(new.key, after.status)]
    // A restart has been told when the container started.
    guard after.restarts <= before.restarts else { return nil }
    if new.isReady, !old.isReady {
      // Without a probe, a container that is about to crash again counts as ready for a moment.
      guard after.restarts == 0 || isProbed || !hasNewStatus else { return nil }
      // The node controller had marked it unready, and nothing about its containers has changed.
      let wasOnlyUnheard = old.status.conditions.isTrue("ContainersReady")
      let running = Clause(
        new.spec.initContainers.isEmpty ? "all containers run" : "all app containers run")
      return Draft(
        .reportsReady,
        because: new.reasonForReadiness(after: old) ?? (wasOnlyUnheard ? nil : running),
        claims: [.ready(new.reference), .containerRuns(new.key, on: new.spec.nodeName)])
    }
    if hasNewStatus, after.status == .completed, new.status.phase == .succeeded {
      // A sidecar is stopped at the end, and its exit code does not count.
      let hasSidecar = new.spec.initContainers.contains(where: \.isSidecar)
      let containers = hasSidecar ? "app containers" : "containers"
      return Draft(
        .reportsCompleted, because: Clause("all \(containers) have succeeded"), claims: statusClaims
      )
    }
    if hasNewStatus, PodHealth(status: after.status, isReady: new.isReady) == .failing {
      return kind(ofFailing: new, status: after.status).map { Draft($0, claims: statusClaims) }
    }
    guard old.isReady, !new.isReady, after.status == .running else { return nil }
    return Draft(
      .reportsNotReady, because: new.otherReasonForUnreadiness ?? new.unreadyContainers,
      claims: [.not(.ready(new.reference))])
  }

  private func kind(ofFailing pod: Pod, status: PodSummary.Status) -> Step.Kind? {
    switch status.ofAnyContainer {
    // The exit, the back-off, the eviction and the failed pull are steps of their own.
    case .error, .oomKilled, .unknown, .containerStatusUnknown, .evicted, .imagePullBackOff,
      .crashLoopBackOff:
      nil
    case .errImagePull: .failsToPull(image: pod.unpulledImage ?? "the image")
    case .startError, .containerCannotRun: .failsToStart(status: status)
    case let reason where pod.hasContainer(waitingFor: reason.text): .failsToStart(status: status)
    // A deadline and a node's shutdown end a pod that has started.
    default: Complaint.isRejection(status.text) ? nil : Self.report(of: status)
    }
  }

  private static func report(of status: PodSummary.Status) -> Step.Kind {
    Draft(saying: Phrase("report", slot: Phrase.Slot(after: " as " + status.text)), isTrouble: true)
      .kind
  }

  func draft(from old: Node, to new: Node) -> Draft? {
    let longestMessage = 100
    guard old.isReady else {
      let isReady = new.isReady
      return isReady ? Draft(.reportsNodeReady, claims: [.ready(new.reference)]) : nil
    }
    let worsened = new.status.conditions.first { condition in
      let badStatus = condition.type == "Ready" ? "False" : "True"
      return condition.status == badStatus
        && old.status.conditions[condition.type]?.status != badStatus
    }
    guard let worsened else { return nil }
    let isAboutReady = worsened.type == "Ready"
    return Draft(
      .reportsNodeProblem(
        isAboutReady ? .notReady : .condition(worsened.type),
        message: worsened.message.clipped(to: longestMessage)),
      claims: isAboutReady ? [.not(.ready(new.reference))] : [])
  }
}

extension Pod {

  /// Those that must be ready for the pod to be: all but the init containers that end.
  var lastingContainers: [Container] { spec.initContainers.filter(\.isSidecar) + spec.containers }

  fileprivate var unreadyContainers: Clause? {
    let names = lastingContainers.map(\.name)
    let ready = (status.initContainerStatuses + status.containerStatuses).count {
      $0.ready && names.contains($0.name)
    }
    guard ready < names.count else { return nil }
    let share = "\(ready) of its \(names.count) containers \(ready == 1 ? "is" : "are") ready"
    return Clause(one: names.count == 1 ? "its container is not ready" : share, several: nil)
  }

  /// What the Ready condition gives, unless that is a container which is not ready.
  fileprivate var otherReasonForUnreadiness: Clause? {
    switch status.conditions["Ready"]?.reason {
    case "PodFailed": Clause(one: "the pod has failed", several: "the pods have failed")
    case "ReadinessGatesNotReady": Clause("a readiness gate is not met")
    default: nil
    }
  }

  /// What has changed since a status in which it was not ready; nil if neither a probe nor a gate has.
  fileprivate func reasonForReadiness(after old: Pod) -> Clause? {
    if old.status.conditions["Ready"]?.reason == "ReadinessGatesNotReady" {
      return Clause("the readiness gates are met")
    }
    let statuses = old.status.initContainerStatuses + old.status.containerStatuses
    let readyBefore = statuses.filter(\.ready).map(\.name)
    let hasPassed = lastingContainers.contains {
      $0.readinessProbe != nil && !readyBefore.contains($0.name)
    }
    return hasPassed ? Clause("the readiness probe passes") : nil
  }

  fileprivate func hasContainer(waitingFor reason: String) -> Bool {
    (status.initContainerStatuses + status.containerStatuses).contains {
      if case .waiting(let own, _) = $0.state { own == reason } else { false }
    }
  }

  fileprivate var unpulledImage: String? {
    let failed = (status.initContainerStatuses + status.containerStatuses).first {
      if case .waiting("ErrImagePull", _) = $0.state { true } else { false }
    }
    return (spec.initContainers + spec.containers).first { $0.name == failed?.name }?.image
  }
}

extension ContainerStatus {
  fileprivate var keepsExiting: Bool {
    let briefRun = Span.seconds(2)
    guard restartCount > 0, case .terminated(let end) = lastState, let start = end.startedAt,
      let finish = end.finishedAt
    else { return !state.isRunning }
    return finish - start < briefRun
  }

  fileprivate var wasEndedByReboot: Bool {
    if case .terminated(let end) = lastState { end.reason == "Unknown" } else { false }
  }
}
