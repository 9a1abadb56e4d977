/// A component whose work the user can do by hand. The real one then watches, and does nothing.
public enum PlayedRole: String, Sendable, CaseIterable {
  case scheduler
  case replicaSetController = "replicaset-controller"
  case nodeController = "node-controller"

  /// For a sentence, after "the".
  public var title: String {
    switch self {
    case .scheduler: "scheduler"
    case .replicaSetController: "ReplicaSet controller"
    case .nodeController: "node controller"
    }
  }

  /// Its name in the controller manager.
  public var controller: String? {
    switch self {
    case .scheduler: nil
    case .replicaSetController: "replicaset-controller"
    case .nodeController: "node-lifecycle-controller"
    }
  }
}
