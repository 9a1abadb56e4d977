import Basics
import Inspection
import TerminalCore

/// An in-flight message between two processes, as drawn on the topology map.
struct Flight {
  enum Kind: String, Sendable, CaseIterable {
    case raft = "Raft"
    case api = "API"
    case watch, etcd
    case cri = "CRI"
    case cloud = "cloud provider"
    case probe = "health check"
  }

  let kind: Kind
  let from: ProcessID
  let to: ProcessID
  /// The distance travelled, in thousandths.
  let progress: Int
  let words: String

  /// The messages due within 500 ms, soonest first. A message on a slow link appears only when it
  /// is that close to arriving.
  static func all(in cluster: ClusterView, limit: Int) -> [Flight] {
    let horizon = cluster.now + .milliseconds(500)
    return cluster.messagesInFlight(limit: limit, through: horizon).compactMap { item in
      guard let from = item.from else { return nil }
      let kind = Kind(
        item, from: cluster.processes[from].role, to: cluster.processes[item.process].role)
      return Flight(
        kind: kind, from: from, to: item.process, progress: progress(of: item, at: cluster.now),
        words: item.words)
    }
  }

  private static func progress(of item: PendingItem, at now: Tick) -> Int {
    // Draw a message with no known transit time at the halfway point.
    guard let sent = item.sentAt, item.due > sent, now >= sent else { return 500 }
    return Int((now - sent).microseconds * 1000 / (item.due - sent).microseconds)
  }
}

extension Flight.Kind {
  /// Classifies a message by its sender and receiver. The topic only separates watches from other
  /// API traffic.
  init(_ item: PendingItem, from: Process.Role, to: Process.Role) {
    switch (from, to) {
    case (.etcd, .etcd): self = .raft
    case (.etcd, _), (_, .etcd): self = .etcd
    case (.cloud, _), (_, .cloud): self = .cloud
    case (.containerRuntime, _), (_, .containerRuntime): self = .cri
    case (.loadBalancer, _), (_, .loadBalancer): self = .probe
    // Messages that the API server pushes are watch events.
    case (.apiServer, _) where item.topic == .watch || item.topic == .heartbeat: self = .watch
    default: self = .api
    }
  }

  /// A letter, so that a message cannot be mistaken for a status sign.
  func badge(_ theme: Theme) -> Span {
    Span(
      self == .cloud ? "P" : rawValue.prefix(1).uppercased(), theme[.boxPlain].adding(.bold))
  }
}
