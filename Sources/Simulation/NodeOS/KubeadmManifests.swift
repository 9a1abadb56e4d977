import CKubeData
import ClusterDefinition
import ContainerModel
import KubeAPI
import SimulationKernel

/// The objects that kubeadm writes, from `kube-system.json`. `$NAME` stands for a cluster's own value.
package enum KubeadmManifests {
  package static let staticPods: [Pod] = objects("staticPods").compactMap(\.pod)
  /// ConfigMaps, ServiceAccounts, the DNS Service and the default StorageClass.
  package static let configuration: [APIObject] = objects("configuration")
  /// CoreDNS and kube-proxy.
  package static let addons: [APIObject] = objects("addons")

  /// The lines of the files that a node's packages install, by path.
  static let nodeFiles: [JSONObject.Field] = file?["nodeFiles"]?.objectValue?.fields ?? []

  static let admissionPlugins: [String] = file?.words("admissionPlugins") ?? []

  /// The flags that the real binary accepts, with their types where those can be checked.
  static func flags(of program: String) -> StringMap {
    var flags = StringMap()
    for word in file?["flags"]?.words(program) ?? [] {
      let (name, type) = word.cut(at: ":") ?? (word, "")
      flags[name] = type
    }
    return flags
  }

  private static let file: JSONValue? = try? JSONParser.parse(
    String(cString: kube_data_kube_system()))

  private static func objects(_ section: String) -> [APIObject] {
    guard let items: [JSONValue] = file?[section]?.arrayValue,
      let objects: [APIObject] = try? items.map({ try APIObject(json: $0) })
    else { preconditionFailure("kube-system.json has no valid \(section)") }
    return objects
  }
}

extension NodeSystem {
  /// The static pod of a control-plane process, with the cluster's flags on its command line.
  package func staticPod(of role: ProcessRole) -> Pod? {
    guard var pod = KubeadmManifests.staticPods.first(where: { $0.metadata.name == role.name })
    else { return nil }
    let own = spec.flags.filter { $0.component == role.name }
    let flags = own.map { "--\($0.name)=\($0.value)" }
    let words = pod.spec.containers[0].command.filter(applies).map(expand) + flags
    // These replace kubeadm's values, so a flag that adds up must stand only once.
    let lists = own.map(\.name).filter(CommandFlags.cumulative.contains).map { "--\($0)=" }
    pod.spec.containers[0].command = words.indices.filter { index in
      guard let list = lists.first(where: words[index].hasPrefix) else { return true }
      return !words[(index + 1)...].contains { $0.hasPrefix(list) }
    }.map { words[$0] }
    pod.spec.containers[0].image = expand(pod.spec.containers[0].image)
    return pod
  }

  package func expanded(_ object: APIObject) -> APIObject {
    if object.kind == .daemonSet {
      return (try? APIObject(json: JSONParser.parse(expand(object.json().text())))) ?? object
    }
    guard var map = object.configMap else { return object }
    for entry in map.data.entries {
      let lines = entry.value.split(separator: "\n", omittingEmptySubsequences: false)
      map.data[entry.key] = expand(lines.filter { applies(String($0)) }.joined(separator: "\n"))
    }
    return map.boxed
  }

  /// Whether this cluster has what a flag or a setting is about.
  private func applies(_ line: String) -> Bool {
    if line == "--cloud-provider=external" { return spec.hasCloud }
    if line == "--initial-cluster-state=existing" { return setup.etcdStart.joinsExisting }
    if line.hasPrefix("controlPlaneEndpoint:") { return setup.isEndpointStable }
    return setup.podNetwork != nil
      || line != "--allocate-node-cidrs=true" && !line.hasSuffix("$PODS")
  }

  private func expand(_ text: String) -> String {
    guard text.utf8.contains(UInt8(ascii: "$")) else { return text }
    let parts = text.split(separator: "$" as Character, omittingEmptySubsequences: false)
    return parts.dropFirst().reduce(String(parts[0])) { result, part in
      let name = part.prefix { $0.isUppercase }
      return result + value(of: name) + String(part[name.endIndex...])
    }
  }

  private func value(of variable: Substring) -> String {
    switch variable {
    case "HOST": name
    case "IP": ip
    case "ENDPOINT": setup.endpoint
    case "VERSION": version.description
    case "PODS": setup.podNetwork ?? ""
    case "ETCD": setup.etcdServers
    case "MEMBERS": setup.etcdStart.members
    case "KUBELET": kubeletConfiguration
    default: preconditionFailure("kube-system.json uses the unknown variable \(variable)")
    }
  }
}
