import Basics
import KubeAPI

// To add a fault, give it a case, an example and a definition here, its mechanics in
// `World.inject`, and a row in `Manual/faults.md`.

extension Fault {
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
    /// A node's CNI configuration is put aside.
    case removeNetwork
    /// The certificates that kubeadm issued on a master have expired.
    case expireCertificates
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
}

extension Fault.Effect {
  /// Every effect, in menu order, with the argument that menus and completion offer.
  package static let examples: [Fault.Effect] = [
    .powerOff, .shutdown, .cut, .pressure(.memory), .pressure(.disk), .removeNetwork,
    .expireCertificates,
    .delay(.milliseconds(200)), .loss(percent: 20), .flap(up: .seconds(10), down: .seconds(5)),
    .stop, .terminate, .pause, .removeManifest, .overload(.milliseconds(500)),
    .slow(.milliseconds(500)), .full, .unsynced, .corruptLog, .corruptValue, .lost,
    .offset(.seconds(60)), .jump(.seconds(-30)), .rate(perMillion: 1_050_000),
    .crash(exitCode: 1), .oomKill, .probes(.readiness), .probes(.liveness), .probes(.startup),
  ]

  /// The menu titles describe the arguments in `examples`.
  package var definition: Fault.Definition {
    typealias Definition = Fault.Definition
    typealias Use = Fault.Use
    switch self {
    case .powerOff:
      return Definition(
        "power",
        uses: [
          Use(.host, .stops, menu: "o", "Power off", in: .power) { "\($0.noun) loses power" },
          Use(.zone, .stops, menu: "Z", "power off") { "\($0.noun) loses power" },
          Use(.cloud, .stops, menu: "X", "Terminate the instance") {
            "\($0.noun) is terminated in the cloud"
          },
        ])
    case .shutdown:
      let use = Use(.host, .stops, menu: "s", "Shut down (stop gracefully)", in: .power) {
        "\($0.noun) is shut down"
      }
      return Definition("shutdown", uses: [use])
    case .cut:
      return Definition(
        "cut",
        uses: [
          Use(.host, .disconnects, menu: "c", "Isolate from the network", in: .network) {
            "\($0.noun) is cut off from the network"
          },
          Use(.link, .disconnects, menu: "c", "Cut") { "\($0.noun) is cut" },
          Use(.zone, .disconnects, menu: "Y", "isolate") {
            "\($0.noun) is cut off from the others"
          },
        ])
    case .pressure(let resource):
      let key: Unicode.Scalar = resource == .memory ? "M" : "F"
      let use = Use(.host, .degrades, menu: key, "Use up its \(resource.noun)", in: .pressure) {
        "\($0.noun) runs out of \(resource.noun)"
      }
      return Definition(resource == .memory ? "memory-pressure" : "disk-pressure", uses: [use])
    case .removeNetwork:
      let use = Use(.host, .degrades, menu: "N", "Remove its CNI configuration", in: .pressure) {
        "the CNI configuration of \($0.noun) is removed"
      }
      return Definition("remove-cni", uses: [use])
    case .expireCertificates:
      let use = Use(.host, .degrades, menu: "E", "Let its certificates expire", in: .certificates) {
        "the certificates of \($0.noun) expire"
      }
      return Definition("expire-certs", uses: [use])

    case .delay(let span):
      let use = Use(.link, .degrades, menu: "d", "Delay of 200 ms") {
        "\($0.noun): \(span.text) more each way"
      }
      return Definition("delay", .duration(span, Self.delay), uses: [use])
    case .loss(let percent):
      let use = Use(.link, .degrades, menu: "p", "Loss of 20 % of packets") {
        "\($0.noun): \(percent) % of packets lost"
      }
      return Definition(
        "loss", .number(percent, 0...100, isOptional: false, Self.loss), uses: [use])
    case .flap(let up, let down):
      let use = Use(.link, .disconnects, menu: "f", "Flap: 10 s up, 5 s down") {
        "\($0.noun) flaps: \(up.text) up, \(down.text) down"
      }
      return Definition("flap", .durations(up, down, Self.flap), uses: [use])

    case .stop:
      let use = Use(.process, .stops, menu: "h", "Stop immediately", in: .signals) {
        "\($0.noun) is stopped"
      }
      return Definition("stop", uses: [use])
    case .terminate:
      let use = Use(.process, .stops, menu: "g", "Stop gracefully", in: .signals) {
        "\($0.noun) is sent SIGTERM"
      }
      return Definition("terminate", uses: [use])
    case .pause:
      let use = Use(.process, .stops, menu: "p", "Pause (SIGSTOP)", in: .signals) {
        "\($0.noun) is paused"
      }
      return Definition("pause", uses: [use])
    case .removeManifest:
      let use = Use(
        .process, .stops, menu: "r", "Remove its manifest", in: .manifest,
        if: { $0.role?.isControlPlane == true },
        sentence: { "the manifest of \($0.role?.name ?? $0.noun) is removed from \($0.place)" })
      return Definition("remove-manifest", uses: [use])
    case .overload(let span):
      let use = Use(
        .process, .degrades, menu: "v", "Overload: 500 ms per request",
        if: { $0.role == .apiServer },
        sentence: { "\($0.noun) is overloaded: \(span.text) per request" })
      return Definition("overload", .duration(span, Self.overload), uses: [use])

    case .slow(let span):
      let use = Use(.disk, .degrades, menu: "d", "Slow: fsync takes 500 ms more") {
        "\($0.noun): fsync takes \(span.text) more"
      }
      return Definition("slow", .duration(span, Self.slow), uses: [use])
    case .full:
      let use = Use(.disk, .stops, menu: "f", "Full: no write succeeds") { "\($0.noun) is full" }
      return Definition("full", uses: [use])
    case .unsynced:
      let use = Use(.disk, .degrades, menu: "u", "Lose unsynced writes: etcd crashes before fsync")
      { "\($0.noun) loses its unsynced writes" }
      return Definition("unsynced", isMomentary: true, uses: [use])
    case .corruptLog:
      let use = Use(.disk, .degrades, menu: "b", "Corrupt log: etcd fails at its next start") {
        "the write-ahead log of \($0.place) is corrupted"
      }
      return Definition("corrupt-log", isMomentary: true, uses: [use])
    case .corruptValue:
      let use = Use(.disk, .degrades, menu: "v", "Corrupt value: only a hash check detects it") {
        "a value on \($0.noun) is corrupted"
      }
      return Definition("corrupt-value", isMomentary: true, uses: [use])
    case .lost:
      let use = Use(.disk, .erases, menu: "e", "Lost: replaced by an empty disk") {
        "\($0.noun) is replaced with an empty one"
      }
      return Definition("lost", isMomentary: true, uses: [use])

    case .offset(let span):
      let use = Use(.clock, .degrades, menu: "a", "Ahead by a minute") {
        "\($0.noun) is \(Self.size(span)) \(span < .zero ? "behind" : "ahead")"
      }
      return Definition("offset", .duration(span, Self.offset), uses: [use])
    case .jump(let span):
      let use = Use(.clock, .degrades, menu: "w", "Wall clock jumps back 30 s") {
        "\($0.noun) jumps \(Self.size(span)) \(span < .zero ? "back" : "ahead")"
      }
      return Definition("jump", .duration(span, Self.jump), uses: [use])
    case .rate(let rate):
      let use = Use(.clock, .degrades, menu: "r", "Runs 5 % fast") {
        "\($0.noun) runs \(Self.deviation(rate))"
      }
      return Definition(
        "rate", .number(rate, 1...100_000_000, isOptional: false, Self.rate), uses: [use])

    case .crash(let code):
      let use = Use(.container, .degrades, menu: "c", "Crash", detail: "exit code 1") {
        "\($0.noun) crashes with exit code \(code)"
      }
      let argument = Fault.Argument.number(Int(code), 0...255, isOptional: true) {
        .crash(exitCode: Int32($0))
      }
      return Definition("crash", argument, isMomentary: true, uses: [use])
    case .oomKill:
      let use = Use(.container, .degrades, menu: "o", "Out of memory", detail: "OOMKilled, 137") {
        "\($0.noun) runs out of memory"
      }
      return Definition("oom", isMomentary: true, uses: [use])
    case .probes(let probes):
      let name = probes.names.first ?? ""
      let failing = probes.names.map { "the \($0) probe" }.joined(separator: " and ")
      let key: Unicode.Scalar = name.unicodeScalars.first ?? "-"
      let use = Use(.container, .degrades, menu: key, "Failing \(name) probe") {
        probes.isEmpty ? "probes of \($0.noun) succeed again" : "\(failing) of \($0.noun) fails"
      }
      return Definition("probes", .probes(probes), isMomentary: probes.isEmpty, uses: [use])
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
}
