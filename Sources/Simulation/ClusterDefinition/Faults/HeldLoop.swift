import KubeAPI

// A loop that is held goes on watching, and does nothing. It has the name that `--controllers`
// knows it by, without the suffix.
extension Fault.Target {
  package static let scheduler: Fault.Target = .loop("scheduler")

  private static let suffix: String = "-controller"
  private static let kinds: [String] = [
    "Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job", "CronJob", "EndpointSlice",
    "ReplicationController",
  ]

  /// - Parameter controller: its name in its controller manager.
  package static func loop(of controller: String) -> Fault.Target {
    let name: String = ControllerSelection.flagName(of: controller)
    return .loop(name.hasSuffix(suffix) ? String(name.dropLast(suffix.count)) : name)
  }

  /// - Parameter name: any that the trace or `--controllers` has for it, with or without the suffix.
  static func loop(named name: String) -> Fault.Target {
    // The token controller comes first in every list, and the one that was named follows it.
    let started: [String] = ControllerSelection(name)?.started ?? []
    if started.count == 2 { return loop(of: started[1]) }
    return loop(of: name.hasSuffix(suffix) ? name : name + suffix)
  }

  /// What `--controllers` calls the loop; nil if that flag cannot switch it off.
  package var nameInFlag: String? {
    guard case .loop(let stem) = self else { return nil }
    let name: String = stem + Self.suffix
    return ControllerSelection("-" + name)?.enables(name) == false ? name : nil
  }

  static func title(ofLoop name: String) -> String {
    guard .loop(name) != scheduler else { return name }
    return (kinds.first { $0.lowercased() == name } ?? name) + " controller"
  }
}
