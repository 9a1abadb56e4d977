import ClusterDefinition
import ContainerModel
import KubeAPI

// Whatever a user sets on a machine either acts, or is reported at once.
extension NodeSystem {
  /// The folders in which a file configures something on a real machine.
  private static let settingFolders: [String] = [
    "/boot", "/etc", "/proc/sys", "/usr/lib/systemd", "/var/lib/kubelet",
  ]

  /// The files and folders among those that some simulated program reads.
  package static let readPaths: [String] = [
    "/etc/apt/keyrings", "/etc/apt/sources.list.d", "/etc/cni/net.d", "/etc/default/kubelet",
    "/etc/etcd", "/etc/fstab", "/etc/hosts", "/etc/kubernetes", "/etc/modules-load.d",
    "/etc/resolv.conf", "/etc/sysctl.conf", "/etc/sysctl.d",
    "/etc/systemd/system/kubelet.service", "/etc/systemd/system/kubelet.service.d",
    "/etc/systemd/system/multi-user.target.wants", "/usr/lib/systemd/system/kubelet.service",
    "/usr/lib/systemd/system/kubelet.service.d", "/var/lib/kubelet/config.yaml",
    "/var/lib/kubelet/kubeadm-flags.env", "/var/lib/kubelet/pki",
  ]

  /// The texts of the files that configure the machine.
  package func settings(staticPodPath: String) -> StringMap {
    var texts = StringMap()
    for path in Self.settingFolders.flatMap({ files.files(below: $0).map(\.path) })
      + files.files(in: staticPodPath)
    {
      texts[path] = files[path]
    }
    return texts
  }

  /// What the file asks for that the simulation does not do.
  package func unsimulated(in path: String, _ state: NodeState) -> [String] {
    if isIdleEdit(of: path, state) { return ["the effect of \(path)"] }
    var launch = Launch()
    if NodeFiles.resolve("..", in: path) == state.staticPodPath {
      guard let manifest = manifests(in: state).found.first(where: { $0.path == path }),
        let pod = manifest.pod
      else { return [] }
      guard let role = components.first(where: { $0.name == manifest.component }) else {
        return misplacedComponent(in: pod).map { [$0] } ?? []
      }
      try? readManifest(pod, of: role, into: &launch)
    } else if path.contains("kubelet"), Self.readPaths.contains(where: path.isWithin) {
      try? readKubeletFiles(unit: kubeletUnit(), into: &launch)
    } else if path == NodePath.etcdEnvironment {
      guard role == .etcd else { return ["the effect of \(path)"] }
      return LaunchFlags(etcdEnvironment: files[path] ?? "").unsimulatedVariables
    } else if path == NodePath.runtimeConfig {
      readRuntimeConfig(into: &launch)
    } else if path == "/etc/resolv.conf", role == .master || role == .worker {
      return ["the effect of \(path) on pods and image pulls; only this machine's shell reads it"]
    } else if path == NodePath.forwarding {
      let isTurnedOff = files[path] == "0\n" && state.seenFiles[path] != nil
      return isTurnedOff ? ["the effect of net.ipv4.ip_forward=0 on pods' traffic"] : []
    } else if path.hasPrefix("/proc/sys/net/bridge/") {
      return files[path] == "0\n" ? ["the effect of \(path.baseName)=0"] : []
    } else if !Self.readPaths.contains(where: path.isWithin), !path.hasSuffix(".bak") {
      return ["the effect of \(path)"]
    } else if let flag = idleFlag(naming: path, state) {
      return ["the effect of \(path), which --\(flag) names"]
    }
    return launch.unsimulated
  }

  /// The control plane's programs run only where the cluster's definition has them.
  private func misplacedComponent(in pod: Pod) -> String? {
    let roles: [ProcessRole] = [
      .etcd, .apiServer, .scheduler, .controllerManager, .cloudControllerManager,
    ]
    let programs = pod.spec.containers.compactMap { $0.command.first?.baseName }
    let misplaced = roles.first { programs.contains($0.name) && !components.contains($0) }
    return misplaced.map { "\($0.name) on this machine; its pod will run, but do nothing" }
  }

  /// A flag without effect, which a user has given to a component to make it read this file.
  private func idleFlag(naming path: String, _ state: NodeState) -> String? {
    for manifest in manifests(in: state).found {
      guard let pod = manifest.pod, let container = pod.spec.containers.first,
        let role = components.first(where: { $0.name == manifest.component })
      else { continue }
      let flags = LaunchFlags((container.command + container.args).dropFirst(), of: role)
      let usual = CommandFlags(staticPod(of: role)?.spec.containers.first?.command ?? [])
      for (name, value) in flags.given.entries where name.namesFile && usual[name] == nil {
        if !flags.acts(name), pod.hostPath(of: value) == path { return name }
      }
    }
    return nil
  }

  /// containerd runs with its defaults, and systemd's cgroups, whatever its file says.
  package func readRuntimeConfig(into launch: inout Launch) {
    let usual = defaultFile(NodePath.runtimeConfig).lines.map { $0.filter { !$0.isWhitespace } }
    for line in files[NodePath.runtimeConfig]?.lines ?? [] {
      let setting = line.filter { !$0.isWhitespace }
      guard setting.contains("="), setting.first != "#", !usual.contains(setting),
        !setting.hasPrefix("SystemdCgroup=")
      else { continue }
      launch.unsimulated.append(
        "the effect of \(setting.prefix { $0 != "=" }) in \(NodePath.runtimeConfig)")
    }
  }
}
