import Basics
import Inspection
import KubeAPI

/// What the cluster is waiting for: the last row of the picture's actions.
///
/// A decision is listed before its write reaches etcd, so the picture still has the wait or the
/// queued pod that it settles. Those are left out here.
struct NextAction {
  let rows: PictureRows
  let context: ScreenContext

  struct Row {
    let actor: String
    var action: Statement
    /// The wait that its bar shows.
    var wait: Wait?

    init(_ actor: String, _ action: String, _ claims: [Claim] = []) {
      (self.actor, self.action) = (actor, Statement(action, claims))
    }

    init(_ wait: Wait) {
      (actor, self.wait) = (wait.outcome.actor, wait)
      action = Statement(wait.outcome.action, promise: wait.forecast.promise)
    }
  }

  func find() -> Row? {
    let (picture, health) = (rows.picture, context.snapshot.health)
    let waits = picture.waits.filter { !isSettled($0) }
    let wait = waits.first { $0.kind != .termination }
    if let wait, wait.kind == .election {
      let candidate = context.observation.members.first {
        $0.state == .running && $0.isReachable && [.candidate, .preCandidate].contains($0.role)
      }
      return candidate.map { Row("etcd", "on \($0.name) waits for votes", [.campaigns($0.name)]) }
        ?? Row(wait)
    }
    if health.frozenBy != nil {
      return Row(
        "controllers", "wait for the control plane",
        health.outstanding.first?.statement.claims ?? [])
    }
    if let wait, case .lease = wait.kind { return Row(wait) }
    let placed = picture.queue.count { hasActed("scheduler", on: ObjectReference(.pod, $0.key)) }
    let refused = picture.queue.count {
      context.cluster.object(.pod, $0.key)?.pod?.status.conditions["PodScheduled"]?.status
        == "False"
    }
    let queued = picture.queue.count - placed
    if queued > refused, !health.outstanding.contains(.noLeader(.scheduler)) {
      return Row(
        "scheduler", "has to find a node for " + counted(queued, "pod"),
        [.unscheduled(atLeast: queued)])
    }
    let unbound = picture.queue.first { tile in
      context.cluster.object(.pod, tile.key)?.pod?.claims.contains {
        context.cluster.object(.persistentVolumeClaim, $0.key).map(PersistentVolumeClaim.init)?
          .isBound != true
      } == true
    }
    if let unbound, refused == 0 {
      return Row(
        "scheduler", "waits for the volume of " + unbound.key.name, [.unscheduled(atLeast: 1)])
    }
    let starting = picture.workloads.reduce(placed) {
      $0 + $1.tiles.count { $0.state == .starting }
    }
    if starting > 0, wait?.kind != .backOff {
      return Row("kubelet", "has to start " + counted(starting, "pod"))
    }
    if let wait = wait ?? waits.first { return Row(wait) }
    if queued > 0 {
      return Row(
        "scheduler",
        refused > 0
          ? "waits for a node that fits " + counted(queued, "pod")
          : "has no leader, so no pod is placed",
        [.unscheduled(atLeast: queued)])
    }
    if let probed = picture.workloads.lazy.flatMap(\.tiles).first(where: { tile in
      let pod = context.cluster.object(.pod, tile.key)?.pod
      return tile.state == .notReady && context.cluster.hasFailedProbe(tile.key)
        && pod?.status.containerStatuses.contains { !$0.ready && $0.state.isRunning } == true
        && pod?.spec.containers.contains { $0.readinessProbe ?? $0.startupProbe != nil } == true
    }) {
      return Row(
        "kubelet", "goes on probing \(probed.key.name), which fails",
        [.not(.ready(ObjectReference(.pod, probed.key)))])
    }
    if health.isStuck, context.observation.faults.isEmpty, let present = health.present.last {
      var row = Row(
        "you",
        context.cluster.isBare
          ? "have to take the next step" : "have to act: it will not mend itself", present.claims)
      row.action.promise = .stays
      return row
    }
    if health.isConverged, context.observation.faults.isEmpty, let present = health.present.last {
      return Row(
        "you", "have to act: no controller will", present.claims + [.converged]
      )
    }
    guard let fault = context.observation.faults.last, health.outstanding.isEmpty else {
      return nil
    }
    return Row("you", "can heal the fault", [.fault(fault.target)])
  }

  private func isSettled(_ wait: Wait) -> Bool {
    wait.remaining(at: context.cluster.now) < .seconds(1)
      && hasActed(wait.outcome.actor, on: ObjectReference(.node, ObjectKey(name: wait.host)))
  }

  private func hasActed(_ actor: String, on subject: ObjectReference) -> Bool {
    rows.steps.suffix(20).contains {
      $0.actor == actor && !$0.isTrouble && context.cluster.now - $0.lastAt < .seconds(1)
        && $0.subjects.contains(subject)
    }
  }
}
