import ContainerModel
import Basics
import KubeAPI

// The real kubelet polls the runtime for usage. Here the runtime reports a container that departs
// from its idle usage, so idle containers cost nothing.
extension PodWorker {
  /// What a container uses; nothing unless it is running.
  func usage(_ at: Int) -> ResourceUsage {
    // The first report arrives just before the response that says the container has started.
    guard [.created, .running].contains(containers[at].state) else { return ResourceUsage() }
    return containers[at].report.usage ?? spec(at).idleUsage
  }

  var usage: ResourceUsage { containers.indices.reduce(ResourceUsage()) { $0 + usage($1) } }
}

extension KubeletWork {
  mutating func reported(_ report: ContainerReport, by id: ContainerID, _ step: inout Step) {
    guard let number: UInt64 = containerOwners[id] else { return }
    var hasNewUsage: Bool = false
    update(number, &step) { kubelet, worker, step in
      guard let at: Int = worker.containers.firstIndex(where: { $0.id == id }),
        worker.containers[at].report != report
      else { return }
      hasNewUsage = worker.containers[at].report.usage != report.usage || report.fullVolume != nil
      worker.containers[at].report = report
      kubelet.wakeProbes(&worker, at, &step)
    }
    if hasNewUsage { usageChanged(&step) }
  }

  /// Called after the runtime has reported a container's new usage.
  mutating func usageChanged(_ step: inout Step) {
    monitorPressure(&step)
  }
}
