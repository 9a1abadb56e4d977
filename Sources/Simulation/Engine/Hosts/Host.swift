import Basics
import SimulationKernel

/// A machine: power, clocks, and the processes that run on it.
public struct Host: Sendable {
  public enum Role: String, Sendable {
    case master, worker, etcd
    /// The load balancer in front of the API servers.
    case loadBalancer
    /// The user's machine, which runs `kubectl`.
    case laptop
    /// The cloud provider's API.
    case cloud
  }

  public let id: HostID
  public let name: String
  public let role: Role
  public internal(set) var zone: String
  public let ip: String
  public internal(set) var isPowered = false
  /// The machine is shutting down, so processes that exit are not restarted.
  public internal(set) var isShuttingDown = false
  public internal(set) var clock = HostClock()
  /// The machine was removed from the cluster. It has no processes, and its name can be reused.
  public internal(set) var isRemoved: Bool = false
  /// In boot order.
  public internal(set) var processes: [ProcessID] = []
  /// How many times the machine has booted.
  public internal(set) var boots: UInt64 = 0
  /// When the machine was last powered on or off.
  public internal(set) var poweredAt = Tick.zero

  /// Whether it is a node, an etcd host or the load balancer.
  public var isInCluster: Bool { role != .cloud && role != .laptop && !isRemoved }

  init(id: HostID, name: String, role: Role, zone: String, ip: String) {
    self.id = id
    self.name = name
    self.role = role
    self.zone = zone
    self.ip = ip
  }
}
