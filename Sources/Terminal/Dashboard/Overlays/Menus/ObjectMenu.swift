import KubeAPI
import Screens
import SessionInterface

/// What `F` offers for an object that is neither a node nor a pod.
struct ObjectMenu: ContextReader {
  let context: LayerContext

  private static let kindsWithRollouts: [ResourceKind] = [.deployment, .statefulSet, .daemonSet]

  func items(for reference: ObjectReference) -> [MenuItem] {
    guard let object = timeline.world.object(reference.kind, reference.key) else { return [] }
    let namespace =
      object.kind.isNamespaced ? object.key.flag(besides: status.commands.namespace) : ""
    let name = "\(object.kind.singular)/\(object.key.name)" + namespace
    var items: [MenuItem] = []
    if ListIntent.scalableKinds.contains(object.kind) {
      items.append(
        MenuItem("s", "Scale", "type the number of pods", .prompt("scale \(name) --replicas=")))
    }
    if Self.kindsWithRollouts.contains(object.kind) {
      let container = object.workload?.template.spec.containers.first
      let image = container.map { "\($0.name)=\($0.image)" } ?? ""
      items += [
        MenuItem("r", "Restart", "replaces every pod", .kubectl("rollout restart " + name)),
        MenuItem("i", "Set the image", "edit its name", .prompt("set image \(name) \(image)")),
        MenuItem("u", "Roll back", "to the revision before", .kubectl("rollout undo " + name)),
      ]
    }
    return items + [MenuItem("D", "Delete", "", .kubectl("delete " + name))]
  }
}
