import Basics
import Engine
import KubeAPI
import SimulationKernel

/// Names the pod and the priority behind a preemption.
struct PreemptionHistory {
  private let world: World

  init(_ world: World) { self.world = world }

  /// The last preemption of a pod that matches, as a clause.
  func preemption(of isVictim: (ObjectKey) -> Bool) -> String? {
    lastPreemption(of: isVictim).flatMap { preemption(in: $0.record.note, of: isVictim) }
  }

  private func lastPreemption(of isVictim: (ObjectKey) -> Bool) -> Trace.Entry? {
    // Searching the trace is slow, and most clusters use no priorities.
    guard world.userObjects(.pod).contains(where: { $0.pod?.spec.priority ?? 0 != 0 }) else {
      return nil
    }
    return world.trace.newest(1, scanning: .max) {
      guard case .preempting(let victims, _) = $0.record.note.reason else { return false }
      return victims.contains(where: isVictim)
    }.first
  }

  /// The last preemption of a pod, or of another pod of the same owner, while the preemptor has its place.
  func preemption(ofPodLike pod: Pod) -> String? {
    let prefix: String = pod.metadata.generateName
    func isAlike(_ key: ObjectKey) -> Bool {
      let isSibling =
        key.name.hasPrefix(prefix) && key.name.dropFirst(prefix.count).allSatisfy { $0 != "-" }
      return key == pod.key || !prefix.isEmpty && key.namespace == pod.key.namespace && isSibling
    }
    guard let entry = lastPreemption(of: isAlike), let preemptor = entry.record.note.subject,
      let created = pod.metadata.creationTimestamp,
      world.object(.pod, preemptor.key)?.pod?.isActive == true
    else { return nil }
    // An older pod does not replace the victim. A timestamp has only whole seconds.
    let isNewer = world.wallClock - created < world.now - entry.at + .seconds(1)
    return isNewer ? preemption(in: entry.record.note, of: isAlike) : nil
  }

  /// Nil unless the note records a preemption.
  func preemption(in note: Note, of isVictim: (ObjectKey) -> Bool = { _ in true }) -> String? {
    guard case .preempting(let victims, _) = note.reason,
      let preemptor: ObjectKey = note.subject?.key,
      let victim: ObjectKey = victims.first(where: isVictim)
    else { return nil }
    let clause: String =
      "the scheduler preempted pod \(victim.name) for pod \(preemptor.name), which has a higher priority"
    guard let spec: PodSpec = world.object(.pod, preemptor)?.pod?.spec,
      !spec.priorityClassName.isEmpty
    else { return clause }
    let isDefault: Bool =
      world.object(.priorityClass, ObjectKey(name: spec.priorityClassName))?.json().isTrue(
        "globalDefault")
      == true
    return clause + " (\(spec.priority ?? 0), from \(isDefault ? "the default " : "")"
      + "PriorityClass \(spec.priorityClassName))"
  }
}
