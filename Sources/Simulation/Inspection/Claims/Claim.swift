import Basics
import Engine
import KubeAPI
import Raft

/// A fact that the screen asserts. `World.bearsOut` checks it.
package indirect enum Claim: Sendable, Hashable {
  case not(Claim)
  case any([Claim])
  /// It is false if it is empty, so that no words pass for lack of claims.
  case all([Claim])

  // What etcd holds.
  case exists(ObjectReference)
  case terminating(ObjectReference)
  /// A pod's or a node's Ready condition is true.
  case ready(ObjectReference)
  /// The condition of this type is true.
  case condition(ObjectReference, String)
  /// The text of the field at a path such as `status.phase`; nil if it is not set.
  case field(ObjectReference, String, String?)
  /// A number that is not set is 0.
  case number(ObjectReference, String, Int)
  case tainted(String, key: String)
  case undecodable(key: String)
  /// The STATUS that kubectl prints.
  case podStatus(ObjectKey, PodSummary.Status)
  case restarts(ObjectKey, atLeast: Int)
  /// The number of the user's pods without a node is at least this.
  case unscheduled(atLeast: Int)
  case endpoint(ObjectKey, pod: String)
  /// So many of a workload's pods are ready, and not being deleted.
  case readyPods(ObjectReference, Int)
  case usersReadyPods(Int)
  /// Some pod that is not ready has a container of this name.
  case unreadyContainer(String)
  /// The Service's selector matches a pod in any namespace.
  case selectsPod(ObjectReference)
  case completions(ObjectReference, Int, of: Int?)
  case jobFailed(ObjectReference)
  /// A workload's pods are all up to date and available.
  case rolledOut(ObjectReference)
  /// It is a Deployment, has rolled out, and its pods are ready and have never restarted.
  case wellDeployment(ObjectReference)

  // What is really so.
  case powered(String)
  case cutOff(String)
  /// The machine's files have been opened, so they may differ from what kubeadm wrote.
  case ownFiles(String)
  /// The kubelet has read this file, and has found no valid pod in it.
  case invalidManifest(String, on: String)
  /// The API server on the host passes `/readyz`.
  case serves(String)
  case knowsLeader(String)
  /// The running members have so many cluster IDs.
  case etcdClusters(Int)
  /// So many more members can fail before the quorum is lost.
  /// Every running member has a lower revision than etcd once had.
  case etcdFellBack
  case etcdWasRestored
  case etcdStartedEmpty
  /// A controller has recorded why it stopped short with the object.
  case heldUp(ObjectReference)
  /// Its kubelet has recorded a restart, a failing probe or an eviction.
  case ailing(ObjectKey)
  case callFailed(to: String, error: String)
  /// A controller or kube-proxy has a change that it has not acted on.
  case workIsDue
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
  /// The engine's own test of convergence misses nothing.
  case nothingMissing
  case converged

  package func holding(_ isSo: Bool) -> Claim { isSo ? self : .not(self) }

  package static func cordoned(_ name: String) -> Claim {
    .field(node(name), "spec.unschedulable", "true")
  }

  package static func node(_ name: String) -> ObjectReference {
    ObjectReference(.node, ObjectKey(name: name))
  }
}
