import Basics
import ContainerModel
import Engine
import KubeAPI

/// The settings in the ConfigMap `kubeadm-config`, by their paths.
struct ClusterConfiguration {
  private static let actingFields: [String] =
    ["apiVersion", "kind"] + KubeadmSetting.allCases.map(\.rawValue)
  /// The only one whose absence is not the same as its usual value.
  private static let podSubnetField: String = "networking.podSubnet"

  private var settings: StringMap = StringMap()

  private init?(_ text: String, _ world: World) {
    guard let json = try? world.software.parse(text) else { return nil }
    add(json, at: "")
  }

  /// The simulated kubeadm writes every file as `kubeadm init` did. These are the settings in the
  /// text for which the real one would write something else.
  static func unsimulated(in text: String, on host: Int, _ world: World) -> [String] {
    let system = world[systemOf: host]
    let template = KubeadmManifests.configuration.first { $0.key.name == "kubeadm-config" }
    let usualText = template.flatMap { system.expanded($0).configMap?.data["ClusterConfiguration"] }
    guard let usual = ClusterConfiguration(usualText ?? "", world)?.settings,
      let given = ClusterConfiguration(text, world)?.settings
    else { return ["invalid YAML"] }
    let changed = given.entries.filter { usual[$0.key] != $0.value }.map(\.key)
    let hasLostSubnet = usual[podSubnetField] != nil && given[podSubnetField] == nil
    var idle = changed.filter { !actingFields.contains($0) }
    if hasLostSubnet { idle.append(podSubnetField) }
    if let endpoint = KubeadmSetting.controlPlaneEndpoint.value(in: text),
      ![endpoint, endpoint + ":6443"].contains(system.setup.endpoint)
    {
      idle.append("another address for controlPlaneEndpoint")
    }
    return idle
  }

  private mutating func add(_ json: JSONValue, at path: String) {
    guard let object = json.objectValue else {
      settings[path] = json.stringValue ?? json.text()
      return
    }
    for field in object.fields {
      add(field.value, at: path.isEmpty ? field.key : path + "." + field.key)
    }
  }
}
