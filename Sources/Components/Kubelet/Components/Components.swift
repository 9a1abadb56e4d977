import Basics
import ControllerRuntime
import KubeAPI

struct ComponentState: Sendable {
  var statuses: [ComponentStatus] = []
  var commands: [ComponentCommand] = []
  /// Components whose mirror pod was requested and has not come back through the watch.
  var awaitedMirrors: [String] = []
  /// A mirror pod was requested before its namespace existed.
  var wasTooEarly: Bool = false
}

// Decides which components run: those with a manifest, and kube-proxy while its pod is bound here.
// A mirror pod only reports on a static pod, so deleting it stops nothing.
extension KubeletWork {
  mutating func hostChanged(_ report: HostReport, _ step: inout Step) {
    components.statuses = report.components
    if runtime.hasCNIConfig != report.isNetworkReady {
      runtime.hasCNIConfig = report.isNetworkReady
      if runtime.isNetworkReady { armFastStatus(&step) }
    }
    manifestsChanged(report.staticPods, &step)
    reconcileComponents(&step)
    for worker in componentWorkers {
      if let failure = report.probeFailure, failure.component == worker.pod.component {
        recordFailedProbe(failure, worker, &step)
      }
      update(worker.number, &step) { kubelet, worker, step in kubelet.requestSync(&worker, &step) }
    }
    if pressure.exhausted != report.exhausted {
      pressure.exhausted = report.exhausted
      monitorPressure(&step)
    }
  }

  private var componentWorkers: [PodWorker] {
    workers.values.compactMap { $0.wrappedValue.component == nil ? nil : $0.wrappedValue }
  }

  /// The position in `components.statuses` of the component that a pod runs.
  func component(of pod: Pod) -> UInt8? {
    guard let name: String = pod.component else { return nil }
    return components.statuses.firstIndex { $0.name == name }.map { UInt8($0) }
  }

  mutating func reconcileComponents(_ step: inout Step) {
    guard runtime.lostAt == nil, !components.statuses.isEmpty else { return }
    let knowsPods: Bool = pods.hasSynced && runtime.hasList && runtime.found == nil
    let all: [PodWorker] = componentWorkers
    for (index, status) in components.statuses.enumerated() {
      let own: [PodWorker] = all.filter { $0.component == UInt8(index) }
      if status.name == "kube-proxy" {
        if knowsPods { setWanted(own.contains { $0.state == .syncing }, component: index) }
        continue
      }
      let hasManifest: Bool = status.manifest != nil
      if hasManifest != status.isWanted {
        note(hasManifest ? .startsStaticPod : .stopsStaticPod, status, &step)
        setWanted(hasManifest, component: index)
      }
      if !own.isEmpty {
        components.awaitedMirrors.removeAll { $0 == status.name }
      } else if knowsPods {
        createMirrorPod(of: status, &step)
      }
    }
  }

  mutating func setWanted(_ isWanted: Bool, component index: Int) {
    guard components.statuses[index].isWanted != isWanted else { return }
    components.statuses[index].isWanted = isWanted
    if !isWanted { components.statuses[index].starts = 0 }
    components.commands.append(
      ComponentCommand(name: components.statuses[index].name, shouldRun: isWanted))
  }

  /// Nil while the component has no manifest.
  func staticPod(of status: ComponentStatus) -> Pod? {
    guard var pod: Pod = status.manifest else { return nil }
    let key: ObjectKey = mirrorKey(of: status)
    pod.metadata = ObjectMeta(name: key.name, namespace: key.namespace)
    pod.metadata.labels = status.manifest?.metadata.labels ?? [:]
    pod.metadata.annotations = status.manifest?.metadata.annotations ?? [:]
    pod.makeStatic(on: config.nodeName, hash: Hexadecimal.hash(key.name) ^ status.revision)
    // The engine restarts the process whatever the manifest says.
    pod.spec.restartPolicy = "Always"
    for at in pod.spec.containers.indices where pod.spec.containers[at].restartPolicy != nil {
      pod.spec.containers[at].restartPolicy = "Always"
    }
    return pod
  }

  private mutating func createMirrorPod(of status: ComponentStatus, _ step: inout Step) {
    guard !components.awaitedMirrors.contains(status.name),
      let request: APIRequest = staticPod(of: status).flatMap(mirrorCreation)
    else { return }
    components.awaitedMirrors.append(status.name)
    client.call(request, tag: .mirrorPod(status.name), now: step.now, into: &step.effects)
  }

  /// The next status batch tries again if the pod has not appeared by then.
  mutating func mirrorPodAnswered(_ name: String, _ response: APIResponse, _ step: inout Step) {
    guard components.awaitedMirrors.contains(name) else { return }
    if response.refusal?.isNotFound == true {
      // So does the first news of any other pod in that namespace.
      components.awaitedMirrors.removeAll { $0 == name }
      components.wasTooEarly = true
    }
    armStatusBatch(&step)
  }

  mutating func retryMirrorPods(_ step: inout Step) {
    guard !components.awaitedMirrors.isEmpty || components.wasTooEarly else { return }
    (components.awaitedMirrors, components.wasTooEarly) = ([], false)
    reconcileComponents(&step)
  }

  func mirrorKey(of status: ComponentStatus) -> ObjectKey {
    ObjectKey(namespace: "kube-system", name: "\(status.name)-\(config.nodeName)")
  }

  func note(_ decision: ControllerDecision, _ status: ComponentStatus, _ step: inout Step) {
    let file: Basis.Input = Basis.Input(
      "\(status.name).yaml", status.manifest == nil ? "absent" : "present", .memory)
    step.decide(
      ObjectReference(.pod, mirrorKey(of: status)), decision,
      Basis("static pods", inputs: [file], parameters: [.staticPodPath]))
  }
}

extension Step {
  mutating func decide(
    _ subject: ObjectReference, _ decision: ControllerDecision, _ basis: Basis
  ) {
    effects.note(Note(.decision, subject, .controller("kubelet", decision), basis: basis))
  }
}
