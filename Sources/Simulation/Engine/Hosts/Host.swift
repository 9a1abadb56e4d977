import Basics
import SimulationKernel

/// A machine: power, clocks, and the processes that run on it.
public struct Host: Sendable {
  public enum Role: String, Sendable {
    case master, worker, etcd
    /// The load balancer before the API servers.
    case loadBalancer
    /// Where people type `kubectl`.
    case laptop
    /// The cloud provider's side.
    case cloud
  }

  public let id: HostID
  public let name: String
  public let role: Role
  public internal(set) var zone: String
  public let ip: String
  public internal(set) var isPowered = false
  /// It was asked to shut down: what ends is not started again.
  public internal(set) var isShuttingDown = false
  public internal(set) var clock = HostClock()
  /// It has left the cluster for good: it has no processes, and its name is free again.
  public internal(set) var isRemoved: Bool = false
  /// In boot order.
  public internal(set) var processes: [ProcessID] = []
  /// How often it was powered on: each time its kernel boots.
  public internal(set) var boots: UInt64 = 0
  /// When the power came or went last.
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
