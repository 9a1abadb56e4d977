import Basics
import Engine
import KubeAPI
import SimulationKernel

/// Finds the causes of records written by polling loops. The real cause is the change that the loop
/// observed. Following the loop's timer would lead to an unrelated process start.
extension Inquiry {
  /// Whether a record's trigger only revealed the condition and did not cause it, such as the timer
  /// or write during which etcd failed.
  func isOnlyNoticed(_ entry: Trace.Entry) -> Bool {
    let note = entry.record.note
    if note.kind == .write { return true }
    guard note.kind == .failure, let id = entry.record.process else { return false }
    return world.processes[id].role == .etcd
  }

  // MARK: Leaders

  /// The election of the leader that a candidate observed. Nil for other records, and if the
  /// candidate started after the election, in which case its start is the cause.
  func election(seenIn entry: Trace.Entry) -> Trace.Entry? {
    let note = entry.record.note
    guard case .leaderObserved(_, let holder) = note.reason, let id = entry.record.process else {
      return nil
    }
    let election = evidence.newest(before: entry.id) {
      $0.record.note.kind == .leadership && $0.record.note.subject == note.subject
        && $0.record.note.reason == .leaderElected(identity: holder)
    }
    guard let election, election.id > start(of: id, before: entry)?.id ?? TraceID.none else {
      return nil
    }
    return election
  }

  private func start(of process: ProcessID, before entry: Trace.Entry) -> Trace.Entry? {
    evidence.newest(before: entry.id) {
      $0.record.process == process && $0.record.note.kind == .lifecycle
        && $0.record.note.isProcessStart
    }
  }

  // MARK: API servers

  /// Why an API server changed the endpoints of the `kubernetes` Service.
  struct ServersChange {
    /// The missed renewal of a server that was removed from the endpoints.
    var basis: Basis?
    /// The record that let a server join or rejoin; nil if the change is unknown.
    var cause: Trace.Entry?
  }

  private static let servers = ObjectReference(
    .endpointSlice, ObjectKey(namespace: "default", name: "kubernetes"))

  /// The reason for a write of the `kubernetes` EndpointSlice; nil for any other record.
  func serversChange(_ entry: Trace.Entry) -> ServersChange? {
    let note = entry.record.note
    guard note.kind == .write, note.subject == Self.servers,
      note.writer?.hasPrefix("system:apiserver") == true
    else { return nil }
    guard let (old, new) = evidence.states(of: Self.servers, at: note.revision) else {
      return ServersChange()
    }
    let before = Self.addresses(old)
    let after = Self.addresses(new)
    if let gone = servers(at: before.filter { !after.contains($0) }).first {
      return ServersChange(basis: missing(gone, entry))
    }
    let came = servers(at: after.filter { !before.contains($0) })
    // A server also drops out while etcd cannot accept its renewals, so consider etcd's recovery
    // too.
    let members = world.processes.etcd.map { world.processes[$0] }
    let causes = came.compactMap { arrival(of: $0, needing: members, before: entry) }
    return ServersChange(cause: causes.max { $0.id < $1.id })
  }

  private static func addresses(_ slice: APIObject?) -> [String] {
    slice?.endpointSlice?.endpoints.flatMap(\.addresses) ?? []
  }

  private func servers(at addresses: [String]) -> [Process] {
    world.processes.apiServers.map { world.processes[$0] }.filter {
      addresses.contains(world.hosts[$0.host].ip)
    }
  }

  /// Each API server renews its own key in etcd. If it stops, the key expires and the other servers
  /// remove it from the endpoints.
  private func missing(_ server: Process, _ entry: Trace.Entry) -> Basis {
    // pkg/controlplane/instance.go, DefaultEndpointReconcilerTTL
    let timeToLive = Span.seconds(15)
    var silence = timeToLive
    // The key may have expired up to 10 s before the other servers checked.
    if let ended = server.endedAt, ended <= entry.at, entry.at - ended < .minutes(1) {
      silence = max(silence, entry.at - ended)
    }
    return Basis(
      "ReconcileEndpoints",
      parameters: [Basis.Parameter("DefaultEndpointReconcilerTTL", .span(timeToLive))],
      absence: Basis.Absence(
        "renewals of its key in etcd", from: world.name(of: server.id), silence: silence))
  }

  // MARK: Container runtimes

  /// The record that brought a container runtime back, if the kubelet reported its node ready
  /// because of that. Nil for any other record.
  func runtimeReturn(seenIn entry: Trace.Entry) -> Trace.Entry? {
    guard case .nodeReadiness = entry.record.note.reason, let basis = entry.record.note.basis,
      basis.absence == nil,
      let kubelet = entry.record.process,
      let runtime = world.process(.containerRuntime, on: world.processes[kubelet].host)
    else { return nil }
    return arrival(of: runtime, before: entry)
  }

  // MARK: Containers

  /// The last change to a pod's containers before its kubelet wrote a status. The kubelet polls
  /// once a second, so the poll's own cause may be older. Nil for any other record.
  func containerChange(seenIn entry: Trace.Entry) -> Trace.Entry? {
    let note = entry.record.note
    guard note.kind == .write, note.subject?.kind == .pod,
      note.writer?.hasPrefix("system:node:") == true, entry.cause != .none
    else { return nil }
    return evidence.newest(before: entry.id) {
      $0.id > entry.cause && $0.record.note.kind == .lifecycle
        && $0.record.note.subject == note.subject
    }
  }

  // MARK: Returns

  /// The start of a process, or a later repair of it or of `others` that made it reachable again.
  private func arrival(
    of process: Process, needing others: [Process] = [], before entry: Trace.Entry
  ) -> Trace.Entry? {
    let start = start(of: process.id, before: entry)
    let needed = [process] + others
    let repair = world.recordedInputs.last { recorded in
      guard recorded.record < entry.id else { return false }
      switch recorded.input {
      case .heal(let target):
        return needed.contains { FaultSearch(world).affects(Fault(target), $0) }
      case .healAll: return true
      default: return false
      }
    }
    guard let repair, repair.record > start?.id ?? TraceID.none else { return start }
    return evidence[repair.record]
  }
}
