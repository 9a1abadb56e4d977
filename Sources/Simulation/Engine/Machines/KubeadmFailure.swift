import SimulationKernel

/// How the last `kubeadm init` or `kubeadm join` on a machine has failed.
package struct KubeadmFailure: Sendable, Equatable {
  package enum Command: String, Sendable {
    case initialize = "init"
    case join
  }

  package let command: Command
  package let phase: String?
  /// kubeadm's own words, which may be several lines.
  package let message: String

  package init(_ command: Command, phase: String?, message: String) {
    self.command = command
    self.phase = phase
    self.message = message
  }
}

extension World {
  package mutating func noteKubeadmFailure(_ failure: KubeadmFailure, on host: HostID) {
    machineChanges.kubeadmFailures[host] = failure
  }

  package mutating func forgetKubeadmFailure(on host: HostID) {
    machineChanges.kubeadmFailures[host] = nil
  }
}
