import Basics
import ControllerRuntime
import KubeAPI

/// Creates a cloud load balancer for each LoadBalancer Service, and writes its address to the
/// Service's status (`controllers/service`).
public struct ServiceLBController: Controller {
  private enum Step {
    static let ensure = 1
    static let remove = 2
    static let finalizer = 3
    static let status = 4
    static let cleared = 5
    static let removeOrphan = 6
  }

  /// The load balancer configuration last sent to the cloud for a Service.
  private struct Applied: Sendable, Equatable {
    var settings: BalancerSettings
    var nodes: [String]
    var providerIDs: [String]

    /// Whether only the nodes changed, which calls for `UpdateLoadBalancer` instead of
    /// `EnsureLoadBalancer`.
    func isUpdate(of other: Applied?) -> Bool {
      guard let other else { return false }
      return settings == other.settings && self != other
    }
  }

  public let name = "service-lb-controller"
  public let eventSource = "service-controller"
  /// `--concurrent-service-syncs`
  public let workers = 1
  public let watches: [ResourceKind] = [.node, .service]
  public let retryDelays = (base: Span.seconds(5), ceiling: Span.minutes(5))
  static let finalizer = "service.kubernetes.io/load-balancer-cleanup"
  package static let excludeLabel = "node.kubernetes.io/exclude-from-external-load-balancers"
  /// The values of that label that do not exclude: those that Go reads as false.
  private static let includingValues: [String] = ["0", "f", "F", "false", "False", "FALSE"]

  private var applied = LookupTable<ObjectKey, Applied>()
  /// The ports and nodes of each pending cloud request.
  private var asked = LookupTable<ObjectKey, Applied>()

  public init() {}

  // MARK: Changes

  public mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    switch delta.object.body {
    case .service(let service):
      // Without its finalizer, a Service goes and leaves its load balancer behind.
      if isWanted(service) || needsCleanup(service) { context.enqueue(service.reference) }
    case .node(let node):
      if case .updated(let old, _) = delta, let before = old.node,
        isIncluded(before) == isIncluded(node), before.spec.providerID == node.spec.providerID
      {
        return
      }
      enqueueAll(&context)
    default: break
    }
  }

  private func enqueueAll(_ context: inout ControllerContext) {
    for (_, object) in context[.service].objects {
      guard let service = object.service, isWanted(service) else { continue }
      context.enqueue(service.reference)
    }
  }

  private func isWanted(_ service: Service) -> Bool {
    service.spec.type == "LoadBalancer" && service.spec.loadBalancerClass == nil
  }

  private func hasFinalizer(_ service: Service) -> Bool {
    service.metadata.finalizers.contains(Self.finalizer)
  }

  private func needsCleanup(_ service: Service) -> Bool {
    // The finalizer of a Service with a class belongs to another controller, until it is deleted.
    let isOver = service.spec.type != "LoadBalancer" || service.metadata.deletionTimestamp != nil
    return isOver && hasFinalizer(service) || !isWanted(service) && applied[service.key] != nil
  }

  private func isIncluded(_ node: Node) -> Bool {
    node.metadata.labels[Self.excludeLabel].map(Self.includingValues.contains) ?? true
  }

  /// Whether balancers forward to this node. Whether it is ready is left to their health checks.
  private func isTarget(_ node: Node) -> Bool {
    isIncluded(node) && node.metadata.deletionTimestamp == nil
      && !node.spec.taints.contains { $0.key == "ToBeDeletedByClusterAutoscaler" }
  }

  // MARK: Sync

  public mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let service = context.get(key.key, as: Service.self) else { return .done }
    if let former = applied[key.key]?.settings.uid, former != service.metadata.uid {
      context.decide(key, .deletesLoadBalancer)
      context.ask(.deleteLoadBalancer(service: key.key, uid: former), step: Step.removeOrphan)
      return .done
    }
    guard isWanted(service), service.metadata.deletionTimestamp == nil else {
      guard needsCleanup(service) else { return .done }
      context.event(
        service.boxed, reason: "DeletingLoadBalancer", message: "Deleting load balancer")
      context.decide(key, .deletesLoadBalancer)
      context.ask(
        .deleteLoadBalancer(service: key.key, uid: service.metadata.uid), step: Step.remove)
      return .done
    }
    let isEnsured = applied[key.key]?.settings == BalancerSettings(service)
    guard hasFinalizer(service) || isEnsured else {
      // Add the finalizer first, so that a load balancer is never leaked.
      var copy = service
      copy.metadata.finalizers.append(Self.finalizer)
      context.call(.update(copy), step: Step.finalizer)
      return .done
    }
    ensure(service, &context)
    return .done
  }

  private mutating func ensure(_ service: Service, _ context: inout ControllerContext) {
    var nodes: [String] = []
    var providerIDs: [String] = []
    for (key, object) in context[.node].objects {
      guard let node = object.node, isTarget(node) else { continue }
      nodes.append(key.name)
      providerIDs.append(node.spec.providerID)
    }
    let wanted = Applied(
      settings: BalancerSettings(service), nodes: nodes, providerIDs: providerIDs)
    if applied[service.key] == wanted && !service.status.ingress.isEmpty { return }
    if !wanted.isUpdate(of: applied[service.key]) {
      context.event(
        service.boxed, reason: "EnsuringLoadBalancer", message: "Ensuring load balancer")
      if nodes.isEmpty { tellNoNodes(service, &context) }
    }
    asked[service.key] = wanted
    context.decide(
      service.reference,
      .ensuresLoadBalancer(nodes: nodes.count)
    )
    context.ask(
      .ensureLoadBalancer(
        service: service.key, uid: service.metadata.uid, ports: service.spec.ports.map(\.port),
        nodes: nodes),
      step: Step.ensure)
  }

  private func tellNoNodes(_ service: Service, _ context: inout ControllerContext) {
    context.event(
      service.boxed, type: "Warning", reason: "UnAvailableLoadBalancer",
      message: "There are no available nodes for LoadBalancer")
  }

  // MARK: Answers

  public mutating func answered(
    _ call: ControllerCall, _ result: CloudResponse.Result, _ context: inout ControllerContext
  ) -> CallOutcome {
    guard let key = call.key, let service = context.get(key.key, as: Service.self) else {
      return .ok
    }
    switch result {
    case .loadBalancer(let ip):
      guard let wanted = asked.removeValue(forKey: key.key) else { return .ok }
      tellSuccess(service, wanted, &context)
      applied[key.key] = wanted
      writeAddress(service, ip, &context)
    case .done where call.step == Step.removeOrphan:
      applied.removeValue(forKey: key.key)
      context.enqueue(key)
    case .done:
      applied.removeValue(forKey: key.key)
      context.event(service.boxed, reason: "DeletedLoadBalancer", message: "Deleted load balancer")
      if service.metadata.deletionTimestamp == nil && !service.status.ingress.isEmpty {
        // The Service no longer has a load balancer. Clear its status, then remove the finalizer.
        var emptied = service
        emptied.status.ingress = []
        context.call(.update(emptied, .status), step: Step.cleared)
      } else {
        release(service, &context)
      }
    case .failed(let message): return failed(call, service, message, &context)
    default: break
    }
    return .ok
  }

  private func tellSuccess(
    _ service: Service, _ wanted: Applied, _ context: inout ControllerContext
  ) {
    guard wanted.isUpdate(of: applied[service.key]) else {
      return context.event(
        service.boxed, reason: "EnsuredLoadBalancer", message: "Ensured load balancer")
    }
    if wanted.nodes.isEmpty { return tellNoNodes(service, &context) }
    context.event(
      service.boxed, reason: "UpdatedLoadBalancer", message: "Updated load balancer with new hosts")
  }

  private mutating func failed(
    _ call: ControllerCall, _ service: Service, _ message: String,
    _ context: inout ControllerContext
  ) -> CallOutcome {
    if call.step == Step.ensure, let wanted = asked.removeValue(forKey: service.key),
      wanted.isUpdate(of: applied[service.key])
    {
      // `maxNodeNamesToLog`
      var names = Array(wanted.nodes.prefix(20))
      if wanted.nodes.count > 20 { names.append("<\(wanted.nodes.count - 20) more>") }
      let hosts = names.joined(separator: " ")
      context.event(
        service.boxed, type: "Warning", reason: "UpdateLoadBalancerFailed",
        message: "Error updating load balancer with new hosts [\(hosts)] "
          + "[node names limited, total number of nodes: \(wanted.nodes.count)], error: \(message)")
      // Fall back to `EnsureLoadBalancer` immediately.
      applied.removeValue(forKey: service.key)
      context.enqueue(service.reference)
      return .ok
    }
    // A cloud that is down fails the first call of each sync.
    let action =
      call.step == Step.ensure
      ? "ensure load balancer" : "check if load balancer exists before cleanup"
    context.event(
      service.boxed, type: "Warning", reason: "SyncLoadBalancerFailed",
      message: "Error syncing load balancer: failed to \(action): \(message)")
    return .retry(message)
  }

  private func writeAddress(
    _ service: Service, _ ip: String, _ context: inout ControllerContext
  ) {
    var ingress = LoadBalancerIngress()
    ingress.ip = ip
    ingress.ipMode = "VIP"
    guard service.status.ingress != [ingress] else { return }
    var copy = service
    copy.status.ingress = [ingress]
    context.decide(
      service.reference, .publishesAddress(ip))
    context.call(.update(copy, .status), step: Step.status)
  }

  private func release(_ service: Service, _ context: inout ControllerContext) {
    var copy = service
    copy.metadata.finalizers.removeAll { $0 == Self.finalizer }
    context.call(.update(copy), step: Step.finalizer)
  }

  public mutating func answered(
    _ call: ControllerCall, _ response: APIResponse, _ context: inout ControllerContext
  ) -> CallOutcome {
    if call.step == Step.cleared, let service = response.object?.service {
      release(service, &context)
    }
    return .unlessGone(response)
  }

  public func digest(into digest: inout Digest) {
    for table in [applied, asked] {
      digest.combine(table: table) {
        $1.settings.uid.add(to: &$0)
        for port in $1.settings.ports { $0.combine(Int(port.port)) }
        $0.combine(keys: $1.nodes)
      }
    }
  }
}
