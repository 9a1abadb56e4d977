import APIServer
import Basics
import ContainerModel
import ControllerRuntime
import Controllers
import Etcd
import KubeAPI
import Kubelet

/// An entry in the timing wheel: a payload with its target process, incarnation and cause.
///
/// The payload comes first so that the struct packs into three words. Every copy of the world holds
/// a few of these per machine.
package struct Delivery: Sendable {
  package let payload: Payload
  /// The low 16 bits of the incarnation. No delivery is pending long enough for them to wrap
  /// around.
  private let shortIncarnation: UInt16
  package let target: Int32
  package let cause: TraceID

  init(target: Int32, incarnation: UInt32, cause: TraceID, payload: Payload) {
    self.payload = payload
    shortIncarnation = UInt16(truncatingIfNeeded: incarnation)
    self.target = target
    self.cause = cause
  }

  /// Whether the delivery is for this incarnation of its process.
  package func isFor(_ incarnation: UInt32) -> Bool {
    shortIncarnation == UInt16(truncatingIfNeeded: incarnation)
  }
}

package enum Payload: Sendable {
  /// A component's timer.
  case timer(UInt64)
  case message(World.Message)
  /// The fsync that a write waits for.
  case diskDone(UInt64)
  /// An engine event, such as a process start or a connection timeout.
  case control(Control)
}

package enum Control: Sendable {
  case start
  case dialFailed
  /// The dial of the user's command with this number fails, unless it has ended.
  case commandDialFailed(UInt64)
  case connectionSilent(ConnectionID)
  case powerOn(Int32)
  /// The grace period of a machine's shutdown has ended.
  case shutdownOver(Int32)
  case flap(UInt32)
  case healthCheck
  case installAddons
  /// A kubelet notices what has changed on its machine.
  case hostReport
  /// The next step of a join or a removal of this host.
  case kubeadm(Int32)
  /// A shell or a program on this host goes on.
  case nodeShell(Int32)
  /// A process whose files are wrong gives up.
  case launchFails
  /// The kubelet probes a component's container.
  case probe(ProbeKind)
  /// The kubelet kills a container that has failed its probe and has not exited.
  case gracePeriodOver
  /// An API server that is starting tries again to connect to etcd.
  case dialEtcd
  /// An API server gives up unless it has read from etcd since its start.
  case startupHooksDue
  /// An API server's ping to this etcd member fails, if the member is paused.
  case etcdPingDue(Int32)
  /// etcd looks into a data directory that has been removed.
  case etcdPurge
  /// The engine looks whether the turn has ended, and who gets the next.
  case turnCheck
}

/// Identifies a pending delivery by its position in the queue. The ID is stable until the delivery
/// happens.
public struct DeliveryID: Hashable, Sendable, Comparable {
  public let due: Tick
  /// The position among the deliveries due at the same tick.
  public let order: Int
  /// The target process, used to check that the ID still refers to the same delivery.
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
