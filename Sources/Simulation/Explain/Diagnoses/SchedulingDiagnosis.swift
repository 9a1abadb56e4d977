import Basics
import Engine
import Inspection
import KubeAPI
import KubeScheduler

/// Picks the rejection that matters from the scheduler's verdicts on one pod.
struct SchedulingDiagnosis {
  /// How near a node came to fitting, nearest first.
  private enum Nearness: Comparable {
    case failedFilter, onlyCordoned, lostNode, cordonedAndTainted, tainted, controlPlane
  }

  let pod: Pod
  let verdicts: [Decision.NodeVerdict]
  let scheduler: Process
  let world: World

  /// Only the nodes that the pod's selector, affinity and volumes leave are considered.
  var rejection: Obstacle.Rejection {
    let selector = pod.spec.nodeSelector
    var nodes = world.objects(.node).filter { selector.isSubset(of: $0.metadata.labels) }
    if nodes.isEmpty, !selector.isEmpty { return .noNodeWithLabels(selector.text) }
    var limit: Obstacle.ClosestNode.Limit? = selector.isEmpty ? nil : .selector(selector.text)
    if pod.spec.affinity?.nodeAffinity?.required != nil {
      let affinity = RequiredNodeAffinity(pod.spec)
      let matching = nodes.filter { affinity.matches($0.metadata.labels, name: $0.key.name) }
      if !matching.isEmpty { nodes = matching }
      if matching.count == 1 { limit = .affinity }
    }
    for (claim, volume) in boundVolumes {
      let near = nodes.filter { volume.isAccessible(from: $0.metadata.labels) }
      guard near.count < nodes.count else { continue }
      guard !near.isEmpty else {
        let isSelectorToBlame =
          !selector.isEmpty
          && !world.objects(.node).map(\.metadata.labels).contains {
            selector.isSubset(of: $0) && volume.isAccessible(from: $0)
          }
        return .volumeOutOfReach(
          claim: claim, place: volume.place, selector: isSelectorToBlame ? selector.text : nil)
      }
      nodes = near
      limit = .volume(claim: claim, place: volume.place)
    }
    let names = Set(nodes.map(\.key.name))
    let ranked = verdicts.filter { names.contains($0.name) }.map { ($0, nearness(of: $0)) }
    guard let (closest, _) = ranked.min(by: { $0.1 < $1.1 }) else { return .noNodes }
    let objectors: [Plugin?] = [.nodePorts, .podTopologySpread, .interPodAffinity]
    let objection =
      objectors.contains(closest.plugin)
      ? world.schedulers[scheduler.index].objection(to: pod.key, on: closest.name) : nil
    let masters = ranked.filter { $0.1 == .controlPlane && $0.0.name != closest.name }
    return .closest(
      Obstacle.ClosestNode(
        name: closest.name,
        problem: surgingDaemonSet(objection) ?? problem(with: closest, objection),
        reasons: closest.reasons.joined(separator: ", "), limit: limit, objection: objection,
        barredMasters: selector.isEmpty ? [] : masters.map(\.0.name),
        followedPods: place(ofPodsFollowedIn: objection)))
  }

  /// A pod that is being deleted still counts for an affinity.
  private func place(ofPodsFollowedIn objection: Objection?) -> String {
    guard case .affinityElsewhere(_, let keys)? = objection else { return "" }
    let pods = keys.compactMap { world.object(.pod, $0)?.pod }
    guard !pods.isEmpty else { return "" }
    let areTerminating = pods.allSatisfy { $0.metadata.deletionTimestamp != nil }
    let nodes = pods.map(\.spec.nodeName).unique.listed(limit: 2)
    return (areTerminating ? "Terminating on " : "on ") + nodes
  }

  /// The taint that the pod does not tolerate. The scheduler's own message does not name it.
  func untoleratedTaint(on node: String) -> Taint? {
    TaintToleration.firstUntolerated(pod.spec.tolerations, taints(on: node))
  }

  private var boundVolumes: [(claim: String, volume: PersistentVolume)] {
    pod.claims.compactMap { use in
      guard
        let claim: PersistentVolumeClaim = world.object(.persistentVolumeClaim, use.key)?.view(),
        let volume: PersistentVolume = world.object(.persistentVolume, claim.volumeKey)?.view()
      else { return nil }
      return (use.key.name, volume)
    }
  }

  private func nearness(of verdict: Decision.NodeVerdict) -> Nearness {
    switch verdict.plugin {
    case .nodeUnschedulable?: isOnlyCordoned(verdict.name) ? .onlyCordoned : .cordonedAndTainted
    case .taintToleration? where untoleratedTaint(on: verdict.name)?.isOfControlPlane == true:
      .controlPlane
    case .taintToleration?:
      EvictionDiagnosis(world).silentProcess(ofNode: verdict.name) == nil ? .tainted : .lostNode
    default: .failedFilter
    }
  }

  private func problem(with verdict: Decision.NodeVerdict, _ objection: Objection?)
    -> Obstacle.ClosestNode.Problem
  {
    switch verdict.plugin {
    case .nodeUnschedulable?: return .cordon(isOnly: isOnlyCordoned(verdict.name))
    case .taintToleration?:
      return untoleratedTaint(on: verdict.name).map { .taint($0.text) } ?? .other
    case .nodeAffinity? where !pod.wantedLabels.isEmpty && !namesNodes:
      return .labels(pod.wantedLabels.map(\.text).joined(separator: ","))
    case .nodeResourcesFit?:
      // These filters come later, and might refuse this node too.
      let later: [Plugin?] = [.interPodAffinity, .podTopologySpread]
      guard !verdicts.contains(where: { later.contains($0.plugin) }) else { return .other }
      // One node may lack CPU, and another only memory.
      let full = verdicts.filter { $0.plugin == .nodeResourcesFit }
      let common = verdict.reasons.first { reason in full.allSatisfy { $0.reasons.contains(reason) }
      }
      guard let common else { return .lacks(resource: "room") }
      guard case .insufficient(let name)? = Complaint(common) else { return .other }
      return .lacks(resource: name == "cpu" ? "CPU" : name)
    case .nodePorts?, .interPodAffinity?:
      let rival = objection?.rival.flatMap { world.object(.pod, $0)?.pod }
      return replacedPod(among: rival.map { [$0] } ?? []) ?? .other
    case .volumeRestrictions?:
      let near = world.livePods(in: pod.key.namespace).filter { other in
        pod.claims.contains { other.uses(claim: $0.key) }
      }
      return replacedPod(among: near) ?? .other
    default: return .other
    }
  }

  /// Whether its affinity asks for a node's name, so that the labels may well match.
  private var namesNodes: Bool {
    pod.spec.affinity?.nodeAffinity?.required?.first?.matchFields.isEmpty == false
  }

  private func replacedPod(among rivals: [Pod]) -> Obstacle.ClosestNode.Problem? {
    let rollouts = rivals.lazy.compactMap {
      pod.rollout(replacing: $0, in: world)
    }
    return rollouts.first.map { .oldPod(of: $0.reference) }
  }

  /// A DaemonSet that surges keeps its old pod, and so that pod's host port.
  private func surgingDaemonSet(_ objection: Objection?) -> Obstacle.ClosestNode.Problem? {
    guard case .portInUse(_, let key)? = objection, let owner = pod.metadata.controller,
      owner.kind == "DaemonSet", world.object(.pod, key)?.metadata.controller?.uid == owner.uid
    else { return nil }
    return .oldPod(
      of: ObjectReference(.daemonSet, ObjectKey(namespace: key.namespace, name: owner.name)))
  }

  private func taints(on node: String) -> [Taint] {
    world.object(.node, ObjectKey(name: node))?.node?.spec.taints ?? []
  }

  private func isOnlyCordoned(_ node: String) -> Bool {
    let others = taints(on: node).filter { $0.key != "node.kubernetes.io/unschedulable" }
    return TaintToleration.firstUntolerated(pod.spec.tolerations, others) == nil
  }
}

extension Taint {
  /// Whether it is the one with which kubeadm keeps ordinary pods off a master.
  package var isOfControlPlane: Bool { key == "node-role.kubernetes.io/control-plane" }
}

extension Objection {
  /// The pod that is in the way.
  fileprivate var rival: ObjectKey? {
    switch self {
    case .portInUse(_, let pod), .antiAffinity(_, let pod), .existingAntiAffinity(_, let pod): pod
    case .missingTopologyKey, .affinity, .affinityElsewhere, .skew: nil
    }
  }
}

extension PersistentVolume {
  /// `in zone zone-a`, `on worker-1`, or the labels that a node needs to reach the volume.
  fileprivate var place: String {
    let rules = (nodeAffinity ?? []).flatMap(\.matchExpressions)
    let zones = rules.filter { $0.key.hasSuffix("/zone") }.flatMap(\.values)
    if !zones.isEmpty { return "in zone " + zones.joined(separator: " or ") }
    let machines = rules.filter { $0.key == "kubernetes.io/hostname" && $0.operatorName == "In" }
    if !machines.isEmpty { return "on " + machines.flatMap(\.values).joined(separator: " or ") }
    let labels = rules.map { "\($0.key) \($0.operatorName) \($0.values.joined(separator: ","))" }
    return "on nodes with " + labels.joined(separator: " and ")
  }
}

extension Pod {
  /// The Deployment whose rollout replaces `old` with this pod.
  func rollout(replacing old: Pod, in world: World) -> Deployment? {
    func owner(_ kind: ResourceKind, of metadata: ObjectMeta) -> APIObject? {
      guard let owner = metadata.controller, owner.kind == kind.kind else { return nil }
      return world.object(kind, ObjectKey(namespace: metadata.namespace, name: owner.name))
    }
    guard let oldSet = owner(.replicaSet, of: old.metadata)?.metadata,
      let newSet = owner(.replicaSet, of: metadata)?.metadata,
      oldSet.uid != newSet.uid, oldSet.controller?.uid == newSet.controller?.uid
    else { return nil }
    return owner(.deployment, of: oldSet)?.deployment
  }
}
