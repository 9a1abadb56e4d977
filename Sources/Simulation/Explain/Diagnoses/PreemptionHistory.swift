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
    // Searching the trace is slow, and most clusters use no priorities.
    guard world.userObjects(.pod).contains(where: { $0.pod?.spec.priority ?? 0 != 0 }) else {
      return nil
    }
    let found: Trace.Entry? = world.trace.newest(1, scanning: .max) {
      guard case .preempting(let victims, _) = $0.record.note.reason else { return false }
      return victims.contains(where: isVictim)
    }.first
    return found.flatMap { preemption(in: $0.record.note, of: isVictim) }
  }

  /// The last preemption of a pod, or of another pod of the same owner.
  func preemption(ofPodLike pod: Pod) -> String? {
    let prefix: String = pod.metadata.generateName
    return preemption {
      $0 == pod.key
        || !prefix.isEmpty && $0.namespace == pod.key.namespace && $0.name.hasPrefix(prefix)
    }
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
