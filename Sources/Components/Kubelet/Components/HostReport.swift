import Basics
import ContainerModel
import KubeAPI

/// The state of a kubelet's host, apart from ordinary containers.
public struct HostReport: Sendable {
  public var components: [ComponentStatus] = []
  /// The resources that something outside all pods has used up.
  public var exhausted: [NodeResource] = []
  /// The valid manifests in `staticPodPath` other than the components', as their files have them.
  public var staticPods: [Pod] = []
  /// Whether the runtime has a CNI configuration.
  public var isNetworkReady: Bool = true
  /// Set if the report is made because of it.
  public var probeFailure: ProbeFailure?

  public init() {}
}

/// A failed probe of a component's container.
public struct ProbeFailure: Sendable {
  let component: String
  let kind: ProbeKind
  let error: String
  /// Whether the container is stopped for it.
  let kills: Bool

  public init(component: String, kind: ProbeKind, error: String, kills: Bool) {
    self.component = component
    self.kind = kind
    self.error = error
    self.kills = kills
  }
}

/// The container of a control-plane component or of kube-proxy. Its program is a simulated process,
/// so the engine runs it in place of the container runtime.
public struct ComponentStatus: Sendable {
  public enum State: Sendable, Equatable {
    case running(since: Timestamp, isReady: Bool)
    case backingOff(Span)
    /// The container cannot be created, for example because its image cannot be pulled.
    case waiting(reason: String, message: String)
    case stopped
  }

  public let name: String
  /// Its file in `/etc/kubernetes/manifests`; nil for kube-proxy, and once the file is removed.
  public var manifest: Pod?
  /// Changes whenever the manifest does.
  public var revision: UInt64 = 0
  /// Whether the kubelet has asked for it to run.
  public var isWanted: Bool = false
  /// How often it has started in its current pod.
  public var starts: Int32 = 0
  public var state: State = .stopped
  /// False until its startup probe has passed.
  public var hasStarted: Bool = true
  public var lastExit: ContainerTermination?

  public init(name: String) { self.name = name }
}

/// A kubelet's request to start or stop a component's container.
public struct ComponentCommand: Sendable {
  public let name: String
  public let shouldRun: Bool
}

extension Kubelet {
  /// Returns and clears the requests that the last step made.
  public mutating func takeComponentCommands() -> [ComponentCommand] {
    let commands: [ComponentCommand] = heartbeat.workBox.withPointer {
      $0.pointee.components.commands
    }
    guard !commands.isEmpty else { return [] }
    var work: Shared<KubeletWork> = heartbeat.takeWork()
    work.wrappedValue.components.commands = []
    heartbeat.putBack(work)
    return commands
  }
}
