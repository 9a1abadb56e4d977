import Basics
import KubeAPI

/// `kubectl port-forward`. It finds the pod and its ports, and the shell's machine listens.
struct PortForwardVerb: KubectlVerb {
  static var isReading: Bool { true }

  private var finder: PodFinder
  private var ports: [(local: Int32, remote: String)] = []
  private var service: Service?
  private var isListening: Bool = false

  init(_ arguments: KubectlArguments) throws(KubectlProblem) {
    guard arguments.words.count > 1 else {
      throw .usage("port-forward", "TYPE/NAME and list of ports are required for port-forward")
    }
    try arguments.requireShell()
    finder = try PodFinder(arguments.words[0], arguments)
    for word in arguments.words.dropFirst() {
      let parts = word.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
      guard parts.count <= 2,
        let local = parts[0].isEmpty ? 40_000 + UInt16(ports.count % 999) : UInt16(parts[0])
      else { throw KubectlProblem(message: "error: invalid port format '\(word)'") }
      ports.append((Int32(local), parts[parts.count - 1]))
    }
  }

  mutating func begin(_ io: inout KubectlIO) { io.send(finder.request) }

  mutating func receive(_ request: KubectlRequest, _ response: APIResponse, _ io: inout KubectlIO) {
    if isListening, response.refusal != nil { return io.fail("error: lost connection to pod") }
    if case .object(let object) = response, object.kind == .service { service = object.service }
    if let pod = finder.pods(in: response, &io).first { forward(to: pod, &io) }
  }

  mutating func observe(_ event: ObjectWatch.Event, _ io: inout KubectlIO) {
    if let pod = finder.pod(in: event, &io) { forward(to: pod, &io) }
  }

  private mutating func forward(to pod: Pod, _ io: inout KubectlIO) {
    guard pod.status.phase == .running else {
      return io.fail(
        "error: unable to forward port because pod is not running. Current status=\(pod.status.phase)"
      )
    }
    for (local, remote) in ports where !isListening {
      var target = remote
      if let service {
        guard
          let port = service.spec.ports.first(where: {
            [String($0.port), $0.name].contains(remote)
          })
        else {
          return io.fail(
            "error: Service \(service.key.name) does not have a service port \(remote)")
        }
        target = port.targetPort.text
      }
      let named = pod.spec.containers.flatMap(\.ports).first { $0.name == target }?.containerPort
      guard let number = Int32(target) ?? named else {
        return io.fail("error: Pod '\(pod.key.name)' does not have a named port '\(target)'")
      }
      io.listen(on: local, for: pod.key, port: number)
      io.print("Forwarding from 127.0.0.1:\(local) -> \(number)")
    }
    isListening = true
    io.send(
      APIRequest(.get, .pod, namespace: pod.key.namespace, name: pod.key.name), after: .seconds(2))
  }
}
