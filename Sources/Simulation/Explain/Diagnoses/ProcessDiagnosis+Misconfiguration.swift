import Basics
import Engine
import KubeAPI

extension ProcessDiagnosis {
  /// What a node's files, or its user, have done to a process. Waiting does not end it.
  package func misconfiguration(of process: Process) -> Obstacle.Component? {
    lastingProblem(of: process).map {
      Obstacle.Component(role: process.role, host: world.hosts[process.host].name, problem: $0)
    }
  }

  private func lastingProblem(of process: Process) -> Obstacle.Component.Problem? {
    guard world.hosts[process.host].isPowered, let node = world.nodes[process.host] else {
      return nil
    }
    let role = process.role.name
    let launch = node.launches[process.id]
    if process.role == .kubelet, !world[filesOf: process.host].exists(NodePath.kubeletKubeconfig),
      process.isHeldDown || launch?.failure != nil
    {
      guard let failure = world.machineChanges.kubeadmFailures[process.host] else {
        return .notJoined
      }
      return .kubeadmFailed(failure)
    }
    if process.isHeldDown { return suppressor(of: process) == nil ? .heldDown : nil }
    let files = node.manifests.filter { $0.component == role }
    let file = files.last?.path
    if let file, let hidden = files.first(where: { $0.pod != files.last?.pod }) {
      return .manifestShadowed(used: file, ignored: hidden.path)
    }
    if process.isStaticPod, file == nil {
      let broken = node.manifests.first { $0.pod == nil && $0.path.contains(role) }
      guard let broken, let error = broken.refusal else { return nil }
      return .manifestRefused(path: broken.path, error: error)
    }
    if let failure = launch?.failure {
      let error = launch?.remarks.last { $0.hasPrefix("grpc") } ?? failure.message
      return .fails(error: error, file: file)
    }
    if let file, let error = world.mistakenProbe(of: process.id) {
      return .fails(error: error, file: file)
    }
    if let error = launch?.dialError { return .cannotDial(error: error) }
    return process.trustProblem(in: world).map { _ in .trustsOtherCluster }
  }
}
