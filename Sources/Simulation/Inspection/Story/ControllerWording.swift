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
    let isLeaving = object?.metadata.deletionTimestamp != nil
    switch action {
    case .schedulesEviction where isLeaving, .evicts where isLeaving: return nil
    case .createsReplicaSet:
      self.init(
        "creates a ReplicaSet for \(name)", "\(who) creates a ReplicaSet for \(name).",
        plural: "creates ReplicaSets for @", of: name)
    case .scaled(_, let from, let to, let rule):
      // The rule tells which it is. The revisions do not, because a rollback renumbers them.
      let which =
        switch rule {
        case .maxSurge: "the new ReplicaSet"
        case .minAvailable, .unavailable, .rolloutComplete: "the old ReplicaSet"
        case .recreate: to > from ? "the new ReplicaSet" : "the old ReplicaSet"
        case .replicas: "the ReplicaSet"
        case .proportional: "a ReplicaSet"
        }
      let reason =
        switch rule {
        case .maxSurge(let limit, _): ": \(limit) pods may exist"
        case .minAvailable(let minimum, _): ": \(minimum) must stay available"
        default: ""
        }
      self.init(
        "scales \(which) of \(name) from \(from) to \(to)",
        "The Deployment \(name) scales \(which) from \(from) to \(to)\(reason).",
        plural: "scales \(to > from ? "up" : "down") \(which) of @, # times", of: name)
    case .deletesReplica(let desired, let current):
      self.init(
        "deletes \(name)",
        "The \(controller.contains("replicaset") ? "ReplicaSet" : "ReplicationController") wants \(counted(desired, "pod")) of \(version()), counts \(current), and deletes \(current - desired).",
        plural: "deletes # pods of @", of: workload())
    case .marksUnknown(let silence, _, let clockLag) where clockLag == nil:
      self.init(
        "marks \(name) NotReady: no heartbeat for \(silence.wholeSeconds)s",
        "After \(silence.wholeSeconds) seconds without a heartbeat, the node controller marks \(name) NotReady.",
        plural: "marks # nodes NotReady")
    case .schedulesEviction(let node, let delay):
      self.init(
        "gives \(name) \(delay.humanDuration) until eviction",
        "\(node) is tainted. Its pods tolerate that for \(delay.humanDuration), in case it recovers.",
        plural: "gives # pods of \(node) \(delay.humanDuration) until eviction", machine: node)
    case .evicts(let node, let tolerated):
      let reason =
        tolerated > .zero
        ? "After \(tolerated.humanDuration)" : "For a taint that they do not tolerate"
      self.init(
        "evicts \(name) from \(node)", "\(reason), the pods of \(node) are evicted.",
        plural: "evicts # pods from \(node)", machine: node)
    case .cancelsEviction(.taintsRemoved(let node)) where !isLeaving:
      self.init(
        "spares \(name)", "The taint is gone from \(node), so its pods stay.",
        plural: "spares # pods of \(node)")
    case .retries(let error):
      guard ![.conflict, .notFound].contains(Complaint(error)) else { return nil }
      self.init(
        note.summary, "\(who) \(note.summary)" + (note.summary.hasSuffix(".") ? "" : "."),
        like: "retries " + error.split(separator: " ").suffix(2).joined(), of: name, isTrouble: true
      )
    case .zoneChanged(_, let state, _, _, _) where state == "Normal": return nil
    // The first two are told at their writes.
    case .createdReplica, .writesEndpoints, .createsMissing, .repairs, .addsTaint, .removesTaint,
      .assignsPodCIDR, .createsRoute,
      .initializesNode, .addsShutdownTaint, .removesShutdownTaint, .issuesToken, .cancelsEviction,
      .instanceLookupFailed, .awaitsEmptyNamespace, .awaitsDependents, .ensuresLoadBalancer:
      return nil
    default:
      // An autoscaler's own decisions are about its target.
      let scaler: HorizontalPodAutoscaler? = if case .other = action { object?.view() } else { nil }
      let summary = note.summary(calling: scaler?.targetName ?? name)
      let isPod = note.subject?.kind == .pod && !name.isEmpty
      self.init(
        summary, "\(who) \(summary).",
        like: isPod ? note.summary(calling: workload()).filter { !$0.isNumber } : nil,
        isTrouble: note.kind == .failure)
    }
  }

  /// `ReplicaSet controller` for `replicaset-controller`.
  private static func title(of controller: String) -> String {
    let name = controller.replacing("-controller", with: "")
    if name == "kubelet" { return name }
    let kinds = [
      "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob", "EndpointSlice",
    ]
    return (kinds.first { $0.lowercased() == name } ?? name.replacing("-", with: " "))
      + " controller"
  }
}

extension Note {
  /// The summary, with this name for its subject and without the default namespace.
  func summary(calling name: String) -> String {
    guard var subject else { return summary }
    // It gives the subject's whole path.
    if case .controller(_, .givesUp) = reason { return summary }
    subject.key.name = name
    if subject.key.namespace == "default" { subject.key.namespace = "" }
    guard case .write(let change, let user) = reason else {
      return Note(kind, subject, reason).summary
    }
    return Note(
      wrote: subject, change: change, revision: revision, subresource: subresource, user: user
    ).summary
  }
}
