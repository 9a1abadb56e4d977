import Basics
import KubeAPI
import PersistentCollections

/// The scheduler's view of nodes and their pods, including assumed pods (`backend/cache/cache.go`).
/// Each node has a slot: a dense index into all per-node arrays.
struct SchedulerCache: Sendable {
  /// A pod that is counted against a node.
  struct PodState: Sendable {
    var info: PodInfo
    var slot: Int32
    var podClass: Int32
    /// This scheduler chose the node, but has not yet observed the binding.
    var isAssumed: Bool
  }

  private(set) var rows: [NodeRow] = []
  private(set) var details = BoxedVector<NodeDetail>()
  private(set) var taints = TaintTable()
  private(set) var tree = NodeTree()
  private(set) var columns: [TopologyColumn] = []
  private(set) var classes = PodClassTable()
  private(set) var images = ImageTable()
  var namespaces = NamespaceTable()
  var owners = OwnerTable()
  var storage: StorageTable = StorageTable()
  private var slots = LookupTable<String, Int32>()
  private var freeSlots: [Int32] = []
  private var pods = LookupTable<UID, PodState>()
  /// How many pods have each priority, ascending; there are few.
  private var priorities: [(priority: Int32, count: Int)] = []

  init() {}

  /// How many Node objects there are.
  var nodeCount: Int { tree.order.count }
  var podCount: Int { pods.count }
  /// The lowest priority of any pod; nil if there are no pods.
  var lowestPriority: Int32? { priorities.first?.priority }
  func slot(of name: String) -> Int? { slots[name].map(Int.init) }
  func pod(_ uid: UID) -> PodState? { pods[uid] }

  /// Updates the order in which nodes are evaluated. Call it before a cycle.
  mutating func refresh() { tree.refresh() }

  /// Returns a cached pod with `spec.nodeName` filled in, which an assumed pod lacks.
  func located(_ uid: UID) -> PodInfo? {
    guard let state = pods[uid] else { return nil }
    if !state.info.nodeName.isEmpty { return state.info }
    var pod = state.info.pod
    pod.spec.nodeName = details[Int(state.slot)].name
    return PodInfo(pod, replacing: state.info)
  }

  // MARK: Nodes

  /// Adds or updates a node.
  mutating func setNode(_ node: Node) {
    let name = node.metadata.name
    let slot = Int(makeSlot(name))
    let old = details[slot]
    var row = rows[slot]
    let amounts = ResourceAmounts(node.status.allocatable)
    row.allocatableMilliCPU = amounts.milliCPU
    row.allocatableMemory = amounts.memory
    row.allocatableEphemeralStorage = amounts.ephemeralStorage
    row.allowedPods = node.status.allocatable["pods"]?.value ?? 0
    row.taints = taints.handle(of: node.spec.taints)
    row.isUnschedulable = node.spec.unschedulable
    row.exists = true
    // Write only on a change: heartbeats change nothing here, and the table is big.
    if row != rows[slot] {
      row.balance = -1
      rows[slot] = row
    }

    // Likewise, write the remaining fields only if they changed.
    if old.zone == nil || old.images != node.status.images {
      images.remove(Int32(slot), old.images)
      images.add(Int32(slot), node.status.images)
      details[slot].images = node.status.images
    }
    if old.zone == nil || old.labels != node.metadata.labels {
      moveInTree(slot, from: old.zone, to: NodeTree.zoneKey(node.metadata.labels))
      for index in columns.indices { columns[index].set(slot, node.metadata.labels) }
      details[slot].labels = node.metadata.labels
    }
    if old.allocatable != amounts.scalars { details[slot].allocatable = amounts.scalars }
    let features = NodeDeclaredFeatures.declared(by: node)
    if old.declaredFeatures != features { details[slot].declaredFeatures = features }
  }

  mutating func removeNode(_ name: String) {
    guard let slot = slot(of: name), let zone = details[slot].zone else { return }
    tree.remove(Int32(slot), zone: zone)
    images.remove(Int32(slot), details[slot].images)
    for index in columns.indices { columns[index].clear(slot) }
    rows[slot].exists = false
    rows[slot].allowedPods = 0
    details[slot].zone = nil
    details[slot].images = []
    details[slot].declaredFeatures = nil
    details[slot].labels = StringMap()
    dropIfEmpty(slot)
  }

  private mutating func moveInTree(_ slot: Int, from old: String?, to new: String) {
    guard old != new else { return }
    if let old { tree.remove(Int32(slot), zone: old) }
    tree.add(Int32(slot), zone: new)
    details[slot].zone = new
  }

  private mutating func makeSlot(_ name: String) -> Int32 {
    if let slot = slots[name] { return slot }
    let slot: Int32
    if let reused = freeSlots.popLast() {
      slot = reused
      rows[Int(slot)] = NodeRow()
      details[Int(slot)] = NodeDetail(name: name)
    } else {
      slot = Int32(rows.count)
      rows.append(NodeRow())
      details.append(NodeDetail(name: name))
    }
    slots[name] = slot
    return slot
  }

  /// A deleted node keeps its slot until its last pod is removed.
  private mutating func dropIfEmpty(_ slot: Int) {
    guard !rows[slot].exists, details[slot].pods.isEmpty else { return }
    slots.removeValue(forKey: details[slot].name)
    freeSlots.append(Int32(slot))
  }

  // MARK: Pods

  /// Counts a pod against its node, or confirms an assumed pod.
  mutating func addPod(_ info: PodInfo) {
    if pods.contains(info.uid) { removePod(info.uid) }
    insert(info, on: info.nodeName, isAssumed: false)
  }

  /// Counts a pod against `node` before its binding is confirmed.
  mutating func assume(_ info: PodInfo, on node: String) {
    precondition(!pods.contains(info.uid), "\(info.key.text) is in the cache already")
    insert(info, on: node, isAssumed: true)
  }

  /// Removes an assumed pod. Returns false if the pod is not currently assumed.
  @discardableResult
  mutating func forget(_ uid: UID) -> Bool {
    guard let state = pods[uid], state.isAssumed else { return false }
    removePod(uid)
    return true
  }

  func isAssumed(_ uid: UID) -> Bool { pods[uid]?.isAssumed ?? false }

  mutating func removePod(_ uid: UID) {
    guard let state = pods.removeValue(forKey: uid) else { return }
    count(priority: state.info.priority, by: -1)
    count(state.info, on: Int(state.slot), sign: -1)
    let slot = Int(state.slot)
    if let at = details[slot].pods.firstIndex(where: { $0.uid == uid }) {
      details[slot].pods.swapAt(at, details[slot].pods.count - 1)
      details[slot].pods.removeLast()
    }
    classes.change(
      state.podClass, slot: state.slot, by: -1, isTerminating: state.info.isTerminating)
    dropIfEmpty(slot)
  }

  private mutating func insert(_ info: PodInfo, on node: String, isAssumed: Bool) {
    let slot = makeSlot(node)
    count(priority: info.priority, by: 1)
    count(info, on: Int(slot), sign: 1)
    details[Int(slot)].pods.append(info)
    let podClass = classes.number(of: info)
    classes.change(podClass, slot: slot, by: 1, isTerminating: info.isTerminating)
    pods[info.uid] = PodState(info: info, slot: slot, podClass: podClass, isAssumed: isAssumed)
  }

  private mutating func count(priority: Int32, by amount: Int) {
    let at = priorities.firstIndex { $0.priority >= priority } ?? priorities.count
    if at == priorities.count || priorities[at].priority != priority {
      priorities.insert((priority, 0), at: at)
    }
    priorities[at].count += amount
    if priorities[at].count == 0 { priorities.remove(at: at) }
  }

  /// Stores a newer revision of a pod with the same requirements, leaving the node's totals
  /// unchanged.
  mutating func replacePod(_ info: PodInfo) {
    guard let state = pods[info.uid] else { return }
    let slot = Int(state.slot)
    guard let at = details[slot].pods.firstIndex(where: { $0.uid == info.uid }) else { return }
    details[slot].pods[at] = info
    pods.modify(info.uid) {
      $0.info = info
      $0.isAssumed = false
    }
  }

  /// Adds a pod's requests and ports to a node's totals, or subtracts them if `sign` is −1. Also
  /// used to simulate a node with or without a pod.
  mutating func count(_ info: PodInfo, on slot: Int, sign: Int64) {
    rows[slot].requestedMilliCPU += sign * info.requests.milliCPU
    rows[slot].requestedMemory += sign * info.requests.memory
    rows[slot].requestedEphemeralStorage += sign * info.requests.ephemeralStorage
    rows[slot].nonZeroMilliCPU += sign * info.nonZeroMilliCPU
    rows[slot].nonZeroMemory += sign * info.nonZeroMemory
    rows[slot].podCount += sign * info.key.podSlots
    rows[slot].balance = -1
    if !info.requests.scalars.isEmpty { details[slot].requested.add(info.requests, sign: sign) }
    for port in info.hostPorts {
      if sign > 0 {
        details[slot].ports.append(port)
      } else if let at = details[slot].ports.lastIndex(of: port) {
        details[slot].ports.remove(at: at)
      }
    }
  }

  // MARK: What cycles look up

  /// The column of a topology key, created on first use.
  mutating func column(of key: String) -> Int {
    if let at = columns.firstIndex(where: { $0.key == key }) { return at }
    var column = TopologyColumn(key: key, slots: rows.count)
    for slot in rows.indices where rows[slot].exists { column.set(slot, details[slot].labels) }
    columns.append(column)
    return columns.count - 1
  }

  mutating func setBalance(_ balance: Int32, _ slot: Int) { rows[slot].balance = balance }
}
