import Branching
import ContainerModel
import Engine
import KubeAPI

/// What the simulated workstation is set to.
extension Timeline {
  var loginSettings: LoginSettings {
    world.nodes[world.workstation]?.shells?.loginSettings ?? .initial
  }

  /// Whether the workstation's kubectl still acts as the administrator.
  var hasUsualKubeconfig: Bool {
    guard world.nodes.contains(world.workstation) else { return true }
    let config = try? world[systemOf: world.workstation].kubeconfig(
      at: NodePath.kubeconfig)
    return config?.server == ControlPlaneEndpoint.url
      && config?.certificate?.subject == "kubernetes-admin"
      && world.machineChanges.authorities.authority(
        Authorities.cluster, hasSigned: config?.certificate)
  }

  /// Nil if the kubeconfig names this namespace already, or is the user's own work.
  func kubeconfigUpdate(forNamespace namespace: String) -> FileDelivery.Update? {
    guard hasUsualKubeconfig, namespace != workstationNamespace ?? "" else { return nil }
    var system = world[systemOf: world.workstation]
    system.installKubeconfig(namespace: namespace)
    let text = system.files[NodePath.kubeconfig] ?? ""
    return FileDelivery.Update(NodePath.kubeconfig, nil, .text(text))
  }

  var workstationNamespace: String? {
    guard let text = workstationFiles[NodePath.kubeconfig],
      let file = try? world.software.parse(text)
    else { return nil }
    return file.items("contexts").first { $0["name"] == file["current-context"] }?["context"]?
      .string("namespace")
  }
}
