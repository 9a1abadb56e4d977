/// The settings in the ConfigMap `kubeadm-config` that act. They are read through this type, and a change
/// of any other gets a notice.
package enum KubeadmSetting: String, CaseIterable, Sendable {
  case kubernetesVersion
  /// A master can join only if it is set. The cluster keeps the address that it was made with.
  case controlPlaneEndpoint

  package static func text(of map: ConfigMap?) -> String { map?.data["ClusterConfiguration"] ?? "" }

  /// Nil if it is missing or empty.
  package func value(in text: String) -> String? {
    guard let line = text.split(separator: "\n").first(where: isSet) else { return nil }
    let written = line.dropFirst(rawValue.count + 1).prefix { $0 != "#" }
    let value = written.filter { !$0.isWhitespace && $0 != "\"" && $0 != "'" }
    return value.isEmpty ? nil : String(value)
  }

  private func isSet(by line: Substring) -> Bool { line.hasPrefix(rawValue + ":") }

  /// The warnings for whoever changes the text.
  package static func notices(from old: String, to new: String) -> [String] {
    func idleLines(_ text: String) -> [Substring] {
      text.split(separator: "\n").filter { line in !allCases.contains { $0.isSet(by: line) } }
    }
    var notices: [String] = []
    if idleLines(old) != idleLines(new) {
      let acting = allCases.map(\.rawValue).joined(separator: " and ")
      notices.append("the effect of settings in kubeadm-config is not simulated, except " + acting)
    }
    if let before = controlPlaneEndpoint.value(in: old),
      let after = controlPlaneEndpoint.value(in: new), before != after
    {
      notices.append(
        "moving controlPlaneEndpoint is not simulated: kubeconfigs and certificates keep the "
          + "cluster's first address")
    }
    return notices
  }
}
