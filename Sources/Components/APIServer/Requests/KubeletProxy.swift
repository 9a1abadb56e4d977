import Basics
import KubeAPI

// Logs, exec, attach and port forwarding: the server reads the pod and forwards the request to its kubelet.
extension APIServer {
  mutating func forward(_ call: Call, to pod: Pod, into effects: inout Effects) {
    do throws(APIStatus) {
      let request: KubeletRequest = try Self.kubeletRequest(call.request, pod)
      guard !pod.spec.nodeName.isEmpty else {
        guard case .log = request else {
          throw .badRequest("pod \(pod.metadata.name) does not have a host assigned")
        }
        return finish(call.id, .output(ContainerOutput()), into: &effects)
      }
      calls.modify(call.id) { $0.stage = .askingKubelets }
      effects.kubelet(call.id, node: pod.spec.nodeName, request)
    } catch {
      finish(call.id, .status(error), into: &effects)
    }
  }

  private static func kubeletRequest(_ request: APIRequest, _ pod: Pod) throws(APIStatus)
    -> KubeletRequest
  {
    switch (request.verb, request.subresource, request.body) {
    case (.get, .log, .log(var options)):
      options.container = try container(options.container, of: pod)
      return .log(request.key, options)
    case (.create, .exec, .exec(var options)):
      options.container = try container(options.container, of: pod)
      guard !options.command.isEmpty else { throw .badRequest("you must specify a command") }
      return .exec(request.key, options)
    case (.create, .attach, .exec(var options)):
      options.container = try container(options.container, of: pod)
      return .exec(request.key, options)
    case (.create, .portforward, .relayed(let relayed)): return .forward(request.key, relayed)
    default: throw .unsupportedMethod
    }
  }

  private static func container(_ name: String, of pod: Pod) throws(APIStatus) -> String {
    let names: [String] =
      (pod.spec.initContainers + pod.spec.containers + pod.spec.ephemeralContainers).map(\.name)
    if names.contains(name) { return name }
    guard name.isEmpty else {
      throw .badRequest("container \(name) is not valid for pod \(pod.metadata.name)")
    }
    guard pod.spec.containers.count == 1 else {
      throw .badRequest(
        "a container name must be specified for pod \(pod.metadata.name), choose one of: "
          + "[\(names.joined(separator: " "))]")
    }
    return pod.spec.containers[0].name
  }

  mutating func kubeletAnswered(
    _ id: UInt64, node: String, _ response: KubeletResponse, _ time: HostTime,
    into effects: inout Effects
  ) {
    guard let call: Call = calls[id], call.stage == .askingKubelets else { return }
    effects.because(call.cause)
    switch response {
    case .usage(let pods): scraped(id, node: node, pods, time, into: &effects)
    case .failure where call.request.kind.isMetrics:
      scraped(id, node: node, nil, time, into: &effects)
    case .failure(let status): finish(id, .status(status), into: &effects)
    case .output(let output): finish(id, .output(output), into: &effects)
    }
  }
}

extension APIRequest {
  var isForKubelet: Bool { subresource == .log || isConnection }
}
