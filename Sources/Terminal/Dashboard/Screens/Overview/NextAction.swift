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

  func find() -> (actor: String, action: String)? {
    let picture = rows.picture
    let waits = picture.waits.filter { !isSettled($0) }
    let wait = waits.first { $0.kind != .termination }
    if let wait, wait.kind == .election {
      let candidate = context.observation.members.first {
        $0.state == .running && $0.isReachable && [.candidate, .preCandidate].contains($0.role)
      }
      return candidate.map { ("etcd", "on \($0.name) waits for votes") } ?? wait.outcome
    }
    if context.snapshot.health.frozenBy != nil {
      return ("nobody", "can act until the control plane is back")
    }
    if let wait, case .lease = wait.kind { return wait.outcome }
    let placed = picture.queue.count { hasActed("scheduler", on: ObjectReference(.pod, $0.key)) }
    if picture.queue.count > placed {
      return ("scheduler", "has to find a node for " + counted(picture.queue.count - placed, "pod"))
    }
    let starting = picture.workloads.reduce(placed) {
      $0 + $1.tiles.count { $0.state == .starting }
    }
    if starting > 0 { return ("kubelet", "has to start " + counted(starting, "pod")) }
    if let wait = wait ?? waits.first { return wait.outcome }
    guard !context.observation.faults.isEmpty else { return nil }
    return picture.workloads.allSatisfy { $0.ready - $0.dead >= $0.desired }
      ? ("you", "can heal the fault; all pods are ready") : nil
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
