import Basics
import ControllerRuntime
import KubeAPI

/// Creates, expands and deletes the simulated cloud's volumes, as a CSI driver's provisioner and
/// resizer do. A single-node volume is a disk in one zone; a shared one is reachable from all zones.
struct DiskProvisioner: Controller {
  let name: String = "csi-provisioner"
  let eventSource: String = CloudDriver.name
  let workers: Int = 100
  let watches: [ResourceKind] = [.persistentVolumeClaim, .persistentVolume]
  let reads: [ResourceKind] = [.node, .storageClass, .volumeAttachment]
  let activatedBy: [ResourceKind] = [.persistentVolumeClaim]
  let retryDelays: (base: Span, ceiling: Span) = (.seconds(1), .minutes(5))
  private static let zoneLabel: String = "topology.kubernetes.io/zone"
  private static let finalizer: String = "external-provisioner.volume.kubernetes.io/finalizer"
  /// The writes that wait for the cloud's answer.
  private var plans: LookupTable<ObjectReference, (ControllerDecision, [APIRequest])> =
    LookupTable()

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    context.enqueue(delta.object.reference)
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    let object: APIObject? = context[key.kind][key.key]
    if let volume: PersistentVolume = object?.view(), volume.csi?.driver == CloudDriver.name {
      reclaim(volume, &context)
    } else if let claim: PersistentVolumeClaim = object?.view(), !claim.isDeleted,
      CloudDriver.serves(claim.provisioner)
    {
      if claim.volumeName.isEmpty { provision(claim, &context) } else { expand(claim, &context) }
    }
    return .done
  }

  mutating func answered(
    _ call: ControllerCall, _ result: CloudResponse.Result, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key: ObjectReference = call.key,
      let (decision, writes) = plans.removeValue(forKey: key)
    else { return .ok }
    if case .failed(let error) = result {
      if case .provisioned = decision, let claim: PersistentVolumeClaim = context.view(key.key) {
        fail(claim, error, &context)
      }
      return .retry(error)
    }
    context.decide(key, decision)
    for write in writes { context.then(write) }
    return .ok
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    if call.verb == .create, response.refusal == nil, let key: ObjectReference = call.key,
      let claim: APIObject = context[key.kind][key.key]
    {
      context.event(
        claim, reason: "ProvisioningSucceeded",
        message: "Successfully provisioned volume \(call.target.name)")
    }
    return response.refusal?.isAlreadyExists == true ? .ok : .unlessGone(response)
  }

  func condition(forRemoving finalizer: String) -> String? {
    finalizer == Self.finalizer ? "the volume is released and detached" : nil
  }

  private mutating func provision(
    _ claim: PersistentVolumeClaim, _ context: inout ControllerContext
  ) {
    let name: String = "pvc-" + claim.metadata.uid.text
    guard context[.persistentVolume][ObjectKey(name: name)] == nil else { return }
    guard let storageClass: StorageClass = context.view(ObjectKey(name: claim.className)) else {
      return fail(claim, "the class was not found", &context)
    }
    if storageClass.waitsForConsumer, claim.selectedNode == nil { return }
    guard claim.selector == nil else {
      return fail(claim, "claim Selector is not supported", &context)
    }
    let zones: [String?] = zones(for: claim, storageClass, context)
    if zones.isEmpty, claim.selectedNode != nil {
      // Clearing the selected node makes the scheduler choose again.
      return context.call(
        .update(
          object: claim.object.withMetadata { $0.annotations[StorageAnnotation.selectedNode] = nil }
        ))
    }
    if zones.isEmpty { return fail(claim, "no available topology found", &context) }
    let zone: String? =
      claim.isSingleNode ? zones[Int(claim.metadata.uid.low % UInt64(zones.count))] : nil
    context.event(
      claim.object, reason: "Provisioning",
      message: "External provisioner is provisioning volume for claim \"\(claim.key.text)\"")
    plans[claim.reference] = (
      .provisioned(size: claim.request.text, zone: zone),
      [.create(object: Self.volume(name, for: claim, storageClass, in: zone))]
    )
    context.ask(.disk(.create, handle: name))
  }

  /// The zone of each node that could use the volume. Workers are preferred to masters.
  private func zones(
    for claim: PersistentVolumeClaim, _ storageClass: StorageClass, _ context: ControllerContext
  ) -> [String?] {
    let nodes: [StringMap] = context[.node].objects.values
      .filter { claim.selectedNode ?? $0.key.name == $0.key.name }.map(\.metadata.labels)
      .filter(storageClass.allows)
    let workers: [StringMap] = nodes.filter { $0[Taint.controlPlane] == nil }
    return (workers.isEmpty ? nodes : workers).map { $0[Self.zoneLabel] }
  }

  private static func volume(
    _ name: String, for claim: PersistentVolumeClaim, _ storageClass: StorageClass, in zone: String?
  ) -> APIObject {
    var metadata: ObjectMeta = ObjectMeta(name: name)
    metadata.annotations[StorageAnnotation.provisionedBy] = storageClass.provisioner
    metadata.finalizers = [finalizer]
    var fields: JSONObject = JSONObject()
    fields["spec"] = .fields([
      "accessModes": claim.accessModes, "capacity": JSONValue.fields(["storage": claim.request]),
      "claimRef": claim.claimRef,
      "csi": JSONValue.fields(["driver": CloudDriver.name, "volumeHandle": name]),
      "mountOptions": storageClass.settings["mountOptions"],
      "persistentVolumeReclaimPolicy": storageClass.settings["reclaimPolicy"],
      "storageClassName": claim.className, "volumeMode": claim.volumeMode,
      "volumeAttributesClassName": claim.spec["volumeAttributesClassName"],
    ])
    if let zone {
      var term: NodeSelectorTerm = NodeSelectorTerm()
      term.matchExpressions = [
        SelectorRequirement(key: zoneLabel, operatorName: "In", values: [zone])
      ]
      fields[path: "spec.nodeAffinity.required.nodeSelectorTerms"] = [term].json
    }
    // local-path makes a folder on the node that was chosen.
    if storageClass.provisioner == "rancher.io/local-path", let node = claim.selectedNode {
      var term = NodeSelectorTerm()
      term.matchExpressions = [
        SelectorRequirement(key: "kubernetes.io/hostname", operatorName: "In", values: [node])
      ]
      fields[path: "spec.nodeAffinity.required.nodeSelectorTerms"] = [term].json
    }
    return .make(.persistentVolume, metadata, fields)
  }

  private func fail(
    _ claim: PersistentVolumeClaim, _ error: String, _ context: inout ControllerContext
  ) {
    context.event(
      claim.object, type: "Warning", reason: "ProvisioningFailed",
      message: "failed to provision volume with StorageClass \"\(claim.className)\": \(error)")
    context.fail(error)
  }

  private mutating func expand(_ claim: PersistentVolumeClaim, _ context: inout ControllerContext) {
    guard claim.phase == "Bound", claim.capacity < claim.request,
      let volume: PersistentVolume = context.view(claim.volumeKey), let csi: CSIVolume = volume.csi
    else { return }
    let size: JSONValue = claim.request.json
    context.event(
      claim.object, reason: "Resizing",
      message: "External resizer is resizing volume \(claim.volumeName)")
    plans[claim.reference] = (
      .expanded(from: claim.capacity.text, to: claim.request.text),
      [
        .update(object: volume.object.withFields { $0[path: "spec.capacity.storage"] = size }),
        .update(
          object: claim.object.withFields { $0[path: "status.capacity.storage"] = size }, .status),
      ]
    )
    context.ask(.disk(.expand, handle: csi.handle))
  }

  private mutating func reclaim(_ volume: PersistentVolume, _ context: inout ControllerContext) {
    let isHeld: Bool = volume.metadata.finalizers.contains(Self.finalizer)
    let letGo: APIRequest = .update(object: volume.object.removingFinalizer(Self.finalizer))
    guard volume.phase == "Released", volume.reclaimPolicy == "Delete" else {
      if isHeld, volume.isDeleted, volume.phase != "Bound" { context.call(letGo) }
      return
    }
    guard isHeld || !volume.isDeleted, let csi: CSIVolume = volume.csi else { return }
    for attachment in context.views(of: VolumeAttachment.self)
    where attachment.volumeKey == volume.key {
      context.fail("the volume is still attached to node \(attachment.node)")
      return
    }
    plans[volume.reference] = (
      .reclaims(policy: "Delete"),
      [letGo, .delete(.persistentVolume, volume.key, uid: volume.metadata.uid)]
    )
    context.ask(.disk(.delete, handle: csi.handle))
  }

  func digest(into digest: inout Digest) {
    digest.combine(table: plans) { $0.combine($1.1.count) }
  }
}
