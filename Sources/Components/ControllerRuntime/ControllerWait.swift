import Basics
import KubeAPI

/// How a reconcile ends.
public enum ReconcileOutcome: Sendable, Equatable {
  /// Nothing is left to do, once the calls that it has made have succeeded.
  case done
  case waiting(WaitReason)
}

/// An object whose last reconcile has ended in a wait.
public struct ControllerWait: Sendable, Equatable {
  public let controller: String
  public let subject: ObjectReference
  public let reason: WaitReason

  public init(_ controller: String, on subject: ObjectReference, _ reason: WaitReason) {
    self.controller = controller
    self.subject = subject
    self.reason = reason
  }
}

extension ControllerContext {
  /// Gives the outcome of a reconcile that only a response has decided.
  public mutating func conclude(_ outcome: ReconcileOutcome) {
    if let key { conclude(outcome, for: key) }
  }

  /// Gives the outcome for an object about which a controller has decided outside `reconcile`.
  public mutating func conclude(_ outcome: ReconcileOutcome, for key: ObjectReference) {
    let isRunning = lanes[lane].running.modify(key) { $0.outcome = outcome }
    if !isRunning { keep(outcome, for: key) }
  }

  mutating func keep(_ outcome: ReconcileOutcome, for key: ObjectReference) {
    guard case .waiting(let reason) = outcome, isCached(key) else {
      return lanes[lane].forgetWait(on: key)
    }
    let earlier = lanes[lane].waits[key]
    let stillStands = earlier == reason || earlier != nil && reason == .staleCache
    guard !stillStands else { return }
    lanes[lane].waits[key] = reason
    guard reason.isNews else { return }
    let cause = effects.cause
    notice(key, .waits(reason))
    effects.because(cause)
  }

  func isCached(_ key: ObjectReference) -> Bool {
    informerOfKind[key.kind] >= 0 && self[key.kind][key.key] != nil
  }
}

extension ControllerLane {
  mutating func forgetWait(on key: ObjectReference) {
    if waits.contains(key) { waits.removeValue(forKey: key) }
  }
}

extension ControllerHost {
  /// What the controllers wait for on one object.
  public func reasons(on object: ObjectReference) -> [ControllerWait] {
    context.lanes.indices.compactMap { lane in
      guard let reason = context.lanes[lane].waits[object], !standsAside(lane) else { return nil }
      return ControllerWait(context.lanes[lane].name, on: object, reason)
    }
  }

  /// What one controller waits for, in the order of the objects.
  public func reasons(of controller: String) -> [ControllerWait] {
    guard let lane = context.lanes.firstIndex(where: { $0.name == controller }), !standsAside(lane)
    else { return [] }
    let waits = context.lanes[lane].waits
    return waits.sortedKeys.compactMap { key in
      waits[key].map { ControllerWait(controller, on: key, $0) }
    }
  }

  /// The controller that removes a finalizer, and the condition that it waits for.
  public func owner(ofFinalizer name: String) -> (controller: String, condition: String)? {
    for controller in controllers {
      if let condition: String = controller.condition(forRemoving: name) {
        return (controller.name, condition)
      }
    }
    return nil
  }

  /// The earliest time at which a controller plans to delete the object, on this host's clock.
  public func plannedDeletion(of object: ObjectReference) -> Tick? {
    controllers.indices.filter { context.lanes[$0].isStarted }
      .compactMap { controllers[$0].plannedDeletion(of: object, context) }.min()
  }
}
