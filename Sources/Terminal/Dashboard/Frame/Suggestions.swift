import Basics
import Engine
import Explain
import Inspection
import KubeAPI
import Screens
import SessionInterface

/// What to try next. Once the user has acted, only a step that nothing else tells is suggested.
///
/// Keys are named as `press f`, so that `KeyTable.naming` can put in the user's own.
extension AppState {
  var hint: Statement? {
    if status.opening.stage != .done { return nil }
    if let step = status.opening.scenarioStep { return Statement(unchecked: step) }
    if let advice = snapshot.health.staleCacheAdvice { return Statement(unchecked: advice) }
    let health = snapshot.health
    if health.troubles.outstanding.first == .controlPlane(.noCluster),
      let master = observation.nodes.first
    {
      return Statement(
        unchecked: ":ssh \(master.name) to install the packages, or :lesson L23 to see how")
    }
    if health.troubles.outstanding.contains(.controlPlane(.noPodNetwork)),
      !timeline.world.objects(.daemonSet).contains(where: { $0.key.name != "kube-proxy" })
    {
      return Statement(unchecked: "apply the network add-on that kubeadm init named")
    }
    guard !hasActed else { return nil }
    return Statement(
      unchecked: health.isWell ? idea : "press C to see what is wrong, and what repairs it")
  }

  private var hasActed: Bool {
    !observation.faults.isEmpty || timeline.isInPast || snapshot.log.lastRow(of: .user) != nil
  }

  /// Something to do with a healthy cluster.
  private var idea: String {
    if screen == .etcd, observation.voters > 2,
      let leader = observation.members.first(where: { $0.role == .leader })
    {
      return "select \(leader.name) and press f: which member takes over, and when?"
    }
    if whatIf == nil, !timeline.world.spec.preload.isEmpty {
      return "press W to see which single failure takes a workload down"
    }
    let known = observation.nodes.named("worker-2").flatMap { $0.pods > 0 ? $0 : nil }
    let worker = known ?? observation.nodes.last { $0.isWorker && $0.pods > 0 }
    return "select \(worker?.name ?? "a node")\(nodesPlace) and press f: who notices, and when?"
  }

  /// A hint with the Nodes view's key. Empty if the current view can select nodes.
  private var nodesPlace: String {
    if screen == .overview, self[OverviewScreen.self].layout == .application {
      return " (press p for the machines)"
    }
    return [.overview, .topology, .nodes].contains(screen) ? "" : " (\(ScreenID.nodes.key))"
  }

}
