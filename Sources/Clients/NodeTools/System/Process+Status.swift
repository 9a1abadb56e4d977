import ContainerModel
import Engine

extension Process {
  /// A process ID that changes with each run.
  var pid: Int { 600 + Int(role.rawValue) * 137 + Int(incarnation % 2000) * 1511 }
}
