import Basics

/// What a container, a pod or a node is using.
public struct ResourceUsage: Sendable, Equatable {
  public var cpuMilli: Int64
  public var memoryBytes: Int64
  /// Ephemeral storage: the writable layer and `emptyDir` volumes.
  public var diskBytes: Int64

  public init(cpuMilli: Int64 = 0, memoryBytes: Int64 = 0, diskBytes: Int64 = 0) {
    // Capped, so that sums and products cannot overflow.
    self.cpuMilli = min(max(cpuMilli, 0), 1 << 30)
    self.memoryBytes = min(max(memoryBytes, 0), 1 << 48)
    self.diskBytes = min(max(diskBytes, 0), 1 << 48)
  }

  public static func + (a: ResourceUsage, b: ResourceUsage) -> ResourceUsage {
    ResourceUsage(
      cpuMilli: a.cpuMilli + b.cpuMilli, memoryBytes: a.memoryBytes + b.memoryBytes,
      diskBytes: a.diskBytes + b.diskBytes)
  }

  /// Reads the `usage` field of a metrics object.
  public init(metrics: JSONValue?) {
    self.init(
      cpuMilli: Quantity(metrics?.string("cpu") ?? "")?.milliValue ?? 0,
      memoryBytes: Quantity(metrics?.string("memory") ?? "")?.value ?? 0)
  }

  /// The `usage` field of a metrics object.
  public var metrics: JSONValue {
    .object(
      JSONObject([("cpu", .string("\(cpuMilli)m")), ("memory", .string("\(memoryBytes >> 10)Ki"))]))
  }
}

public struct ContainerUsage: Sendable, Equatable {
  public var name: String
  public var usage: ResourceUsage

  public init(name: String, usage: ResourceUsage) {
    self.name = name
    self.usage = usage
  }
}

/// The usage of a pod's running containers.
public struct PodUsage: Sendable {
  public var pod: ObjectKey
  public var containers: [ContainerUsage]

  public init(pod: ObjectKey, containers: [ContainerUsage]) {
    self.pod = pod
    self.containers = containers
  }
}

extension [ContainerUsage] {
  public var total: ResourceUsage { reduce(ResourceUsage()) { $0 + $1.usage } }
}

// The resources of metrics-server. They are computed on request and never stored.
extension ResourceKind {
  public static let nodeMetrics: ResourceKind = ResourceKind(
    custom: "NodeMetrics", apiVersion: "metrics.k8s.io/v1beta1", plural: "nodes",
    isNamespaced: false)
  public static let podMetrics: ResourceKind = ResourceKind(
    custom: "PodMetrics", apiVersion: "metrics.k8s.io/v1beta1", plural: "pods", isNamespaced: true)
  public static let metrics: [ResourceKind] = [.nodeMetrics, .podMetrics]

  public var isMetrics: Bool { isCustom && Self.metrics.contains(self) }
}

extension APIObject {
  /// The containers of a PodMetrics object.
  public var containerUsage: [ContainerUsage] {
    (unstructured?.fields["containers"]?.arrayValue ?? []).map {
      ContainerUsage(name: $0.string("name"), usage: ResourceUsage(metrics: $0["usage"]))
    }
  }
}
