import Basics
import KubeAPI
import PersistentCollections

/// A node's own files, which its shell and its pods' `hostPath` volumes share. They exist only in
/// memory. Paths are absolute and normalised.
public struct NodeFiles: Sendable {
  var tree: FileTree

  public static let accountFolder: String = "/var/run/secrets/kubernetes.io/serviceaccount"

  /// The operating system alone.
  public static let blank: NodeFiles = NodeFiles(tree: FileTree())

  /// The most bytes of a file that the shell holds.
  public static let largestFile: Int = Limits.machineBytes

  /// Changes whenever a file does.
  public var version: Int { tree.version }
  public var bytes: Int64 { tree.bytes }

  public static func resolve(_ path: String, in directory: String = "/") -> String {
    FileSystem.resolve(path, in: directory)
  }

  /// A file's text; nil if there is no such file. It is empty if only the size is known.
  public subscript(path: String) -> String? { loaded(path)?.file.map { $0.text ?? "" } }

  /// Nil if there is no such file.
  public func size(of path: String) -> Int64? { entry(at: path)?.file?.size }

  public func mode(of path: String) -> UInt16 { tree.attributes[path]?.mode ?? 0o644 }

  public func isDirectory(_ path: String) -> Bool { entry(at: path) == .directory }

  /// Whether a real node may have something at this path that the text does not show.
  public func isUnknown(_ path: String) -> Bool {
    guard let entry = loaded(path) else {
      return NodeImage.profile.unlisted.contains(where: path.hasPrefix)
        || !NodeImage.isListed(path) && ImageLibrary.shared.unlisted.contains(where: path.isWithin)
    }
    return entry.file?.isWhole == false
  }

  /// The error that creating a file at this path gives.
  public func spaceProblem(_ path: String) -> String? { tree.spaceProblem(path) }

  private func entry(at path: String) -> FileEntry? {
    tree.entry(at: path) ?? NodeImage.profile.files.entry(at: path)
  }

  private func loaded(_ path: String) -> FileEntry? {
    tree.loadedEntry(at: path) ?? entry(at: path)
  }

  public func exists(_ path: String) -> Bool { entry(at: path) ?? .missing != .missing }

  /// The files at any depth below a folder, in order.
  public func files(below folder: String) -> [(path: String, size: Int64)] {
    tree.shared.need(.names, of: folder)
    return tree.descendants(of: folder).compactMap { path, entry in
      if entry == .directory { tree.shared.need(.names, of: path) }
      return entry.file.map { (path, $0.size) }
    }
  }

  /// Whether a folder holds anything, even an empty folder.
  public func hasEntries(below folder: String) -> Bool {
    tree.shared.need(.names, of: folder)
    return tree.descendants(of: folder).contains { _, entry in entry != .missing }
  }

  /// The files directly in a folder, in order.
  public func files(in folder: String) -> [String] {
    tree.shared.need(.names, of: folder)
    return tree.descendants(of: folder).filter { path, entry in
      entry.file != nil && Self.resolve("..", in: path) == folder
    }.map(\.key)
  }

  /// The names of a folder's files and folders, in order.
  public func names(in folder: String) -> [String] {
    let paths = [tree, NodeImage.profile.files].flatMap { $0.descendants(of: folder).map(\.key) }
    let names = paths.compactMap { $0.dropFirst(folder.count).split(separator: "/").first }
    return Set(names).map(String.init).sorted().filter { exists(Self.resolve($0, in: folder)) }
  }

  /// The manifests in a folder; nil if it is none.
  public func manifests(at folder: String, isRecursive: Bool) -> [String]? {
    guard isDirectory(folder) else { return nil }
    return (isRecursive ? files(below: folder).map(\.path) : files(in: folder))
      .filter { [".json", ".yaml", ".yml"].contains(where: $0.hasSuffix) }
  }

  /// - Parameter size: for a file whose text only stands for its contents.
  public mutating func write(
    _ text: String, to path: String, at time: Timestamp, mode: UInt16 = 0o644, size: Int64? = nil
  ) {
    makeDirectory(Self.resolve("..", in: path))
    tree.set(.file(File(text, size: size)), at: path)
    tree.attributes[path] = FileAttributes(
      mode: tree.attributes[path]?.mode ?? mode, modified: time)
  }

  /// Creates its parents too.
  public mutating func makeDirectory(_ path: String) {
    guard path != "/", tree.entries[path] != .directory else { return }
    makeDirectory(Self.resolve("..", in: path))
    tree.set(.directory, at: path)
  }

  /// Removes a file, or a folder with all that is in it.
  public mutating func remove(_ path: String) {
    if exists(path) { tree.set(.missing, at: path, over: NodeImage.profile.files) }
  }
}

extension VolumeStore {
  static func key(ofNode name: String) -> String { "node/" + name }

  public subscript(node name: String) -> NodeFiles {
    get { NodeFiles(tree: trees[Self.key(ofNode: name)] ?? FileTree()) }
    set { trees[Self.key(ofNode: name)] = newValue.tree }
  }

  public mutating func erase(node name: String) { trees[Self.key(ofNode: name)] = nil }
}

/// A node's operating system: `node` in `images.json`.
enum NodeImage {
  static let profile: ImageProfile = ImageProfile(ImageLibrary.shared.node)
  /// The programs that act on the cluster, which the world runs.
  static let tools: [String] = profile.entry.words("tools")
  static let programs: [String] = (profile.allPrograms(isAlpine: false) ?? []) + tools
  /// The package that each of these programs needs, on a machine that has a package list.
  static let packages: StringMap = [
    "crictl": "kubeadm", "k": "kubectl", "kubeadm": "kubeadm", "kubectl": "kubectl",
    "kubelet": "kubelet",
  ]
  private static let listed: [String] = profile.entry.words("listed")

  /// Whether every file at this path is known, though the operating system has files nearby.
  static func isListed(_ path: String) -> Bool { listed.contains(where: path.isWithin) }

  /// Whether a `hostPath` volume that has no entry at this path of the node is sure to lack it.
  ///
  /// - Parameter belowRootMount: logs are written only for a pod that mounts all of the node.
  static func isKnown(_ path: String, belowRootMount: Bool) -> Bool {
    if path.isWithin("/etc/kubernetes") || belowRootMount && isListed(path) { return true }
    return !path.isWithin("/var/log") && !NodeFiles.blank.isUnknown(path)
  }
}

extension ContainerSetup {
  /// Whether the pod sees all of its node's files, as one from `kubectl debug` does.
  public var mountsHostRoot: Bool {
    podSpec.volumes.contains { $0.carried["hostPath"]?.string("path") == "/" }
  }

  /// Whether the pod can see any of its node's files.
  public var mountsHostPath: Bool { podSpec.volumes.contains { $0.carried["hostPath"] != nil } }
}
