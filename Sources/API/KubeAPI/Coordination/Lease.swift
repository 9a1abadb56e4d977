import Basics

/// A lease (`coordination.k8s.io/v1`): a node's heartbeat, or who leads.
public struct Lease: Sendable, Equatable {
  public var resourceVersion: Int64 = 0
  @Shared public var metadata = ObjectMeta()
  public var spec = LeaseSpec()
  public init() {}

  /// Whether both share their storage, and so certainly are the same, but for the resource version
  /// and the time of the renewal.
  public func differsInTimeOnly(from other: Lease) -> Bool {
    $metadata.isIdentical(to: other.$metadata) && spec.sharesHolding(with: other.spec)
  }
}

/// All but the time of the renewal lies in a box, as a thousand kubelets change that alone every ten
/// seconds; the box stays shared where a value is set to what it was.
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
