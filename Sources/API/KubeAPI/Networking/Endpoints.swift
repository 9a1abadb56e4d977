import Basics

extension ResourceKind {
  public static let endpoints: ResourceKind = named("endpoints")
}

/// All addresses of a Service in one object: the API that EndpointSlices replaced.
public struct Endpoints: Resource {
  /// Endpoints with this label are not mirrored to EndpointSlices.
  package static let skipMirrorLabel: String = "endpointslice.kubernetes.io/skip-mirror"

  public var resourceVersion: Int64 = 0
  @Shared public var metadata: ObjectMeta = ObjectMeta()
  public var subsets: [EndpointSubset] = []
  public init() {}

  public static var kind: ResourceKind { .endpoints }
  public static func extract(_ body: APIObject.Body) -> Endpoints? { body.unboxed() }
  public var body: APIObject.Body { .typed(TypedBody(content: self)) }

  package var readyCount: Int { subsets.reduce(0) { $0 + $1.addresses.count } }
  package var count: Int { subsets.reduce(readyCount) { $0 + $1.notReadyAddresses.count } }
}

/// Addresses that have the same ports.
public struct EndpointSubset: Sendable, Equatable {
  public var addresses: [EndpointAddress] = []
  public var notReadyAddresses: [EndpointAddress] = []
  public var ports: [EndpointPort] = []
  public init() {}
}

public struct EndpointAddress: Sendable, Equatable {
  public var ip: String = ""
  public var hostname: String = ""
  public var nodeName: String?
  public var targetRef: TargetReference?
  public init() {}
  public init(ip: String) { self.ip = ip }
}

extension Endpoints: TypedContent {
  package static let table: FieldTable<Endpoints> = FieldTable<Endpoints>(
    "Endpoints", [Field("metadata", \.metadata), Field("subsets", \.subsets)])

  var header: ObjectHeader { header(with: $metadata) }
  var storedSize: Int { metadata.storedSize + 100 + 180 * count }
}

extension EndpointSubset: APIStruct {
  package static let table: FieldTable<EndpointSubset> = FieldTable<EndpointSubset>(
    "EndpointSubset",
    [
      Field("addresses", \.addresses), Field("notReadyAddresses", \.notReadyAddresses),
      Field("ports", \.ports),
    ])
}

extension EndpointAddress: APIStruct {
  package static let table: FieldTable<EndpointAddress> = FieldTable<EndpointAddress>(
    "EndpointAddress",
    [
      Field("hostname", \.hostname), Field("ip", \.ip), Field("nodeName", \.nodeName),
      Field("targetRef", \.targetRef),
    ])
}
