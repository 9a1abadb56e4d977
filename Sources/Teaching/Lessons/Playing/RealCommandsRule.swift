import Engine

/// A lab takes only what a student could also do on a real cluster.
package enum RealCommandsRule {
  package static let explanation: String =
    "This lab refuses the simulator's own commands. Use kubectl and ssh"
  package static let explanationForEtcd: String =
    "On a real cluster, etcd takes only clients with its certificates. Use ssh to run this on a master"

  /// Whether only the simulator has such an input.
  package static func refuses(_ input: Input) -> Bool {
    switch input {
    case .request, .hangUp, .terminal, .ssh, .files, .etcdOpen, .etcdRequest, .etcdClose: false
    case .fail, .heal, .healAll, .load, .role, .kill, .deliver, .hold, .drop, .etcdRestore,
      .etcdJoin, .etcdForceNewCluster, .addMachine, .removeMachine:
      true
    }
  }

  static func isBroken(in scene: Scene, from start: World, to work: World) -> Bool {
    let first = min(start.recordedInputs.endIndex, work.recordedInputs.endIndex)
    return scene.needsRealCommands && work.recordedInputs[first...].contains { refuses($0.input) }
  }
}
