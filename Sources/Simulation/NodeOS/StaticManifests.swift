import Basics
import ClusterDefinition
import ContainerModel
import KubeAPI

/// A file in the kubelet's `staticPodPath`.
package struct StaticManifest: Sendable {
  package let path: String
  let text: String
  /// Nil if the file is not a valid pod.
  package let pod: Pod?
  /// 0 for a component's manifest as kubeadm wrote it.
  package let revision: UInt64

  /// The name of the control-plane component that it runs, if this host can run it.
  package let component: String?
  /// The kubelet's error, if the file is not a valid pod.
  package var refusal: String?

  package func mirrorKey(on node: String) -> ObjectKey? {
    pod.map { ObjectKey(namespace: $0.key.namespace, name: "\($0.key.name)-\(node)") }
  }
}

extension NodeSystem {
  /// - Returns: the manifests, and the kubelet's log lines for the invalid ones that are new.
  package func manifests(in state: NodeState) -> (found: [StaticManifest], problems: [String]) {
    var problems: [String] = []
    let paths = files.files(in: state.staticPodPath).filter { $0.baseName.first != "." }
    let manifests = paths.map { path in
      let text = files[path] ?? ""
      if let known = state.manifests.first(where: { $0.path == path && $0.text == text }) {
        return known
      }
      do throws(FaultProblem) { return try manifest(text, at: path) } catch {
        problems.append(
          "\"Could not process manifest file\" err=\(error.message.goQuoted) path=\"\(path)\""
        )
        return StaticManifest(
          path: path, text: text, pod: nil, revision: 0, component: nil, refusal: error.message)
      }
    }
    return (manifests, problems)
  }

  private func manifest(_ text: String, at path: String) throws(FaultProblem)
    -> StaticManifest
  {
    func unreadable(_ reason: String) -> FaultProblem {
      FaultProblem(message: "\(path): couldn't parse as pod(\(reason)), please check config file")
    }
    let json: JSONValue
    do { json = try format.parse(text) } catch { throw unreadable(error.message) }
    let (kind, version) = (json.string("kind"), json.string("apiVersion"))
    guard kind == "Pod", version == "v1" else {
      throw unreadable(
        kind.isEmpty || version.isEmpty
          ? "Object '\(kind.isEmpty ? "Kind" : "apiVersion")' is missing"
          : "no kind \"\(kind)\" is registered for version \"\(version)\"")
    }
    // Like the kubelet, this ignores unknown fields.
    var unknown: [String]? = []
    var pod: Pod
    do { pod = try APIObject(json: json, as: .pod, unknown: &unknown).pod ?? Pod() } catch {
      throw unreadable(error.details.first?.message ?? "")
    }
    if pod.metadata.namespace.isEmpty { pod.metadata.namespace = "default" }
    let component = components.first {
      $0.name == pod.metadata.name && pod.metadata.namespace == "kube-system"
    }
    let isUntouched = component.flatMap(staticPod)?.boxed.json() == pod.boxed.json()
    let object = pod.boxed.defaulted()
    if let cause = object.validateCreate().first {
      throw FaultProblem(message: "invalid pod: [\(cause.field): \(cause.message)]")
    }
    if let resource = object.pod?.apiReference {
      throw FaultProblem(message: "static pods may not reference \(resource)")
    }
    var digest = Digest()
    digest.combine(object.json().text())
    return StaticManifest(
      path: path, text: text, pod: isUntouched ? pod : object.pod,
      revision: isUntouched ? 0 : digest.value | 1, component: component?.name)
  }
}
