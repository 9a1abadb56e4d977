import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// cloud-controller-manager: the control loops that call a cloud provider
/// (`staging/src/k8s.io/cloud-provider`).
public struct CloudControllerManager: Sendable, Digestible {
  public struct Config: Sendable {
    /// The identity in the lease: host name and a unique suffix.
    public var identity: String
    public var seed: UInt64
    public var qps = 20
    public var burst = 30
    /// Whether nodes also get the deprecated zone label, from which a changed zone is put back.
    public var pinsZones: Bool = true
    /// `--leader-elect-lease-duration`, `--leader-elect-renew-deadline` and
    /// `--leader-elect-retry-period`.
    public var election = LeaderElector.Timing()
    /// `--configure-cloud-routes`
    public var configureRoutes = true
    /// Without them, a Service of type LoadBalancer stays pending.
    public var hasLoadBalancers: Bool = true
    /// Whether decisions record the changes that have led to them.
    public var recordsSightings: Bool = false
    public init(identity: String, seed: UInt64) {
      self.identity = identity
      self.seed = seed
    }
  }

  public let config: Config
  package private(set) var host: ControllerHost

  public init(_ config: Config) {
    self.config = config
    var hostConfig = ControllerHost.Config(
      process: "cloud-controller-manager", identity: config.identity, seed: config.seed)
    hostConfig.recordsSightings = config.recordsSightings
    hostConfig.qps = config.qps
    hostConfig.burst = config.burst
    hostConfig.election = config.election
    host = ControllerHost(hostConfig) {
      var controllers: [any Controller] = [
        CloudNodeController(pinsZones: config.pinsZones), CloudNodeLifecycleController(),
        ServiceLBController(),
        DiskProvisioner(), DiskAttacher(),
      ]
      if !config.hasLoadBalancers { controllers.removeAll { $0 is ServiceLBController } }
      if config.configureRoutes { controllers.append(NodeRouteController()) }
      controllers += [IngressController(), GatewayController()]
      return controllers
    }
  }

  /// Handles one event. Requests to the cloud are appended to `cloud`.
  public mutating func step(
    _ event: ClientEvent, at time: HostTime, into effects: inout Effects,
    cloud: inout [CloudRequest]
  ) {
    host.step(event, at: time, into: &effects)
    host.takeCloudRequests(into: &cloud)
  }

  /// Handles a response from the cloud.
  public mutating func step(
    _ response: CloudResponse, at time: HostTime, into effects: inout Effects,
    cloud: inout [CloudRequest]
  ) {
    host.step(response, at: time, into: &effects)
    host.takeCloudRequests(into: &cloud)
  }

  /// Saves memory by sharing a kind's cached objects with an API server.
  public mutating func share<Key: Comparable & Sendable>(
    _ kind: ResourceKind, with objects: PersistentMap<Key, APIObject>
  ) {
    host.share(kind, with: objects)
  }

  /// The non-essential built-in kinds that have had objects, and so need informers.
  public var kindsInUse: [ResourceKind] {
    get { host.kindsInUse }
    set { host.kindsInUse = newValue }
  }

  /// The controllers that are held.
  public var standingAside: [String] {
    get { host.standingAside }
    set { host.standingAside = newValue }
  }

  public var turn: ControllerHost.Turn {
    get { host.turn }
    set { host.turn = newValue }
  }

  public var isLeader: Bool { host.isLeader }

  /// What a dashboard shows.
  public var view: ControllerHostView { host.view }

  /// Until when any controller's spam filter drops Events about an object; nil if none does.
  public func eventsHeldUntil(about object: APIObject, at now: Tick) -> Tick? {
    host.eventsHeldUntil(about: object, at: now)
  }

  /// The number of undelivered Events, and the most failed attempts of any one of them.
  public var heldEvents: (count: Int, failures: Int) { host.heldEvents }

  public func digest(into digest: inout Digest) { host.digest(into: &digest) }
}
