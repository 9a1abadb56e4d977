import Basics
import ContainerModel
import KubeAPI
import SimulationKernel

extension World {
  /// The version that a machine was set up with.
  func initialVersion(of host: HostID) -> KubernetesVersion {
    machineChanges.versions[host] ?? spec.version
  }

  /// The version in kubeadm's ConfigMap.
  package static func version(configuredIn object: APIObject?) -> KubernetesVersion? {
    let text = KubeadmSetting.text(of: object?.configMap)
    return KubeadmSetting.kubernetesVersion.value(in: text).flatMap { KubernetesVersion($0) }
  }

  /// The version of a kubelet or a control-plane component, as of its last start.
  package func version(of id: ProcessID) -> KubernetesVersion {
    nodes[processes[id].host]?.launches[id]?.version ?? initialVersion(of: processes[id].host)
  }

  /// The version of the API server that answered the user last, or else of one that runs.
  public var serverVersion: KubernetesVersion {
    let server =
      api.lastAnswerer.flatMap { processes[$0].isRunning ? $0 : nil }
      ?? processes.apiServers.first { processes[$0].isRunning }
    return server.map(version) ?? spec.version
  }

  package func serverVersion(on master: String) -> KubernetesVersion {
    apiServerProcess(on: master).map { version(of: $0.id) } ?? spec.version
  }
}
