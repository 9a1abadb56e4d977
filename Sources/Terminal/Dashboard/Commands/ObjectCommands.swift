import Engine
import KubeAPI
import Screens
import SessionInterface

/// The keys that type a command about what is selected: `e`, `E`, `d` and `l`.
struct ObjectCommands: ContextReader {
  let context: LayerContext

  func edit() -> [LayerAction] {
    guard let object = context.reference(of: context.subject) else {
      return refuse("select an API object to edit, such as a node, pod or Service")
    }
    return run("kubectl edit \(object.kind.singular) \(Self.name(of: object))")
  }

  func describe() -> [LayerAction] {
    guard let object else {
      return refuse("select a pod, a node or another API object to describe")
    }
    return run("kubectl describe \(object.kind.singular) \(Self.name(of: object))")
  }

  func yaml() -> [LayerAction] {
    guard let object else { return refuse("select a pod, a node or another API object") }
    return run("kubectl get \(object.kind.singular) \(Self.name(of: object)) -o yaml")
  }

  /// For a workload or a Service, kubectl takes one of its pods.
  var hasLogs: Bool {
    guard let kind = object?.kind else { return false }
    return [.pod, .node, .service].contains(kind)
      || Workload.kinds.contains(kind) && kind != .cronJob
  }

  /// The list of what runs for the object.
  var inner: ListSettings? {
    object.flatMap { timeline.world.object($0.kind, $0.key) }.flatMap(ListSettings.init(under:))
  }

  func logs() -> [LayerAction] {
    guard let object, hasLogs else {
      return refuse("select a pod, a node or a workload to see its logs")
    }
    guard object.kind == .node else {
      let prefix = object.kind == .pod ? "" : object.kind.singular + "/"
      return run("kubectl logs " + prefix + Self.name(of: object))
    }
    // kubectl has no logs of a node. What ssh prints is docked, where a sheet would cover it.
    return [.closeOverlays] + run("ssh \(object.key.name) journalctl -u kubelet -n 100")
  }

  /// A component or an etcd member stands for its static pod.
  var object: ObjectReference? {
    switch context.subject {
    case .control(let role, let host)?: staticPod(of: role, on: host)
    case .member(let host)?: staticPod(of: .etcd, on: host)
    case let row: context.reference(of: row)
    }
  }

  private func staticPod(of role: Process.Role, on host: String) -> ObjectReference? {
    timeline.world.object(.pod, ObjectKey(namespace: "kube-system", name: "\(role.name)-\(host)"))?
      .reference
  }

  private static func name(of object: ObjectReference) -> String {
    object.key.name + (object.key.namespace.isEmpty ? "" : " -n \(object.key.namespace)")
  }

  private func run(_ line: String) -> [LayerAction] {
    [status.opening.isBooting ? .sayBooting : .send(.run(line))]
  }

  private func refuse(_ advice: String) -> [LayerAction] {
    guard !status.opening.isBooting else { return [.sayBooting] }
    let isCovered = context.subject == nil && !context.overlays.isEmpty
    return [.say(isCovered ? "press Esc first, then " + advice : advice)]
  }
}
