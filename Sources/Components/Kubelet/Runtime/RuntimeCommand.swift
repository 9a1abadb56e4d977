import Basics
import ContainerModel
import KubeAPI

/// What `crictl` does behind the kubelet's back. An unknown ID is ignored.
public enum RuntimeCommand: Sendable {
  /// SIGTERM, then SIGKILL after `timeout`. With a timeout of zero, the container ends in this step.
  case stopContainer(ContainerID, timeout: Span)
  /// Kills the container first, if it is running.
  case removeContainer(ContainerID)
  /// Kills its containers and frees its address.
  case stopSandbox(SandboxID)
  /// Stops the sandbox first, and removes its containers too.
  case removeSandbox(SandboxID)
}

extension ContainerRuntime {
  /// Nil if there is no such container.
  public func log(of id: ContainerID, _ options: LogOptions, now: Timestamp) -> ContainerOutput? {
    guard containers.contains(id.rawValue) else { return nil }
    return machine(of: id.rawValue).log(of: id.rawValue, options, now: now)
  }

  mutating func obey(_ command: RuntimeCommand, _ time: HostTime, _ effects: inout RuntimeEffects) {
    switch command {
    case .stopContainer(let id, let timeout) where timeout > .zero:
      // None of the kubelet's calls has the ID 0, so it ignores the response.
      let call = CRIRequest.Call.stopContainer(id, timeout: min(timeout, .seconds(1 << 30)))
      accept(CRIRequest(id: 0, call: call, cause: effects.cause), time, &effects)
    case .stopContainer(let id, _):
      guard containers[id.rawValue]?.state == .running else { return }
      exit(id.rawValue, code: 137, reason: "Error", time, &effects)
    case .removeContainer(let id):
      guard containers.contains(id.rawValue) else { return }
      obey(.stopContainer(id, timeout: .zero), time, &effects)
      _ = remove(id.rawValue)
      effects.event(.removed(id))
    case .stopSandbox(let id):
      guard sandboxes[id.rawValue]?.isReady == true else { return }
      stop(sandbox: id.rawValue, time, &effects)
      effects.event(.sandboxStopped(id))
    case .removeSandbox(let id):
      obey(.stopSandbox(id), time, &effects)
      for number in sandboxes[id.rawValue]?.containers ?? [] {
        obey(.removeContainer(ContainerID(rawValue: number)), time, &effects)
      }
      // The pod's `emptyDir` volumes stay, for its next sandbox.
      sandboxes[id.rawValue] = nil
    }
  }
}
