import Basics
import ControllerRuntime
import Etcd
import KubeAPI
import MVCC
import Raft
import SimulationKernel

/// A deliberate bug that shows that the invariant monitor catches bugs of its kind. Only
/// `World.plant` adds one. Without one, the cost is a nil check.
public enum PlantedBug: Sendable, Equatable {
  /// Raft: a refused vote arrives as a granted one.
  case refusedVotesCount
  /// Disks acknowledge writes that are only in a volatile cache, so a power loss also drops this
  /// many of the newest durable records.
  case diskForgets(records: Int)
  /// Once a member has advanced, its memory reverts to its state when the bug was planted.
  case storeGoesBack(member: Int)
  /// An API server leaves out an event in every tenth batch of a watch.
  case watchEventDropped
  /// An API server sends an event twice in every tenth batch of a watch.
  case watchEventRepeated
  /// Quota admission forgets to store the usage that it has added.
  case quotaNotCharged
  /// A write of a pod that is already bound changes its node to this one.
  case boundPodMoves(to: String)
  /// The scheduler ignores capacity and binds every pod to this node.
  case everyBindingTo(String)
  /// The first kube-scheduler immediately writes a ConfigMap directly to the first etcd member.
  case writePastAPIServer
  /// Watchers are told that every bound volume is ReadWriteMany.
  case volumesSeemShared
  /// An eviction looks for disruption budgets under the wrong prefix.
  case budgetsOverlooked
  /// Controllers delete pods without a grace period, so nothing waits for the kubelet.
  case controllerForcesDeletion
  /// A kubelet's report that a pod has failed arrives with the phase Running.
  case finalPhaseLost
  /// A kubelet only reads a pod that it means to delete.
  case kubeletKeepsPods
  /// The controller manager arms each of its longer timers twice.
  case timersArmedTwice
  /// A turn lasts for as long as its actor waits for an answer.
  case turnHasNoLimit
  /// Like steps are merged across the turns of others.
  case storyIgnoresTurns
  /// A step's frame stays open while the next actor takes its turn.
  case frameOutlastsTurn
  /// NOW says that a lost node's pods get no requests, whatever the rules say.
  case nowIgnoresRoutes
  /// A caption stays on the screen after its claims have stopped holding.
  case captionNeverRetired
  /// The picture's wires run through whatever words are in their way.
  case wiresCrossWords
  /// The overview gives the machines fewer rows once the user has acted.
  case layoutFollowsStory
  /// The picture does not mark a selected master.
  case selectedMasterUnmarked
  /// The arrow keys never lead upward.
  case arrowsNeverGoUp
  /// A key that selects also lets time pass.
  case selectingMovesClock
  /// The dashboard keeps its frame however the world changes.
  case keptFrameIgnoresWorld
  /// Nothing describes the present.
  case presentUntold
  /// NEXT names the step after the next one.
  case nextSkipsAStep
  /// NEXT gives a time that is twenty seconds too late.
  case nextSeemsLater
  /// The copy that runs ahead finds no step, so it seems that nobody will act.
  case nextFindsNothing
  /// `N` stops just before its step.
  case stepToldEarly
  /// `N` goes on beyond the step that NEXT names.
  case stepOvershot
  /// The creation of a pod counts as a repeat of any earlier creation.
  case repeatsGoByWording
  /// A new action is listed above the one before it.
  case actionsOutOfOrder
  /// The steps leave out their reasons.
  case stepsLackReasons
  /// A write that has no wording of its own is no step.
  case writeFallsThrough
  /// A step claims that its actor saw the write that it has made itself.
  case stepSeesItsOwnWrite
  /// A step's comparison has what was counted and what was wanted the wrong way round.
  case comparisonReversed
  /// Records are read with the objects as they are now.
  case stepsReadThePresent
  /// Each write of a command is a step of the user's.
  case commandToldTwice
  /// NOW says that all is well although a controller has yet to react.
  case calmIgnoresDueWork
  /// A drafted lesson gives the option after the right one as its answer.
  case draftAnswersWrongly
  /// An opened decision counts one too many.
  case decisionMiscounts
  /// The application's picture draws a missing object as if it existed.
  case missingObjectSeemsPresent
  /// NOW blames every pod's trouble on its image.
  case nowGuessesObstacle
  /// A node whose Ready condition is Unknown is shown as Ready.
  case unknownNodeSeemsReady
  /// A pod's phase is shown as its status.
  case podStatusIsPhase
  /// Every etcd member is shown as a follower.
  case leaderSeemsFollower
  /// A step's way has the member that got the write copy it, whoever leads.
  case wayIgnoresLeader
  /// The users' bar takes a pod that is marked ready to answer.
  case usersTrustStatus
  /// The chart takes a pod that is marked ready to be alive.
  case chartTrustsStatus
  /// The chart has self-repair up as soon as kubectl is.
  case chartIgnoresLeases
  /// What-if takes a pod that refuses connections for one that answers.
  case whatIfTrustsReadiness
  /// Undo goes back in time, and lets the action happen again.
  case undoOnlyRewinds
  /// The grid takes kube-proxy's row from the EndpointSlices.
  case gridTrustsSlices
  /// A pod's mark is chosen from its stored object.
  case marksTrustStatus
  /// The Network view tries only a Service's first port.
  case networkViewTriesOnePort
  /// Why does not count a line in a shell as an action.
  case whySkipsShellLines
  /// A command is polled only when a frame's time is used up.
  case framesPollCommands
  /// Why tests the cluster of a minute ago.
  case whyTestsThePast
  /// The StatefulSet controller keeps its reasons to itself.
  case statefulSetGivesNoReason
  /// Why leaves out the waits that the user has asked for.
  case whyOmitsIntendedWaits
  /// Every etcd process started from now on has this bug.
  case etcd(EtcdBug)
  /// The engine crashes at the first etcd request from this tick on, to test what a crash leaves
  /// behind.
  case trap(at: Tick)

  /// Whether this build can plant bugs.
  public static var isCompiled: Bool { RaftBug.isCompiled }
}

/// The state of a planted bug.
struct PlantedBugState: Sendable {
  let bug: PlantedBug
  /// The member's saved state, for `storeGoesBack`.
  var remembered: EtcdMember?
  var batches = 0
}

#if PlantedBugs
  extension World {
    /// Plants a bug permanently. Used to test the monitor.
    public mutating func plant(_ bug: PlantedBug) {
      var planted = PlantedBugState(bug: bug)
      switch bug {
      case .storeGoesBack(let member): planted.remembered = etcd.members[member]
      case .writePastAPIServer: forgeWrite()
      default: break
      }
      self.planted = planted
    }

    package func isPlanted(_ bug: PlantedBug) -> Bool { planted?.bug == bug }

    private mutating func forgeWrite() {
      guard let scheduler = processIDs(.scheduler).first else { return }
      var map = ConfigMap()
      map.metadata.name = "forged"
      map.metadata.namespace = "default"
      let put = PutRequest(
        key: Key(ResourceKind.configMap.registryPrefix + "default/forged"),
        value: .boxed(map.boxed))
      let incarnation = processes[scheduler].incarnation
      send(
        .etcd(from: scheduler, incarnation, 1, .put(put)), to: processes.etcd[0],
        after: loopback(on: processes[scheduler].host),
        cause: .none)
    }

    /// Applies the planted bug to a peer message.
    func withPlantedBug(_ message: PeerMessage) -> PeerMessage {
      guard case .refusedVotesCount? = planted?.bug, case .raft(var inner) = message.content,
        inner.type == .voteResp, inner.reject
      else { return message }
      inner.reject = false
      return PeerMessage(from: message.from, .raft(inner))
    }

    mutating func applyPlantedTimerBug(_ id: ProcessID, _ timer: UInt64, at due: Tick) {
      guard planted?.bug == .timersArmedTwice, processes[id].role == .controllerManager,
        due - now >= .seconds(5)
      else { return }
      schedule(.timer(timer), to: id, at: due, cause: .none)
    }

    mutating func applyPlantedDiskBug(_ index: Int) {
      guard case .diskForgets(let records)? = planted?.bug else { return }
      etcd.disks[index].loseTail(records)
    }

    mutating func applyPlantedMemberBug(_ index: Int) {
      guard case .storeGoesBack(index)? = planted?.bug, let old = planted?.remembered,
        etcd.members[index].revision > old.revision + 3
      else { return }
      etcd.members[index].takeStore(of: old)
    }

    /// Applies the planted bug to a batch of watch events.
    mutating func withPlantedBug(_ events: [WatchEvent]) -> [WatchEvent] {
      if planted?.bug == .volumesSeemShared {
        return events.map { event in
          guard event.object.view(as: PersistentVolume.self)?.phase == "Bound" else { return event }
          return WatchEvent(
            event.kind,
            event.object.withFields { $0[path: "spec.accessModes"] = ["ReadWriteMany"].json })
        }
      }
      guard let bug = planted?.bug, bug == .watchEventDropped || bug == .watchEventRepeated,
        let first = events.firstIndex(where: { $0.kind != .bookmark })
      else { return events }
      planted?.batches += 1
      guard let batches = planted?.batches, batches % 10 == 0 else { return events }
      var events = events
      if bug == .watchEventDropped {
        events.remove(at: first)
      } else {
        events.insert(events[first], at: first)
      }
      return events
    }

    /// Applies the planted bug to an API server's etcd request.
    func withPlantedBug(_ request: EtcdRequest) -> EtcdRequest {
      if case .trap(let tick)? = planted?.bug {
        precondition(now < tick, "a planted trap at \(now)")
      }
      if case .quotaNotCharged? = planted?.bug, case .txn(var txn) = request,
        case .put(var put)? = txn.success.first, let old: Blob = store?.get(put.key)?.value,
        old.storedObject?.view(as: ResourceQuota.self)?.used.isEmpty == false
      {
        put.value = old
        txn.success[0] = .put(put)
        return .txn(txn)
      }
      if planted?.bug == .budgetsOverlooked, case .range(let range) = request,
        range.key == Key(ResourceKind.podDisruptionBudget.registryPrefix + "default/")
      {
        return .range(RangeRequest(prefix: Key("/registry/budgets/")))
      }
      guard case .boundPodMoves(let node)? = planted?.bug, case .txn(var txn) = request else {
        return request
      }
      for index in txn.success.indices {
        guard case .put(var put) = txn.success[index],
          var pod = StoredObject.object(in: put.value)?.pod, !pod.spec.nodeName.isEmpty,
          let old = store?.get(put.key).flatMap({ StoredObject.object(in: $0.value) })?.pod,
          !old.spec.nodeName.isEmpty
        else { continue }
        pod.spec.nodeName = node
        put.value = .boxed(pod.boxed)
        txn.success[index] = .put(put)
      }
      return .txn(txn)
    }

    /// Applies the planted bug to a client's request.
    func withPlantedBug(_ request: APIRequest) -> APIRequest {
      if planted?.bug == .controllerForcesDeletion, request.verb == .delete, request.kind == .pod,
        request.user == "system:kube-controller-manager"
      {
        var forced: APIRequest = request
        forced.options.gracePeriodSeconds = 0
        return forced
      }
      if request.kind == .pod, request.user.hasPrefix("system:node:") {
        return withPlantedKubeletBug(request)
      }
      guard case .everyBindingTo(let node)? = planted?.bug,
        case .binding(_, let uid)? = request.body
      else { return request }
      var request = request
      request.body = .binding(node: node, uid: uid)
      return request
    }

    private func withPlantedKubeletBug(_ original: APIRequest) -> APIRequest {
      var request = original
      if planted?.bug == .kubeletKeepsPods, request.verb == .delete { request.verb = .get }
      if planted?.bug == .finalPhaseLost, case .object(let object)? = request.body,
        var pod = object.pod, pod.status.phase == .failed
      {
        pod.status.phase = .running
        request.body = .object(pod.boxed)
      }
      return request
    }
  }
#else
  // In builds without planted bugs, the hooks do nothing.
  extension World {
    public mutating func plant(_ bug: PlantedBug) {
      preconditionFailure("planting \(bug) needs a debug build or the PlantedBugs trait")
    }
    package func isPlanted(_ bug: PlantedBug) -> Bool { false }
    func withPlantedBug<Value>(_ value: Value) -> Value { value }
    func applyPlantedDiskBug(_ index: Int) {}
    func applyPlantedMemberBug(_ index: Int) {}
    func applyPlantedTimerBug(_ id: ProcessID, _ timer: UInt64, at due: Tick) {}
  }
#endif
