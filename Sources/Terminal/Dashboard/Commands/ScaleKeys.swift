import Screens
import Basics
import Engine
import Inspection
import KubeAPI

/// The keys that give a workload one pod more, or one less.
struct ScaleKeys: ContextReader {
  let context: LayerContext

  /// It types the command, so that the user sees how it is done.
  func scale(by change: Int) -> LayerAction {
    guard let target, let desired = target.workload?.desired else {
      return .say("select a pod of a Deployment or a StatefulSet to scale", .warn)
    }
    let replicas = Int(desired) + change
    guard replicas >= 0 else { return .say("\(target.key.name) has no pod left") }
    let namespace = target.key.namespace == "default" ? "" : " -n " + target.key.namespace
    return .apply(
      .submit("scale \(target.kind.singular) \(target.key.name)\(namespace) --replicas=\(replicas)")
    )
  }

  /// The workload of what is selected. Without one, it is that of the user's last step, or the oldest.
  var target: APIObject? {
    let world = timeline.world
    func scalable(_ reference: ObjectReference) -> APIObject? {
      let workload = world.object(reference.kind, reference.key).map(world.workload(of:))
      let kinds = ListIntent.scalableKinds
      return workload.flatMap { kinds.contains($0.kind) ? world.object($0.kind, $0.key) : nil }
    }
    if let selected = context.reference(of: context.selectedRow), selected.kind != .node {
      return scalable(selected)
    }
    let last = context.snapshot.log.rows.last { $0.step.actor == .user }?.step.subjects ?? []
    let oldest = ClusterPicture(ClusterFacts(timeline.world), observation, waits: [], after: nil)
      .workloads.map(
        \.reference)
    return (last + oldest).lazy.compactMap(scalable).first
  }
}
