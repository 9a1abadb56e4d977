import Basics
import Engine

/// What an API error, an Event or a status message says. Kubernetes gives these and the logs only as
/// text, so this is the one file that matches their words.
package enum Complaint: Equatable {
  case conflict
  case notFound
  /// With the amounts that exceeded it, if the message has them: `pods=1,requests.cpu=2`.
  case quota(String, requested: String?)
  case noServiceAccount(String)
  case noPriorityClass(String)
  /// Only repeats the state of a container whose image cannot be pulled.
  case imageState
  case insufficient(resource: String)
  case antiAffinity
  /// A pod has used more than its own limit.
  case limitExceeded

  package init?(_ text: String) {
    func word(after marker: String) -> String? {
      guard let start = text.firstRange(of: marker)?.upperBound else { return nil }
      let word = text[start...].prefix { $0 != " " }.filter { $0 != "\"" }
      return [",", ":"].contains(word.last) ? String(word.dropLast()) : word
    }
    if text.hasPrefix("Error: Err") || text.hasPrefix("Error: Image") {
      self = .imageState
    } else if let resource = word(after: "Insufficient ") {
      self = .insufficient(resource: resource)
    } else if text.contains("has been modified") {
      self = .conflict
    } else if text.contains("not found"), !text.contains("forbidden") {
      self = .notFound
    } else if let name = word(after: " quota: ") {
      self = .quota(name, requested: word(after: " requested: "))
    } else if let name = word(after: " serviceaccount ") {
      self = .noServiceAccount(name)
    } else if let name = word(after: "PriorityClass with name ") {
      self = .noPriorityClass(name)
    } else if text.contains("anti-affinity") {
      self = .antiAffinity
    } else if text.contains("exceed"), text.contains("limit") {
      self = .limitExceeded
    } else {
      return nil
    }
  }

  /// The EndpointSlice controller remembers a newer slice than its informer has.
  static func isOutdatedCache(_ error: String) -> Bool { error.hasSuffix("cache is out of date") }

  /// The message of a waiting container, up to where the kubelet names the container and its pod.
  package static func withoutContainerID(_ message: String) -> String {
    message.firstRange(of: " container=").map { message[..<$0.lowerBound] + " container" }
      ?? message
  }

  /// Why the API server refused a controller's request, as a short clause.
  package static func refusal(in error: String) -> String {
    switch Complaint(error) {
    case .quota(let name, _)?:
      "the quota \(name) refuses " + (error.contains("pods \"") ? "new pods" : "its request")
    case .noServiceAccount(let name)?: "the ServiceAccount \(name) does not exist"
    case .noPriorityClass(let name)?: "the PriorityClass \(name) does not exist"
    default: plainRefusal(in: error)
    }
  }

  private static func plainRefusal(in error: String) -> String {
    let longestQuote = 60
    let meanings: KeyValuePairs<String, String> = [
      "violates PodSecurity": "its pods break the namespace's security level",
      "usage per ": "the namespace's LimitRange forbids it",
      "is being terminated": "its namespace is being deleted",
      "\" cannot ": "no rule allows its request", " is invalid": "its request is invalid",
      "i/o timeout": "its call times out",
      "is forbidden": "the API server refuses its request",
    ]
    return meanings.first { error.contains($0.key) }?.value ?? error.clipped(to: longestQuote)
  }

  /// Whether a pod's status, or an Event's reason, means that a kubelet has turned the pod away.
  package static func isRejection(_ reason: String) -> Bool {
    reason.hasPrefix("OutOf") || ["NodeAffinity", "NodePorts", "TaintToleration"].contains(reason)
  }

  /// Why a kubelet has turned a pod away, as a short clause.
  package static func reason(forRejection message: String) -> String? {
    let meanings: KeyValuePairs<String, String> = [
      "NodeAffinity": "the node's labels are not those that it asks for",
      "enough resource": "the node has too little room for it",
      "NodePorts": "its port is taken on the node",
    ]
    return meanings.first { message.contains($0.key) }?.value
  }

  /// An error without the part that names the refused object.
  package static func withoutPreamble(_ error: String) -> String {
    error.split(separator: " is forbidden: ").last.map(String.init) ?? error
  }

  /// An overloaded server answers with the same code.
  package static func isBudgetsRefusal(_ message: String) -> Bool {
    message.hasPrefix("Cannot evict pod")
  }

  /// Whether the scheduler had picked a node before it failed.
  package static func isBindingFailure(_ message: String) -> Bool {
    message.contains("Bind plugin")
  }

  package static func isMultiAttach(_ message: String) -> Bool { message.hasPrefix("Multi-Attach") }

  package static func isLostLease(_ error: String) -> Bool { error.contains("leaderelection lost") }

  /// Why a process has ended, as a short clause; nil if only its own message can say.
  package static func reason(forExit error: String) -> String? {
    let meanings: KeyValuePairs<String, String> = [
      "PostStartHook": "its first reads from etcd fail",
      "creating storage factory": "it gets no answer from etcd",
      "already been bootstrapped": "it is still a member, but its data is gone",
      "no space left": "its disk is full",
      "WAL": "it cannot use its log", "unknown flag": "it has an unknown flag",
      "no such file": "a file is missing",
    ]
    return meanings.first { error.contains($0.key) }?.value
  }

  /// Why a kubelet reports its node NotReady, as a short clause.
  package static func reason(forUnreadyNode message: String) -> String? {
    let meanings: KeyValuePairs<String, String> = [
      "runtime is down": "its container runtime does not answer",
      "PLEG is not healthy": "its container runtime does not answer",
      "network not ready": "its pod network is not set up",
    ]
    return meanings.first { message.contains($0.key) }?.value
  }

  /// Why the scheduler has found no node, if that is a taint on each.
  package static func reason(forNoNode message: String) -> String? {
    let isOnlyTaints = message.contains("untolerated taint") && !message.contains(", ")
    return isOnlyTaints ? "every node has a taint that is not tolerated" : nil
  }

  /// Why the scheduler has found no node, where `reason(forNoNode:)` does not say.
  package static func misfits(in message: String) -> String? {
    guard reason(forNoNode: message) == nil else { return nil }
    let meanings: KeyValuePairs<String, String> = [
      "affinity/selector": "the labels do not match", "[NodeAffinity]": "the labels do not match",
      "untolerated taint": "a taint is not tolerated", "were unschedulable": "there is a cordon",
      "free ports": "the host port is in use", "topology spread": "the spread rule forbids it",
      "anti-affinity": "an anti-affinity forbids it", "pod affinity": "its pod affinity is not met",
      "Too many pods": "there are too many pods", "unbound immediate": "its claim has no volume",
      "volumes to bind": "no volume fits its claim", "Volume's node": "its volume is out of reach",
      "volume zone": "its volume is out of reach", "no nodes available": "the cluster has none",
    ]
    func meaning(of part: Substring) -> String? {
      guard case .insufficient(let resource)? = Complaint(String(part)) else {
        return meanings.first { part.contains($0.key) }?.value
      }
      return "there is too little " + (resource == "cpu" ? "CPU" : resource)
    }
    let list = message.split(separator: " available: ").last ?? ""
    let parts = list.dropLast(list.last == "." ? 1 : 0).split(separator: ", ")
    // The masters' taint is the least telling, and so comes last.
    let taints = parts.filter { $0.contains("untolerated taint") }
    let clauses = (parts.filter { !taints.contains($0) } + taints).map { part -> String in
      guard let meaning = meaning(of: part) else { return String(part) }
      return meaning
        + (Int(part.prefix(while: \.isNumber)).map { " on " + counted($0, "node") } ?? "")
    }
    return clauses.isEmpty ? nil : clauses.joined(separator: ", and ")
  }

  package static func isRemovedMember(_ error: String) -> Bool {
    error.contains("permanently removed")
  }

  /// What an HTTP status means, as a short clause.
  package static func meaning(ofCode code: Int, message: String) -> String? {
    if case .quota(let name, _)? = Complaint(message) { return "the quota \(name) forbids it" }
    let meanings = [
      401: "it does not know you", 403: "that is not allowed",
      404: "something that you named does not exist", 409: "it clashes with what is stored",
      422: "the request is invalid", 429: "it has too many requests",
    ]
    return meanings[code]
  }

  /// The parts of an Event's message such as `Liveness probe failed: connection refused`.
  package static func probeFailure(in message: String) -> (probe: String, output: String) {
    let output = message.split(separator: ": ", maxSplits: 1).dropFirst().joined()
    return (message.prefix { $0 != " " }.lowercased(), output)
  }

  /// Whether a line of a container's log tells of a failure.
  package static func isFailure(logLine: Substring) -> Bool {
    let line = logLine.lowercased()
    return [
      "error", "fatal", "panic", "emerg", "denied", "refused", "not found", "forbidden", "can't",
      "cannot", "bad ", "timed out", "failed", "no such",
    ].contains { line.contains($0) }
  }

  /// The message without the scheduler's remarks on preemption.
  package static func withoutPreemption(_ message: String) -> String {
    String(message.split(separator: /\s(no new claims to|preemption:)/).first ?? "")
  }
}

extension PodCall {
  package var hasTimedOut: Bool { error == "timed out" }
  package var isToUnknownName: Bool { error == "no such name" }
}
