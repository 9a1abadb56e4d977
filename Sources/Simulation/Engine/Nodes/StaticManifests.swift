import Basics
import ContainerModel
import KubeAPI
import KubeRegistry
import Kubelet
import SimulationKernel

/// A file in the kubelet's `staticPodPath`.
package struct StaticManifest: Sendable {
  package let path: String
  let text: String
  /// Nil if the file is not a valid pod.
  package let pod: Pod?
  /// 0 for a component's manifest as kubeadm wrote it.
  let revision: UInt64

  /// The name of the control-plane component that it runs, if this host can run it.
  package let component: String?
}

extension World {
  /// The manifest that the kubelet runs a component from; nil if it has none.
  package func manifest(of process: Process) -> (pod: Pod, revision: UInt64)? {
    guard let state = nodes[process.host] else { return staticPod(of: process).map { ($0, 0) } }
    guard let found = state.manifests.last(where: { $0.component == process.role.name }),
      let pod = found.pod
    else { return nil }
    return (pod, found.revision)
  }

  /// The static pods other than the components. Of two with one name, the later file wins.
  func ordinaryStaticPods(on host: HostID) -> [Pod] {
    (nodes[host]?.manifests ?? []).reduce(into: []) { pods, manifest in
      guard manifest.component == nil, let pod = manifest.pod else { return }
      pods.removeAll { $0.key == pod.key }
      pods.append(pod)
    }
  }

  /// Reads `staticPodPath` as the kubelet does: every file whose name does not begin with a dot.
  mutating func readManifests(on host: HostID, cause: TraceID) {
    guard let kubelet = process(.kubelet, on: host) else { return }
    let (manifests, problems) = currentManifests(on: host)
    for problem in problems { log(problem, by: kubelet.id, cause: cause) }
    nodes.modify(host) { $0.manifests = manifests }
  }

  /// - Returns: the manifests, and the kubelet's log lines for the invalid ones that are new.
  func currentManifests(on host: HostID) -> ([StaticManifest], [String]) {
    guard let state = nodes[host] else { return ([], []) }
    let files = self[filesOf: host]
    var problems: [String] = []
    let paths = files.files(in: state.staticPodPath).filter { $0.baseName.first != "." }
    let manifests = paths.map { path in
      let text = files[path] ?? ""
      if let known = state.manifests.first(where: { $0.path == path && $0.text == text }) {
        return known
      }
      do throws(FaultProblem) { return try manifest(text, at: path, on: host) } catch {
        problems.append(
          "\"Could not process manifest file\" err=\(error.message.goQuoted) path=\"\(path)\""
        )
        return StaticManifest(path: path, text: text, pod: nil, revision: 0, component: nil)
      }
    }
    return (manifests, problems)
  }

  private func manifest(_ text: String, at path: String, on host: HostID) throws(FaultProblem)
    -> StaticManifest
  {
    func unreadable(_ reason: String) -> FaultProblem {
      FaultProblem(message: "\(path): couldn't parse as pod(\(reason)), please check config file")
    }
    let json: JSONValue
    do { json = try software.parse(text) } catch { throw unreadable(error.message) }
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
    let component = process(named: pod.metadata.name, on: host).flatMap {
      $0.isStaticPod && pod.metadata.namespace == "kube-system" ? $0 : nil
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
      revision: isUntouched ? 0 : digest.value | 1, component: component?.role.name)
  }

  /// Restarts the components whose manifests have changed.
  mutating func applyManifests(on host: HostID, cause: TraceID) {
    guard nodes.contains(host), process(.containerRuntime, on: host)?.isRunning == true else {
      return
    }
    for id in hosts[host].processes where processes[id].isStaticPod {
      guard let revision = manifest(of: processes[id])?.revision,
        revision != processes[id].container?.revision
      else { continue }
      processes[id].container?.revision = revision
      guard processes[id].container?.isWanted == true else { continue }
      restartContainer(id, cause: cause)
      processes[id].container?.starts = 0
    }
  }

  /// Stops a component's container gracefully. The kubelet starts a new one without back-off.
  package mutating func restartContainer(_ id: ProcessID, cause: TraceID) {
    guard let isWanted = processes[id].container?.isWanted else { return }
    processes[id].container?.isWanted = false
    sendSIGTERM(to: id, cause: cause)
    processes[id].container?.isWanted = isWanted
    processes[id].container?.waiting = nil
    processes[id].backoff = .zero
    startContainer(id, cause: cause)
  }
}
