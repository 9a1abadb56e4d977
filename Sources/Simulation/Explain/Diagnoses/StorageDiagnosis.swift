import Basics
import ControllerRuntime
import Engine
import Inspection
import KubeAPI

/// Why a claim is not bound, or its volume is not attached.
struct StorageDiagnosis {
  private let world: World

  init(_ world: World) { self.world = world }

  private static let binder: String = "persistentvolume-controller"
  private static let attachDetach: String = "attachdetach-controller"

  private func pods(using claim: ObjectKey) -> [Pod] {
    world.objects(.pod).compactMap(\.pod).filter { $0.uses(claim: claim) }
  }

  /// Ends a chain with a step that a controller is about to take, or with what stops it.
  private func awaiting(
    _ controller: String, in manager: String = "kube-controller-manager", _ obstacle: Obstacle,
    about subject: ObjectReference, _ chain: RequirementChain
  ) -> WhyNot {
    var chain: RequirementChain = chain
    let election: WhyNot = CommitDiagnosis(world).whyNoLeader(manager)
    guard election.unmet == nil else { return chain.blocked(obstacle.long, because: election) }
    chain.fail(obstacle, cause: ReconcileDiagnosis(world).failedReconcile(of: subject)?.long)
    let turn: PendingItem? = world.next { $0.subject == subject && $0.controller == controller }
    return chain.answer(.next(turn, else: controller))
  }

  // MARK: Binding

  /// Nil unless a claim keeps the pod from being scheduled.
  func claimObstacle(of pod: Pod, _ chain: RequirementChain) -> WhyNot? {
    for use in pod.claims {
      guard let claim: PersistentVolumeClaim = world.object(.persistentVolumeClaim, use.key)?.view()
      else {
        let problem = Obstacle.claim(use.key, .missing)
        return use.template == nil
          ? chain.blocked(problem)
          : awaiting("ephemeral-volume-controller", problem, about: pod.reference, chain)
      }
      if claim.phase != "Bound", !awaitsScheduler(claim) { return whyNotBound(claim, chain) }
    }
    return nil
  }

  private func awaitsScheduler(_ claim: PersistentVolumeClaim) -> Bool {
    let storageClass: StorageClass? = world.object(.storageClass, ObjectKey(name: claim.className))?
      .view()
    return storageClass?.waitsForConsumer == true && claim.selectedNode == nil
      && claim.volumeName.isEmpty
  }

  /// Follows the binder's reason. It looks at a claim only every 15 s, so the reason may have lapsed.
  func whyNotBound(_ claim: PersistentVolumeClaim, _ start: RequirementChain) -> WhyNot {
    var chain = start
    func obstacle(_ problem: Obstacle.Storage.Problem) -> Obstacle { .claim(claim.key, problem) }
    let wait = ControllerWaits(world).of(Self.binder, on: claim.reference)
    chain.follow(wait)
    switch wait?.reason {
    case .lostVolume(let volume)?: return chain.blocked(obstacle(.lostVolume(volume)))
    case .firstConsumer? where awaitsScheduler(claim): return whyNoConsumer(of: claim, chain)
    case .noMatchingVolume?:
      if let answer = whyNoVolume(for: claim, missingClass: nil, chain) { return answer }
    case .noStorageClass(let name)? where world.object(.storageClass, ObjectKey(name: name)) == nil:
      if let answer = whyNoVolume(for: claim, missingClass: name, chain) { return answer }
    case .provisioner(let name)?:
      guard CloudDriver.serves(name) else { return chain.blocked(obstacle(.noProvisioner(name))) }
      return awaiting(
        "csi-provisioner", in: "cloud-controller-manager", obstacle(.awaitsProvisioner),
        about: claim.reference, chain)
    default: break
    }
    if let absence = ControllerDiagnosis(world).absence(of: Self.binder) {
      return chain.blocked(absence)
    }
    return awaiting(Self.binder, obstacle(.awaitsBinding), about: claim.reference, chain)
  }

  private func whyNoConsumer(of claim: PersistentVolumeClaim, _ chain: RequirementChain) -> WhyNot {
    if let pod = pods(using: claim.key).first(where: \.spec.nodeName.isEmpty) {
      return PlacementDiagnosis(world).whyNotScheduled(pod, chain)
    }
    if let pod = pods(using: claim.key).first(where: \.isActive) {
      return chain.blocked(.claim(claim.key, .consumerNotScheduled(pod: pod.key.name)))
    }
    let free = world.objects(.persistentVolume).map(PersistentVolume.init).filter {
      $0.claim == nil
    }
    return chain.blocked(
      .claim(claim.key, .awaitsConsumer),
      free.prefix(4).compactMap { volume in
        volume.mismatch(with: claim).map { "the free volume \(volume.key.name) is not used: \($0)" }
      })
  }

  /// Nil if a volume matches by now.
  private func whyNoVolume(
    for claim: PersistentVolumeClaim, missingClass: String?, _ chain: RequirementChain
  ) -> WhyNot? {
    let volumes: [PersistentVolume] = world.objects(.persistentVolume).map(PersistentVolume.init)
      .filter { claim.volumeName.isEmpty || $0.key == claim.volumeKey }
    let hasNewCandidate = volumes.contains {
      $0.phase == "Pending" && $0.claim == nil && $0.mismatch(with: claim) == nil
    }
    guard claim.bestMatch(among: volumes) == nil, !hasNewCandidate else { return nil }
    let near =
      reservedVolume(among: volumes, for: claim, chain) ?? missingDefaultClass(for: claim, chain)
    if let near { return near }
    return chain.blocked(
      .claim(claim.key, .noVolume(missingClass: missingClass)),
      volumes.prefix(4).map { volume in
        let other = volume.claim.map { "\(volume.phase), claimed by \($0.text)" }
        return "\(volume.key.name): "
          + (volume.mismatch(with: claim) ?? other ?? "labels do not match")
      })
  }

  /// Nil unless a volume would match the claim but for its `claimRef`.
  private func reservedVolume(
    among volumes: [PersistentVolume], for claim: PersistentVolumeClaim, _ chain: RequirementChain
  ) -> WhyNot? {
    for volume in volumes where volume.mismatch(with: claim) == nil {
      guard let holder: ObjectKey = volume.claim,
        claim.selector?.matches(volume.metadata.labels) != false
      else { continue }
      if !volume.claimUID.isNone, volume.reclaimPolicy == "Retain" || volume.phase == "Failed",
        world.object(.persistentVolumeClaim, holder)?.metadata.uid != volume.claimUID
      {
        return chain.blocked(
          .claim(
            claim.key,
            .released(volume: volume.reference, phase: volume.phase, formerClaim: holder.text)))
      }
      if !claim.volumeName.isEmpty {
        return chain.blocked(
          .claim(claim.key, .reserved(volume: volume.key.name, otherClaim: holder.text)))
      }
    }
    return nil
  }

  /// Nil unless the claim relies on a default class and there is none.
  private func missingDefaultClass(for claim: PersistentVolumeClaim, _ chain: RequirementChain)
    -> WhyNot?
  {
    guard !claim.namesClass, claim.volumeName.isEmpty else { return nil }
    let classes: [StorageClass] = world.objects(.storageClass).map(StorageClass.init)
    if classes.contains(where: \.isDefault) {
      return awaiting(Self.binder, .claim(claim.key, .awaitsClass), about: claim.reference, chain)
    }
    // A free volume without a class was probably meant for this claim, so its mismatch says more.
    let volumes = world.objects(.persistentVolume).map(PersistentVolume.init)
    guard !volumes.contains(where: { $0.claim == nil && $0.className.isEmpty }) else { return nil }
    let usable = classes.first { CloudDriver.serves($0.provisioner) }?.reference
    return chain.blocked(.claim(claim.key, .noDefaultClass(usable: usable)))
  }

  // MARK: Attaching

  /// Nil unless a scheduled pod is waiting for one of its persistent volumes.
  func volumeObstacle(of pod: Pod, _ chain: RequirementChain) -> WhyNot? {
    let node: String = pod.spec.nodeName
    let status: NodeStatus =
      world.object(.node, ObjectKey(name: node))?.node?.status ?? NodeStatus()
    for use in pod.claims {
      guard let claim: PersistentVolumeClaim = world.object(.persistentVolumeClaim, use.key)?.view()
      else { continue }
      guard claim.phase == "Bound" else { return whyNotBound(claim, chain) }
      guard let volume: PersistentVolume = world.object(.persistentVolume, claim.volumeKey)?.view(),
        let csi: CSIVolume = volume.csi
      else { continue }
      if status.volumesAttached.contains(csi.uniqueName) {
        if status.volumesInUse.contains(csi.uniqueName) { continue }
        return chain.waiting(
          .claim(use.key, .awaitsReportOfUse),
          for: WhyNot.Waiter("kubelet@\(node)", "mounts it after its next node status update"))
      }
      guard csi.driver == CloudDriver.name else {
        return chain.blocked(.claim(use.key, .noDriver(csi.driver)))
      }
      let attachments: [VolumeAttachment] = world.objects(.volumeAttachment).map(
        VolumeAttachment.init
      )
      .filter { $0.volumeKey == volume.key && ($0.node == node || volume.isSingleNode) }
      let problem = Obstacle.claim(use.key, .awaitsAttachment(node: node))
      if let busy: VolumeAttachment = attachments.first(where: { $0.isDeleted || !$0.isAttached }) {
        return awaiting(
          "csi-attacher", in: "cloud-controller-manager", problem, about: busy.reference, chain)
      }
      let wait = ControllerWaits(world).of(Self.attachDetach, on: volume.reference)
      if case .attachedElsewhere(let holder)? = wait?.reason, holder != node {
        return whyNotDetached(claim, from: holder, for: pod, chain)
      }
      return awaiting(Self.attachDetach, problem, about: volume.reference, chain)
    }
    return nil
  }

  private func whyNotDetached(
    _ claim: PersistentVolumeClaim, from holder: String, for pod: Pod, _ chain: RequirementChain
  )
    -> WhyNot
  {
    let volume: ObjectReference = ObjectReference(.persistentVolume, claim.volumeKey)
    let isHolderReady = world.object(.node, ObjectKey(name: holder))?.node?.isReady ?? true
    let problem = Obstacle.claim(
      claim.key, .attachedElsewhere(node: holder, isNodeReady: isHolderReady))
    let user: Pod? = pods(using: claim.key).first {
      $0.spec.nodeName == holder && !$0.isFinished
    }
    let details: [String] = user.map { ["pod \($0.metadata.name) on \(holder) uses it"] } ?? []
    guard isHolderReady else {
      let forced = world.next { $0.subject == volume && $0.controller == Self.attachDetach }
      return chain.waiting(
        problem, details, for: forced.map { WhyNot.Waiter($0) } ?? .user(problem.advice))
    }
    guard let user else { return awaiting(Self.attachDetach, problem, about: volume, chain) }
    guard user.metadata.deletionTimestamp != nil else {
      return chain.waiting(problem, details, for: .user(advice(toMoveVolumeFrom: user, to: pod)))
    }
    return chain.waiting(
      problem, details, for: DeletionDiagnosis(world).whyNotGone(user.reference).waiter)
  }

  private func advice(toMoveVolumeFrom user: Pod, to pod: Pod) -> Advice {
    if user.metadata.controller == nil {
      return
        "Delete pod \(user.key.name) with \(user.reference.kubectl("delete")), or give each pod its own claim"
    }
    // Deleting the pod would only start a race with its replacement.
    guard let rollout: Deployment = pod.rollout(replacing: user, in: world),
      rollout.spec.replicas ?? 1 == 1
    else { return "Give each pod its own claim, as a StatefulSet does, or run them on one node" }
    let recreate = rollout.reference.patchSpec(
      #""strategy":{"type":"Recreate","rollingUpdate":null}"#)
    return
      "The rollout keeps the old pod until the new one is ready. Switch to Recreate with \(recreate)"
  }

}
