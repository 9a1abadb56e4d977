import Basics
import ControllerRuntime
import KubeAPI

/// Binds claims to volumes, asks provisioners for new volumes, and releases those whose claim is gone
/// (`pkg/controller/volume/persistentvolume`). Each pass makes one write, and its answer starts the
/// next pass.
struct PersistentVolumeController: Controller {
  let name: String = "persistentvolume-controller"
  let workers: Int = 1
  let watches: [ResourceKind] = [.persistentVolumeClaim, .persistentVolume]
  let reads: [ResourceKind] = [.pod, .storageClass]
  var activatedBy: [ResourceKind] { watches }
  var retryDelays: (base: Span, ceiling: Span) { (.milliseconds(5), Self.syncPeriod) }
  /// `--pvclaimbinder-sync-period`
  static let syncPeriod: Span = .seconds(15)
  var recent: RecentWrites = RecentWrites()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    recent.observe(delta)
    context.enqueue(delta.object.reference)
    if let claim: ObjectKey = delta.object.view(as: PersistentVolume.self)?.claim {
      context.enqueue(ObjectReference(.persistentVolumeClaim, claim))
    }
    guard delta.object.kind == .persistentVolumeClaim else { return }
    for volume in context.views(of: PersistentVolume.self) where volume.claim == delta.object.key {
      context.enqueue(volume.reference)
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    if key.kind == .persistentVolume {
      if let volume: PersistentVolume = recent.view(key.key, context) { sync(volume, &context) }
      return .done
    }
    context.withdraw(key)
    guard let claim: PersistentVolumeClaim = recent.view(key.key, context) else { return .done }
    let outcome =
      if claim.metadata.annotations[StorageAnnotation.bindCompleted] != nil {
        syncBound(claim, &context)
      } else if claim.volumeName.isEmpty {
        findVolume(for: claim, &context)
      } else {
        bindNamedVolume(of: claim, &context)
      }
    if claim.phase != "Bound" { context.enqueue(key, after: Self.syncPeriod) }
    return outcome
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key: ObjectReference = call.key else { return .ok }
    if call.verb == .get { return claimLookedUp(for: key.key, response, &context) }
    recent.record(call, response, context)
    if response.refusal == nil {
      let outcome = reconcile(key, &context)
      context.conclude(outcome)
    }
    return .unlessGone(response)
  }

  func purpose(ofDelayed key: ObjectReference) -> Deadline? {
    guard key.kind == .persistentVolumeClaim else { return nil }
    return Deadline(
      .volume, key, "\(name) looks for a volume for claim \(key.name) again", isRoutine: true)
  }

  // MARK: Claims

  private func findVolume(for claim: PersistentVolumeClaim, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    let storageClass: StorageClass? = context.view(ObjectKey(name: claim.className))
    let isDelayed: Bool = storageClass?.waitsForConsumer == true
    // The scheduler picks the volume of a delayed claim, by reserving it.
    let volumes: [PersistentVolume] = context[.persistentVolume].objects.values
      .map { PersistentVolume(recent.newest($0)) }.filter { !isDelayed || $0.claim != nil }
    if let volume: PersistentVolume = claim.bestMatch(among: volumes) {
      bind(volume, to: claim, &context)
    } else if !claim.namesClass, let fallback: StorageClass = .defaultClass(among: context.views())
    {
      context.decide(claim.reference, .assignsDefaultClass(fallback.key.name))
      context.call(
        .update(
          object: claim.object.withFields {
            $0[path: "spec.storageClassName"] = fallback.key.name.json
          }))
    } else if isDelayed, claim.selectedNode == nil {
      reportDelay(of: claim, &context)
      return .waiting(.firstConsumer)
    } else if let storageClass {
      requestVolume(for: claim, from: storageClass.provisioner, &context)
      return .waiting(
        storageClass.canProvision ? .provisioner(storageClass.provisioner) : .noMatchingVolume)
    } else if claim.className.isEmpty {
      context.event(
        claim.object, reason: "FailedBinding",
        message: "no persistent volumes available for this claim and no storage class is set")
      return .waiting(.noMatchingVolume)
    } else {
      context.event(
        claim.object, type: "Warning", reason: "ProvisioningFailed",
        message: "storageclass.storage.k8s.io \"\(claim.className)\" not found")
      return .waiting(.noStorageClass(claim.className))
    }
    return .done
  }

  private func reportDelay(of claim: PersistentVolumeClaim, _ context: inout ControllerContext) {
    let pods: [String] = context[.pod].onNode("").values
      .filter { $0.pod?.uses(claim: claim.key) == true }.map(\.key.name)
    if pods.isEmpty {
      return context.event(
        claim.object, reason: "WaitForFirstConsumer",
        message: "waiting for first consumer to be created before binding")
    }
    let names: String = (pods.count > 1 ? "pods " : "pod ") + pods.joined(separator: ",")
    context.event(
      claim.object, reason: "WaitForPodScheduled", message: "waiting for \(names) to be scheduled")
  }

  private func requestVolume(
    for claim: PersistentVolumeClaim, from provisioner: String, _ context: inout ControllerContext
  ) {
    if provisioner.hasPrefix("kubernetes.io/"), !CloudDriver.serves(provisioner) {
      return context.event(
        claim.object, type: "Warning", reason: "ProvisioningFailed",
        message: "no volume plugin matched name: \(provisioner)")
    }
    guard claim.provisioner != provisioner else {
      return context.event(
        claim.object, reason: "ExternalProvisioning",
        message: "Waiting for a volume to be created either by the external provisioner "
          + "'\(provisioner)' or manually by the system administrator. If volume creation is "
          + "delayed, please verify that the provisioner is running and correctly registered.")
    }
    context.decide(claim.reference, .requestsVolume(provisioner: provisioner))
    let annotated: APIObject = claim.object.withMetadata {
      $0.annotations[StorageAnnotation.provisioner] = provisioner
      $0.annotations[StorageAnnotation.betaProvisioner] = provisioner
    }
    context.call(.update(object: annotated))
  }

  private func bindNamedVolume(of claim: PersistentVolumeClaim, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let volume: PersistentVolume = recent.view(claim.volumeKey, context) else {
      return .waiting(.noMatchingVolume)
    }
    if volume.claim == nil, let problem: String = volume.mismatch(with: claim) {
      context.event(
        claim.object, type: "Warning", reason: "VolumeMismatch",
        message: "Cannot bind to requested volume \"\(claim.volumeName)\": \(problem)")
    } else if volume.claim == nil || volume.isReserved(for: claim) {
      bind(volume, to: claim, &context)
      return .done
    } else {
      context.event(
        claim.object, type: "Warning", reason: "FailedBinding",
        message: "volume \"\(claim.volumeName)\" already bound to a different claim.")
    }
    return .waiting(.noMatchingVolume)
  }

  private func syncBound(_ claim: PersistentVolumeClaim, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    let volume: PersistentVolume? = recent.view(claim.volumeKey, context)
    if let volume, volume.claim == nil || volume.isReserved(for: claim) {
      bind(volume, to: claim, &context)
      return .done
    }
    let lost = ReconcileOutcome.waiting(.lostVolume(claim.volumeName))
    guard claim.phase != "Lost" else { return lost }
    context.decide(
      claim.reference,
      .changesPhase(
        to: "Lost",
        because: volume == nil ? "its volume is gone" : "its volume belongs to another claim"))
    context.call(
      .update(
        object: claim.object.withFields { $0["status"] = .fields(["phase": "Lost"]) }, .status))
    context.event(
      claim.object, type: "Warning", reason: volume == nil ? "ClaimLost" : "ClaimMisbound",
      message: volume == nil
        ? "Bound claim has lost its PersistentVolume. Data on the volume is lost!"
        : "Two claims are bound to the same volume, this one is bound incorrectly")
    return lost
  }

  /// Makes the next of a binding's four writes: the volume, its status, the claim, its status.
  private func bind(
    _ volume: PersistentVolume, to claim: PersistentVolumeClaim, _ context: inout ControllerContext
  ) {
    let reserved: APIObject = volume.bound(to: claim)
    if reserved !== volume.object { return context.call(.update(object: reserved)) }
    if volume.phase != "Bound" { return setPhase("Bound", of: volume, &context) }
    if !claim.isBound {
      context.decide(
        claim.reference, .binds(volume: volume.key.name, room(for: claim, in: volume)),
        Basis(
          "findBestMatchForClaim",
          inputs: [
            Basis.Input(
              "requested", .quantity(claim.request), of: claim.reference,
              revision: claim.object.resourceVersion),
            Basis.Input(
              "capacity", .quantity(volume.capacity), of: volume.reference,
              revision: volume.object.resourceVersion),
          ]))
      let bound: APIObject = claim.object.withMetadata {
        $0.annotations[StorageAnnotation.bindCompleted] = "yes"
        if claim.volumeName.isEmpty { $0.annotations[StorageAnnotation.boundByController] = "yes" }
      }
      context.call(
        .update(object: bound.withFields { $0[path: "spec.volumeName"] = volume.key.name.json }))
    } else if claim.phase != "Bound" {
      let status: JSONValue = .fields([
        "accessModes": volume.accessModes, "capacity": volume.spec["capacity"], "phase": "Bound",
      ])
      context.call(.update(object: claim.object.withFields { $0["status"] = status }, .status))
    }
  }

  private func room(for claim: PersistentVolumeClaim, in volume: PersistentVolume) -> Basis.Room {
    let place = Basis.Room.Place(
      volume.key.name, capacity: .quantity(volume.capacity), used: .bytes(0), .chosen(score: nil))
    return Basis.Room("storage", needed: .quantity(claim.request), in: [place])
  }

  func digest(into digest: inout Digest) {
    recent.digest(into: &digest)
  }
}
