import KubeAPI

/// A request from the cloud-controller-manager to the cloud. It covers a subset of the Instances
/// and LoadBalancer interfaces of `k8s.io/cloud-provider`.
public struct CloudRequest: Sendable, Equatable {
  public enum Operation: Sendable, Equatable {
    /// Combines InstanceExists, InstanceShutdown and InstanceMetadata. Looks up by provider ID, or
    /// by node name if the ID is empty.
    case instance(providerID: String, nodeName: String)
    /// EnsureLoadBalancer for a service: the balancer forwards `ports` to `nodes`.
    case ensureLoadBalancer(service: ObjectKey, uid: UID, ports: [Int32], nodes: [String])
    /// EnsureLoadBalancerDeleted.
    case deleteLoadBalancer(service: ObjectKey, uid: UID)
    /// CreateRoute: packets for `cidr` go to the instance of `nodeName`.
    case ensureRoute(nodeName: String, cidr: String)
    /// A call of the CSI controller service.
    indirect case disk(DiskAction, handle: String)
  }

  public enum DiskAction: Sendable, Equatable {
    case create, expand, delete
    case attach(node: String)
    case detach(node: String)
  }

  /// Echoed in the response.
  public var id: UInt64
  public var operation: Operation

  public init(id: UInt64, operation: Operation) {
    self.id = id
    self.operation = operation
  }
}

public struct CloudResponse: Sendable, Equatable {
  public enum Result: Sendable, Equatable {
    case instance(CloudInstance)
    /// InstanceExists is false.
    case noInstance
    /// The balancer's address.
    case loadBalancer(ip: String)
    /// The deletion or route creation succeeded.
    case done
    case failed(String)
  }

  public var id: UInt64
  public var result: Result

  public init(id: UInt64, result: Result) {
    self.id = id
    self.result = result
  }
}

/// One machine as the cloud knows it.
public struct CloudInstance: Sendable, Equatable {
  public enum State: UInt8, Sendable {
    case running
    /// Stopped but not terminated. The Node object stays, with a taint.
    case shutdown
  }

  public var providerID: String
  public var state: State
  public var addresses: [NodeAddress]
  public var zone: String
  public var region: String
  public var instanceType: String

  public init(
    providerID: String, state: State = .running, addresses: [NodeAddress] = [], zone: String = "",
    region: String = "", instanceType: String = ""
  ) {
    self.providerID = providerID
    self.state = state
    self.addresses = addresses
    self.zone = zone
    self.region = region
    self.instanceType = instanceType
  }
}
