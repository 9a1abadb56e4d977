import Basics
import ControllerRuntime
import KubeAPI

// Keeps one mirror pod in the API for each static pod, and no others. A mirror pod gets no worker
// of its own: the static pod's worker writes its status.
extension KubeletWork {
  /// Whether this is a mirror pod, but not that of a control-plane process.
  func isPlainMirror(_ object: APIObject) -> Bool {
    guard let pod = object.pod, pod.isMirror else { return false }
    return component(of: pod) == nil
  }

  /// A request has had its effect once the pod has appeared or gone.
  mutating func mirrorChanged(_ delta: Delta) {
    areStaticPodsStale = true
    if case .updated(let old, let new) = delta, old.metadata.uid == new.metadata.uid { return }
    staticPods.holds.removeAll { $0.key == delta.object.key }
  }

  mutating func reconcileMirrorPods(_ step: inout Step) {
    let cause = step.effects.cause
    let all = staticWorkers
    var mirrors = pods.store.objects.values.filter(isPlainMirror)
    for worker in all {
      let index = mirrors.firstIndex {
        $0.key == worker.key && $0.pod?.staticUID == worker.uid
          && $0.metadata.deletionTimestamp == nil
      }
      let mirror = index.map { mirrors.remove(at: $0) }
      update(worker.number, &step) { kubelet, worker, step in
        kubelet.link(&worker, to: mirror, &step)
      }
      guard mirror == nil, !worker.isGone, !worker.isRejected,
        !mirrors.contains(where: { $0.key == worker.key }),
        let request = mirrorCreation(of: worker.pod), hold(worker.key)
      else { continue }
      client.call(request, tag: .staticMirror(worker.key), now: step.now, into: &step.effects)
    }
    for mirror in mirrors where hold(mirror.key) {
      let isWanted = all.contains { $0.uid == mirror.pod?.staticUID }
      note(isWanted ? .recreatesMirror : .deletesMirror, about: mirror.key, &step)
      var request = APIRequest(
        .delete, .pod, namespace: mirror.key.namespace, name: mirror.key.name)
      request.options.gracePeriodSeconds = 0
      request.options.preconditionUID = mirror.metadata.uid
      client.call(request, tag: .staticMirror(mirror.key), now: step.now, into: &step.effects)
      step.effects.because(cause)
    }
  }

  /// Nil while there is no Node to own the mirror pod.
  func mirrorCreation(of pod: Pod) -> APIRequest? {
    guard let owner = node.object else { return nil }
    var mirror = pod
    mirror.metadata.uid = .none
    mirror.status = PodStatus()
    mirror.metadata.annotations[Pod.mirrorAnnotation] = pod.metadata.annotations[Pod.hashAnnotation]
    mirror.metadata.ownerReferences = [
      OwnerReference(
        apiVersion: "v1", kind: "Node", name: config.nodeName, uid: owner.metadata.uid,
        controller: true)
    ]
    var request = APIRequest(.create, .pod, namespace: pod.key.namespace, name: pod.key.name)
    request.body = .object(mirror.boxed)
    return request
  }

  private mutating func link(_ worker: inout PodWorker, to mirror: APIObject?, _ step: inout Step) {
    guard let mirror, let shown = mirror.pod?.status else {
      worker.mirrorUID = nil
      return
    }
    let old = worker.object
    guard worker.mirrorUID != mirror.metadata.uid else {
      worker.take(mirror)
      compareStatus(&worker, &step)
      if worker.gatesChanged(since: old) { requestSync(&worker, &step) }
      return
    }
    worker.mirrorUID = mirror.metadata.uid
    (worker.object, worker.pod.status) = (mirror, shown)
    guard worker.version > 0 else { return }
    if !shown.qosClass.isEmpty { worker.status.qosClass = shown.qosClass }
    // After a restart of the kubelet, the mirror pod knows when things really happened.
    if let start = shown.startTime { worker.status.startTime = start }
    for (at, own) in worker.status.conditions.enumerated() {
      guard let known = shown.conditions[own.type], known.status == own.status else { continue }
      worker.status.conditions[at].lastTransitionTime = known.lastTransitionTime
    }
    worker.version += 1
    sendStatus(&worker, &step)
  }

  /// Reserves the next request about a mirror pod. Returns false if it is too early for one.
  private mutating func hold(_ key: ObjectKey) -> Bool {
    guard !staticPods.holds.contains(where: { $0.key == key }) else { return false }
    staticPods.holds.append((key, .distantFuture))
    return true
  }

  /// The request is repeated unless the watch shows its effect: soon if it was lost, and at the
  /// pace of the kubelet's `syncFrequency` if it was refused.
  mutating func staticMirrorAnswered(_ key: ObjectKey, _ response: APIResponse, _ step: inout Step)
  {
    guard let at = staticPods.holds.firstIndex(where: { $0.key == key }) else { return }
    var wait = Span.seconds(10)
    if let status = isFailure(response), (400..<500).contains(status.code),
      pods.store.objects[key].map(isPlainMirror) != true
    {
      note(.failsToMirror(error: status.message), about: key, &step)
      wait = .minutes(1)
    }
    staticPods.holds[at].until = step.now + wait
    step.effects.arm(TimerID(tag: Timer.mirror), after: wait)
  }

  mutating func mirrorRetryDue(_ step: inout Step) {
    let now = step.now
    staticPods.holds.removeAll { $0.until <= now }
    areStaticPodsStale = true
  }

  var mirrorRetryPurpose: Deadline? {
    staticPods.holds.min { $0.until < $1.until }.map {
      Deadline(
        .retry, ObjectReference(.pod, $0.key), "writes the mirror pod of \($0.key.text) again")
    }
  }
}
