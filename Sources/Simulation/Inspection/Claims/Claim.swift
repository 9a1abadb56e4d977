import Basics
import Engine
import KubeAPI
import Raft

/// A fact that the screen asserts. `World.bearsOut` checks it.
package indirect enum Claim: Sendable, Hashable {
  case not(Claim)
  case any([Claim])

  // What etcd holds.
  case exists(ObjectReference)
  case terminating(ObjectReference)
  /// A pod's or a node's Ready condition is true.
  case ready(ObjectReference)
  /// The STATUS that kubectl prints.
  case podStatus(ObjectKey, String)
  case restarts(ObjectKey, atLeast: Int)
  /// The number of the user's pods without a node is at least this.
  case unscheduled(atLeast: Int)
  case endpoint(ObjectKey, pod: String)
  case available(ObjectReference, Int, of: Int)
  /// So many of a workload's pods are ready, and not being deleted.
  case readyPods(ObjectReference, Int)
  case jobFailed(ObjectReference)
  /// A workload's pods are all up to date and available.
  case rolledOut(ObjectReference)
  /// It is a Deployment, has rolled out, and its pods are ready and have never restarted.
  case wellDeployment(ObjectReference)

  // What is really so.
  case powered(String)
  case running(Process.Role, on: String)
  /// With nil, on any host.
  case leads(Process.Role, on: String?)
  case campaigns(String)
  /// What the etcd member on a host takes itself for, even if it is cut off.
  case member(String, RaftRole, term: UInt64)
  /// A container of the pod runs on the node.
  case containerRuns(ObjectKey, on: String)
  /// The rules on a node send a Service's requests to so many pods.
  case routes(ObjectKey, on: String, pods: Int)
  /// The rules of some other node that is Ready send requests to the pod.
  case routed(ObjectKey, on: String)
  case heartbeat(String, within: Span)
  /// Its conditions are good, its heartbeat is on time, and the cluster has been left in peace.
  case wellNode(String)
  case fault(Fault.Target)
  /// Some API server passes `/readyz`.
  case serverReady
  /// The administrator's write succeeds at once. Checking it runs a copy.
  case writable
  case requests(ObjectReference, percent: Int)
  case converged

  package func holding(_ isSo: Bool) -> Claim { isSo ? self : .not(self) }

  package static func node(_ name: String) -> ObjectReference {
    ObjectReference(.node, ObjectKey(name: name))
  }
}

/// Words on the screen, with all that they assert.
package struct Statement: Sendable, Hashable {
  /// What is said about the future.
  package enum Promise: Sendable, Hashable {
    /// Pressing the key makes it so.
    case follows(Claim, key: String)
  }

  package var text: String
  package var claims: [Claim]
  package var promise: Promise?
  /// For a statement about the past: the revision of etcd at which its claims held.
  package var revision: Int64?
  /// Whether it says why the cluster is not as it should be.
  package var isReason: Bool = false

  package init(_ text: String, _ claims: [Claim] = [], promise: Promise? = nil) {
    (self.text, self.claims, self.promise) = (text, claims, promise)
  }

  /// Both in one line. Only the second may make a promise.
  package func followed(by other: Statement?) -> Statement {
    guard let other else { return self }
    var joined = self
    (joined.text, joined.claims, joined.promise) = (
      text + " " + other.text, claims + other.claims, other.promise
    )
    joined.isReason = isReason || other.isReason
    return joined
  }
}
