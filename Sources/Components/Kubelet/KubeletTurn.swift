import Basics
import ControllerRuntime
import KubeAPI

/// What a kubelet holds back until its turn: the changes of its pods that it has been told of, and
/// its reports about them. Containers, probes and heartbeats go on meanwhile.
struct KubeletTurn: Sendable {
  enum Permit: Sendable { case nothing, allButReadiness, everything }

  struct Report: Sendable {
    let worker: UInt64
    let kind: Kubelet.HeldWork
    let cause: TraceID
  }

  var permit: Permit
  /// Whether its turn leaves out the deleted pods, because the nodes' rules may still name them.
  var keepsDeletedPods: Bool = false
  var changes: [(delta: Delta, cause: TraceID)] = []
  var reports: [Report] = []
}

extension Kubelet {
  public enum HeldWork: Sendable {
    /// The report that a pod has become ready.
    case readiness
    /// The news that a pod is deleted.
    case deletion
    case other
  }

  public var heldWork: [HeldWork] {
    work.turn.reports.map(\.kind) + work.turn.changes.map { $0.delta.endsPod ? .deletion : .other }
  }

  /// How many of the changes that it holds back are more than a status.
  public var heldSyncs: Int { work.turn.changes.count { ObjectChange($0.delta).isNews } }

  /// Whether a new pod is on its way to being ready.
  public func isStartingPod(at now: Tick) -> Bool {
    work.workers.contains { $0.value.wrappedValue.isStarting(at: now) }
  }

  public mutating func endTurn() {
    var work = heartbeat.takeWork()
    work.wrappedValue.turn.permit = .nothing
    heartbeat.putBack(work)
  }
}

extension KubeletWork {
  mutating func takeTurn(reportsReadiness: Bool, stopsPods: Bool, _ step: inout Step) {
    let held = turn
    turn = KubeletTurn(permit: reportsReadiness ? .everything : .allButReadiness)
    turn.keepsDeletedPods = !stopsPods
    for (delta, cause) in held.changes {
      step.effects.because(cause)
      podsChanged([delta], &step)
    }
    for report in held.reports {
      step.effects.because(report.cause)
      update(report.worker, &step) { kubelet, worker, step in kubelet.sendStatus(&worker, &step) }
    }
  }

  /// Returns the changes that need not wait. The cluster's own pods are routine.
  mutating func holdChanges(_ deltas: [Delta], cause: TraceID) -> [Delta] {
    guard turn.permit == .nothing || turn.keepsDeletedPods else { return deltas }
    var passed: [Delta] = []
    for delta in deltas {
      let key = delta.object.key
      // A StatefulSet's next pod has the name of the one that is held.
      let mustWait =
        turn.permit == .nothing || delta.endsPod
        || turn.changes.contains { $0.delta.object.key == key }
      if mustWait, !key.isSystemComponent {
        turn.changes.append((delta, cause))
      } else {
        passed.append(delta)
      }
    }
    return passed
  }

  /// Returns false if the pod's status or its deletion may be sent now.
  mutating func holdReport(of worker: PodWorker, cause: TraceID) -> Bool {
    guard turn.permit != .everything, !worker.key.isSystemComponent else { return false }
    let isNewlyReady =
      worker.status.isReady && !worker.pod.isReady
    turn.reports.removeAll { $0.worker == worker.number }
    guard turn.permit == .nothing || isNewlyReady else { return false }
    turn.reports.append(
      KubeletTurn.Report(
        worker: worker.number, kind: isNewlyReady ? .readiness : .other, cause: cause))
    return true
  }
}

extension Delta {
  fileprivate var endsPod: Bool {
    if case .deleted = self { true } else { object.metadata.deletionTimestamp != nil }
  }
}

extension PodWorker {
  /// A pod that takes longer is waiting for something.
  private static let longestStart: Span = .seconds(15)

  fileprivate func isStarting(at now: Tick) -> Bool {
    guard state == .syncing, error == nil, !key.isSystemComponent else { return false }
    let hasExited = containers[regular].contains { $0.state == .exited || $0.attempt > 0 }
    return now - addedAt < Self.longestStart && !hasExited && !status.isReady
  }
}
