import ContainerModel
import Basics
import KubeAPI

/// A pod that has a running container, whatever the API says about it.
package struct RunningPod: Sendable {
  package let key: ObjectKey
  package let uid: UID
  /// The names of those that run.
  package let containers: [String]
  /// Whether one of them has had the signal to stop.
  package let isStopping: Bool
}

extension ContainerRuntime {
  package var runningPods: [RunningPod] {
    sandboxes.compactMap { _, sandbox in
      let running = sandbox.containers.compactMap { containers[$0] }.filter { $0.state == .running }
      guard !running.isEmpty else { return nil }
      return RunningPod(
        key: sandbox.config.pod, uid: sandbox.config.uid, containers: running.map(\.config.name),
        isStopping: running.contains { !$0.stops.isEmpty })
    }
  }

  /// Puts an image on the disk, as if it had been pulled earlier.
  package mutating func hold(image name: String) {
    if case .success(let image) = ImageCatalogue.resolve(name) { images[image.reference] = image }
  }

  /// Adds a sandbox and running containers for `pod`, as if this runtime had started them at the
  /// times in its status. Used for a world that starts with running applications.
  ///
  /// - Returns: the pod with this runtime's container IDs, or unchanged if it has no running
  ///   container.
  public mutating func hold(_ pod: Pod, at now: Timestamp) -> Pod {
    guard pod.status.containerStatuses.contains(where: { $0.state.isRunning }) else { return pod }
    var pod = pod
    let key = ObjectKey(namespace: pod.metadata.namespace, name: pod.metadata.name)
    let sandbox = nextNumber()
    sandboxes[sandbox] = Sandbox(
      config: SandboxConfig(
        pod: key, uid: pod.metadata.uid, hostNetwork: pod.spec.hostNetwork, attempt: 0),
      isReady: true, ip: pod.spec.hostNetwork ? "" : pod.status.podIP,
      address: IPv4.parse(pod.status.podIP) ?? 0,
      createdAt: pod.status.startTime ?? now)
    for at in pod.status.containerStatuses.indices {
      let status = pod.status.containerStatuses[at]
      guard case .running(let startedAt) = status.state,
        let index: Int = pod.spec.containers.firstIndex(where: { $0.name == status.name })
      else { continue }
      hold(image: pod.spec.containers[index].image)
      let number = nextNumber()
      let setup: ContainerSetup = ContainerSetup(
        pod, container: pod.spec.initContainers.count + index, podIP: pod.status.podIP,
        nodeIP: pod.status.hostIP)
      var container = Container(
        config: ContainerConfig(setup: setup, attempt: status.restartCount), sandbox: sandbox,
        createdAt: startedAt ?? now)
      container.state = .running
      container.startedAt = startedAt ?? now
      containers[number] = container
      sandboxes.modify(sandbox) { $0.containers.append(number) }
      pod.status.containerStatuses[at].containerID =
        "containerd://" + ContainerID(rawValue: number).text
    }
    return pod
  }
}
