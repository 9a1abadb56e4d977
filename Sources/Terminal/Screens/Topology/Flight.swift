import Basics
import Engine
import Inspection
import TerminalCore

/// An in-flight message between two processes, as drawn on the topology map.
struct Flight {
  enum Kind: String, Sendable, CaseIterable {
    case raft = "Raft"
    case request = "request"
    case watch = "watch"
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
    case (_, .etcd), (_, .loadBalancer): self = .request
    // Messages that the API server pushes are watch events.
    case (.apiServer, _) where item.topic == .watch || item.topic == .heartbeat: self = .watch
    default: self = .request
    }
  }

  /// A shape, since a letter would look like a key.
  func badge(_ theme: Theme) -> Span {
    let sign =
      switch self {
      case .raft: theme.glyphs.alphabet == .ascii ? "*" : theme.glyphs.info
      case .request: theme.glyphs.alphabet == .ascii ? "@" : theme.glyphs.ok
      case .watch: theme.glyphs.follower
      }
    return Span(sign, Style(foreground: theme[.title].foreground, attributes: .bold))
  }
}
