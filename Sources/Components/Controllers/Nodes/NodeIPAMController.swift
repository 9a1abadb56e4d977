import Basics
import ControllerRuntime
import KubeAPI

/// Gives each node a block of pod addresses (`pkg/controller/nodeipam`, range allocator).
public struct NodeIPAMController: Controller {
  public let name = "node-ipam-controller"
  public let eventSource = "cidrAllocator"
  /// `cidrUpdateWorkers`
  public let workers = 30
  public let watches: [ResourceKind] = [.node]
  private let cluster: CIDR
  /// `--node-cidr-mask-size`
  private let maskSize: Int
  private var isTaken: [Bool]
  private var next = 0
  /// Assigned blocks that the cache does not show yet, so that a node synced again gets the same
  /// one.
  private var promised = LookupTable<ObjectReference, Int>()

  public init(cluster: CIDR, maskSize: Int = 24) {
    precondition(
      cluster.prefix <= maskSize && maskSize - cluster.prefix <= 16, "no blocks in \(cluster.text)")
    self.cluster = cluster
    self.maskSize = maskSize
    isTaken = [Bool](repeating: false, count: 1 << (maskSize - cluster.prefix))
  }

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    guard let node = delta.object.node else { return }
    if case .deleted = delta {
      let given = index(of: node.spec.podCIDR) ?? promised[node.reference]
      promised.removeValue(forKey: node.reference)
      if let given { isTaken[given] = false }
      return
    }
    if let at = index(of: node.spec.podCIDR) {
      if !isTaken[at] { isTaken[at] = true }
      promised.removeValue(forKey: node.reference)
    } else if node.spec.podCIDR.isEmpty {
      context.enqueue(node.reference)
    }
  }

  private func index(of text: String) -> Int? {
    guard let block = CIDR(text), block.prefix == maskSize, block.base >= cluster.base else {
      return nil
    }
    let at = Int((block.base - cluster.base) >> UInt32(32 - maskSize))
    return at < isTaken.count ? at : nil
  }

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let node = context.get(key.key, as: Node.self), node.spec.podCIDR.isEmpty else {
      return .done
    }
    guard let at = promised[key] ?? allocate() else {
      context.event(
        node.boxed, reason: "CIDRNotAvailable",
        message: "Node \(key.name) status is now: CIDRNotAvailable")
      let reason = WaitReason.podRangeUsedUp(
        range: cluster.text, maskSize: maskSize, blocks: isTaken.count)
      context.fail(
        "CIDR allocation failed; there are no remaining CIDRs left to allocate in the "
          + "accepted range", because: reason)
      return .waiting(reason)
    }
    promised[key] = at
    let block = CIDR(base: cluster.base + UInt32(at) << UInt32(32 - maskSize), prefix: maskSize)
    context.decide(key, .assignsPodCIDR(block.text))
    let spec = JSONObject([
      ("podCIDR", .string(block.text)), ("podCIDRs", .array([.string(block.text)])),
    ])
    context.call(.patch(.node, key.key, [("spec", .object(spec))]))
    return .done
  }

  /// The next free block, in round-robin order.
  private mutating func allocate() -> Int? {
    for offset in isTaken.indices {
      let at = (next + offset) % isTaken.count
      if isTaken[at] { continue }
      isTaken[at] = true
      next = at + 1
      return at
    }
    return nil
  }

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome { .unlessGone(response) }

  public func digest(into digest: inout Digest) { digest.combine(next) }
}
