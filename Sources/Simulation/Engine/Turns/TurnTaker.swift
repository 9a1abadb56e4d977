/// Whoever acts alone in a cluster that takes turns.
enum TurnTaker: Sendable, Equatable {
  case user
  /// By its name in its controller manager.
  case controller(String)
  case scheduler
  case proxies
  case kubelets

  /// Stands for the controllers that `orderOfCauses` does not name.
  private static let otherController: TurnTaker = .controller("")

  /// Each may make work for those after it. The routes come before the kubelets, so that a turn does
  /// not keep a route to a pod that has stopped. A new pod gives them no work until it is ready.
  private static let orderOfCauses: [TurnTaker] = [
    .user,
    .controller("node-lifecycle-controller"),
    .controller("taint-eviction-controller"),
    .controller("namespace-controller"),
    .controller("garbage-collector-controller"),
    .controller("horizontal-pod-autoscaler"),
    .controller("cronjob-controller"),
    .controller("deployment-controller"),
    .controller("replicaset-controller"),
    .controller("statefulset-controller"),
    .controller("daemonset-controller"),
    .controller("job-controller"),
    otherController,
    .scheduler,
    .controller("endpointslice-controller"),
    .proxies,
    .kubelets,
  ]

  /// Its place in the order of causes.
  var rank: Int {
    let own = Self.orderOfCauses.firstIndex(of: self)
    return (own ?? Self.orderOfCauses.firstIndex(of: Self.otherController)) ?? 0
  }
}
