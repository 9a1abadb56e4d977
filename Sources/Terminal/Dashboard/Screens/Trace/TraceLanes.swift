import Inspection
import KubeAPI

/// The lanes of the trace, and which of them a record's arrows connect.
struct TraceLanes {
  private(set) var lanes: [TraceLane] = []
  let width: Int

  init(_ context: ScreenContext, _ columns: Int) {
    let cluster = context.cluster
    // A write does not record which external member took it, so those share a lane.
    let members: [String] = cluster.spec.etcd == .external ? [] : cluster.etcdMemberNames
    let roles: [Process.Role?] = TraceLane.roles.filter {
      columns >= 100 || $0 != .containerRuntime
    }
    // The records of a removed master would have no lane of their own.
    let hasRemovedMaster: Bool = cluster.hosts.contains { $0.role == .master && $0.isRemoved }
    let isPerHost: Bool =
      !hasRemovedMaster && columns >= 62 + (members.count + context.masters.count + roles.count) * 4
    for role in roles {
      let hosts: [String] = role == .etcd ? members : role == .apiServer ? context.masters : []
      lanes += (isPerHost && !hosts.isEmpty ? hosts : [""]).map { TraceLane(role: role, host: $0) }
    }
    width = columns >= 44 + lanes.count * 4 ? 4 : 3
  }

  var columns: Int { lanes.count * width }

  /// The middle of a lane.
  func x(_ lane: Int) -> Int { lane * width + width / 2 }

  /// The lane of a record's symbol. A rejected request goes in the API server's lane, although
  /// kubectl records it.
  func lane(of entry: Trace.Entry, _ cluster: ClusterView) -> Int {
    let note: Note = entry.record.note
    if case .requestRefused = note.reason { return index(.apiServer) }
    if let backend: String = note.backend { return index(.apiServer, on: backend) }
    return index(
      entry.record.process.map { cluster.processes[$0].role }, on: host(of: entry, cluster))
  }

  /// The lane that the arrow to a record starts in, if it has a known cause.
  func origin(of entry: Trace.Entry, _ cluster: ClusterView) -> Int? {
    if case .requestRefused = entry.record.note.reason { return index(.user) }
    if let author: Process.Role = ActionText.author(of: entry.record.note) {
      return index(author, on: host(of: entry, cluster))
    }
    guard let cause: Trace.Entry = cluster.trace[entry.cause] else { return nil }
    let origin: Int = lane(of: cause, cluster)
    // An arrow only joins components that talk to each other.
    switch (lanes[origin].role, lanes[lane(of: entry, cluster)].role) {
    case (let from, let to) where from == to: return origin
    case (_, .containerRuntime): return index(.kubelet)
    case (nil, _), (.apiServer, _), (_, .apiServer), (.containerRuntime, .kubelet): return origin
    default: return index(.apiServer, on: host(of: entry, cluster))
    }
  }

  /// The lane of the etcd member that received a write.
  func store(of entry: Trace.Entry, _ cluster: ClusterView) -> Int? {
    let host: String = host(of: entry, cluster)
    return lanes.firstIndex { $0.role == .etcd && ($0.host.isEmpty || $0.host == host) }
  }

  private func host(of entry: Trace.Entry, _ cluster: ClusterView) -> String {
    entry.record.process.map { cluster.hosts[cluster.processes[$0].host].name } ?? ""
  }

  private func index(_ role: Process.Role?, on host: String = "") -> Int {
    let own: Int? =
      lanes.firstIndex { $0.role == role && $0.host == host }
      ?? lanes.firstIndex { $0.role == role }
    if let own { return own }
    switch role {
    case .containerRuntime: return index(.kubelet)
    case .loadBalancer: return index(.apiServer)
    case .cloud: return index(.cloudControllerManager)
    default: return index(nil)
    }
  }

  /// A record's text without the actor that its lane already names.
  func withoutAuthor(_ text: String, _ action: Observation.Action) -> String {
    let authors: [Process.Role] = [ActionText.author(of: action.note), action.role].compactMap {
      $0
    }
    for author in authors where lanes.contains(where: { $0.role == author }) {
      for joint in [" on ", ": ", " "] where text.hasPrefix(author.name + joint) {
        return String(text.dropFirst(author.name.count + joint.count))
      }
    }
    return text
  }
}
