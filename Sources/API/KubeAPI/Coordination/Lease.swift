import Basics

/// A Lease (`coordination.k8s.io/v1`), used for node heartbeats and leader election.
public struct Lease: Sendable, Equatable {
  public var resourceVersion: Int64 = 0
  @Shared public var metadata = ObjectMeta()
  public var spec = LeaseSpec()
  public init() {}

  /// Whether both share storage, which proves that they differ at most in resource version and
  /// renew time.
  public func differsInTimeOnly(from other: Lease) -> Bool {
    $metadata.isIdentical(to: other.$metadata) && spec.sharesHolding(with: other.spec)
  }
}

/// All fields except the renew time are boxed, because every kubelet updates only that field every
/// ten seconds. Setting a field to its current value keeps the box shared.
public struct LeaseSpec: Sendable, Equatable {
  @PackedTime public var renewTime: Timestamp?
  @Shared private var holding = Holding()

  private struct Holding: Sendable, Equatable {
    var holderIdentity: String?
    var leaseDurationSeconds: Int32?
    var acquireTime: Timestamp?
    var leaseTransitions: Int32?
    var carried = Carried()
  }

  public init() {}

  fileprivate func sharesHolding(with other: LeaseSpec) -> Bool {
    $holding.isIdentical(to: other.$holding)
  }

  public var holderIdentity: String? {
    get { holding.holderIdentity }
    set { if newValue != holding.holderIdentity { holding.holderIdentity = newValue } }
  }
  public var leaseDurationSeconds: Int32? {
    get { holding.leaseDurationSeconds }
    set { if newValue != holding.leaseDurationSeconds { holding.leaseDurationSeconds = newValue } }
  }
  public var acquireTime: Timestamp? {
    get { holding.acquireTime }
    set { if newValue != holding.acquireTime { holding.acquireTime = newValue } }
  }
  public var leaseTransitions: Int32? {
    get { holding.leaseTransitions }
    set { if newValue != holding.leaseTransitions { holding.leaseTransitions = newValue } }
  }
  public var carried: Carried {
    get { holding.carried }
    set { if newValue != holding.carried { holding.carried = newValue } }
  }
}

extension Lease: Resource {
  public static var kind: ResourceKind { .lease }
  public static func extract(_ body: APIObject.Body) -> Lease? {
    guard case .lease(let object) = body else { return nil }
    return object
  }
  public var body: APIObject.Body { .lease(self) }
}
