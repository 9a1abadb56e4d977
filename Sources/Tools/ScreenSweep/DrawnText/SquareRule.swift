import Basics
import Engine
import KubeAPI
import SimulationKernel

/// A square may fill, and a full one may go, only when its loop has acted.
enum SquareRule {
  /// What has really happened between two frames, by the trace.
  struct Events {
    /// The controllers or users that wrote a pod or an EndpointSlice, and kube-proxy if it has acted.
    private(set) var actors: Set<String> = []
    /// How many pods were deleted, or began to be. Their squares change without a loop's doing.
    let deletedPods: Int

    /// etcd applies a write a moment before the trace has it.
    private static let lagOfTrace: Span = .milliseconds(10)

    init(from earlier: World, to later: World) {
      deletedPods = earlier.userObjects(.pod).count { pod in
        let kept = later.object(.pod, pod.key)?.metadata
        let hasBegun = pod.metadata.deletionTimestamp == nil && kept?.deletionTimestamp != nil
        return kept?.uid != pod.metadata.uid || hasBegun
      }
      var ahead = later
      ahead.advance(to: later.now + Self.lagOfTrace)
      for entry in ahead.trace.after(TraceID(earlier.trace.total)) {
        let note = entry.record.note
        if let writer = note.writer, [.pod, .endpointSlice].contains(note.subject?.kind) {
          actors.insert(note.circumstances?.controller ?? writer)
        }
        let isProxys = entry.record.process.map { later.processes[$0].role } == .kubeProxy
        if isProxys, entry.id.rawValue <= later.trace.total { actors.insert("kube-proxy") }
      }
    }
  }

  private static let fullSquares: Set<Character> = ["■", "▣", "▤"]
  /// With a part of each actor's name. The node controller marks the pods of a lost node unready.
  private static let loops: [(label: String, actors: [String])] = [
    ("created", ["replicaset-controller"]), ("scheduled", ["kube-scheduler"]),
    ("ready", ["kubelet", "system:node:", "node-lifecycle"]),
    ("endpoint", ["endpointslice-controller"]),
    ("routed", ["kube-proxy"]),
  ]

  static func breaches(from earlier: DrawnScreen, to later: DrawnScreen, after events: Events)
    -> [String]
  {
    loops.compactMap { label, actors in
      let hasActed = events.actors.contains { actor in actors.contains { actor.contains($0) } }
      guard !hasActed, let old = count(in: label, of: earlier),
        let new = count(in: label, of: later),
        abs(new - old) > events.deletedPods
      else { return nil }
      return "the row \(label) went from \(old) full squares to \(new), and its loop has not acted"
    }
  }

  private static func count(in label: String, of screen: DrawnScreen) -> Int? {
    let row = screen.podsRows.first { $0.drop { !$0.isLetter }.hasPrefix(label + " ") }
    return row?.prefix(screen.widthOfPods).count(where: fullSquares.contains)
  }
}
