import Basics
import Engine
import KubeAPI

extension Step.Words {
  /// A controller's decision; nil for housekeeping.
  init?(_ action: Note.ControllerAction, of controller: String, _ note: Note, in world: World) {
    // It only mirrors the EndpointSlices.
    guard controller != "endpoints-controller" else { return nil }
    let name = note.subject?.key.name ?? ""
    let object = note.subject.flatMap { world.object($0.kind, $0.key) }
    let who = "The " + Self.title(of: controller)
    func workload() -> String { note.subject.map(world.workloadName(ofPod:)) ?? name }
    // In a rollout each ReplicaSet counts only its own pods, so the caption says which one it is.
    func version() -> String { workload() + (note.subject.map(world.versionSuffix(ofPod:)) ?? "") }
    switch action {
    case .createsReplicaSet(_, let replicas):
      self.init(
        "creates a ReplicaSet for \(name)",
        "\(who) sees a pod template of \(name) that has no ReplicaSet, so it creates one that asks for \(counted(replicas, "pod"))."
      )
    case .scaled(let set, let from, let to, let rule):
      let which =
        "the \(world.isNewestReplicaSet(set, of: object) ? "newest" : "old") ReplicaSet of \(name)"
      let reason =
        switch rule {
        case .maxSurge(let limit, let current):
          "\(name) may have \(limit) pods during a rollout, and has \(current)"
        case .minAvailable(let minimum, let current):
          "\(name) has \(counted(current, "pod")) available, and \(minimum) must stay"
        case .replicas(let desired): "\(name) now asks for \(counted(desired, "pod"))"
        default: "the rollout goes on (\(rule.text))"
        }
      self.init(
        "scales \(which) from \(from) to \(to)",
        "\(who) scales \(which) from \(from) to \(to): \(reason).")
    case .createdReplica(let desired, let current):
      self.init(
        "creates \(name)",
        "\(who) wants \(counted(desired, "pod")) of \(version()) and counts \(current), so it creates more. A new pod has no node yet.",
        plural: "creates # pods of \(workload())")
    case .deletesReplica(let desired, let current):
      self.init(
        "deletes \(name)",
        "\(who) wants \(counted(desired, "pod")) of \(version()) and counts \(current), so it deletes \(current - desired).",
        plural: "deletes # pods of \(workload())")
    case .marksUnknown(let silence, _, let clockLag) where clockLag == nil:
      self.init(
        "marks \(name) NotReady: no heartbeat for \(silence.wholeSeconds)s",
        "The controller manager has heard nothing from \(name) for \(silence.wholeSeconds) seconds, so it marks the node and its pods not ready.",
        plural: "marks # nodes NotReady")
    case .schedulesEviction(let node, let delay):
      guard object?.metadata.deletionTimestamp == nil else { return nil }
      self.init(
        "gives \(name) \(delay.humanDuration) until eviction",
        "\(node) has a NoExecute taint. Its pods tolerate that for \(delay.humanDuration), in case the node recovers, and are then evicted.",
        plural: "gives # pods of \(node) \(delay.humanDuration) until eviction", machine: node)
    case .evicts(let node, let tolerated):
      guard object?.metadata.deletionTimestamp == nil else { return nil }
      let reason =
        tolerated > .zero
        ? "have waited \(tolerated.humanDuration) in vain" : "do not tolerate its taint"
      self.init(
        "evicts \(name) from \(node)",
        "The pods on \(node) \(reason), so the taint eviction controller deletes them.",
        plural: "evicts # pods from \(node)", machine: node)
    case .cancelsEviction(.taintsRemoved(let node)):
      guard object?.metadata.deletionTimestamp == nil else { return nil }
      self.init(
        "spares \(name)", "The taint is gone from \(node), so its pods will not be evicted.",
        plural: "spares # pods of \(node)")
    case .writesEndpoints(_, _, let changes):
      let (isAdded, isRemoved) = (changes.contains("added"), changes.contains("no longer"))
      guard isAdded || isRemoved else { return nil }
      self.init(
        isAdded
          ? "adds a ready pod to the Service \(name)" : "takes pods out of the Service \(name)",
        isAdded
          ? "\(who) adds each ready pod to the Service \(name), and every node's kube-proxy starts sending it requests."
          : "\(who) takes the pods that are not ready out of the Service \(name), and kube-proxy stops sending them requests.",
        plural: isAdded ? "adds # ready pods to the Service \(name)" : nil)
    case .retries(let error):
      guard !error.contains("has been modified"), !error.contains("not found") else { return nil }
      self.init(note.summary, "\(who) \(note.summary).", like: "retries " + name, isTrouble: true)
    case .zoneChanged(_, let state, _, _, _) where state == "Normal": return nil
    case .createsMissing, .repairs, .addsTaint, .removesTaint, .assignsPodCIDR, .createsRoute,
      .initializesNode, .addsShutdownTaint, .removesShutdownTaint, .issuesToken, .cancelsEviction,
      .instanceLookupFailed, .awaitsEmptyNamespace, .awaitsDependents, .ensuresLoadBalancer:
      return nil
    default:
      let summary = note.summary.replacing(" default/", with: " ")
      let isPod = note.subject?.kind == .pod && !name.isEmpty
      self.init(
        summary, "\(who) \(summary).",
        like: isPod ? summary.replacing(name, with: workload()).filter { !$0.isNumber } : nil,
        isTrouble: note.kind == .failure)
    }
  }

  /// `ReplicaSet controller` for `replicaset-controller`.
  private static func title(of controller: String) -> String {
    let name = controller.replacing("-controller", with: "")
    let kinds = [
      "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob", "EndpointSlice",
    ]
    return (kinds.first { $0.lowercased() == name } ?? name.replacing("-", with: " "))
      + " controller"
  }
}
