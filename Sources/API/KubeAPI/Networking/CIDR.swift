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
    guard halves.count == 2, let prefix = Int(halves[1]), (0...32).contains(prefix) else {
      return nil
    }
    let parts = halves[0].split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 4 else { return nil }
    var base: UInt32 = 0
    for part in parts {
      guard let byte = UInt8(part) else { return nil }
      base = base << 8 | UInt32(byte)
    }
    self.init(base: base, prefix: prefix)
  }

  public var text: String {
    "\(base >> 24).\(base >> 16 & 255).\(base >> 8 & 255).\(base & 255)/\(prefix)"
  }

  public func contains(_ other: CIDR) -> Bool {
    other.prefix >= prefix && (base ^ other.base) >> (32 - prefix) == 0
  }

  public func contains(_ address: String) -> Bool {
    CIDR(address + "/32").map { contains($0) } ?? false
  }
}
