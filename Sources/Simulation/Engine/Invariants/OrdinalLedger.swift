import Basics
import KubeAPI
import Kubelet
import MVCC

/// The state of the `onePodPerOrdinal` rule.
struct OrdinalLedger: Sendable {
  /// Pods that a user deleted without a grace period. An empty name stands for a whole namespace.
  fileprivate var forced: LookupSet<ObjectKey> = LookupSet()
  /// Pods that were removed from etcd without a force deletion while their containers were running.
  fileprivate var lingering: LookupTable<ObjectKey, Pod> = LookupTable()

  mutating func observe(userRequest request: APIRequest) {
    if request.kind == .pod, request.options.gracePeriodSeconds == 0 { forced.insert(request.key) }
  }
}

// A StatefulSet's pod must not be created while the containers of its predecessor run.
extension World {
  mutating func checkOrdinals(in store: MVCC.Store, after revision: Int64) {
    guard activatedKinds.contains(.statefulSet) else { return }
    for position in store.firstPosition(atOrAfter: revision + 1)..<store.history.endIndex {
      let event: MVCC.Event = store.history[position]
      guard event.kv.isTombstone || event.kv.version == 1,
        let pod: Pod = (event.kv.isTombstone ? event.previous : event.kv)?.value.storedObject?.pod,
        pod.metadata.controller?.kind == "StatefulSet",
        !monitor.interventions.contains(where: { $0.contains(event.kv.key) })
      else { continue }
      guard !event.kv.isTombstone else {
        if !wasForced(pod), hasRunningContainers(pod) { monitor.ordinals.lingering[pod.key] = pod }
        continue
      }
      monitor.count(.onePodPerOrdinal)
      if let old: Pod = monitor.ordinals.lingering.removeValue(forKey: pod.key),
        hasRunningContainers(old)
      {
        monitor.breach(
          .onePodPerOrdinal, at: now,
          "\(pod.reference.text) was created while its predecessor runs on \(old.spec.nodeName)")
      }
    }
  }

  /// Whether the pod was deleted without its kubelet confirming that it had stopped.
  private func wasForced(_ pod: Pod) -> Bool {
    guard let node: Node = object(.node, ObjectKey(name: pod.spec.nodeName))?.node else {
      return true
    }
    let isDeclaredOver: Bool =
      pod.isFinished
      && pod.status.containerStatuses.contains { $0.state.isRunning }
    return isDeclaredOver || pod.spec.terminationGracePeriodSeconds == 0
      || node.spec.taints.contains { $0.key == Taint.outOfService }
      || monitor.ordinals.forced.contains(pod.key)
      || monitor.ordinals.forced.contains(ObjectKey(namespace: pod.key.namespace, name: ""))
  }

  private func hasRunningContainers(_ pod: Pod) -> Bool {
    host(named: pod.spec.nodeName).map(runningPods)?.contains { $0.uid == pod.metadata.uid } == true
  }

  /// The pods that have a running container on a machine, whatever the API says about them.
  package func runningPods(on host: Host) -> [(key: ObjectKey, uid: UID)] {
    guard host.isPowered, let process: Process = process(.containerRuntime, on: host.id) else {
      return []
    }
    let runtime: RuntimeSnapshot = runtimes[process.index].snapshot
    return runtime.sandboxes.filter { sandbox in
      sandbox.isReady
        && runtime.containers.contains { $0.sandbox == sandbox.id && $0.state == .running }
    }.map { ($0.pod, mirrorUID(of: $0.pod, on: host) ?? $0.uid) }
  }

  /// A static pod runs under another UID than the one that the API knows it by.
  private func mirrorUID(of pod: ObjectKey, on host: Host) -> UID? {
    let isStatic = nodes[host.id]?.manifests.contains { $0.mirrorKey(on: host.name) == pod } == true
    return isStatic ? object(.pod, pod)?.metadata.uid : nil
  }
}
