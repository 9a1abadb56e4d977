/// A block of IPv4 addresses, as `10.244.0.0/16`.
public struct CIDR: Hashable, Sendable {
  public var base: UInt32
  public var prefix: Int

  public init(base: UInt32, prefix: Int) {
    self.base = base
    self.prefix = prefix
  }

  public init?(_ text: String) {
    let halves = text.split(separator: "/")
    guard halves.count == 2, let base = IPv4.parse(halves[0]), let prefix = Int(halves[1]),
      (0...32).contains(prefix)
    else { return nil }
    self.init(base: base, prefix: prefix)
  }

  public var text: String { "\(IPv4.text(base))/\(prefix)" }

  /// The number of addresses in the block.
  public var size: UInt64 { 1 << UInt64(32 - prefix) }

  public func address(_ offset: UInt64) -> UInt32 { base | UInt32(truncatingIfNeeded: offset) }

  public func contains(_ address: UInt32) -> Bool { UInt64(address ^ base) < size }

  public func contains(_ other: CIDR) -> Bool { other.prefix >= prefix && contains(other.base) }

  public func contains(_ address: String) -> Bool {
    IPv4.parse(address).map { contains($0) } ?? false
  }
}
