import Basics
import Engine
import KubeAPI

// What kubelets wait for.
extension World {
  func podWaits(_ observation: Observation) -> [Wait] {
    guard observation.pods.userCount <= ClusterPicture.tileLimit,
      observation.pods.readyCount < observation.pods.userCount
        || observation.pods.userTally.byStatus.contains(where: { $0.status == .terminating })
    else { return [] }
    var timers: [PendingItem]?
    return observation.pods.userPods.compactMap { pod in
      guard pod.isTerminating || !pod.isReady && !pod.phase.isFinished,
        let node = observation.nodes.place(of: pod.node).map({ observation.nodes[$0] }),
        // A kubelet that is cut off has not heard of a deletion, and tells nobody of a restart.
        node.isPowered, node.isReady, !isSilenced(node.host),
        let object = object(.pod, pod.key)?.pod
      else { return nil }
      if let end = object.metadata.deletionTimestamp {
        guard end > wallClock, let seconds = object.metadata.deletionGracePeriodSeconds else {
          return nil
        }
        return Wait(
          .termination, on: pod.node, pod: pod.key, due: now + (end - wallClock),
          length: .seconds(Int(min(seconds, 1 << 31))))
      }
      if pod.summary.status == .running || pod.summary.status == .containerCreating {
        return probeWait(of: object)
      }
      timers = timers ?? pending(limit: 200, scanning: 5_000).filter { $0.topic == .backoff }
      let syncs = (timers ?? []).filter {
        $0.subject == object.reference && $0.controller == nil
          && processes[$0.process].role == .kubelet
      }.map(\.due)
      if let kubelet = process(.kubelet, on: node.host), kubelet.isRunning {
        let local = time(of: kubelet.id).monotonic
        if let (end, length) = kubelets[kubelet.index].restartBackOff(ofPod: pod.key, at: local) {
          // The container starts at the first sync after the back-off.
          let earliest = now + (end - local)
          let due = syncs.first { $0 >= earliest - .milliseconds(100) } ?? earliest
          return Wait(
            .backOff, on: pod.node, pod: pod.key, due: due, length: max(length, due - now))
        }
      }
      // Most syncs fall within a pull's back-off, and try nothing.
      let status = pod.summary.status.ofAnyContainer
      guard status != .errImagePull, status != .imagePullBackOff else { return nil }
      // A missing Secret or a back-off that has run out waits for the pod's next sync.
      let hasExited = [.error, .completed, .oomKilled, .crashLoopBackOff].contains(status)
      guard let due = syncs.first, !hasExited || pod.summary.restarts > 0 else { return nil }
      return Wait(
        .backOff, on: pod.node, pod: pod.key, due: due, length: Wait.usualLength(atLeast: due - now)
      )
    }
  }

  /// Whether a pod is not ready because a probe has failed, and not because none has run yet or its
  /// node is silent.
  func hasFailedProbe(_ pod: ObjectKey) -> Bool {
    guard object(.pod, pod)?.pod?.status.conditions.isTrue("ContainersReady") == false else {
      return false
    }
    return objects(.event, in: pod.namespace, prefix: pod.name + ".").contains {
      $0.event?.reason == "Unhealthy"
    }
  }

  /// The initial delay of a probe that keeps a running pod from being ready.
  private func probeWait(of pod: Pod) -> Wait? {
    for status in pod.status.containerStatuses where !status.ready {
      guard case .running(let start?) = status.state,
        let container = pod.spec.containers.first(where: { $0.name == status.name }),
        let probe = status.started == true ? container.readinessProbe : container.startupProbe
      else { continue }
      let delay = Span.seconds(Int(probe.initialDelaySeconds))
      guard delay >= .seconds(3), start + delay > wallClock else { continue }
      return Wait(
        .probe, on: pod.spec.nodeName, pod: pod.key, due: now + (start + delay - wallClock),
        length: delay)
    }
    return nil
  }
}
