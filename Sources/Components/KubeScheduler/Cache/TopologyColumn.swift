import Basics
import KubeAPI

/// Maps each node to a small domain number for one topology key, such as
/// `topology.kubernetes.io/zone`. A node without the label has −1.
struct TopologyColumn: Sendable {
  let key: String
  /// Indexed by node slot.
  private(set) var domains: [Int32]
  /// The number of domains seen so far, including those that are now empty.
  private(set) var domainCount = 0
  private var numbers = LookupTable<String, Int32>()

  init(key: String, slots: Int) {
    self.key = key
    domains = Array(repeating: -1, count: slots)
  }

  mutating func set(_ slot: Int, _ labels: StringMap) {
    while domains.count <= slot { domains.append(-1) }
    guard let value = labels[key] else {
      domains[slot] = -1
      return
    }
    if let number = numbers[value] {
      domains[slot] = number
    } else {
      domains[slot] = Int32(domainCount)
      numbers[value] = Int32(domainCount)
      domainCount += 1
    }
  }

  mutating func clear(_ slot: Int) {
    if slot < domains.count { domains[slot] = -1 }
  }
}
