import Basics
import ContainerModel
import KubeAPI
import SimulationKernel

/// A release of Kubernetes 1. It is only a label: every version behaves as `latest` does.
public struct KubernetesVersion: Sendable, Hashable, Comparable, CustomStringConvertible {
  public let minor: Int
  public let patch: Int

  /// The newest patch of each minor release that has packages.
  package static let releases: [KubernetesVersion] = [
    (32, 13), (33, 13), (34, 9), (35, 6), (36, 2),
  ]
  .map { KubernetesVersion(minor: $0, patch: $1) }
  public static let latest: KubernetesVersion = KubernetesVersion(minor: 36, patch: 2)

  package init(minor: Int, patch: Int) { (self.minor, self.patch) = (minor, patch) }

  /// Reads `v1.36.2`, `1.36.2` or a package's `1.36.2-1.1`.
  package init?(_ text: String) {
    let parts = text.trimmingPrefix("v").prefix { $0 != "-" }
      .split(separator: ".", omittingEmptySubsequences: false).map { UInt16($0) }
    guard parts.count == 3, parts[0] == 1, let minor = parts[1], let patch = parts[2] else {
      return nil
    }
    self.init(minor: Int(minor), patch: Int(patch))
  }

  /// Reads an image's tag.
  package init?(image: String) { self.init(image.baseName.cut(at: ":")?.after ?? "") }

  /// Reads `1.35` or `1.36`, the versions at which a cluster can start.
  public init?(series: String) {
    guard let release = Self.releases.suffix(2).first(where: { $0.series == series }) else {
      return nil
    }
    self = release
  }

  public var series: String { "1.\(minor)" }
  public var description: String { "v1.\(minor).\(patch)" }
  package var packageVersion: String { "1.\(minor).\(patch)-1.1" }

  public static func < (a: Self, b: Self) -> Bool { (a.minor, a.patch) < (b.minor, b.patch) }
}

/// An entry in dpkg's status file.
package struct NodePackage: Sendable {
  package static let names: [String] = ["kubeadm", "kubectl", "kubelet"]
  package static let statusPath: String = "/var/lib/dpkg/status"
  package static let sourcesPath: String = "/etc/apt/sources.list.d/kubernetes.list"

  package let name: String
  package var version: KubernetesVersion
  package var isHeld: Bool = true

  package var text: String {
    "Package: \(name)\nStatus: \(isHeld ? "hold" : "install") ok installed\n"
      + "Version: \(version.packageVersion)\n\n"
  }

  package static func repository(of series: String) -> String {
    "https://pkgs.k8s.io/core:/stable:/v\(series)/deb"
  }
}

extension World {
  /// The version that a machine was set up with.
  func initialVersion(of host: HostID) -> KubernetesVersion {
    machineChanges.versions[host] ?? spec.version
  }

  /// The version in kubeadm's ConfigMap.
  package static func version(configuredIn object: APIObject?) -> KubernetesVersion? {
    object?.configMap?.data["ClusterConfiguration"]?.lines
      .first { $0.hasPrefix("kubernetesVersion: ") }
      .flatMap { KubernetesVersion(String($0.split(separator: " ").last ?? "")) }
  }

  /// A package whose entry is damaged has the version that the machine was set up with.
  package func packages(on host: HostID) -> [NodePackage] {
    let lines = self[filesOf: host][NodePackage.statusPath]?.lines ?? []
    return NodePackage.names.map { name in
      let entry = lines.drop { $0 != "Package: " + name }.prefix(3)
      let version = entry.last.flatMap { KubernetesVersion(String($0.trimmingPrefix("Version: "))) }
      return NodePackage(
        name: name, version: version ?? initialVersion(of: host),
        isHeld: !entry.contains("Status: install ok installed"))
    }
  }

  package func installedVersion(of name: String, on host: HostID) -> KubernetesVersion {
    packages(on: host).first { $0.name == name }?.version ?? initialVersion(of: host)
  }

  func installPackages(in files: inout NodeFiles, of host: HostID) {
    let version = initialVersion(of: host)
    let status = NodePackage.names.map { NodePackage(name: $0, version: version).text }
    files.write(status.joined(), to: NodePackage.statusPath, at: installedAt)
    files.write(
      "deb [signed-by=/etc/apt/keyrings/kubernetes-apt-keyring.gpg] "
        + NodePackage.repository(of: version.series) + "/ /\n", to: NodePackage.sourcesPath,
      at: installedAt)
  }

  /// The version of a kubelet or a control-plane component, as of its last start.
  package func version(of id: ProcessID) -> KubernetesVersion {
    nodes[processes[id].host]?.launches[id]?.version ?? initialVersion(of: processes[id].host)
  }

  /// The version of the API server that the user is connected to, or else of one that runs.
  public var serverVersion: KubernetesVersion {
    let connection = processes[processes.user].connection
    let server =
      (connection == 0 ? nil : api.connections[Int(connection)]?.server)
      ?? processes.apiServers.first { processes[$0].isRunning }
    return server.map(version) ?? spec.version
  }

  package func serverVersion(on master: String) -> KubernetesVersion {
    apiServerProcess(on: master).map { version(of: $0.id) } ?? spec.version
  }
}

extension Timeline {
  package var serverVersion: KubernetesVersion { world.serverVersion }

  package func serverVersion(on master: String) -> KubernetesVersion {
    world.serverVersion(on: master)
  }
}
