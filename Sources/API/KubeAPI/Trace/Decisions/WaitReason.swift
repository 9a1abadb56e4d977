import Basics

/// Why a controller has stopped short of what an object's spec asks for.
public indirect enum WaitReason: Sendable, Equatable {
  // Any controller.

  /// Its cache lacks a write that it knows of. The reason from before that write still stands.
  case staleCache
  /// It has asked for changes, and goes on when it sees them.
  case ownChanges
  /// It tries again after a back-off.
  case error(String)
  case gaveUp(retries: Int, error: String)
  case beingDeleted

  // Workloads.

  case podsNotReady(Int)
  case minReadySeconds(Int32)
  /// No other pod may take this one's place while it may still be running.
  case podTerminating(ObjectKey)
  case paused
  case emptySelector
  case replicaSet(ObjectKey)
  /// The strategy Recreate starts no new pod until the old ones are gone.
  case recreate
  /// A StatefulSet takes its next step when this pod is ready.
  case predecessor(ObjectKey)
  case outdatedPodNotReady(ObjectKey)
  /// A new pod needs a claim of this name, and the last one is still there.
  case claimTerminating(ObjectKey)
  case partition(Int32, outdated: Int)
  case onDelete(outdated: Int)
  case noEligibleNode
  /// So many nodes are in the middle of a DaemonSet's update, and no more may be.
  case updateLimit(Int, isSurge: Bool)
  case failedDaemonPod(node: String)

  // Jobs and CronJobs.

  case suspended
  case noParallelism
  case managedBy(String)
  case podsRunning(Int)
  case failureBackOff(failures: Int)
  /// The outcome is decided, and is recorded when this pod has stopped.
  case lastPod(ObjectKey)
  case timeToLive(Span)
  case nextRun(schedule: String)
  case impossibleSchedule(String)
  case missedDeadline(seconds: Int64)
  case forbidden(by: ObjectKey)

  // Disruption budgets.

  case selectsNoPod
  /// The pod's controller does not say how many pods there should be.
  case unknownScale(pod: ObjectKey, error: String)
  case unmanagedPods
  case tooFewHealthy(healthy: Int, needed: Int)

  // Autoscalers.

  /// With the reason and the message of the autoscaler's condition.
  case cannotScale(reason: String, message: String)
  case scalingLimited(reason: String, message: String)
  case stabilizing(current: Int, wanted: Int)

  // Storage.

  case firstConsumer
  case noMatchingVolume
  case noStorageClass(String)
  case provisioner(String)
  case lostVolume(String)
  case attachment(node: String)
  case unmount(node: String)
  case attachedElsewhere(node: String)

  // Nodes.
  /// Other nodes have all the blocks of this size in the cluster's pod range.
  case podRangeUsedUp(range: String, maskSize: Int, blocks: Int)

  // Deletions and evictions.

  case claimInUse(by: ObjectKey)
  case volumeBound(to: ObjectKey)
  case namespaceContent
  /// An API that this APIService stands for cannot be asked what it has in the namespace.
  case unavailableAPI(String)
  case dependent(ObjectReference)
  case toleration(node: String, seconds: Int64)
  case endlessToleration(node: String)
}
