import Inspection
import KubeAPI
import Story

/// A write that a story must not leave out, judged by the object before and after it.
/// It shares no rule with the narrator.
struct TellableWrite {
  private let change: ObjectChange

  /// The kinds that a course shows.
  private static let kinds: [String] =
    SampleApplication.objects.map(\.kind) + ["node", "persistentvolume"]
  /// Every namespace gets these.
  private static let furniture: [String] = ["default", "kube-root-ca.crt"]

  /// Nil unless an object of such a kind comes or goes, or is asked to be different.
  init?(_ note: Note) {
    guard let change = note.circumstances?.change else { return nil }
    let object = change.object
    guard Self.kinds.contains(object.kind.kind.lowercased()),
      !object.key.namespace.hasPrefix("kube-"), !Self.furniture.contains(object.key.name)
    else { return nil }
    self.change = change
    let isUsers = note.writer?.hasPrefix("system:") == false && note.subresource != .status
    guard change.before == nil || isDeletion || changesWish || isUsers && !isCharge else {
      return nil
    }
  }

  /// Whether a decision stands for it, as a preemption does for the deletion of each victim.
  func isCarryingOut(_ step: Step) -> Bool {
    let object = change.object
    let targets = step.targets.map(\.reference)
    switch step.kind {
    case .preempts: return isDeletion && targets.contains(object.reference)
    case .registersNode: return change.before == nil && targets.contains(object.reference)
    default:
      let namespace = ObjectReference(.namespace, ObjectKey(name: object.key.namespace))
      let isAboutIt = targets.contains(object.reference) || targets.contains(namespace)
      return isDeletion && isAboutIt && step.actor.isController && !step.isWrite
        && (object.kind == .persistentVolume || targets == [namespace])
    }
  }

  /// Only its beginning counts.
  private var isDeletion: Bool {
    guard let before = change.before, before.metadata.deletionTimestamp == nil else { return false }
    return change.after == nil || change.after?.metadata.deletionTimestamp != nil
  }

  /// The API server books a request in a quota's or a budget's status, in the user's name.
  private var isCharge: Bool { change.before?.json()["status"] != change.after?.json()["status"] }

  private var changesWish: Bool {
    guard let before = change.before, let after = change.after else { return false }
    // Controllers keep their notes in the specs of nodes and volumes.
    guard after.kind != .node, after.kind != .persistentVolume else { return false }
    return before.json()["spec"] != after.json()["spec"]
      || before.metadata.labels != after.metadata.labels
      || before.metadata.controller?.uid != after.metadata.controller?.uid
  }
}
