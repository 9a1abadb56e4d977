import Engine
import KubeAPI
import Manifests
import SimulationKernel

/// The tools in a node's shell, and the YAML library for its files.
///
/// They run inside the world, so they must be deterministic and never reach the host's files,
/// environment, clock or network. `node.tools` in `images.json` lists the names that a shell knows.
public struct InstalledSoftware: NodeSoftware {
  public init() {}

  public func parse(_ text: String) throws(FaultProblem) -> JSONValue {
    do {
      return try YAMLTree.documents(text, file: "", repeatedKeys: .lastWins).first?.json ?? .null
    } catch {
      throw FaultProblem(
        message: "yaml: " + (error.yamlMessage.isEmpty ? error.message : error.yamlMessage))
    }
  }

  public func text(of json: JSONValue) -> String { json.yaml }

  public func writeLogs(on host: HostID, in world: inout World) { world.writeLogFiles(on: host) }

  public func program(named name: String) -> (any NodeProgram)? {
    switch name {
    // Packages and kubeadm
    case "kubeadm": Procedure { try $0.kubeadm(&$1) }
    case "apt", "apt-cache", "apt-get", "apt-mark", "dpkg", "kubelet":
      Procedure { try $0.managePackages(&$1) }

    // etcd
    case "etcdctl", "etcdutl": NodeEtcdctl()

    // Editors and kubectl
    case "kubectl", "k": NodeKubectl()
    case "vi", "vim", "nano": Editor()

    // The operating system
    case "systemctl", "service": Systemctl()
    case "journalctl": Journalctl()
    case "crictl": Crictl()
    case "df", "free", "uptime", "ps", "ip": MachineStatus()
    case "ss", "netstat": SocketStatistics()
    case "iptables-save", "iptables": IptablesSave()
    case "diff": Diff()
    case "openssl": OpenSSL()
    case "scp": SecureCopy()
    case "ssh": RemoteCommand()
    case "reboot", "poweroff", "shutdown": Reboot()
    default: nil
    }
  }
}
