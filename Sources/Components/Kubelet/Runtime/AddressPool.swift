import Basics
import KubeAPI

/// The pod IPs of one node (the CNI plugin `host-local`). They are allocated round-robin, so a
/// freed address is not reused immediately.
struct AddressPool: Sendable {
  let cidr: String
  private let first: UInt32
  private let last: UInt32
  private var next: UInt32
  private var used = LookupSet<UInt32>()

  /// The pool of an IPv4 network such as `10.244.1.0/24`. The first host address is reserved for
  /// the bridge.
  init?(cidr: String) {
    guard let block = CIDR(cidr), (8...30).contains(block.prefix) else { return nil }
    let size = UInt32(block.size)
    let network = block.base & ~(size - 1)
    self.cidr = cidr
    first = network + 2
    last = network + size - 2
    next = first
  }

  var usedCount: Int { used.count }

  /// Allocates an address; nil if none is free.
  mutating func take() -> UInt32? {
    guard used.count <= Int(last - first) else { return nil }
    while used.contains(next) { advance() }
    let address = next
    used.insert(address)
    advance()
    return address
  }

  /// Marks an address as in use.
  mutating func reserve(_ address: UInt32) {
    if (first...last).contains(address) { used.insert(address) }
  }

  mutating func release(_ address: UInt32) { used.remove(address) }

  private mutating func advance() { next = next == last ? first : next + 1 }

  /// The error message of `host-local` for an exhausted pool.
  var exhausted: String {
    "failed to allocate for range 0: no IP addresses available in range set: "
      + IPv4.text(first - 1) + "-" + IPv4.text(last)
  }
}
