import Basics
import KubeAPI

/// Finds the pod that `NAME` or `TYPE/NAME` refers to, and the container to use in it.
struct PodFinder: Sendable {
  /// The first request to send.
  let request: APIRequest
  /// How long it waits for a workload's first pod.
  var timeout: Span = podRunningTimeout
  var preference: PodPreference = .mostActive
  /// The list of the workload's pods, once it is sent.
  private var podList: APIRequest?

  /// The default of `--pod-running-timeout`.
  static let podRunningTimeout: Span = .seconds(60)

  init(_ word: String, _ arguments: KubectlArguments) throws(KubectlProblem) {
    let (kind, name) = try arguments.resources([word.contains("/") ? word : "pods/" + word]).named[
      0]
    request = APIRequest(.get, kind, namespace: arguments.namespace, name: name)
  }

  init(selecting arguments: KubectlArguments) throws(KubectlProblem) {
    var list: APIRequest = APIRequest(.list, .pod, namespace: arguments.namespace)
    try ListSelectors(arguments, of: [.pod]).narrow(&list)
    request = list
  }

  /// The pods, with a workload's preferred one first. Empty after a failure or while a request or a
  /// watch is pending.
  mutating func pods(in response: APIResponse, _ io: inout KubectlIO) -> [Pod] {
    switch response {
    case .status(let status): io.fail(status)
    case .list(let items, _, _) where request.verb == .list:
      if items.isEmpty { io.warn("No resources found in \(request.namespace) namespace.") }
      return items.compactMap(\.pod)
    case .list(let items, let version, _):
      if items.isEmpty, let podList {
        io.watch(ObjectWatch(after: podList, at: version, timeout: timeout))
      }
      return preference.sorted(items.compactMap(\.pod))
    case .object(let object):
      if let pod: Pod = object.pod { return [pod] }
      let json: JSONValue = object.json()
      var selector: LabelSelector = json.field("spec", "selector")
      if object.kind.group.isEmpty {
        selector = LabelSelector(matchLabels: json.field("spec", "selector"))
      }
      var list: APIRequest = APIRequest(.list, .pod, namespace: request.namespace)
      list.options.labelSelector = selector
      if selector.isEmpty {
        io.fail("error: \(object.printedName) does not select pods")
      } else {
        podList = list
        io.send(list)
      }
    default: break
    }
    return []
  }

  /// The first pod of a workload that had none.
  func pod(in event: ObjectWatch.Event, _ io: inout KubectlIO) -> Pod? {
    if case .timedOut = event { io.fail("error: " + ObjectWatch.timeoutText) }
    guard case .found(let object) = event else { return nil }
    io.stopWatching()
    return object.pod
  }

  static func defaultContainer(of pod: Pod, isQuiet: Bool = false, _ io: inout KubectlIO) -> String
  {
    let names: [String] =
      pod.spec.containerNames
    if let chosen: String = pod.metadata.annotations["kubectl.kubernetes.io/default-container"],
      names.contains(chosen)
    {
      return chosen
    }
    if names.count > 1, !isQuiet {
      io.warn("Defaulted container \"\(names[0])\" out of: \(names.joined(separator: ", "))")
    }
    return names.first ?? ""
  }
}

extension PodSpec {
  /// As kubectl lists them in its messages.
  var containerNames: [String] {
    containers.map(\.name) + ephemeralContainers.map { $0.name + " (ephem)" }
      + initContainers.map { $0.name + " (init)" }
  }
}

extension String {
  /// A container's output with its control characters escaped, apart from line feeds and tabs.
  var printable: String {
    replacing("\r\n", with: "\n").map {
      $0 == "\n" || $0 == "\t" ? String($0) : String($0).escapingControls
    }.joined()
  }
}
