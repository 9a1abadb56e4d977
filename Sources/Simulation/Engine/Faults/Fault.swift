import Basics
import KubeAPI
import Kubelet
import SimulationKernel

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
  }

  public enum Effect: Sendable, Hashable {
    /// Powers off a machine, or terminates a cloud instance.
    case powerOff
    /// Shuts a machine down: its processes get SIGTERM, and then it powers off.
    case shutdown
    /// Disconnects a machine, cuts a link, or partitions a zone from the rest.
    case cut
    case delay(Span)
    case loss(percent: Int)
    /// Repeatedly cuts and restores a link.
    case flap(up: Span, down: Span)
    /// Kills a process with SIGKILL and keeps it from restarting.
    case stop
    /// Sends a process SIGTERM and keeps it from restarting.
    case terminate
    /// Suspends a process with SIGSTOP.
    case pause
    /// A static pod's file is moved out of `/etc/kubernetes/manifests`.
    case removeManifest
    /// A process outside all pods uses up the rest of a node's resource.
    case pressure(NodeResource)
    case slow(Span)
    case full
    /// Simulates a brief power loss: etcd loses the writes that its disk had not synced.
    case unsynced
    /// Replaces a disk with an empty one. Its data is lost permanently.
    case lost
    /// Corrupts the write-ahead log. etcd detects this when it starts.
    case corruptLog
    /// Corrupts one stored value. Only a hash comparison detects this.
    case corruptValue
    case offset(Span)
    /// Moves a wall clock by this amount. The list of active faults shows the resulting offset.
    case jump(Span)
    /// Sets a clock's speed, in millionths of the true rate.
    case rate(perMillion: Int)
    /// Makes an API server spend this much CPU time on each request.
    case overload(Span)
    /// Makes a container's process exit once.
    case crash(exitCode: Int32)
    /// OOM-kills a container once.
    case oomKill
    /// Makes a container's probes fail.
    case probes(ProbeFaults)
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
    case .cloud(let name): "cloud/" + name
    case .container(let pod, let name):
      "container/\(pod.namespace)/\(pod.name)" + (name.isEmpty ? "" : "/" + name)
    }
  }
}

extension Fault {
  /// A description for display: "worker-2 loses power".
  public var text: String {
    switch (target, effect) {
    case (.host(let name), .powerOff): "\(name) loses power"
    case (.host(let name), .shutdown): "\(name) is shut down"
    case (.host(let name), .cut): "\(name) is cut off from the network"
    case (.zone(let name), .powerOff): "zone \(name) loses power"
    case (.zone(let name), .cut): "zone \(name) is cut off from the others"
    case (.cloud(let name), _): "instance \(name) is terminated in the cloud"
    case (.process(let host, let name), .stop): "\(name) on \(host) is stopped"
    case (.process(let host, let name), .terminate): "\(name) on \(host) is sent SIGTERM"
    case (.process(let host, let name), .removeManifest):
      "the manifest of \(name) is removed from \(host)"
    case (.host(let name), .pressure(let resource)): "\(name) runs out of \(resource.noun)"
    case (.process(let host, let name), .pause): "\(name) on \(host) is paused"
    case (.process(let host, let name), .overload(let span)):
      "\(name) on \(host) is overloaded: \(span.text) per request"
    case (.container(let pod, let name), .crash(let code)):
      "\(Self.container(name, of: pod)) crashes with exit code \(code)"
    case (.container(let pod, let name), .oomKill):
      "\(Self.container(name, of: pod)) runs out of memory"
    case (.container(let pod, let name), .probes(let probes)):
      probes.isEmpty
        ? "probes of \(Self.container(name, of: pod)) succeed again"
        : "\(probes.words.joined(separator: " and ")) of \(Self.container(name, of: pod)) fails"
    case (.link, .cut): "\(place) is cut"
    case (_, .delay(let span)): "\(place): \(span.text) more each way"
    case (_, .loss(let percent)): "\(place): \(percent) % of packets lost"
    case (_, .slow(let span)): "\(place): fsync takes \(span.text) more"
    case (_, .full): "\(place) is full"
    case (.link, .flap(let up, let down)):
      "\(place) flaps: \(up.text) up, \(down.text) down"
    case (.disk(let name), .unsynced): "the disk of \(name) loses its unsynced writes"
    case (.disk(let name), .lost): "the disk of \(name) is replaced with an empty one"
    case (.disk(let name), .corruptLog): "the write-ahead log of \(name) is corrupted"
    case (.disk(let name), .corruptValue): "a value on the disk of \(name) is corrupted"
    case (_, .offset(let span)):
      "\(place) is \(Self.size(span)) \(span < .zero ? "behind" : "ahead")"
    case (_, .jump(let span)):
      "\(place) jumps \(Self.size(span)) \(span < .zero ? "back" : "ahead")"
    case (_, .rate(let rate)): "\(place) runs \(Self.deviation(rate))"
    default: "\(target.text) fails"
    }
  }

  /// A description of the target, for display.
  private var place: String {
    switch target {
    case .link(let from, let to, let isOneWay): "link \(from) \(isOneWay ? "->" : "-") \(to)"
    case .disk(let name): "the disk of \(name)"
    case .clock(let name): "the clock of \(name)"
    default: target.text
    }
  }

  private static func size(_ span: Span) -> String {
    Span(microseconds: Int64(clamping: span.microseconds.magnitude)).text
  }

  /// Formats a clock rate given in millionths: `5 % fast`.
  private static func deviation(_ rate: Int) -> String {
    let parts = rate - 1_000_000
    let size = parts.magnitude
    guard size > 0 else { return "at the true rate" }
    let decimals = String(String(size % 10_000 + 10_000).dropFirst())
    let tail = decimals.reversed().drop { $0 == "0" }.reversed()
    return "\(size / 10_000)\(tail.isEmpty ? "" : "." + String(tail)) % "
      + (parts > 0 ? "fast" : "slow")
  }

  private static func container(_ name: String, of pod: ObjectKey) -> String {
    name.isEmpty ? "pod \(pod.text)" : "\(name) in \(pod.text)"
  }
}

/// A fault names something that does not exist, or an effect that its target does not support.
public struct FaultProblem: Error, Sendable, Equatable {
  public let message: String
  public init(message: String) { self.message = message }
}
