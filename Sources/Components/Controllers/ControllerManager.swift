import Basics
import ControllerRuntime
import KubeAPI
import PersistentCollections

/// kube-controller-manager: runs the built-in control loops in one process. Only the elected leader
/// is active.
public struct ControllerManager: Sendable, Digestible {
  public struct Config: Sendable {
    /// The identity in the lease: host name and a unique suffix.
    public var identity: String
    public var seed: UInt64
    public var nodeLifecycle = NodeLifecycleConfig()
    /// `--cluster-cidr`; kubeadm's pod network. A large cluster needs a larger one.
    public var clusterCIDR = CIDR(base: 10 << 24 | 244 << 16, prefix: 16)
    /// Without a cloud controller manager, this one runs the built-in proxy's controllers.
    public var runsProxyControllers: Bool = false
    /// `--node-cidr-mask-size`
    public var nodeCIDRMaskSize = 24
    /// `--allocate-node-cidrs`
    public var allocateNodeCIDRs = true
    /// `--terminated-pod-gc-threshold`
    public var terminatedPodThreshold = 12_500
    /// The contents of `--service-account-private-key-file`.
    public var serviceAccountKey: UInt64 = 0
    /// The contents of `--root-ca-file`.
    public var rootCertificate =
      "-----BEGIN CERTIFICATE-----\norrery simulated cluster root\n-----END CERTIFICATE-----\n"
    /// `--kube-api-qps` and `--kube-api-burst`, for each controller's client.
    public var qps = 20
    public var burst = 30
    /// `--leader-elect-lease-duration`, `--leader-elect-renew-deadline` and
    /// `--leader-elect-retry-period`.
    public var election = LeaderElector.Timing()
    /// `--leader-elect`
    public var leaderElect: Bool = true
    /// `--controllers`
    public var selection: ControllerSelection = .all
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
      process: "kube-controller-manager", identity: config.identity, seed: config.seed)
    hostConfig.recordsSightings = config.recordsSightings
    hostConfig.qps = config.qps
    hostConfig.burst = config.burst
    hostConfig.election = config.election
    hostConfig.leaderElect = config.leaderElect
    hostConfig.indices = ResourceKind.essential.map { kind in
      switch kind {
      case .pod: (kind, [.nodeName, .ownerUID])
      // Kubelets update these constantly, so index only their keys.
      case .lease, .node: (kind, [.ownerOfKeys])
      default: (kind, [.ownerUID])
      }
    }
    host = ControllerHost(hostConfig) { Self.controllers(config) }
  }

  static func controllers(_ config: Config) -> [any Controller] {
    var controllers: [any Controller] = [
      DeploymentController(),
      ReplicaSetController(),
      ReplicaSetController(kind: .replicationController),
      DaemonSetController(),
      StatefulSetController(),
      JobController(),
      CronJobController(),
      TTLAfterFinishedController(),
      EndpointSliceController(),
      EndpointsController(),
      EndpointSliceMirroringController(),
      HorizontalPodAutoscalerController(),
      NodeLifecycleController(config.nodeLifecycle),
      TaintEvictionController(),
      PodGCController(terminatedThreshold: config.terminatedPodThreshold),
      GarbageCollectorController(),
      PersistentVolumeController(),
      AttachDetachController(),
      ClaimProtectionController(),
      VolumeProtectionController(),
      EphemeralVolumeController(),
      DisruptionController(),
      NamespaceController(),
      ResourceQuotaController(),
      ClusterRoleAggregationController(),
      ServiceAccountController(),
      TokensController(certificate: config.rootCertificate, signingKey: config.serviceAccountKey),
      RootCACertPublisher(certificate: config.rootCertificate),
      TTLController(),
      APIServiceController(),
      BootstrapSigner(),
      TokenCleaner(),
    ]
    if config.runsProxyControllers { controllers += [IngressController(), GatewayController()] }
    if config.allocateNodeCIDRs {
      controllers.append(
        NodeIPAMController(cluster: config.clusterCIDR, maskSize: config.nodeCIDRMaskSize))
    }
    return controllers.filter { config.selection.enables($0.name) }
  }

  /// Handles one event. This is the process's only entry point.
  public mutating func step(
    _ event: ClientEvent, at time: HostTime, into effects: inout Effects
  ) {
    host.step(event, at: time, into: &effects)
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

  /// The controllers that are held, or whose work the user does.
  public var standingAside: [String] {
    get { host.standingAside }
    set { host.standingAside = newValue }
  }

  public var turn: ControllerHost.Turn {
    get { host.turn }
    set { host.turn = newValue }
  }

  public var isLeader: Bool { host.isLeader }

  /// The controllers that its `/healthz` lists. A standby has started none.
  public var checkedControllers: [String] {
    guard isLeader else { return [] }
    return config.selection.started.filter {
      config.allocateNodeCIDRs || $0 != "node-ipam-controller"
    }
  }

  /// What a dashboard shows.
  public var view: ControllerHostView { host.view }

  /// The zones of the node lifecycle controller: state, and nodes that wait for their taint.
  public var zoneStates: [ZoneView] {
    for case let controller as NodeLifecycleController in host.controllers {
      return controller.zoneStates
    }
    return []
  }

  public func digest(into digest: inout Digest) { host.digest(into: &digest) }
}

extension ControllerManager {
  /// Until when any controller's spam filter drops Events about an object; nil if none does.
  public func eventsHeldUntil(about object: APIObject, at now: Tick) -> Tick? {
    host.eventsHeldUntil(about: object, at: now)
  }

  /// The number of undelivered Events, and the most failed attempts of any one of them.
  public var heldEvents: (count: Int, failures: Int) { host.heldEvents }
}
