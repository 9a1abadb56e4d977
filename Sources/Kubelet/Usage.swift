import Basics
import KubeAPI

// The real kubelet polls the runtime for usage. Here the runtime reports a container that departs
// from its idle usage, so idle containers cost nothing.
extension PodWorker {
  /// What a container uses; nothing unless it is running.
  func usage(_ at: Int) -> ResourceUsage {
    guard containers[at].state == .running else { return ResourceUsage() }
    return ResourceUsage(cpuMilli: 1, memoryBytes: 8 << 20)
  }

  var usage: ResourceUsage { containers.indices.reduce(ResourceUsage()) { $0 + usage($1) } }
}

extension KubeletWork {
  /// Called after the runtime has reported a container's new usage.
  mutating func usageChanged(_ step: inout Step) {
    monitorPressure(&step)
  }
}
