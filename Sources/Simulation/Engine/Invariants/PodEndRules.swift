import Basics
import KubeAPI
import Kubelet
import MVCC

/// The state of the rules `statusesStored` and `deletedPodsGo`.
struct PodSuspects: Sendable {
  fileprivate struct Suspect: Sendable {
    let uid: UID
    let resourceVersion: Int64
    let since: Tick
  }

  fileprivate var list: [Suspect] = []
  fileprivate var nextCheck: Tick = .zero
}

// Once a kubelet has seen a pod's stored revision and has nothing under way for it, nothing will
// change that pod. Its stored status must then be the kubelet's, and if it was deleted, only a
// finalizer may keep it. A kubelet that is down or cut off never gets to that point.
extension World {
  private static let podCheckInterval: Span = .seconds(20)
  /// How long one revision of a pod must have broken a rule.
  private static let podPatience: Span = .minutes(1)
  /// All kubelets run the same code, so a large cluster needs no more.
  private static let checkedKubelets: Int = 20

  mutating func checkPodEnds() {
    // After a restore, one revision number can stand for two different pods.
    guard now >= monitor.podSuspects.nextCheck, etcd.restoreCount == 0 else { return }
    let known = monitor.podSuspects.list
    monitor.podSuspects = PodSuspects(list: [], nextCheck: now + Self.podCheckInterval)
    for settled in settledPods {
      guard let pod = storedPod(for: settled) else { continue }
      let isDeleted = pod.metadata.deletionTimestamp != nil
      let rule: InvariantMonitor.Rule = isDeleted ? .deletedPodsGo : .statusesStored
      monitor.count(rule)
      let problem = isDeleted ? pod.deletionProblem : pod.difference(from: settled.status)
      guard let problem else { continue }
      let earlier = known.first {
        $0.uid == settled.uid && $0.resourceVersion == settled.resourceVersion
      }
      let since = earlier?.since ?? now
      monitor.podSuspects.list.append(
        PodSuspects.Suspect(
          uid: settled.uid, resourceVersion: settled.resourceVersion, since: since))
      if now - since >= Self.podPatience {
        monitor.breach(rule, at: now, "\(pod.reference.text) \(problem)")
      }
    }
  }

  private var settledPods: [SettledPod] {
    let running = hosts.indices.lazy.compactMap { self.process(.kubelet, on: $0) }.filter {
      $0.isRunning
    }
    return Array(running.prefix(Self.checkedKubelets)).flatMap { kubelets[$0.index].settledPods }
  }

  /// Nil unless etcd has the very revision that the kubelet has seen, from an API server.
  private func storedPod(for settled: SettledPod) -> Pod? {
    let key = Key(Self.storageKey(of: ObjectReference(.pod, settled.key)))
    guard store?.get(key)?.modRevision == settled.resourceVersion,
      !monitor.interventions.contains(where: { $0.contains(key) }),
      let pod = object(.pod, settled.key)?.pod, pod.metadata.uid == settled.uid
    else { return nil }
    return pod
  }
}

extension Pod {
  fileprivate var deletionProblem: String? {
    guard metadata.finalizers.isEmpty else { return nil }
    return "was deleted and has no finalizer, but the kubelet on \(spec.nodeName) leaves it there"
  }

  fileprivate func difference(from own: PodStatus?) -> String? {
    guard let own, own.gist != status.gist else { return nil }
    return "is stored as \(status.gist), but the kubelet on \(spec.nodeName) has \(own.gist)"
  }
}

extension PodStatus {
  /// What the controllers and `kubectl get pods` go by.
  fileprivate var gist: String {
    let state = reason.isEmpty ? phase.text : "\(phase) (\(reason))"
    let readiness = isReady ? "ready" : "not ready"
    let restarts = containerStatuses.reduce(0) { $0 + Int($1.restartCount) }
    return "\(state), \(readiness), with \(restarts) restarts"
  }
}
