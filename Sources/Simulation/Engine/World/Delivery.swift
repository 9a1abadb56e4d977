import APIServer
import Basics
import ControllerRuntime
import Controllers
import Etcd
import KubeAPI
import Kubelet

/// What waits in the wheel: for whom, for which life of it, because of what, and what.
///
/// The payload first and the small fields behind it: thus it takes three words, and there are a few
/// for each machine in every copy of the world.
package struct Delivery: Sendable {
  package let payload: Payload
  /// The lower half of the incarnation: nothing waits for so many lives.
  private let shortIncarnation: UInt16
  package let target: Int32
  package let cause: TraceID

  init(target: Int32, incarnation: UInt32, cause: TraceID, payload: Payload) {
    self.payload = payload
    shortIncarnation = UInt16(truncatingIfNeeded: incarnation)
    self.target = target
    self.cause = cause
  }

  /// Whether it is meant for this life of its process.
  package func isFor(_ incarnation: UInt32) -> Bool {
    shortIncarnation == UInt16(truncatingIfNeeded: incarnation)
  }
}

package enum Payload: Sendable {
  /// A component's timer.
  case timer(UInt64)
  /// A message.
  case message(World.Message)
  /// The fsync that a write waits for.
  case diskDone(UInt64)
  /// The kernel's own: a process starts, a connection's silence is over its limit.
  case control(Control)
}

package enum Control: Sendable {
  case start
  case dialFailed
  case connectionSilent(ConnectionID)
  case powerOn(Int32)
  /// The processes of a machine that is shut down have had their time.
  case shutdownOver(Int32)
  case flap(UInt32)
  case healthCheck
  case installAddons
  /// A kubelet notices what has changed on its machine.
  case hostReport
  /// The next step of a join or a removal of this host.
  case kubeadm(Int32)
}

/// The place of something in the queue of all that will happen. It stays the same until then.
public struct DeliveryID: Hashable, Sendable, Comparable {
  public let due: Tick
  /// Counts what is due at the same tick.
  public let order: Int
  /// For whom it is; a check that the queue is the one the place was read from.
  public let process: ProcessID

  public init(due: Tick, order: Int, process: ProcessID) {
    self.due = due
    self.order = order
    self.process = process
  }

  public static func < (a: DeliveryID, b: DeliveryID) -> Bool {
    (a.due, a.order) < (b.due, b.order)
  }
}
