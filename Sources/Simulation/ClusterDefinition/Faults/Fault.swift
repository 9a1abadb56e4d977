import Basics
import KubeAPI

/// A failure injected by the user or a scenario. It lasts until it is healed.
public struct Fault: Sendable, Hashable {
  public enum Target: Sendable, Hashable {
    /// `node/worker-2`: the machine.
    case host(String)
    /// `process/master-1/kube-scheduler`.
    case process(host: String, name: String)
    /// `link/master-1/master-2`. A one-way fault affects only packets from the first host to the
    /// second.
    case link(from: String, to: String, isOneWay: Bool)
    /// `disk/master-1`.
    case disk(String)
    /// `clock/worker-1`.
    case clock(String)
    /// `zone/zone-1`: every machine in it.
    case zone(String)
    /// `cloud/worker-1`: the cloud provider's instance.
    case cloud(String)
    /// `container/default/web-1/nginx`; without a name, the pod's first running container.
    case container(pod: ObjectKey, name: String)
    /// `loop/replicaset` or `loop/scheduler`: a control loop, on whichever master it runs.
    case loop(String)
  }

  public var target: Target
  public var effect: Effect

  public init(_ target: Target, _ effect: Effect) {
    self.target = target
    self.effect = effect
  }

  /// The default fault for a target: power-off for a machine or zone, stop for a process, cut for a
  /// link, 500 ms of extra fsync latency for a disk, one minute ahead for a clock, and termination
  /// for a cloud instance.
  public init(_ target: Target) {
    self.target = target
    switch target {
    case .host, .zone, .cloud: effect = .powerOff
    case .container: effect = .crash(exitCode: 1)
    case .process: effect = .stop
    case .loop: effect = .hold
    case .link: effect = .cut
    case .disk: effect = .slow(.milliseconds(500))
    case .clock: effect = .offset(.seconds(60))
    }
  }
}

extension Fault.Target {
  /// The target in canonical form, so that a two-way link is equal whichever end is named first.
  public var canonical: Fault.Target {
    if case .link(let a, let b, false) = self, b < a {
      return .link(from: b, to: a, isOneWay: false)
    }
    return self
  }

  /// Parses `node/worker-2`, `process/master-1/etcd`, `etcd/master-1`, `link/a/b`, `link/a->b`,
  /// `disk/…`, `clock/…`, `zone/…`, `cloud/…` or `container/NAMESPACE/POD/NAME`; nil for any other
  /// text.
  public init?(_ text: String) {
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    guard parts.count >= 2, parts.allSatisfy({ !$0.isEmpty }) else { return nil }
    switch (parts[0], parts.count) {
    case ("node", 2), ("host", 2): self = .host(parts[1])
    case ("process", 3): self = .process(host: parts[1], name: parts[2])
    case ("etcd", 2): self = .process(host: parts[1], name: "etcd")
    case ("link", 3): self = .link(from: parts[1], to: parts[2], isOneWay: false)
    case ("link", 2):
      guard let arrow = parts[1].firstRange(of: "->"), arrow.lowerBound > parts[1].startIndex,
        arrow.upperBound < parts[1].endIndex
      else { return nil }
      self = .link(
        from: String(parts[1][..<arrow.lowerBound]), to: String(parts[1][arrow.upperBound...]),
        isOneWay: true)
    case ("disk", 2): self = .disk(parts[1])
    case ("clock", 2): self = .clock(parts[1])
    case ("zone", 2): self = .zone(parts[1])
    case ("loop", 2): self = .loop(named: parts[1])
    case ("cloud", 2): self = .cloud(parts[1])
    case ("container", 3), ("container", 4):
      self = .container(
        pod: ObjectKey(namespace: parts[1], name: parts[2]), name: parts.count == 4 ? parts[3] : "")
    default: return nil
    }
  }

  public var text: String {
    switch self {
    case .host(let name): "node/" + name
    case .process(let host, let name): "process/\(host)/\(name)"
    case .link(let from, let to, let isOneWay):
      isOneWay ? "link/\(from)->\(to)" : "link/\(from)/\(to)"
    case .disk(let name): "disk/" + name
    case .clock(let name): "clock/" + name
    case .zone(let name): "zone/" + name
    case .loop(let name): "loop/" + name
    case .cloud(let name): "cloud/" + name
    case .container(let pod, let name):
      "container/\(pod.namespace)/\(pod.name)" + (name.isEmpty ? "" : "/" + name)
    }
  }
}

extension Fault.Target {
  public enum Kind: String, Sendable, CaseIterable {
    case host = "node"
    case process, link, disk, clock, zone, cloud, container, loop
  }

  public var kind: Kind {
    switch self {
    case .host: .host
    case .process: .process
    case .link: .link
    case .disk: .disk
    case .clock: .clock
    case .zone: .zone
    case .cloud: .cloud
    case .container: .container
    case .loop: .loop
    }
  }

  /// The name of the machine that the target is or is on. For a link this is its first end, for a
  /// zone the zone, and for a container the pod.
  package var place: String {
    switch self {
    case .host(let name), .disk(let name), .clock(let name), .zone(let name), .cloud(let name),
      .process(let name, _), .link(let name, _, _):
      name
    case .container(let pod, _): pod.text
    case .loop: noun
    }
  }

  /// The role of the process, if the target is one.
  package var role: ProcessRole? {
    guard case .process(_, let name) = self else { return nil }
    return ProcessRole.allCases.first { $0.name == name }
  }

  /// The target as the subject of a sentence.
  package var noun: String {
    switch self {
    case .host(let name): name
    case .process(let host, let name): "\(name) on \(host)"
    case .link(let from, let to, let isOneWay): "link \(from) \(isOneWay ? "->" : "-") \(to)"
    case .disk(let name): "the disk of \(name)"
    case .clock(let name): "the clock of \(name)"
    case .zone(let name): "zone \(name)"
    case .loop(let name): "the " + Self.title(ofLoop: name)
    case .cloud(let name): "instance \(name)"
    case .container(let pod, let name): name.isEmpty ? "pod \(pod.text)" : "\(name) in \(pod.text)"
    }
  }
}

/// A fault names something that does not exist, or an effect that its target does not support.
public struct FaultProblem: Error, Sendable, Equatable {
  public let message: String
  public init(message: String) { self.message = message }
}
