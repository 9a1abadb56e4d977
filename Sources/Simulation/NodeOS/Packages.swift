import Basics
import ClusterDefinition
import ContainerModel
import KubeAPI

/// An entry in dpkg's status file.
package struct NodePackage: Sendable {
  package static let names: [String] = ["kubeadm", "kubectl", "kubelet"]
  package static let statusPath: String = "/var/lib/dpkg/status"
  package static let sourcesPath: String = "/etc/apt/sources.list.d/kubernetes.list"

  package let name: String
  package var version: KubernetesVersion
  package var isHeld: Bool

  package init(name: String, version: KubernetesVersion, isHeld: Bool = true) {
    (self.name, self.version, self.isHeld) = (name, version, isHeld)
  }

  package var text: String {
    "Package: \(name)\nStatus: \(isHeld ? "hold" : "install") ok installed\n"
      + "Version: \(version.packageVersion)\n\n"
  }

  package static func repository(of series: String) -> String {
    "https://pkgs.k8s.io/core:/stable:/v\(series)/deb"
  }
}

extension NodeSystem {
  /// A package whose entry is damaged has the version that the machine was set up with.
  package func packages() -> [NodePackage] {
    let lines = files[NodePackage.statusPath]?.lines ?? []
    return NodePackage.names.filter { !spec.isBare || lines.contains("Package: " + $0) }.map {
      name in
      let entry = lines.drop { $0 != "Package: " + name }.prefix(3)
      let version = entry.last.flatMap { KubernetesVersion(String($0.trimmingPrefix("Version: "))) }
      return NodePackage(
        name: name, version: version ?? self.version,
        isHeld: !entry.contains("Status: install ok installed"))
    }
  }

  package func installedVersion(of name: String) -> KubernetesVersion {
    packages().first { $0.name == name }?.version ?? self.version
  }

  mutating func installPackages() {
    let status = NodePackage.names.map { NodePackage(name: $0, version: version).text }
    files.write(status.joined(), to: NodePackage.statusPath, at: installedAt)
    files.write("simulated\n", to: "/etc/apt/keyrings/kubernetes-apt-keyring.gpg", at: installedAt)
    files.write(
      "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] "
        + NodePackage.repository(of: version.series) + "/ /\n", to: NodePackage.sourcesPath,
      at: installedAt)
  }
}
