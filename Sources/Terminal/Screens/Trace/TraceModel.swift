import Basics
import Engine
import Inspection
import KubeAPI

/// Which records the trace view shows.
enum TraceScope: Sendable, Hashable {
  case all
  case component(Process.Role)
  case object(ObjectReference)
  /// A record, what caused it, and what it caused.
  case causes(TraceID)
  /// Kubernetes Events instead of trace records.
  case events
}

/// A column of the space-time diagram.
struct TraceLane: Sendable, Hashable {
  /// The lanes in their order: the clients, the API server, and etcd behind it, so that no
  /// client's arrow passes through etcd.
  static let roles: [Process.Role?] = [
    .containerRuntime, .kubelet, .kubeProxy, .cloudControllerManager, .scheduler,
    .controllerManager, nil, .apiServer, .etcd,
  ]

  let role: Process.Role?
  /// Empty if the lane covers all hosts.
  let host: String

  /// The lane's heading: `scheduler`, `etcd 2`.
  var label: String {
    let name = (role ?? .user).boxNames.last ?? ""
    return host.isEmpty
      ? name : name + " " + host.suffix(host.reversed().prefix(while: \.isNumber).count)
  }
}

/// The rows of the Trace view: trace record IDs, or Events.
struct TraceModel: RowSource {
  struct EventRow: Sendable {
    let key: ObjectKey
    let event: Event
    let last: Timestamp
  }

  let scope: TraceScope
  let showsRoutine: Bool
  let filter: String
  private(set) var ids: [TraceID] = []
  private(set) var events: [EventRow] = []
  private(set) var folded = 0
  /// The number of repeats merged into each listed record.
  private(set) var more: [TraceID: Int] = [:]
  /// The number of listed records, including merged repeats.
  var shown: Int { ids.count + more.values.reduce(0, +) }
  /// The last few rows, used to detect repeats. Nil for records that are never merged.
  private var latest: [ActionRow?] = []
  private var seen = TraceID.none

  /// Records kept; older ones are dropped from the list.
  private static let limit = 5000

  init(_ scope: TraceScope, showsRoutine: Bool, filter: String) {
    self.scope = scope
    self.showsRoutine = showsRoutine
    self.filter = filter
  }

  /// Reads the records added since the last call. After a rewind, it reads all of them again.
  mutating func read(_ cluster: ClusterView) {
    if scope == .events { return readEvents(cluster) }
    if case .causes = scope { ids = [] }
    if cluster.trace.total < seen.rawValue {
      ids = []
      folded = 0
      more = [:]
      latest = []
      seen = .none
    }
    let words = RowFilter(filter)
    var related: Set<TraceID> = []
    if case .causes(let id) = scope {
      related = Self.effects(of: id, cluster.trace).union(cluster.trace.chain(from: id).map(\.id))
    }
    for entry in unread(cluster.trace) {
      if case .causes = scope {
        guard related.contains(entry.id) else { continue }
      } else if !showsRoutine, entry.record.note.isRoutine {
        folded += 1
        continue
      }
      if admits(entry, cluster, words) { add(entry, cluster) }
    }
    seen = TraceID(cluster.trace.total)
    if case .causes = scope {
      seen = .none
    }
    if ids.count > Self.limit + Self.limit / 4 { ids.removeFirst(ids.count - Self.limit) }
  }

  /// The records added since the last read. The first read is capped at `limit`, because a
  /// 1,000-node cluster's trace has ten times as many.
  private mutating func unread(_ trace: Trace) -> [Trace.Entry] {
    guard seen == .none, scope == .all, !showsRoutine, filter.isEmpty else {
      return trace.after(seen)
    }
    let entries = trace.newest(Self.limit, scanning: .max) { !$0.record.note.isRoutine }
    let isWhole = entries.count < Self.limit
    let first = entries.last?.id.rawValue ?? trace.total
    folded = (isWhole ? trace.count : Int(trace.total - first) + 1) - entries.count
    return entries.reversed()
  }

  /// A record and all its direct and indirect effects.
  private static func effects(of id: TraceID, _ trace: Trace) -> Set<TraceID> {
    // Start a little earlier, because an effect can be recorded just before the write that caused
    // it (`TraceID.awaited`).
    let entries = trace.after(TraceID(max(id.rawValue, 256) - 256))
    var effects: Set<TraceID> = [id]
    var known = 0
    while known < effects.count {
      known = effects.count
      for entry in entries where effects.contains(entry.cause) { effects.insert(entry.id) }
    }
    return effects
  }

  private mutating func add(_ entry: Trace.Entry, _ cluster: ClusterView) {
    if !showsRoutine, scope == .all {
      let isFoldable =
        entry.record.note.isRetried
        || entry.record.process.map { cluster.processes[$0].role == .kubeProxy } ?? false
      let row = isFoldable ? ActionRow(cluster.action(entry)) : nil
      if let row, let same = latest.last(where: { $0?.absorbs(row) ?? false }) {
        if let same { more[same.id, default: 0] += 1 }
        return
      }
      latest.append(row)
      if latest.count > 4 { latest.removeFirst() }
    }
    ids.append(entry.id)
  }

  private func admits(_ entry: Trace.Entry, _ cluster: ClusterView, _ words: RowFilter) -> Bool {
    switch scope {
    case .component(let role):
      guard let process = entry.record.process, cluster.processes[process].role == role else {
        return false
      }
    case .object(let object):
      guard entry.record.note.subject == object else { return false }
    case .all, .causes, .events: break
    }
    return words.isEmpty
      || words.admits(
        entry.record.note.message, ActionText(cluster.action(entry)).text,
        cluster.name(of: entry.record.process), entry.record.note.subject?.key.text ?? "")
  }

  private mutating func readEvents(_ cluster: ClusterView) {
    let words = RowFilter(filter)
    events = cluster.objects(.event).compactMap { object in
      guard let event = object.event else { return nil }
      guard
        words.admits(
          event.reason, event.message, event.involvedObject.name, event.involvedObject.kind)
      else { return nil }
      return EventRow(
        key: object.key, event: event,
        last: event.lastSeen ?? .powerOn)
    }
    events.sort { ($0.last, $0.key) < ($1.last, $1.key) }
  }

  // MARK: Rows

  func count(_ pane: Pane) -> Int? {
    pane == .trace ? (scope == .events ? events.count : ids.count) : nil
  }

  func row(_ pane: Pane, _ index: Int) -> RowID? {
    if scope == .events {
      return events.indices.contains(index) ? .object(.event, events[index].key) : nil
    }
    return ids.indices.contains(index) ? .action(ids[index]) : nil
  }

  func index(of id: RowID, in pane: Pane) -> Int? {
    switch id {
    case .action(let record):
      // `ids` is sorted, so use a binary search.
      let at = ids.partitioningIndex { $0 >= record }
      return at < ids.count && ids[at] == record ? at : nil
    case .object(.event, let key): return events.firstIndex { $0.key == key }
    default: return nil
    }
  }
}
