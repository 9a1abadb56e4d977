import Basics
import Engine
import Inspection
import KubeAPI

/// The next piece of work that waits for the user in a component's place.
package struct Duty: Sendable {
  /// What the component would see.
  package let situation: String
  /// Never empty. Not every move is right.
  package let moves: [Move]

  /// Equal for pieces of work that call for the same move.
  package private(set) var topic: String

  private static let idle: Duty = Duty(situation: "No work waits for you.", moves: [.wait])

  private init(situation: String, moves: [Move], topic: String? = nil) {
    self.situation = situation
    self.moves = moves
    self.topic = topic ?? situation
  }

  package var isIdle: Bool { situation == Self.idle.situation }

  /// The first move, unless there is a choice to get wrong.
  package var obviousMove: Int? { moves.count { !$0.requests.isEmpty } > 1 ? nil : 0 }

  /// - Parameter nodes: as observed in `world`.
  package static func next(for role: PlayedRole, in world: World, nodes: [Observation.Node]) -> Duty
  {
    let found =
      switch role {
      case .scheduler: placing(in: world)
      case .replicaSetController:
        world.userObjects(.replicaSet).lazy.compactMap { counting($0, in: world) }.first
      case .nodeController: nodes.lazy.compactMap { watching($0, in: world) }.first
      }
    return found ?? idle
  }
}

// MARK: The scheduler

extension Duty {
  private static func placing(in world: World) -> Duty? {
    let waiting = world.objects(.pod).compactMap(\.pod).filter(\.waitsForScheduler)
    let names = world.objects(.node).map(\.key.name)
    let masters = names.filter { world.host(named: $0)?.role == .master }
    let nodes = names.filter { !masters.contains($0) } + masters
    guard let pod = waiting.first, !nodes.isEmpty else { return nil }
    let moves = nodes.map { node in
      var request = APIRequest(.create, .pod, namespace: pod.key.namespace, name: pod.key.name)
      request.subresource = .binding
      request.body = .binding(node: node, uid: pod.metadata.uid)
      return Move(.bind(pod: pod.key, node: node), [request])
    }
    let labels = pod.spec.nodeSelector
    let wish = labels.isEmpty ? "" : " with \(labels.text)"
    return Duty(situation: "\(pod.key.name) needs a node\(wish).", moves: moves)
  }
}

// MARK: The ReplicaSet controller

extension Duty {
  private static func counting(_ replicaSet: APIObject, in world: World) -> Duty? {
    guard replicaSet.metadata.deletionTimestamp == nil, let progress = replicaSet.workload?.progress
    else { return nil }
    let pods = world.activePods(of: replicaSet)
    let ready = pods.count(where: \.isReady)
    let (name, desired) = (replicaSet.key.name, Int(progress.desired))
    guard pods.count == desired else {
      // The controller gives up a pod that is not ready before one that is.
      let spare = pods.first { !$0.isReady } ?? pods.last
      let moves = [creatingPod(of: replicaSet), spare.map { deleting($0, of: replicaSet) }]
      return Duty(
        situation:
          "The ReplicaSet \(name) wants \(counted(desired, "pod")), and has \(pods.count).",
        moves: moves.compactMap(\.self) + [.wait],
        topic: name + (pods.count < desired ? " is short" : " has too many"))
    }
    let isReported =
      progress.isObserved && Int(progress.current) == desired && Int(progress.ready) == ready
    guard !isReported else { return nil }
    let status: JSONValue = .fields([
      "replicas": JSONValue.integer(Int64(desired)),
      "readyReplicas": JSONValue.integer(Int64(ready)),
      "availableReplicas": JSONValue.integer(Int64(ready)),
      "observedGeneration": JSONValue.integer(replicaSet.metadata.generation),
    ])
    let report = Move(
      .reportStatus(replicaSet: replicaSet.key), [.patching(status: status, of: replicaSet)])
    return Duty(
      situation: "\(name) has \(ready) of \(desired) pods ready; its status is behind.",
      moves: [report, .wait])
  }

  private static func creatingPod(of replicaSet: APIObject) -> Move? {
    let json = replicaSet.json()
    guard let template = json["spec"]?["template"] else { return nil }
    let owner: JSONValue = .fields([
      "apiVersion": "apps/v1", "kind": "ReplicaSet", "name": replicaSet.key.name,
      "uid": json["metadata"]?["uid"] ?? JSONValue.null, "controller": true,
      "blockOwnerDeletion": true,
    ])
    let metadata: JSONValue = .fields([
      "generateName": replicaSet.key.name + "-", "namespace": replicaSet.key.namespace,
      "ownerReferences": JSONValue.array([owner]),
    ])
    let pod = template.mergePatched(
      with: .fields(["apiVersion": "v1", "kind": "Pod", "metadata": metadata]))
    guard let object = try? APIObject(json: pod, as: .pod) else { return nil }
    var request = APIRequest(.create, .pod, namespace: replicaSet.key.namespace)
    request.body = .object(object)
    return Move(.createPod(replicaSet: replicaSet.key), [request])
  }

  private static func deleting(_ pod: Pod, of replicaSet: APIObject) -> Move {
    let request = APIRequest(.delete, .pod, namespace: pod.key.namespace, name: pod.key.name)
    return Move(.deletePod(replicaSet: replicaSet.key), [request])
  }
}

// MARK: The node controller

extension Duty {
  /// After this long, a node has missed a heartbeat. It is too early to act on that.
  private static let suspiciousSilence: Span = .seconds(15)

  private static func watching(_ node: Observation.Node, in world: World) -> Duty? {
    let silence = node.heartbeatAge ?? .zero
    let isSilent = silence > suspiciousSilence
    guard isSilent || !node.taints.isEmpty,
      let object = world.object(.node, ObjectKey(name: node.name))
    else { return nil }
    switch (isSilent, object.isTaintedUnreachable) {
    case (true, false) where node.isReady:
      return Duty(
        situation: "\(node.name) has sent no heartbeat for \(silence.wholeSeconds) seconds.",
        moves: [.wait, markingNotReady(object, after: silence, in: world)])
    case (true, false):
      return Duty(
        situation: "\(node.name) is NotReady. Without a taint, its pods stay.",
        moves: [Move(.taint(node: node.name), [setting(isTainted: true, on: object)]), .wait])
    case (false, true):
      return Duty(
        situation: "\(node.name) sends heartbeats again, and is still tainted.",
        moves: [
          Move(.removeTaint(node: node.name), [setting(isTainted: false, on: object)]), .wait,
        ])
    case (true, true), (false, false): return nil
    }
  }

  /// The node's pods are marked too, which takes them out of their Services.
  private static func markingNotReady(_ node: APIObject, after silence: Span, in world: World)
    -> Move
  {
    func status(ready: String, reason: String) -> JSONValue {
      let condition: JSONValue = .fields(["type": "Ready", "status": ready, "reason": reason])
      return .fields(["conditions": JSONValue.array([condition])])
    }
    let pods = world.objects(.pod).filter {
      $0.pod?.spec.nodeName == node.key.name && $0.pod?.isReady == true
    }
    return Move(
      .markNotReady(node: node.key.name, silence: silence),
      [.patching(status: status(ready: "Unknown", reason: "NodeStatusUnknown"), of: node)]
        + pods.map { .patching(status: status(ready: "False", reason: "NodeNotReady"), of: $0) })
  }

  private static func setting(isTainted: Bool, on node: APIObject) -> APIRequest {
    var taints = node.taintList.filter { $0.string("key") != APIObject.unreachable }
    for effect in ["NoSchedule", "NoExecute"] where isTainted {
      taints.append(.fields(["key": APIObject.unreachable, "effect": effect]))
    }
    var request = APIRequest(.patch, .node, name: node.key.name)
    request.body = .patch(
      Patch(.merge, .fields(["spec": JSONValue.fields(["taints": JSONValue.array(taints)])])))
    return request
  }
}

// MARK: Objects

extension World {
  /// The pods that a ReplicaSet counts.
  func activePods(of replicaSet: APIObject) -> [Pod] {
    objects(.pod).compactMap(\.pod).filter {
      $0.metadata.controller?.uid == replicaSet.metadata.uid && $0.isActive
    }
  }
}

extension Pod {
  fileprivate var waitsForScheduler: Bool {
    guard spec.nodeName.isEmpty, isActive, let spec = boxed.json()["spec"] else { return false }
    return spec.string("schedulerName") == "default-scheduler"
      && spec.items("schedulingGates").isEmpty
  }
}

extension APIObject {
  fileprivate static let unreachable: String = "node.kubernetes.io/unreachable"

  fileprivate var taintList: [JSONValue] { json()["spec"]?.items("taints") ?? [] }

  var isTaintedUnreachable: Bool { taintList.contains { $0.string("key") == Self.unreachable } }
}

extension APIRequest {
  fileprivate static func patching(status: JSONValue, of object: APIObject) -> APIRequest {
    var request = APIRequest(
      .patch, object.kind, namespace: object.key.namespace, name: object.key.name)
    request.subresource = .status
    request.body = .patch(Patch(.strategicMerge, .fields(["status": status])))
    return request
  }
}
