import Basics
import ControllerRuntime
import KubeAPI

/// A pod's volume that is backed by a PersistentVolumeClaim.
struct ClaimMount: Sendable {
  let volume: String
  let claim: ObjectKey
  /// Empty until the claim has been read and found bound.
  var persistentVolume: String = ""
  /// Whether the PersistentVolume has been read too.
  var isResolved: Bool = false
  /// Its name in the node's status, if it has to be attached.
  var attachable: String?

  var nextRead: ObjectReference {
    persistentVolume.isEmpty
      ? ObjectReference(.persistentVolumeClaim, claim)
      : ObjectReference(.persistentVolume, ObjectKey(name: persistentVolume))
  }
}

// The kubelet reads each claim and its volume. It mounts a CSI volume only when the node's status
// lists it both as attached and as in use, so the volume cannot be detached under a starting pod.
extension KubeletWork {
  /// True when all claims can be mounted; otherwise the next step has been started.
  mutating func mountClaims(_ worker: inout PodWorker, _ step: inout Step) -> Bool {
    if let mount: ClaimMount = worker.volumes.claims.first(where: { !$0.isResolved }) {
      fetch(mount.nextRead, for: worker.number, &step)
      return false
    }
    for mount in worker.volumes.claims {
      guard let name: String = mount.attachable else { continue }
      let status: NodeStatus = node.object?.status ?? NodeStatus()
      if status.volumesAttached.contains(name), status.volumesInUse.contains(name) { continue }
      return false
    }
    return true
  }

  mutating func claimObjectArrived(
    _ worker: inout PodWorker, _ reference: ObjectReference, _ response: APIResponse,
    _ step: inout Step
  ) {
    guard let index: Int = worker.volumes.claims.firstIndex(where: { !$0.isResolved }),
      worker.volumes.claims[index].nextRead == reference
    else { return }
    if let claim: PersistentVolumeClaim = response.object?.view() {
      if claim.isDeleted, worker.sandbox == nil {
        return claimFailed(&worker, index, "PVC is being deleted", &step)
      }
      guard claim.phase == "Bound", !claim.volumeName.isEmpty else {
        return claimFailed(&worker, index, "PVC is not bound", &step)
      }
      worker.volumes.claims[index].persistentVolume = claim.volumeName
    } else if let volume: PersistentVolume = response.object?.view() {
      worker.volumes.claims[index].isResolved = true
      if let csi: CSIVolume = volume.csi {
        worker.volumes.claims[index].attachable = csi.uniqueName
        objects.hasAttachableVolumes = true
        step.heartbeat.rarelyChanged.unchanged = nil
      } else if let problem: VolumeProblem = VolumeProblem(volume.inlined) {
        worker.volumes.problems.append(problem)
      }
    } else {
      let what: String = reference.kind == .persistentVolume ? "PV" : "PVC"
      let error: String = response.refusal?.message ?? "unexpected answer"
      return claimFailed(&worker, index, "failed to fetch \(what) from API server: \(error)", &step)
    }
    worker.mountProblem = nil
    if mount(&worker, &step) { continueMounted(&worker, &step) }
  }

  private mutating func claimFailed(
    _ worker: inout PodWorker, _ index: Int, _ error: String, _ step: inout Step
  ) {
    let mount: ClaimMount = worker.volumes.claims[index]
    let message: String =
      "Unable to attach or mount volumes: unmounted volumes=[\(mount.volume)], unattached "
      + "volumes=[], failed to process volumes=[\(mount.volume)]: error processing PVC "
      + "\(mount.claim.text): \(error)"
    record(worker, "FailedMount", message, type: "Warning", &step)
    worker.mountProblem = message
    worker.volumes.claims[index].persistentVolume = ""
    retryMount(&worker, &step)
  }

  /// The node's status has changed: pods that wait for an attachment look again.
  mutating func resumeAttachedPods(_ step: inout Step) {
    guard objects.hasAttachableVolumes else { return }
    for (number, box) in workers
    where box.wrappedValue.operation == .mounting && box.wrappedValue.mountDue == nil
      && !box.wrappedValue.volumes.claims.isEmpty
    {
      update(number, &step) { kubelet, worker, step in
        if kubelet.mount(&worker, &step) { kubelet.continueMounted(&worker, &step) }
      }
    }
  }

  /// What `volumesInUse` should list. A restarted kubelet keeps the old entries until it knows the
  /// volumes of every pod that it found running; until then the list is not final.
  func volumesInUse(after status: NodeStatus) -> (names: [String], isFinal: Bool) {
    let listed: [String] = status.volumesInUse
    guard objects.hasAttachableVolumes || !listed.isEmpty else { return ([], true) }
    var isFinal: Bool = pods.hasSynced && runtime.hasList && runtime.found == nil
    var names: Set<String> = []
    for box in workers.values where box.wrappedValue.state != .terminated {
      for mount in box.wrappedValue.volumes.claims {
        if let name: String = mount.attachable { names.insert(name) }
        if !mount.isResolved, box.wrappedValue.sandbox != nil { isFinal = false }
      }
    }
    return (names.union(isFinal ? [] : listed).sorted(), isFinal)
  }

  func reportVolumes(in status: inout NodeStatus) {
    let names: [String] = volumesInUse(after: status).names
    if names != status.volumesInUse { status.volumesInUse = names }
  }

  func areVolumesReported(in status: NodeStatus) -> Bool {
    volumesInUse(after: status) == (status.volumesInUse, true)
  }
}
