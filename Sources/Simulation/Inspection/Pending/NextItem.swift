import Basics
import Engine
import KubeAPI

extension World {
  /// The next pending item that matches.
  package func next(_ isWanted: (PendingItem) -> Bool) -> PendingItem? {
    let kept = deadlines().filter(isWanted).min { $0.due < $1.due }
    var queued: PendingItem?
    wheel.walk { tick, order, delivery in
      if let kept, kept.due <= tick { return false }
      guard let item = item(delivery, at: tick, order: order), isWanted(item) else { return true }
      queued = item
      return false
    }
    return queued ?? kept
  }

  /// The next pending item other than a heartbeat or a periodic check; nil if the world is
  /// quiescent.
  public var nextEvent: PendingItem? { next { !$0.isRoutine && $0.due > now } }
}
