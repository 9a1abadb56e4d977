import Basics
import ContainerModel
import KubeAPI

/// Why a volume source cannot be mounted on any node: there are no drivers for inline CSI volumes or
/// for the disks of real clouds.
struct VolumeProblem: Sendable {
  enum Kind: Sendable {
    /// The plugin's setup fails on every retry.
    case setUp
    /// The kubelet has no plugin for it (`cmd/kubelet/app/plugins.go`).
    case unknown
    /// It would have to be attached to the node first.
    case unattached
  }
  let volume: String
  let kind: Kind
  let text: String
  /// The `hostPath` whose type a new node would not match.
  private var hostPath: JSONValue?

  /// Nil for a volume that can be mounted.
  init?(_ volume: Volume) {
    guard let source = volume.carried.object.fields.first else { return nil }
    let name = volume.name
    self.volume = name
    switch source.key {
    case "csi":
      kind = .setUp
      text =
        "kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name "
        + "\(source.value["driver"]?.text ?? "") not found in the list of registered CSI drivers"
    case "gitRepo":
      kind = .setUp
      text =
        "git-repo volume plugin has been disabled; if necessary, it may be re-enabled by enabling "
        + "the feature-gate `GitRepoVolumeDriver`"
    case "hostPath":
      guard let problem = HostFiles.problem(of: source.value) else { return nil }
      kind = .setUp
      text = problem
      hostPath = source.value
    case "cephfs", "flexVolume", "flocker", "glusterfs", "photonPersistentDisk", "quobyte", "rbd",
      "scaleIO", "storageos":
      kind = .unknown
      text =
        "unmounted volumes=[\(name)], unattached volumes=[], failed to process volumes=[\(name)]: "
        + "failed to get Plugin from volumeSpec for volume \"\(name)\" err=no volume plugin matched"
    case volume.cloudDiskType:
      kind = .unattached
      text =
        "unmounted volumes=[\(name)], unattached volumes=[\(name)], failed to process volumes=[]: "
        + "context deadline exceeded"
    default: return nil
    }
  }

  /// Whether somebody has since made the folder or the file that a `hostPath` asks for.
  func isSolved(by files: NodeFiles) -> Bool {
    guard let path = hostPath?["path"]?.text.map({ NodeFiles.resolve($0) }) else { return false }
    switch hostPath?["type"]?.text {
    case "Directory"?: return files.isDirectory(path)
    case "File"?: return files.size(of: path) != nil
    default: return false
    }
  }
}

extension Kubelet {
  /// Gives the kubelet its node's files, against which it checks `hostPath` volumes.
  public mutating func see(_ files: NodeFiles) {
    let seen = heartbeat.workBox.withPointer { $0.pointee.nodeFiles?.wrappedValue.version }
    guard seen != files.version else { return }
    var work: Shared<KubeletWork> = heartbeat.takeWork()
    work.wrappedValue.nodeFiles = Shared(wrappedValue: files)
    heartbeat.putBack(work)
  }
}

extension PodSpec {
  /// Whether any container uses the volume. Unused volumes are not mounted.
  func mounts(_ volume: String) -> Bool {
    (initContainers + containers).contains { container in
      ["volumeMounts", "volumeDevices"].contains { field in
        (container.carried[field]?.elements ?? []).contains { $0["name"]?.text == volume }
      }
    }
  }
}

/// Approximates a new node's file system. Whether a path exists is guessed from its leading
/// directory.
private enum HostFiles {
  /// Folders that are full of files from the start; `/home`, `/mnt`, `/tmp` and the like are empty.
  private static let full = [
    "bin", "boot", "dev", "etc", "lib", "lib64", "opt", "proc", "run", "sbin", "sys", "usr", "var",
  ]
  private static let empty = ["home", "media", "mnt", "root", "srv", "tmp"]
  private static let sockets = [
    "/run/containerd/containerd.sock", "/run/dbus/system_bus_socket", "/run/nri/nri.sock",
    "/run/systemd/journal/socket", "/run/systemd/notify",
    "/var/lib/kubelet/device-plugins/kubelet.sock",
    "/var/lib/kubelet/pod-resources/kubelet.sock",
  ]

  /// The error from checking a `hostPath` volume's type (`checkTypeInternal`).
  static func problem(of source: JSONValue) -> String? {
    guard let path = source["path"]?.text, let type = source["type"]?.text else { return nil }
    let parts = path.split(separator: "/").map(String.init)
    let isInFull = full.contains(parts.first ?? "")
    let kind: String
    switch type {
    case "Directory":
      if isInFull || parts.isEmpty || parts.count == 1 && empty.contains(parts[0]) { return nil }
      kind = "a directory"
    case "File":
      if isInFull, parts.count > 1 { return nil }
      kind = "a file"
    case "Socket":
      let isLinked = parts.starts(with: ["var", "run"])
      if sockets.contains("/" + parts.dropFirst(isLinked ? 1 : 0).joined(separator: "/")) {
        return nil
      }
      kind = "a socket file"
    case "CharDevice", "BlockDevice":
      if parts.first == "dev" { return nil }
      kind = type == "CharDevice" ? "a character device" : "a block device"
    // The other types create a missing path, or do not check it.
    default: return nil
    }
    return "hostPath type check failed: \(path) is not \(kind)"
  }
}
