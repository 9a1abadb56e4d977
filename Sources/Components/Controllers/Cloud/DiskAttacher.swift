import Basics
import ControllerRuntime
import KubeAPI

/// Carries out the VolumeAttachments of the simulated cloud's driver, as a CSI attacher does.
struct DiskAttacher: Controller {
  private enum Step { static let attach: Int = 0, detach: Int = 1 }

  let name: String = "csi-attacher"
  let workers: Int = 10
  let watches: [ResourceKind] = [.volumeAttachment]
  let reads: [ResourceKind] = [.persistentVolume]
  var activatedBy: [ResourceKind] { watches }
  let retryDelays: (base: Span, ceiling: Span) = (.seconds(1), .minutes(5))
  private static let finalizer: String = "external-attacher/disk-csi-orrery"

  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    context.enqueue(delta.object.reference)
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let attachment: VolumeAttachment = context.view(key.key),
      attachment.attacher == CloudDriver.name
    else { return .done }
    let volume: PersistentVolume? = context.view(attachment.volumeKey)
    let handle: String = volume?.csi?.handle ?? attachment.volumeKey.name
    let isHeld: Bool = attachment.metadata.finalizers.contains(Self.finalizer)
    if attachment.isDeleted {
      if isHeld {
        context.ask(.disk(.detach(node: attachment.node), handle: handle), step: Step.detach)
      }
    } else if !isHeld {
      context.call(
        .update(object: attachment.object.withMetadata { $0.finalizers.append(Self.finalizer) }))
    } else if !attachment.isAttached {
      context.ask(.disk(.attach(node: attachment.node), handle: handle), step: Step.attach)
    }
    return .done
  }

  mutating func answered(
    _ call: ControllerCall, _ result: CloudResponse.Result, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key: ObjectReference = call.key,
      let attachment: VolumeAttachment = context.view(key.key)
    else { return .ok }
    let (object, volume): (APIObject, String) = (attachment.object, attachment.volumeKey.name)
    if case .failed(let error) = result {
      let path: String = call.step == Step.attach ? "status.attachError" : "status.detachError"
      let failed: APIObject = object.withFields { $0[path: path] = .fields(["message": error]) }
      if failed !== object { context.call(.update(object: failed, .status)) }
      return .retry(error)
    }
    if call.step == Step.attach {
      context.decide(key, .attached(volume: volume, node: attachment.node))
      context.call(
        .update(object: object.withFields { $0["status"] = .fields(["attached": true]) }, .status))
    } else {
      context.decide(key, .detached(volume: volume, node: attachment.node))
      context.call(.update(object: object.removingFinalizer(Self.finalizer)))
    }
    return .ok
  }

  mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .unlessGone(response) }

  func condition(forRemoving finalizer: String) -> String? {
    finalizer == Self.finalizer ? "the cloud has detached the volume" : nil
  }

  // It keeps no state.
  func digest(into digest: inout Digest) {}
}
