import Basics
import ControllerRuntime
import KubeAPI

/// Initializes a new node with its provider ID, addresses, zone, region and instance type, and then
/// removes the `uninitialized` taint. Later it keeps each `CloudLabel` equal to its twin
/// (`controllers/node`).
public struct CloudNodeController: Controller {
  private enum Step {
    static let initialize = 1
    static let refresh = 2
    static let node = 3
    static let addresses = 4
    static let labels = 5
  }

  public let name = "cloud-node-controller"
  /// `--concurrent-node-syncs` is 1, and each real sync blocks on the cloud.
  public let workers = 1
  public let watches: [ResourceKind] = [.node]
  public let maxRetries: Int? = 20
  public let retryDelays = (base: Span.milliseconds(50), ceiling: Span.seconds(1000))
  /// `--node-status-update-frequency`
  static let refreshPeriod = Span.minutes(5)
  /// The nodes of the current refresh, and the index of the next one. They are enqueued one at a
  /// time, because a long queue would be copied with each copy of the world.
  private var refreshing: (nodes: [ObjectReference], next: Int) = ([], 0)
  /// Newly initialized nodes whose addresses still have to be written.
  private var toRefresh = LookupSet<ObjectReference>()

  private let pinsZones: Bool

  public init(pinsZones: Bool) { self.pinsZones = pinsZones }

  public mutating func start(_ context: inout ControllerContext) {
    context.arm(0, after: Self.refreshPeriod)
  }

  public mutating func timer(_ id: UInt32, _ context: inout ControllerContext) {
    context.arm(0, after: Self.refreshPeriod)
    // Skip this round if the previous one has not finished.
    guard refreshing.nodes.isEmpty else { return }
    refreshing = (context[.node].objects.keys.map { ObjectReference(.node, $0) }, 0)
    if let first = refreshing.nodes.first { context.enqueue(first) }
  }

  /// Whether this node is next in the current refresh. If so, enqueues the one after it.
  private mutating func isNextToRefresh(
    _ key: ObjectReference, _ context: inout ControllerContext
  ) -> Bool {
    let next = refreshing.next
    guard next < refreshing.nodes.count, refreshing.nodes[next] == key else { return false }
    refreshing.next = next + 1
    if next + 1 < refreshing.nodes.count {
      context.enqueue(refreshing.nodes[next + 1])
    } else {
      refreshing = ([], 0)
    }
    return true
  }

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    if case .deleted = delta { return }
    guard let node = delta.object.node else { return }
    guard isUninitialized(node) || !CloudLabel.strayed(on: node).isEmpty else { return }
    context.enqueue(node.reference)
  }

  private func isUninitialized(_ node: Node) -> Bool {
    node.spec.taints.contains { $0.key == Taint.cloudUninitialized }
  }

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    let isNext = isNextToRefresh(key, &context)
    let isRefresh = toRefresh.remove(key) || isNext
    guard let node = context.get(key.key, as: Node.self) else { return .done }
    let isNew = isUninitialized(node)
    if !isNew { restoreLabels(of: node, &context) }
    guard isNew || isRefresh else { return .done }
    context.ask(
      .instance(providerID: node.spec.providerID, nodeName: key.name),
      step: isNew ? Step.initialize : Step.refresh)
    return .done
  }

  private func restoreLabels(of node: Node, _ context: inout ControllerContext) {
    let strayed = CloudLabel.strayed(on: node)
    guard !strayed.isEmpty else { return }
    var copy = node
    for label in strayed { copy.metadata.labels[label.rawValue] = node.metadata.labels[label.twin] }
    context.call(.patch(node: node, to: copy), step: Step.labels)
  }

  public mutating func answered(
    _ call: ControllerCall, _ result: CloudResponse.Result, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key = call.key, let node = context.get(key.key, as: Node.self) else { return .ok }
    guard case .instance(let instance) = result else {
      if case .failed(let message) = result { return .retry(message) }
      return call.step == Step.refresh
        ? .ok
        : .retry("failed to get instance metadata for node \(key.name): instance not found")
    }
    if call.step == Step.initialize {
      context.decide(
        key,
        .initializesNode(providerID: instance.providerID, zone: instance.zone)
      )
      context.call(.update(initialized(node, instance)), step: Step.node)
    } else {
      updateAddresses(node, instance.addresses, &context)
    }
    return .ok
  }

  private func initialized(_ node: Node, _ instance: CloudInstance) -> Node {
    var copy = node
    if copy.spec.providerID.isEmpty { copy.spec.providerID = instance.providerID }
    copy.spec.taints.removeAll { $0.key == Taint.cloudUninitialized }
    let labels: [(CloudLabel, String)] = [
      (.instanceType, instance.instanceType), (.zone, instance.zone), (.region, instance.region),
    ]
    for (label, value) in labels where !value.isEmpty {
      copy.metadata.labels[label.rawValue] = value
      if label != .zone || pinsZones { copy.metadata.labels[label.twin] = value }
    }
    return copy
  }

  private func updateAddresses(
    _ node: Node, _ addresses: [NodeAddress], _ context: inout ControllerContext
  ) {
    var wanted = addresses
    // Keep the host name that the kubelet reported.
    if !wanted.contains(where: { $0.type == "Hostname" }) {
      wanted += node.status.addresses.filter { $0.type == "Hostname" }
    }
    guard !addresses.isEmpty, node.status.addresses != wanted else { return }
    var copy = node
    copy.status.addresses = wanted
    context.call(.update(copy, .status), step: Step.addresses)
  }

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    if call.step == Step.node, let key = call.key, let object = response.object {
      context.event(object, reason: "Synced", message: "Node synced successfully")
      // Addresses are in the status, so they need a separate write.
      toRefresh.insert(key)
      context.enqueue(key)
    }
    return .unlessGone(response)
  }

  public func digest(into digest: inout Digest) {
    digest.combine(keys: refreshing.nodes)
    digest.combine(refreshing.next)
    digest.combine(keys: toRefresh.sorted)
  }
}
