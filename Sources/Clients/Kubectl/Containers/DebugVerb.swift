import Basics
import KubeAPI

/// `kubectl debug`: an ephemeral container, a changed copy of a pod, or a pod on a node.
struct DebugVerb: KubectlVerb {
  private let arguments: KubectlArguments
  private let target: APIRequest
  private let profile: String
  private var suffix: String = ""
  private var attach: AttachVerb?

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    self.arguments = arguments
    guard let word = arguments.words.first, arguments.wordsBeforeDashes != 0 else {
      throw KubectlProblem(message: "error: NAME or filename is required for debug")
    }
    let (kind, name) = try arguments.resources([word.contains("/") ? word : "pods/" + word]).named[
      0]
    guard kind == .pod || kind == .node else {
      throw KubectlProblem(message: "error: \"\(kind.kind)\" not supported by debug")
    }
    guard arguments["image"] != nil || arguments["copy-to"] != nil else {
      throw KubectlProblem(message: "error: you must specify --image when not using --copy-to.")
    }
    profile = arguments["profile"] ?? "general"
    guard ["baseline", "general", "legacy", "netadmin", "restricted", "sysadmin"].contains(profile)
    else {
      throw KubectlProblem(message: "error: unknown profile: " + profile)
    }
    target = APIRequest(.get, kind, namespace: kind == .pod ? arguments.namespace : "", name: name)
  }

  mutating func begin(_ io: inout KubectlIO) { io.send(target) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if let status = response.refusal, attach == nil { return io.fail(status) }
    guard request.request.verb == .get, suffix.isEmpty, case .object(let object) = response else {
      attach?.receive(request, response, &io)
      return
    }
    var draws = Draws(UInt64(truncatingIfNeeded: io.now.microseconds), 0)
    let letters = Array("bcdfghjklmnpqrstvwxz2456789")
    suffix = String((0..<5).map { _ in letters[Int(draws.below(UInt64(letters.count)))] })
    var debugger = self.debugger(named: arguments["container"] ?? "debugger-" + suffix)
    if let name = arguments["target"], !arguments.isSet("quiet") {
      io.print(
        "Targeting container \"\(name)\". If you don't see processes from this container it may be "
          + "because the container runtime doesn't support this feature.")
    }
    let write: APIRequest
    if let pod = object.pod, let name = arguments["copy-to"] {
      write = .creating(copy(of: pod, named: name, &debugger), as: "kubectl-debug")
    } else if let pod = object.pod {
      if arguments["container"] == nil, !arguments.isSet("quiet") {
        io.print("Defaulting debug container name to \(debugger.name).")
      }
      write = adding(debugger, to: pod)
    } else {
      debugger.name = arguments["container"] ?? "debugger"
      let pod = pod(on: object.key.name, with: debugger)
      io.print(
        "Creating debugging pod \(pod.key.name) with container \(debugger.name) on node \(object.key.name)."
      )
      write = .creating(pod, as: "kubectl-debug")
    }
    if arguments.attaches { attach = AttachVerb(arguments, after: write, container: debugger.name) }
    io.send(write)
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    attach?.observe(event, &io)
  }

  mutating func streamEnded(_ result: Result<Int32, APIStatus>, _ io: inout KubectlIO) {
    attach?.streamEnded(result, &io)
  }

  private func debugger(named name: String) -> Container {
    var container = Container()
    (container.name, container.image) = (name, arguments["image"] ?? "")
    container.command = Array(arguments.words.dropFirst())
    for flag in ["stdin", "tty"] where arguments.isSet(flag) {
      container.carried[flag] = .bool(true)
    }
    container.imagePullPolicy = arguments["image-pull-policy"] ?? ""
    let variables = arguments.all("env").flatMap { $0.split(separator: ",") }.map {
      $0.split(separator: "=", maxSplits: 1).map(String.init) + ["", ""]
    }
    if !variables.isEmpty {
      container.carried["env"] = .array(variables.map { .fields(["name": $0[0], "value": $0[1]]) })
    }
    container.carried["securityContext"] = securityContext
    return container
  }

  private var securityContext: JSONValue? {
    func capabilities(_ change: String, _ names: [String]) -> JSONValue {
      .object(JSONObject([(change, .array(names.map(JSONValue.string)))]))
    }
    return switch profile {
    case "sysadmin": .fields(["privileged": true])
    case "netadmin": .fields(["capabilities": capabilities("add", ["NET_ADMIN", "NET_RAW"])])
    case "general" where target.kind == .pod:
      .fields(["capabilities": capabilities("add", ["SYS_PTRACE"])])
    case "restricted":
      .fields([
        "allowPrivilegeEscalation": JSONValue.bool(false),
        "capabilities": capabilities("drop", ["ALL"]),
        "runAsNonRoot": true, "seccompProfile": JSONValue.fields(["type": "RuntimeDefault"]),
      ])
    default: nil
    }
  }

  private func adding(_ container: Container, to pod: Pod) -> APIRequest {
    var fields = container.json.objectValue ?? JSONObject()
    fields["targetContainerName"] = arguments["target"].map(JSONValue.string)
    var patch = JSONObject()
    let earlier = pod.spec.carried["ephemeralContainers"]?.arrayValue ?? []
    patch[path: "spec.ephemeralContainers"] = .array(earlier + [.object(fields)])
    var request = APIRequest(.patch, .pod, namespace: pod.key.namespace, name: pod.key.name)
    request.subresource = .ephemeralcontainers
    request.body = .patch(Patch(.strategicMerge, .object(patch)))
    return request
  }

  /// A copy to debug in has no labels and no probes, so that no Service uses it and nothing restarts
  /// it. One with only other images keeps them.
  private func copy(of original: Pod, named name: String, _ debugger: inout Container) -> Pod {
    var pod = Pod(name: name, namespace: original.key.namespace)
    pod.spec = original.spec
    (pod.spec.nodeName, pod.spec.carried["ephemeralContainers"]) = ("", nil)
    let isPlain =
      debugger.image.isEmpty && !original.spec.containers.contains { $0.name == debugger.name }
    if isPlain {
      (pod.metadata.labels, pod.metadata.annotations) = (
        original.metadata.labels, original.metadata.annotations
      )
    }
    if !isPlain || arguments["share-processes"] != nil {
      pod.spec.carried["shareProcessNamespace"] = .bool(arguments["share-processes"] != "false")
    }
    let images = (arguments["set-image"] ?? "").split(separator: ",").map {
      $0.split(separator: "=")
    }
    for index in pod.spec.containers.indices {
      var container = pod.spec.containers[index]
      if !isPlain {
        (container.livenessProbe, container.readinessProbe, container.startupProbe) = (
          nil, nil, nil
        )
      }
      for pair in images where pair.count == 2 && (pair[0] == "*" || pair[0] == container.name) {
        container.image = String(pair[1])
      }
      if container.name == debugger.name {
        if !debugger.image.isEmpty { container.image = debugger.image }
        if !debugger.command.isEmpty {
          (container.command, container.args) = (debugger.command, [])
        }
        for flag in ["stdin", "tty"] { container.carried[flag] = debugger.carried[flag] }
      }
      pod.spec.containers[index] = container
    }
    if !debugger.image.isEmpty, !pod.spec.containers.contains(where: { $0.name == debugger.name }) {
      pod.spec.containers.append(debugger)
    }
    return pod
  }

  private func pod(on node: String, with debugger: Container) -> Pod {
    var pod = Pod(name: "node-debugger-\(node)-\(suffix)", namespace: arguments.namespace)
    pod.metadata.labels["app.kubernetes.io/managed-by"] = "kubectl-debug"
    let hasRoot = ["general", "legacy", "sysadmin"].contains(profile)
    let isOnHost: Bool? = hasRoot || profile == "netadmin" ? true : nil
    var container = debugger
    container.carried["volumeMounts"] =
      hasRoot ? .array([.fields(["name": "host-root", "mountPath": "/host"])]) : nil
    let root: JSONValue = .fields([
      "name": "host-root", "hostPath": JSONValue.fields(["path": "/"]),
    ])
    pod.spec = PodSpec(
      json: .fields([
        "nodeName": node, "restartPolicy": "Never", "hostNetwork": isOnHost, "hostPID": isOnHost,
        "hostIPC": isOnHost, "containers": JSONValue.array([container.json]),
        "tolerations": JSONValue.array([.fields(["operator": "Exists"])]),
        "volumes": hasRoot ? JSONValue.array([root]) : .null,
      ]))
    return pod
  }
}
