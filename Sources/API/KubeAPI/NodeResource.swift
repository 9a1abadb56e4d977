/// A resource that a kubelet reclaims by evicting pods. The raw value is its name in a pod's requests.
public enum NodeResource: String, Sendable, CaseIterable {
  case memory
  case disk = "ephemeral-storage"

  /// The node condition that reports a shortage.
  public var condition: String { self == .memory ? "MemoryPressure" : "DiskPressure" }
  public var noun: String { self == .memory ? "memory" : "disk space" }
}
