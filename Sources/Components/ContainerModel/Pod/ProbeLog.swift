import Basics
import KubeAPI

/// What a server logs each time that a probe calls it.
struct ProbeLog: Sendable {
  /// The container that runs the server.
  var server: UInt64
  var entries: [LogEntry]
  var next: Timestamp
}

// A probe is not repeated while its result stands. Its lines are added to the log when the pod next
// runs, or when the log is read.
extension PodMachine {
  /// Sets what a probe makes a server log from now on.
  mutating func setLog(
    ofProbe position: Int, in index: Int, _ entries: [LogEntry], server: UInt64, at time: HostTime
  ) {
    let state = containers[index].probes[position]
    guard !entries.isEmpty, !state.hasLoggedStart else {
      return containers[index].probes[position].log = nil
    }
    var next = time.wall + max(state.firstRun - time.monotonic, .zero)
    // Only a readiness probe runs as soon as the container starts. The others keep the pod's beat.
    if state.kind != .readiness || state.probe.initialDelaySeconds > 0 {
      let age = next - (containers[index].setup.metadata.creationTimestamp ?? next)
      let period = state.period.microseconds
      next = next + Span(microseconds: (period - age.microseconds % period) % period)
    }
    containers[index].probes[position].log = ProbeLog(
      server: server, entries: entries, next: state.log?.next ?? next)
  }

  mutating func logProbes(until now: Timestamp) {
    var due: [(time: Timestamp, server: UInt64, entry: LogEntry)] = []
    for index in containers.indices
    where containers[index].probes.contains(where: { $0.log != nil }) {
      let startup = containers[index].probes.first { $0.kind == .startup }
      for (position, state) in containers[index].probes.enumerated() {
        guard let log = state.log, log.next <= now, let owner = self.index(of: log.server) else {
          continue
        }
        let period = state.period.microseconds
        func time(_ run: Int64) -> Timestamp { log.next + Span(microseconds: run * period) }
        var runs = 0..<(now - log.next).microseconds / period + 1
        containers[index].probes[position].log?.next = time(runs.upperBound)
        if state.kind == .startup, state.result.passes {
          runs = 0..<1
          containers[index].probes[position].hasLoggedStart = true
          containers[index].probes[position].log = nil
        } else if state.kind != .startup, let startup {
          // The other probes wait for the startup probe.
          guard startup.result.passes else { continue }
          let wait = startup.log.map { ($0.next - log.next).microseconds } ?? 0
          runs = runs.clamped(to: (wait + period - 1) / period ..< .max)
        }
        let kept = runs.suffix(ContainerLog.capacity)
        containers[owner].log.skip((runs.count - kept.count) * log.entries.count)
        due += kept.flatMap { run in log.entries.map { (time(run), log.server, $0) } }
      }
    }
    let order = due.indices.sorted { (due[$0].time, $0) < (due[$1].time, $1) }
    for (time, server, entry) in order.map({ due[$0] }) {
      if let owner = index(of: server) { write([entry], in: owner, at: time) }
    }
  }
}
