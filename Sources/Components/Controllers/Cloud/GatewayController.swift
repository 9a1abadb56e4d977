import Basics
import ControllerRuntime
import KubeAPI

/// Gives each Gateway an address of the built-in proxy, and reports the status of classes, listeners
/// and routes. It takes every GatewayClass, whichever controller that names.
struct GatewayController: Controller {
  let name: String = "gateway-controller"
  let workers: Int = 1
  let watches: [ResourceKind] =
    [.customResourceDefinition, .namespace, .secret, .service].sorted() + GatewayRules.kinds
  let activatedBy: [ResourceKind] = [.customResourceDefinition]
  /// The addresses that it has handed out, which its cache may not show yet.
  private var assigned: [(gateway: ObjectKey, address: String)] = []

  /// Any of these objects can change the status of any other.
  mutating func observe(_ delta: Delta, _ context: inout ControllerContext) {
    for kind in [ResourceKind.gatewayClass, .gateway, .httpRoute] {
      for (_, object) in context[kind].objects { context.enqueue(object.reference) }
    }
  }

  mutating func reconcile(_ key: ObjectReference, _ context: inout ControllerContext)
    -> ReconcileOutcome
  {
    guard let object = context[key.kind].objects[key.key] else { return .done }
    let caches = context
    let rules = GatewayRules(
      list: { caches[$0].objects.map(\.1) }, find: { caches[$0].objects[$1] })
    let writer = StatusWriter(rules: rules, object: object, time: context.time.wall)
    var status = writer.routeStatus()
    if key.kind == .gatewayClass {
      status = .fields([
        "conditions": writer.conditions([("Accepted", nil)], after: object.fields["status"])
      ])
    } else if key.kind == .gateway {
      let address = rules.isServed(object) ? address(for: object, among: rules.gateways) : nil
      status = writer.gatewayStatus(address: address)
      if let address, GatewayRules.address(of: object) == nil {
        context.decide(key, .publishesAddress(address))
      }
    }
    // The server may order the fields differently, and add defaults.
    guard !(object.fields["status"] ?? .null).includes(status) else { return .done }
    context.call(.update(object: object.withFields { $0["status"] = status }, .status))
    return .done
  }

  private mutating func address(for gateway: APIObject, among all: [APIObject]) -> String? {
    assigned.removeAll { entry in !all.contains { $0.key == entry.gateway } }
    if let own = GatewayRules.address(of: gateway)
      ?? assigned.first(where: { $0.gateway == gateway.key })?.address
    {
      return own
    }
    let taken = all.compactMap(GatewayRules.address) + assigned.map(\.address)
    guard
      let free = (2...79).lazy.map({ "198.51.100.\($0)" }).first(where: { !taken.contains($0) })
    else { return nil }
    assigned.append((gateway.key, free))
    return free
  }

  func digest(into digest: inout Digest) {
    for entry in assigned { digest.combine(entry.address) }
  }
}

private struct StatusWriter {
  let rules: GatewayRules
  let object: APIObject
  let time: Timestamp

  /// A condition is true unless it has a problem, and keeps its time until its status changes.
  func conditions(
    _ entries: [(type: String, problem: GatewayRules.Problem?)], after old: JSONValue?,
    otherwise: String = "False"
  ) -> JSONValue {
    .array(
      entries.map { type, problem in
        let status = problem == nil ? "True" : otherwise
        let same = old?.items("conditions").first {
          $0.string("type") == type && $0.string("status") == status
        }
        return .fields([
          "lastTransitionTime": same?.string("lastTransitionTime")
            ?? time.truncatedToSeconds.rfc3339,
          "message": problem?.message ?? "", "observedGeneration": object.metadata.generation,
          "reason": problem?.reason ?? type, "status": status, "type": type,
        ])
      })
  }

  func gatewayStatus(address: String?) -> JSONValue {
    let old = object.fields["status"]
    guard let address else {
      let waiting = GatewayRules.Problem("Pending", "Waiting for controller")
      return .fields([
        "addresses": JSONValue.array([]),
        "conditions": conditions(
          [("Accepted", waiting), ("Programmed", waiting)], after: old, otherwise: "Unknown"),
      ])
    }
    let listeners = rules.listeners(of: object)
    let entries = listeners.map { listener -> JSONValue in
      let states = [
        ("Accepted", rules.refusal(of: listener)),
        (
          "Programmed",
          rules.problem(of: listener).map { GatewayRules.Problem("Invalid", $0.message) }
        ),
        ("ResolvedRefs", rules.certificateProblem(of: listener)),
      ]
      return .fields([
        "attachedRoutes": Int64(rules.routes(on: listener).count),
        "conditions": conditions(
          states, after: old?.items("listeners").first { $0.string("name") == listener.name }),
        "name": listener.name,
        "supportedKinds": JSONValue.array([
          .fields(["group": GatewayRules.group, "kind": "HTTPRoute"])
        ]),
      ])
    }
    func unless(_ isBad: (GatewayRules.Listener) -> GatewayRules.Problem?, _ reason: String)
      -> GatewayRules.Problem?
    {
      listeners.allSatisfy { isBad($0) != nil }
        ? GatewayRules.Problem(reason, "no listener is valid") : nil
    }
    return .fields([
      "addresses": JSONValue.array([.fields(["type": "IPAddress", "value": address])]),
      "conditions": conditions(
        [
          ("Accepted", unless(rules.refusal, "ListenersNotValid")),
          ("Programmed", unless(rules.problem(of:), "Invalid")),
        ],
        after: old),
      "listeners": JSONValue.array(entries),
    ])
  }

  func routeStatus() -> JSONValue {
    let unresolved = HTTPRule.all(of: object).flatMap(\.references).lazy
      .compactMap { rules.problem(ofBackend: $0, in: object) }.first
    let parents = object.spec.items("parentRefs").compactMap { parent -> JSONValue? in
      guard let attachment = rules.attachment(of: object, to: parent) else { return nil }
      var refusal: GatewayRules.Problem?
      if case .failure(let problem) = attachment { refusal = problem }
      let gateway = rules.gateways.first { $0.key == GatewayRules.key(parent, from: object) }
      let own = rules.classes.first { $0.key.name == gateway?.spec.string("gatewayClassName") }
      let old = object.fields["status"]?.items("parents").first {
        $0["parentRef"]?.includes(parent) == true
      }
      return .fields([
        "conditions": conditions(
          [("Accepted", refusal), ("ResolvedRefs", unresolved)], after: old),
        "controllerName": own?.spec.string("controllerName") ?? "orrery.example/proxy",
        "parentRef": parent,
      ])
    }
    return .fields(["parents": JSONValue.array(parents)])
  }
}

extension JSONValue {
  /// Whether it says all that `other` does. What is absent counts as empty.
  fileprivate func includes(_ other: JSONValue) -> Bool {
    switch other {
    case .object(let object):
      object.fields.allSatisfy { (self[$0.key] ?? .null).includes($0.value) }
    case .array(let items):
      (arrayValue ?? []).count == items.count
        && zip(arrayValue ?? [], items).allSatisfy { $0.includes($1) }
    default: self == other || self == .null && other == .string("")
    }
  }
}
