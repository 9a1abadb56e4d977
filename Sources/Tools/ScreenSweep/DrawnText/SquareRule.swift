import Engine
import Inspection

/// A square may fill, and a full one may go, only when its loop has acted.
enum SquareRule {
  /// What has really happened between two frames.
  struct Events {
    var actors: Set<Actor> = []
    /// How many pods were deleted, or began to be. Their squares change without a loop's doing.
    var deletedPods: Int = 0
  }

  private static let fullSquares: Set<Character> = ["■", "▣", "✖"]
  private static let loops: [(label: String, actor: Actor)] = [
    ("ReplicaSet", Actor(controller: "replicaset-controller")), ("scheduler", Actor(.scheduler)),
    ("kubelets", Actor(.kubelet)), ("EndpointSlice", Actor(controller: "endpointslice-controller")),
    ("kube-proxy", Actor(.kubeProxy)),
  ]

  static func breaches(from earlier: DrawnScreen, to later: DrawnScreen, after events: Events)
    -> [String]
  {
    loops.compactMap { label, actor in
      guard !events.actors.contains(actor), let old = count(in: label, of: earlier),
        let new = count(in: label, of: later), new > old || old - new > events.deletedPods
      else { return nil }
      return "the row \(label) went from \(old) full squares to \(new), and its loop has not acted"
    }
  }

  private static func count(in label: String, of screen: DrawnScreen) -> Int? {
    let row = screen.podsRows.first { $0.drop { !$0.isLetter }.hasPrefix(label + " ") }
    return row?.drop { !$0.isLetter }.count(where: fullSquares.contains)
  }
}
