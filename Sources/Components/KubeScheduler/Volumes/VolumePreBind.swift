import Basics
import ControllerRuntime
import KubeAPI

/// A pod that has been given a node, but is not bound to it until its claims are bound.
struct VolumeWait: Sendable {
  static let pollInterval: Span = .seconds(1)
  /// `bindTimeoutSeconds`
  static let timeout: Span = .minutes(10)

  let pod: PodInfo
  let node: String
  let deadline: Tick
  /// The volumes with their new `claimRef`, and the claims with their selected node.
  var writes: [APIObject]
  var answered: Int = 0
}

// VolumeBinding's Reserve and PreBind.
extension SchedulerProcess {
  /// Starts binding the pod's delayed claims. False if it has none.
  mutating func bindVolumes(
    _ state: CycleState, on node: String, at time: HostTime, into effects: inout Effects
  ) -> Bool {
    guard let volumes: VolumeFilters = state.volumes, let slot: Int = cache.slot(of: node) else {
      return false
    }
    let writes: [APIObject] = volumes.binding.plan(for: cache.details[slot]).choices.map { choice in
      choice.volume?.bound(to: choice.claim)
        ?? choice.claim.object.withMetadata {
          $0.annotations[StorageAnnotation.selectedNode] = node
        }
    }
    guard !writes.isEmpty else { return false }
    for object in writes { cache.storage[object.kind, object.key] = object }
    volumeWaitCount += 1
    volumeWaits[volumeWaitCount] = VolumeWait(
      pod: state.info, node: node, deadline: time.monotonic + VolumeWait.timeout, writes: writes)
    patch(
      state.info, status: JSONObject([("nominatedNodeName", .string(node))]), at: time,
      into: &effects)
    continueVolumeWait(volumeWaitCount, at: time, into: &effects)
    return true
  }

  /// Sends the next write or, after the last, waits for the next poll.
  private mutating func continueVolumeWait(
    _ number: UInt64, at time: HostTime, into effects: inout Effects
  ) {
    guard let wait: VolumeWait = volumeWaits[number] else { return }
    guard let object: APIObject = wait.writes.dropFirst(wait.answered).first else {
      return effects.arm(
        TimerID(tag: TimerTag.volumes, payload: number), after: VolumeWait.pollInterval)
    }
    var request: APIRequest = APIRequest(
      .update, object.kind, namespace: object.key.namespace, name: object.key.name)
    request.body = .object(object)
    client.call(request, tag: .bindVolume(number), now: time.monotonic, into: &effects)
  }

  mutating func volumeWritten(
    _ number: UInt64, _ response: APIResponse, at time: HostTime, into effects: inout Effects
  ) {
    guard var wait: VolumeWait = volumeWaits[number] else { return }
    if let status: APIStatus = response.refusal {
      return abandonVolumeWait(number, status.message, at: time, into: &effects)
    }
    if let object: APIObject = response.object { wait.writes[wait.answered] = object }
    wait.answered += 1
    volumeWaits[number] = wait
    continueVolumeWait(number, at: time, into: &effects)
  }

  mutating func pollVolumes(_ number: UInt64, at time: HostTime, into effects: inout Effects) {
    guard isLeading, let wait: VolumeWait = volumeWaits[number] else { return }
    if let problem: String = problem(with: wait, at: time.monotonic) {
      abandonVolumeWait(number, "binding volumes: " + problem, at: time, into: &effects)
    } else if wait.pod.pod.claims.allSatisfy({ boundVolume(of: $0) != nil }) {
      volumeWaits[number] = nil
      sendBinding(wait.pod, to: wait.node, at: time, into: &effects)
    } else {
      continueVolumeWait(number, at: time, into: &effects)
    }
  }

  private func boundVolume(of use: PodClaim) -> PersistentVolume? {
    guard let claim: PersistentVolumeClaim = cache.storage.view(use.key), claim.isBound else {
      return nil
    }
    return cache.storage.view(claim.volumeKey)
  }

  private func problem(with wait: VolumeWait, at now: Tick) -> String? {
    guard let node: APIObject = cachedObjects(.node)[ObjectKey(name: wait.node)] else {
      return "failed to get node \"\(wait.node)\": node \"\(wait.node)\" not found"
    }
    guard cache.isAssumed(wait.pod.uid) else {
      return "pod does not exist any more: pod \"\(wait.pod.key.name)\" not found"
    }
    for written in wait.writes {
      let name: String = "\"\(written.key.name)\""
      guard let seen: APIObject = cache.storage[written.kind, written.key] else {
        return "failed to check binding: \(written.kind.singular) \(name) not found"
      }
      guard seen.resourceVersion >= written.resourceVersion else { continue }
      if let claim: PersistentVolumeClaim = seen.view(), claim.selectedNode != wait.node {
        return "provisioning failed for PVC \(name)"
      }
      if let volume: PersistentVolume = seen.view(), volume.claimUID.isNone {
        return "ClaimRef got reset for pv \(name)"
      }
    }
    for volume in wait.pod.pod.claims.compactMap(boundVolume)
    where !volume.isAccessible(from: node.metadata.labels) {
      return "pv \"\(volume.key.name)\" node affinity doesn't match node \"\(wait.node)\": no "
        + "matching NodeSelectorTerms"
    }
    return now < wait.deadline ? nil : "context deadline exceeded"
  }

  private mutating func abandonVolumeWait(
    _ number: UInt64, _ error: String, at time: HostTime, into effects: inout Effects
  ) {
    guard let wait: VolumeWait = volumeWaits.removeValue(forKey: number) else { return }
    for object in wait.writes {
      cache.storage[object.kind, object.key] = cachedObjects(object.kind)[object.key]
    }
    guard let binding: Binding = bindings.removeValue(forKey: wait.pod.uid) else { return }
    bindingFailed(
      binding, "running PreBind plugin \"VolumeBinding\": " + error, at: time, into: &effects)
  }
}
