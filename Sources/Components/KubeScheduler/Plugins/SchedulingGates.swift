import KubeAPI

/// Keeps a pod out of the active queue while it has scheduling gates (PreEnqueue).
enum SchedulingGates {
  /// Nil if the pod has no gates.
  static func reason(_ spec: PodSpec) -> String? {
    spec.schedulingGates.isEmpty
      ? nil : "waiting for scheduling gates: [" + spec.schedulingGates.joined(separator: " ") + "]"
  }
}
