import Basics
import ControllerRuntime
import KubeAPI

/// The ControllerRevisions of a DaemonSet or StatefulSet.
struct RevisionHistory {
  private let owner: Workload
  /// Oldest first.
  private let revisions: [ControllerRevision]

  init(of owner: Workload, _ context: ControllerContext) {
    self.owner = owner
    revisions = context.dependents(.controllerRevision, of: owner.object)
      .map(ControllerRevision.init).sorted { $0.number < $1.number }
  }

  subscript(name: String) -> ControllerRevision? { revisions.first { $0.key.name == name } }

  /// The revision that holds the owner's template. Nil means that a call is under way to create it
  /// or, after a rollback, to make it the newest.
  func latest(_ context: inout ControllerContext) -> ControllerRevision? {
    let data: JSONValue = ControllerRevision.data(of: owner)
    let match: ControllerRevision? = revisions.last { $0.data == data }
    let highest: Int64 = revisions.last?.number ?? 0
    if match?.number == highest || owner.metadata.deletionTimestamp != nil { return match }
    if let match {
      context.decide(match.reference, .restoresRevision(highest &+ 1))
      let renumbered: APIObject = match.object.withFields { $0["revision"] = (highest &+ 1).json }
      context.call(.update(object: renumbered), step: WorkloadStep.revision)
    } else if !adoptOrphans(&context) {
      create(data, number: highest &+ 1, &context)
    }
    return nil
  }

  /// Deletes the oldest revisions that are not in use, down to `revisionHistoryLimit`.
  func prune(_ context: inout ControllerContext, isLive: (ControllerRevision) -> Bool) {
    let limit: Int = Int(owner.spec.field("revisionHistoryLimit") as Int32)
    guard limit >= 0, revisions.count > limit + 1 else { return }
    for old in revisions.dropLast().filter({ !isLive($0) }).dropLast(limit) {
      context.decide(old.reference, .deletes(.historyLimit(limit)))
      context.call(.delete(.controllerRevision, old.key), step: WorkloadStep.revision)
    }
  }

  static func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard call.verb == .create, let key: ObjectReference = call.key else {
      return .unlessGone(response)
    }
    if let revision: ControllerRevision = response.object?.view() {
      context.decide(revision.reference, .savesRevision(revision.number))
    }
    guard response.refusal?.isAlreadyExists == true else { return .usual(response) }
    // The cache is behind.
    context.enqueue(key, after: .seconds(1))
    return .ok
  }

  private func adoptOrphans(_ context: inout ControllerContext) -> Bool {
    let orphans: [ControllerRevision] = context.views(in: owner.key.namespace).filter {
      $0.metadata.controller == nil && owner.selector?.matches($0.metadata.labels) == true
    }
    for orphan in orphans { context.adopt(orphan.object, by: owner.object) }
    return !orphans.isEmpty
  }

  private func create(_ data: JSONValue, number: Int64, _ context: inout ControllerContext) {
    let template: PodTemplateSpec = owner.template
    let collisions: Int32 = owner.status.field("collisionCount")
    let hash: String = PodTemplateHash.label(of: template, collisions: collisions)
    let key: ObjectKey = ObjectKey(
      namespace: owner.key.namespace, name: "\(owner.key.name.prefix(223))-\(hash)")
    if context[.controllerRevision][key] != nil,
      let request: APIRequest = StatusWrites.request(
        owner.object, ["collisionCount": collisions &+ 1])
    {
      context.decide(owner.reference, .hashCollision(key.name))
      return context.call(request, step: WorkloadStep.status)
    }
    var metadata: ObjectMeta = ObjectMeta(name: key.name, namespace: key.namespace)
    metadata.labels = template.metadata.labels
    let isDaemon: Bool = owner.object.kind == .daemonSet
    metadata.labels[isDaemon ? ControllerRevision.podLabel : "controller.kubernetes.io/hash"] = hash
    metadata.annotations = owner.metadata.annotations
    metadata.ownerReferences = [.controller(of: owner.object)]
    let revision: APIObject = APIObject.make(
      .controllerRevision, metadata, JSONObject([("data", data), ("revision", number.json)]))
    context.call(.create(object: revision), step: WorkloadStep.revision)
  }
}
