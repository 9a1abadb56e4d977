import CKubeData
import ContainerModel
import Controllers
import KubeAPI
import SimulationKernel

/// The objects that kubeadm writes, from `kube-system.json`. `$NAME` stands for a cluster's own value.
enum KubeadmManifests {
  static let staticPods: [Pod] = objects("staticPods").compactMap(\.pod)
  /// ConfigMaps, ServiceAccounts, the DNS Service and the default StorageClass.
  static let configuration: [APIObject] = objects("configuration")
  /// CoreDNS and kube-proxy.
  static let addons: [APIObject] = objects("addons")

  /// The lines of the files that a node's packages install, by path.
  static let nodeFiles: [JSONObject.Field] = file?["nodeFiles"]?.objectValue?.fields ?? []

  /// The names of the flags that the real binary accepts.
  static func flags(of program: String) -> [String] { file?["flags"]?.words(program) ?? [] }

  private static let file: JSONValue? = try? JSONParser.parse(
    String(cString: kube_data_kube_system()))

  private static func objects(_ section: String) -> [APIObject] {
    guard let items: [JSONValue] = file?[section]?.arrayValue,
      let objects: [APIObject] = try? items.map({ try APIObject(json: $0) })
    else { preconditionFailure("kube-system.json has no valid \(section)") }
    return objects
  }
}

extension World {
  /// The static pod of a control-plane process, with the cluster's flags on its command line.
  func staticPod(of process: Process) -> Pod? {
    let name: String = process.role.name
    guard var pod: Pod = KubeadmManifests.staticPods.first(where: { $0.metadata.name == name })
    else { return nil }
    let flags: [String] = spec.flags.filter { $0.component == name }.map {
      "--\($0.name)=\($0.value)"
    }
    let command: [String] = pod.spec.containers[0].command.map { expand($0, on: process.host) }
    pod.spec.containers[0].command = command + flags
    pod.spec.containers[0].image = expand(pod.spec.containers[0].image, on: process.host)
    return pod
  }

  func expanded(_ object: APIObject) -> APIObject {
    if object.kind == .daemonSet {
      return (try? APIObject(json: JSONParser.parse(expand(object.json().text(), on: 0)))) ?? object
    }
    guard var map: ConfigMap = object.configMap else { return object }
    for entry in map.data.entries { map.data[entry.key] = expand(entry.value, on: 0) }
    return map.boxed
  }

  private func expand(_ text: String, on host: HostID) -> String {
    guard text.utf8.contains(UInt8(ascii: "$")) else { return text }
    let parts: [Substring] = text.split(
      separator: "$" as Character, omittingEmptySubsequences: false)
    return parts.dropFirst().reduce(String(parts[0])) { result, part in
      let name: Substring = part.prefix { $0.isUppercase }
      return result + value(of: name, on: host) + String(part[name.endIndex...])
    }
  }

  private func value(of variable: Substring, on host: HostID) -> String {
    switch variable {
    case "HOST": hosts[host].name
    case "IP": hosts[host].ip
    case "ENDPOINT": ControlPlaneEndpoint.ip + ":6443"
    case "VERSION": initialVersion(of: host).description
    case "PODS": podNetwork.text
    case "ETCD" where spec.etcd == .stacked: "https://127.0.0.1:2379"
    case "ETCD": etcdMemberNames.map { EtcdLaunch.clientURL($0) }.joined(separator: ",")
    default: preconditionFailure("kube-system.json uses the unknown variable \(variable)")
    }
  }
}
