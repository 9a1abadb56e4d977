import Basics
import Engine
import KubeAPI

extension RecordedInput {
  /// How to undo the input, as an instruction; nil if there is nothing to heal.
  var remedy: String? {
    if case .fail(let fault) = input { fault.remedy } else { nil }
  }

  /// What the user did, as a clause: `you powered off worker-2`.
  func clause(in world: World) -> String {
    switch input {
    case .fail(let fault): return "you " + fault.pastAction
    case .kill(let host, let process): return "you killed \(process) on \(host)"
    case .heal(let target): return "you healed \(target.text)"
    case .healAll: return "you healed all faults"
    case .load(let load):
      return "you set the load on \(load.target.key.name) to \(load.rate) requests/s"
    case .etcdRestore: return "you restored an etcd snapshot"
    case .request(let request):
      var name: String = request.name
      if case .object(let body) = request.body { name = body.key.name }
      let object: String = name.isEmpty ? request.kind.plural : "\(request.kind.singular) \(name)"
      return
        "\(request.options.origin?.client ?? "you") asked to \(request.verb.rawValue) \(object)"
    default: return "you made a change (\(text(in: world)))"
    }
  }
}

extension Fault {
  var remedy: String? {
    guard !isMomentary else { return nil }
    switch (target, effect) {
    case (.host(let name), .powerOff), (.host(let name), .shutdown): return "Power \(name) on"
    case (.host(let name), .cut): return "Reconnect \(name)"
    default: return "Heal \(target.text)"
    }
  }

  fileprivate var pastAction: String {
    switch (target, effect) {
    case (.host(let name), .powerOff): "powered off \(name)"
    case (.host(let name), .shutdown): "shut down \(name)"
    case (.host(let name), .cut): "disconnected \(name)"
    case (.cloud(let name), _): "terminated instance \(name)"
    case (.process(let host, let name), .stop), (.process(let host, let name), .terminate):
      "stopped \(name) on \(host)"
    case (.process(let host, let name), .removeManifest):
      "removed the manifest of \(name) from \(host)"
    case (.host(let name), .pressure(let resource)): "used up the \(resource.noun) of \(name)"
    case (.host(let name), .removeNetwork): "removed the CNI configuration of \(name)"
    case (.host(let name), .expireCertificates): "let the certificates of \(name) expire"
    case (.process(let host, let name), .pause): "paused \(name) on \(host)"
    default: "injected a fault (\(text))"
    }
  }
}
