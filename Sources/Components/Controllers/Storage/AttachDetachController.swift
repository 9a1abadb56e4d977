import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// Keeps each CSI volume attached to the nodes whose pods need it, and to no others
/// (`pkg/controller/volume/attachdetach`). It writes VolumeAttachments, which the driver carries out,
/// and tells the kubelet through the node's `volumesAttached`.
struct AttachDetachController: Controller {
  /// Something that a volume has been waiting for on a node.
  private struct Wait: Sendable {
    enum Event: Sendable { case unmount, attach, detachElsewhere }
    let event: Event
    let node: String
    let since: Tick
    /// When the controller stops waiting; nil if it waits for as long as it takes.
    var due: Tick?
  }

  let name: String = "attachdetach-controller"
  let workers: Int = 1
  let watches: [ResourceKind] = [
    .node, .pod, .persistentVolumeClaim, .persistentVolume, .volumeAttachment,
  ]
  let activatedBy: [ResourceKind] = [.persistentVolume]
  let retryDelays: (base: Span, ceiling: Span) = (.milliseconds(100), .seconds(122))
  private static let maxWaitForUnmount: Span = .minutes(6)
  private static let attachTimeout: Span = .minutes(2)

  private var recent: RecentWrites = RecentWrites()
  /// The scheduled, unfinished pods of each claim.
  private var consumers: PersistentMap<ObjectKey, [ObjectKey]> = PersistentMap()
  private var waiting: PersistentMap<ObjectKey, [Wait]> = PersistentMap()

  // MARK: Watching

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    recent.observe(delta)
    let object: APIObject = delta.object
    let (old, new): (APIObject?, APIObject?) =
      switch delta {
      case .added: (nil, object)
      case .updated(let old, _): (old, object)
      case .deleted: (object, nil)
      }
    switch object.kind {
    case .pod: podChanged(object.key, from: old?.pod, to: new?.pod, &context)
    case .node: nodeChanged(object.reference, from: old?.node, to: new?.node, &context)
    case .persistentVolume: context.enqueue(object.reference)
    case .persistentVolumeClaim: enqueueVolume(of: object.key, &context)
    default:
      let attachment: VolumeAttachment = VolumeAttachment(object)
      if new == nil { context.enqueue(ObjectReference(.node, ObjectKey(name: attachment.node))) }
      context.enqueue(ObjectReference(.persistentVolume, attachment.volumeKey))
    }
  }

  private mutating func podChanged(
    _ key: ObjectKey, from old: Pod?, to new: Pod?, _ context: inout ControllerContext
  ) {
    func needs(_ pod: Pod?) -> [ObjectKey] {
      guard let pod, !pod.spec.nodeName.isEmpty, !pod.isFinished else { return [] }
      return pod.claims.map(\.key)
    }
    let (before, after): ([ObjectKey], [ObjectKey]) = (needs(old), needs(new))
    guard before != after || old?.metadata.uid != new?.metadata.uid else { return }
    for claim in before + after {
      let pods: [ObjectKey] =
        (consumers[claim] ?? []).filter { $0 != key } + (after.contains(claim) ? [key] : [])
      consumers[claim] = pods.isEmpty ? nil : pods
      enqueueVolume(of: claim, &context)
    }
  }

  private func nodeChanged(
    _ node: ObjectReference, from old: Node?, to new: Node?, _ context: inout ControllerContext
  ) {
    if let old, let new, old.status.carried == new.status.carried,
      old.spec.taints == new.spec.taints,
      old.isReady == new.isReady
    {
      return
    }
    if new?.status.volumesAttached.isEmpty == false { context.enqueue(node) }
    for attachment in context.views(of: VolumeAttachment.self) where attachment.node == node.name {
      context.enqueue(ObjectReference(.persistentVolume, attachment.volumeKey))
    }
    guard old == nil else { return }
    for use in context[.pod].onNode(node.name).values.flatMap({ $0.pod?.claims ?? [] }) {
      enqueueVolume(of: use.key, &context)
    }
  }

  private func enqueueVolume(of key: ObjectKey, _ context: inout ControllerContext) {
    guard let claim: PersistentVolumeClaim = context.view(key), claim.isBound else { return }
    context.enqueue(ObjectReference(.persistentVolume, claim.volumeKey))
  }

  // MARK: Reconciling

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard key.kind == .node else {
      return sync(key, context.views(of: VolumeAttachment.self), isLive: false, &context)
    }
    guard let node: Node = node(key.name, context) else { return .done }
    let attached: [String] = node.status.volumesAttached.filter { name in
      CSIVolume(uniqueName: name).map {
        context[.volumeAttachment][$0.attachment(to: key.name)] != nil
      } ?? true
    }
    report(attached, on: node, &context)
    return .done
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    if case .list(let objects, _, _) = response, let key: ObjectReference = call.key {
      let outcome = sync(key, objects.map(VolumeAttachment.init), isLive: true, &context)
      context.conclude(outcome)
    } else {
      recent.record(call, response, context)
    }
    return .unlessGone(response)
  }

  private mutating func sync(
    _ key: ObjectReference, _ all: [VolumeAttachment], isLive: Bool,
    _ context: inout ControllerContext
  ) -> ReconcileOutcome {
    let volume: PersistentVolume? = context.view(key.key)
    let attachments: [VolumeAttachment] = all.filter { $0.volumeKey == key.key }
      .map { VolumeAttachment(recent.newest($0.object)) }
    let pods: [Pod] = volume.map { self.pods(using: $0, context) } ?? []
    let missing: [String] = Set(pods.map(\.spec.nodeName)).subtracting(attachments.map(\.node))
      .sorted()
    var holder: String? = volume?.isSingleNode == true ? attachments.first?.node : nil
    // The cache may lack an attachment that this process or its predecessor has just made.
    if !isLive, !missing.isEmpty, holder == nil {
      context.call(APIRequest(.list, .volumeAttachment))
      return .waiting(.staleCache)
    }
    var waits: [Wait?] = []
    for attachment in attachments where !attachment.isDeleted {
      let users: [Pod] = pods.filter { $0.spec.nodeName == attachment.node }
      if let csi: CSIVolume = volume?.csi, !users.isEmpty {
        waits.append(confirm(attachment, csi, for: users, &context))
      } else if volume?.csi != nil || attachment.isAttached {
        waits.append(detach(attachment, volume?.csi?.uniqueName ?? "", &context))
      }
    }
    for node in missing {
      if let holder {
        waits.append(refuse(key, on: node, heldBy: holder, pods, &context))
      } else if let csi: CSIVolume = volume?.csi,
        let pod: Pod = pods.first(where: { $0.spec.nodeName == node })
      {
        attach(key, csi, for: pod, &context)
        if volume?.isSingleNode == true { holder = node }
      }
    }
    let remaining: [Wait] = waits.compactMap { $0 }
    waiting[key.key] = remaining.isEmpty ? nil : remaining
    context.withdraw(key)
    if let due: Tick = remaining.compactMap(\.due).min() {
      context.enqueue(key, after: due - context.now)
    }
    guard let last = remaining.last else { return .done }
    switch last.event {
    case .attach: return .waiting(.attachment(node: last.node))
    case .unmount: return .waiting(.unmount(node: last.node))
    case .detachElsewhere: return .waiting(.attachedElsewhere(node: holder ?? ""))
    }
  }

  private func pods(using volume: PersistentVolume, _ context: ControllerContext) -> [Pod] {
    guard volume.csi != nil, let key: ObjectKey = volume.claim,
      let claim: PersistentVolumeClaim = context.view(key), claim.phase == "Bound",
      claim.volumeKey == volume.key
    else { return [] }
    return (consumers[key] ?? []).compactMap { context.get($0, as: Pod.self) }
      .filter { node($0.spec.nodeName, context) != nil }
  }

  private func node(_ name: String, _ context: ControllerContext) -> Node? {
    context[.node][ObjectKey(name: name)].flatMap { recent.newest($0).node }
  }

  private func wait(for event: Wait.Event, of volume: ObjectKey, on node: String) -> Wait? {
    waiting[volume]?.first { $0.event == event && $0.node == node }
  }

  private func report(_ attached: [String], on node: Node, _ context: inout ControllerContext) {
    guard attached != node.status.volumesAttached else { return }
    var changed: Node = node
    changed.status.volumesAttached = attached
    context.call(.update(changed, .status))
  }

  // MARK: Attaching

  private func attach(
    _ volume: ObjectReference, _ csi: CSIVolume, for pod: Pod, _ context: inout ControllerContext
  ) {
    let node: String = pod.spec.nodeName
    let spec: JSONValue = .fields([
      "attacher": csi.driver, "nodeName": node,
      "source": JSONValue.fields(["persistentVolumeName": volume.name]),
    ])
    context.decide(volume, .attaches(node: node, pod: pod.metadata.name))
    context.call(
      .create(
        object: .make(
          .volumeAttachment, ObjectMeta(name: csi.attachment(to: node).name),
          JSONObject([("spec", spec)]))))
  }

  private func confirm(
    _ attachment: VolumeAttachment, _ csi: CSIVolume, for pods: [Pod],
    _ context: inout ControllerContext
  ) -> Wait? {
    let volume: String = "for volume \"\(attachment.volumeKey.name)\" "
    if attachment.isAttached {
      guard let node: Node = node(attachment.node, context),
        !node.status.volumesAttached.contains(csi.uniqueName)
      else { return nil }
      for pod in pods {
        context.event(
          pod.boxed, reason: "SuccessfulAttachVolume",
          message: "AttachVolume.Attach succeeded " + volume)
      }
      report(node.status.volumesAttached + [csi.uniqueName], on: node, &context)
      return nil
    }
    if let wait: Wait = wait(for: .attach, of: attachment.volumeKey, on: attachment.node) {
      if attachment.attachError == nil, context.now < wait.since + Self.attachTimeout {
        return wait
      }
      let error: String =
        attachment.attachError
        ?? "timed out waiting for external-attacher of \(csi.driver) CSI driver to attach volume \(csi.handle)"
      for pod in pods {
        context.event(
          pod.boxed, type: "Warning", reason: "FailedAttachVolume",
          message: "AttachVolume.Attach failed \(volume): \(error)")
      }
    }
    return Wait(
      event: .attach, node: attachment.node, since: context.now,
      due: context.now + Self.attachTimeout)
  }

  private func refuse(
    _ volume: ObjectReference, on node: String, heldBy holder: String, _ pods: [Pod],
    _ context: inout ControllerContext
  ) -> Wait {
    if let wait: Wait = wait(for: .detachElsewhere, of: volume.key, on: node) { return wait }
    context.decide(volume, .awaitsDetach(from: holder, wanted: node))
    let users: [String] = pods.filter { $0.spec.nodeName == holder }.map(\.metadata.name)
    let state: String =
      users.isEmpty
      ? "exclusively attached to one node and can't be attached to another"
      : "used by pod(s) " + users.joined(separator: ", ")
    for pod in pods where pod.spec.nodeName == node {
      context.event(
        pod.boxed, type: "Warning", reason: "FailedAttachVolume",
        message: "Multi-Attach error for volume \"\(volume.name)\" Volume is already \(state)")
    }
    return Wait(event: .detachElsewhere, node: node, since: context.now)
  }

  // MARK: Detaching

  private func detach(
    _ attachment: VolumeAttachment, _ uniqueName: String, _ context: inout ControllerContext
  ) -> Wait? {
    let since: Tick =
      wait(for: .unmount, of: attachment.volumeKey, on: attachment.node)?.since ?? context.now
    var wait: Wait = Wait(event: .unmount, node: attachment.node, since: since)
    let node: Node? = node(attachment.node, context)
    var cause: ControllerDecision.DetachCause = .unmounted
    if let node, node.status.volumesInUse.contains(uniqueName) {
      if node.spec.taints.contains(where: { $0.key == Taint.outOfService }) {
        cause = .outOfService
      } else if node.isReady {
        return wait
      } else if context.now < since + Self.maxWaitForUnmount {
        wait.due = since + Self.maxWaitForUnmount
        return wait
      } else {
        cause = .timedOut(Self.maxWaitForUnmount)
      }
    }
    context.decide(
      ObjectReference(.persistentVolume, attachment.volumeKey),
      .detaches(node: attachment.node, cause))
    // This conflicts, and so stops the detach, if the kubelet has just started using the volume again.
    if let node {
      report(node.status.volumesAttached.filter { $0 != uniqueName }, on: node, &context)
    }
    context.then(.delete(.volumeAttachment, attachment.key, uid: attachment.metadata.uid))
    return wait
  }

  // MARK: Explaining

  func purpose(ofDelayed key: ObjectReference) -> Deadline? {
    guard key.kind == .persistentVolume,
      let wait: Wait = waiting[key.key]?.first(where: { $0.due != nil }),
      let due: Tick = wait.due
    else { return nil }
    let action: String =
      wait.event == .unmount
      ? "force-detaches a volume from \(wait.node) (maxWaitForUnmountDuration 6m)"
      : "times out attaching a volume to \(wait.node)"
    return Deadline(.volume, due: due, key, "\(name) \(action)")
  }

  func digest(into digest: inout Digest) {
    recent.digest(into: &digest)
    digest.combine(map: consumers) { $0.combine(keys: $1) }
    digest.combine(map: waiting) { for wait in $1 { $0.combine(wait.due ?? wait.since) } }
  }
}
