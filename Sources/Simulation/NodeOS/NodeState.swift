import Basics
import ContainerModel
import KubeAPI

/// A machine's running operating system: its logins, and what it has read from its files.
///
/// It is created when someone first looks inside. Until then the machine behaves as its untouched
/// files would make it.
package struct NodeState: Sendable {
  package enum Event: Sendable {
    case login(NodeLogin)
    case typed(TerminalInput, terminal: UInt64)
    case programOutput(ProgramOutput, PodMachine.ProgramCaller)
    case response(NetworkResponse, PodMachine.Caller)
    case files(FileDelivery)
    case timer
  }

  /// The version of the files that the node has reacted to.
  package var seenVersion: Int = 0
  /// The files that configure the node, as they were then.
  package var seenFiles: StringMap = StringMap()
  /// The kubelet's unit and its drop-ins, as systemd last loaded them.
  package var loadedUnit: String = ""
  /// From the configuration that the kubelet last started with.
  package var staticPodPath: String = NodePath.manifests
  /// As the kubelet last read them.
  package var manifests: [StaticManifest] = []
  /// How the processes were last started, by ID. One without an entry runs as kubeadm set it up.
  package var launches: LookupTable<Int, Launch> = LookupTable()
  /// The ports that `kubectl port-forward` listens on.
  package var forwards: LookupTable<Int32, (pod: ObjectKey, port: Int32)> = LookupTable()
  package var shells: PodMachine?

  private let name: String
  private let ip: String

  package init(name: String, ip: String) { (self.name, self.ip) = (name, ip) }

  /// Handles an event, and runs the shells until all of them wait. Call it again at
  /// `shells.wakeTime`.
  package mutating func step(_ event: Event, disks: inout VolumeStore, at time: HostTime)
    -> [PodMachine.Action]
  {
    switch event {
    case .login(let login):
      shells = shells ?? PodMachine(loginsOn: name, ip: ip, disks: disks, at: time)
      if !login.sharedPaths.isEmpty { disks[node: name].forgetRequests() }
      for file in login.files.entries {
        disks[node: name].write(file.value, to: NodeFiles.resolve(file.key), at: time.wall)
      }
      let hasStarted = shells?.logIn(
        running: login.command, terminal: login.terminal, isTTY: login.isTTY,
        continues: name == NodeLogin.workstation, sharing: login.sharedPaths)
      guard hasStarted == true else {
        let text = "ssh: \(name) has too many processes\n"
        return [
          .output(terminal: login.terminal, Array(text.utf8), isError: true),
          .closed(terminal: login.terminal, code: 255),
        ]
      }
    case .typed(let input, let terminal):
      // A command that is stopped must not leave the others waiting for its download.
      if input.stopsCommand, !disks[node: name].requests.isEmpty {
        disks[node: name].forgetRequests()
      }
      shells?.receive(input, from: terminal, at: time)
    case .programOutput(let output, let caller): shells?.deliver(output, to: caller)
    case .response(let response, let caller):
      shells?.deliver(response, to: caller, at: time.monotonic)
    case .files(let delivery): disks[node: name].receive(delivery, at: time.wall)
    case .timer: break
    }
    let actions = shells?.run(disks: &disks, at: time) ?? []
    if actions.contains(where: { if case .exited = $0 { true } else { false } }) { shells = nil }
    return actions
  }
}

extension TerminalInput {
  /// Whether it is Ctrl-C or a hangup.
  package var stopsCommand: Bool {
    let controlC: UInt8 = 3
    return if case .bytes(let bytes) = self { bytes.contains(controlC) } else { self == .close }
  }
}
