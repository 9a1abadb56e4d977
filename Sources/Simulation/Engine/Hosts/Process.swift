import Basics
import SimulationKernel

/// A process's index in the world's process table.
public typealias ProcessID = Int

/// A process on a host: its role, state and incarnation.
public struct Process: Sendable {
  public typealias Role = ProcessRole

  public enum State: UInt8, Sendable {
    case stopped, starting, running
    /// SIGSTOP: its connections stay open, but it does not respond.
    case paused
  }

  public let id: ProcessID
  public let role: Role
  public let host: HostID
  /// The index into the world's table of components with this role.
  public var index: Int
  public internal(set) var state = State.stopped
  /// Distinguishes the runs of the process. Deliveries for an earlier incarnation are dropped.
  public internal(set) var incarnation: UInt32 = 0
  public internal(set) var startedAt = Tick.zero
  public internal(set) var restarts = 0
  /// When it last exited or was stopped, and the trace record of the cause.
  public internal(set) var endedAt: Tick?
  public internal(set) var endedBy = TraceID.none
  /// Whether it took itself for its component's leader when it last ended.
  package internal(set) var endedAsLeader: Bool = false
  /// The trace record of this incarnation's start.
  public internal(set) var startedBy = TraceID.none
  /// The user stopped it, so its supervisor does not restart it.
  public internal(set) var isHeldDown = false
  /// The supervisor's back-off before the next start.
  package var backoff = Span.zero
  /// Nil unless it runs in a pod.
  package var container: ComponentContainer?
  /// The API client's current connection; 0 for none.
  package var connection: ConnectionID = 0
  /// A connection attempt is about to fail. Requests sent meanwhile fail with it.
  var isDialing = false
  /// The deliveries that arrived while the process was paused, in order.
  var backlog: [Delivery] = []

  init(id: ProcessID, role: Role, host: HostID, index: Int) {
    self.id = id
    self.role = role
    self.host = host
    self.index = index
  }

  @inline(__always) public var isRunning: Bool { state == .running }
  @inline(__always) package var isAlive: Bool { state == .running || state == .paused }
  /// Whether the operating system has a process for it, even one that is stuck in its start.
  package var exists: Bool { isAlive || container?.isStalled == true }
  /// Whether it has started to serve, and has not closed its port.
  package var isListening: Bool { isAlive && container?.isTerminating != true }
}

extension Process {
  /// How long a process takes to start, counted from power-on or from the previous process in boot
  /// order. The first process also waits for the firmware and the kernel.
  static func bootDelay(_ role: Role, isFirst: Bool) -> (low: Span, high: Span) {
    if isFirst && role != .user && role != .cloud && role != .loadBalancer {
      return (.milliseconds(6_000), .milliseconds(9_000))
    }
    switch role {
    case .containerRuntime: return (.milliseconds(400), .milliseconds(700))
    case .kubelet: return (.milliseconds(500), .milliseconds(900))
    case .etcd: return (.milliseconds(700), .milliseconds(1_200))
    case .apiServer: return (.milliseconds(1_200), .milliseconds(2_000))
    case .scheduler, .controllerManager, .cloudControllerManager:
      return (.milliseconds(700), .milliseconds(1_300))
    case .kubeProxy: return (.milliseconds(600), .milliseconds(1_200))
    case .loadBalancer, .cloud: return (.milliseconds(1), .milliseconds(2))
    // The user's client starts at once, so that it can send requests at power-on.
    case .user: return (.zero, .zero)
    }
  }

  /// The supervisor's initial and maximum restart delay. Services use systemd's RestartSec as
  /// packaged (containerd 5 s, kubelet 10 s). Static pods use the kubelet's back-off of 10 s to 300
  /// s, after an immediate first restart.
  static func restartDelay(_ role: Role) -> (first: Span, longest: Span) {
    switch role {
    case .containerRuntime: (.seconds(5), .seconds(5))
    case .kubelet: (.seconds(10), .seconds(10))
    case .etcd, .apiServer, .scheduler, .controllerManager, .cloudControllerManager, .kubeProxy:
      (.seconds(1), .seconds(300))
    case .loadBalancer, .cloud, .user: (.seconds(1), .seconds(1))
    }
  }
}
