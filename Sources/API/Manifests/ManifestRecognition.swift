import FileAccess
import KubeAPI

// A course's folder also holds the files of other tools: a Taskfile, Helm values, a kind cluster.
extension ManifestReader {
  private static let objectFields: Set<String> = ["apiversion", "kind", "metadata", "spec"]

  /// Tools give their configuration files an `apiVersion` in these groups. No cluster serves them.
  private static let toolGroups: Set<Substring> = [
    "apiserver.config.k8s.io", "audit.k8s.io", "ctlptl.dev", "eksctl.io", "k3d.io", "kind.x-k8s.io",
    "kubeadm.k8s.io", "kubelet.config.k8s.io", "kubeproxy.config.k8s.io",
    "kubescheduler.config.k8s.io", "orrery", "skaffold",
  ]

  /// Like `paths`, without a folder's files that are not manifests.
  public static func manifestPaths(_ path: String, isRecursive: Bool) -> [String] {
    guard isFolder(path) else { return [path] }
    return paths(path, isRecursive: isRecursive).filter { file in
      do throws(ManifestProblem) {
        return try trees(ifManifest: bytes(path: file), file: file)?.isEmpty == false
      } catch {
        return true
      }
    }
  }

  /// Nil if the file is not meant to be a manifest. Throws if it is a manifest with a syntax error.
  static func trees(ifManifest bytes: [UInt8], file: String) throws(ManifestProblem) -> [YAMLTree]?
  {
    do throws(ManifestProblem) {
      let documents = try trees(bytes, file: file)
      let hasObject = documents.contains { resemblesObject($0.json) }
      return hasObject || documents.isEmpty ? documents : nil
    } catch {
      let text = TextDecoding.text(bytes).lowercased()
      guard ["apiversion", "kind:", "\"kind\""].contains(where: { text.contains($0) }) else {
        return nil
      }
      throw error
    }
  }

  /// A chart's templates are not YAML until Helm has filled them in.
  static func refuseHelmTemplate(_ file: String, in scope: FileScope) throws(ManifestProblem) {
    let parts = Paths.canonical(file).split(separator: "/", omittingEmptySubsequences: false)
    guard let templates = parts.lastIndex(of: "templates") else { return }
    let chart = parts[..<templates].joined(separator: "/")
    guard FileStatus(Paths.join(chart, "Chart.yaml")) != nil else { return }
    let contents = try bytes(path: file, in: scope)
    guard contents.contains("{{".utf8), (try? trees(contents, file: file)) == nil else { return }
    throw Rendering(.helmChart, folder: chart).problem(at: SourceLocation(file: file))
  }

  /// An object with a missing or misspelled field still counts, so that its mistake is reported.
  private static func resemblesObject(_ json: JSONValue) -> Bool {
    if let items = json.arrayValue { return items.contains(where: resemblesObject) }
    // Without a blank after each colon, YAML reads a whole manifest as one string.
    if let text = json.stringValue { return text.contains("apiVersion") }
    let group = json.string("apiVersion").prefix { $0 != "/" }
    let isKubeconfig = group == "v1" && json.string("kind") == "Config"
    guard !toolGroups.contains(group), !isKubeconfig else { return false }
    let keys = (json.objectValue?.fields ?? []).map { $0.key.lowercased() }
    let known = keys.count(where: objectFields.contains)
    // Helm's Chart.yaml has an `apiVersion`, and its values may have a `kind`, among other fields.
    let hasOnlyType = keys == ["kind"] || keys == ["apiversion"]
    return known >= 2 || hasOnlyType
  }
}
