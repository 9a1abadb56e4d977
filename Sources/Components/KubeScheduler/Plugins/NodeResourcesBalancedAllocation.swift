/// Prefers nodes on which the pod brings cpu and memory utilization closer together. The score is
/// `50 + (50 + with − without) / 2`, using the node's balance with and without the pod. Balance is
/// 100 minus the standard deviation of the two utilizations, in percent.
struct NodeResourcesBalancedAllocation {
  private let milliCPU: Int64
  private let memory: Int64

  /// Nil (Skip) if the pod requests neither cpu nor memory.
  init?(_ info: PodInfo) {
    milliCPU = info.requests.milliCPU
    memory = info.requests.memory
    if milliCPU == 0 && memory == 0 { return nil }
  }

  /// The balance without the pod depends only on the node, so it is cached until the node changes.
  func score(_ nodes: [Int32], _ cache: inout SchedulerCache, into raw: inout [Int64]) {
    // Nodes of equal size fill evenly, so the previous node's result can often be reused.
    var last = NodeRow()
    var with = Self.balance(last, plusMilliCPU: milliCPU, plusMemory: memory)
    for slot in nodes {
      let row = cache.rows[Int(slot)]
      if !row.isFilled(like: last) {
        last = row
        with = Self.balance(row, plusMilliCPU: milliCPU, plusMemory: memory)
      }
      let without: Int64
      if row.balance >= 0 {
        without = Int64(row.balance)
      } else {
        without = Self.balance(row, plusMilliCPU: 0, plusMemory: 0)
        cache.setBalance(Int32(without), Int(slot))
      }
      raw.append(maxNodeScore / 2 + (maxNodeScore / 2 + with - without) / 2)
    }
  }

  /// 100 × (1 − |cpu share − memory share| / 2), rounded as kube-scheduler's `float64` is. With one
  /// resource only there is nothing to balance.
  static func balance(_ row: NodeRow, plusMilliCPU: Int64, plusMemory: Int64) -> Int64 {
    guard row.allocatableMilliCPU > 0, row.allocatableMemory > 0 else { return maxNodeScore }
    let cpu = share(row.requestedMilliCPU + plusMilliCPU, of: row.allocatableMilliCPU)
    let memory = share(row.requestedMemory + plusMemory, of: row.allocatableMemory)
    let deviation = cpu.distance(to: memory).halved
    return RoundedFraction.one.distance(to: deviation).times(maxNodeScore)
  }

  private static func share(_ requested: Int64, of allocatable: Int64) -> RoundedFraction {
    RoundedFraction(max(0, requested), over: allocatable)
  }
}

extension NodeRow {
  /// Whether both nodes have the same allocatable and requested cpu and memory.
  fileprivate func isFilled(like other: NodeRow) -> Bool {
    requestedMilliCPU == other.requestedMilliCPU && requestedMemory == other.requestedMemory
      && allocatableMilliCPU == other.allocatableMilliCPU
      && allocatableMemory == other.allocatableMemory
  }
}
