import Basics
import KubeAPI

/// An object that a controller has acted on, but that is not yet in its desired state.
public struct ControllerWait: Sendable {
  public let subject: ObjectReference
  public let desired: Int
  public let current: Int
  /// What is counted, such as `ready pods`.
  public let unit: String
  public let isOverdue: Bool

  public init(
    _ subject: ObjectReference, desired: Int, current: Int, unit: String, isOverdue: Bool = false
  ) {
    self.subject = subject
    self.desired = desired
    self.current = current
    self.unit = unit
    self.isOverdue = isOverdue
  }

  public var text: String {
    let progress: String =
      "\(subject.kind.singular) \(subject.key.name) has \(current) of \(desired) \(unit)"
    return Wording.rendered(isOverdue ? progress + ", past its progress deadline" : progress)
  }
}

extension ControllerHost {
  /// What the running controllers are waiting for.
  public var waits: [(controller: String, wait: ControllerWait)] {
    controllers.indices.filter { context.lanes[$0].isStarted }.flatMap { lane in
      controllers[lane].waits(context).map { (controller: controllers[lane].name, wait: $0) }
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
