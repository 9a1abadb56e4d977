extension ResourceKind {
  public static let gatewayClass: ResourceKind = gatewayAPI("GatewayClass", "gatewayclasses")
  public static let gateway: ResourceKind = gatewayAPI("Gateway", "gateways")
  public static let httpRoute: ResourceKind = gatewayAPI("HTTPRoute", "httproutes")
  public static let referenceGrant: ResourceKind = gatewayAPI("ReferenceGrant", "referencegrants")

  private static func gatewayAPI(_ kind: String, _ plural: String) -> ResourceKind {
    ResourceKind(
      custom: kind, apiVersion: GatewayRules.group + "/v1", plural: plural,
      isNamespaced: kind != "GatewayClass")
  }
}

/// The Gateway API's rules for which listeners work, and which routes attach to them. The controller
/// reports these results, and the proxy acts on them.
package struct GatewayRules {
  package static let group: String = "gateway.networking.k8s.io"
  package static let kinds: [ResourceKind] = [.gatewayClass, .gateway, .httpRoute, .referenceGrant]

  /// Why a condition is false.
  package struct Problem: Error, Sendable {
    package let reason: String
    package let message: String

    package init(_ reason: String, _ message: String) {
      (self.reason, self.message) = (reason, message)
    }
  }

  package struct Listener: Sendable {
    package let gateway: APIObject
    package let json: JSONValue

    package var name: String { json.string("name") }
    package var port: Int32 { json.field("port") }
    package var hostname: String { json.string("hostname") }
    package var isSecure: Bool { json.string("protocol") == "HTTPS" }
  }

  package let classes: [APIObject]
  package let gateways: [APIObject]
  /// The oldest first, because it wins a tie.
  package let routes: [APIObject]
  private let grants: [APIObject]
  private let find: (ResourceKind, ObjectKey) -> APIObject?

  package init(
    list: (ResourceKind) -> [APIObject], find: @escaping (ResourceKind, ObjectKey) -> APIObject?
  ) {
    (classes, gateways, grants) = (list(.gatewayClass), list(.gateway), list(.referenceGrant))
    routes = list(.httpRoute).sorted {
      ($0.metadata.creationTimestamp ?? .powerOn, $0.key) < (
        $1.metadata.creationTimestamp ?? .powerOn, $1.key
      )
    }
    self.find = find
  }

  /// Until there is a GatewayClass, the proxy serves every Gateway.
  package func isServed(_ gateway: APIObject) -> Bool {
    classes.isEmpty || classes.contains { $0.key.name == gateway.spec.string("gatewayClassName") }
  }

  package static func address(of gateway: APIObject) -> String? {
    gateway.fields["status"]?.items("addresses").first?.string("value")
  }

  package func listeners(of gateway: APIObject) -> [Listener] {
    gateway.spec.items("listeners").map { Listener(gateway: gateway, json: $0) }
  }

  // MARK: Listeners

  /// Why a listener is not accepted.
  package func refusal(of listener: Listener) -> Problem? {
    let name = listener.json.string("protocol")
    guard ["HTTP", "HTTPS"].contains(name), listener.json["tls"]?["mode"] != .string("Passthrough")
    else {
      return Problem("UnsupportedProtocol", "only HTTP, and HTTPS that ends here, are simulated")
    }
    let rival = listeners(of: listener.gateway).first {
      $0.name != listener.name && $0.port == listener.port
        && ($0.isSecure != listener.isSecure || $0.hostname == listener.hostname)
    }
    return rival.map {
      Problem("PortUnavailable", "listener \($0.name) conflicts with it on port \(listener.port)")
    }
  }

  package func certificateProblem(of listener: Listener) -> Problem? {
    guard listener.isSecure else { return nil }
    let references = listener.json["tls"]?.items("certificateRefs") ?? []
    guard !references.isEmpty else {
      return Problem("InvalidCertificateRef", "an HTTPS listener needs tls.certificateRefs")
    }
    for reference in references {
      let key = Self.key(reference, from: listener.gateway)
      if let problem = permission(of: listener.gateway, for: .secret, key) { return problem }
      guard let secret = find(.secret, key)?.secret else {
        return Problem("InvalidCertificateRef", "there is no Secret \(key.text)")
      }
      guard secret.data["tls.crt"] != nil, secret.data["tls.key"] != nil else {
        return Problem("InvalidCertificateRef", "Secret \(key.text) lacks tls.crt or tls.key")
      }
    }
    return nil
  }

  package func problem(of listener: Listener) -> Problem? {
    refusal(of: listener) ?? certificateProblem(of: listener)
  }

  // MARK: Routes

  /// In a service mesh, a route's parent may be a Service.
  package static func namesGateway(_ parent: JSONValue) -> Bool {
    parent["kind"]?.stringValue ?? "Gateway" == "Gateway"
  }

  /// The listeners that one of a route's `parentRefs` attaches it to. Nil if no Gateway that the
  /// proxy serves has that name; the route then gets no status for it.
  package func attachment(of route: APIObject, to parent: JSONValue) -> Result<[Listener], Problem>?
  {
    guard Self.namesGateway(parent),
      let gateway = gateways.first(where: { $0.key == Self.key(parent, from: route) }),
      isServed(gateway)
    else { return nil }
    let named = listeners(of: gateway).filter {
      parent["sectionName"]?.stringValue ?? $0.name == $0.name
        && parent["port"] ?? $0.json["port"] == $0.json["port"]
    }
    let allowing = named.filter { allows(route, $0) }
    let hostnames = route.spec.strings("hostnames")
    let matching = allowing.filter { listener in
      hostnames.isEmpty
        || hostnames.contains {
          Self.covers(listener.hostname, $0) || Self.covers($0, listener.hostname)
        }
    }
    let name = "Gateway \(gateway.key.text)"
    if named.isEmpty {
      return .failure(Problem("NoMatchingParent", "\(name) has no listener of that name and port"))
    } else if allowing.isEmpty {
      let message = "the allowedRoutes of \(name) do not admit an HTTPRoute from namespace "
      return .failure(Problem("NotAllowedByListeners", message + route.key.namespace))
    } else if matching.isEmpty {
      return .failure(
        Problem("NoMatchingListenerHostname", "no listener of \(name) is for the route's hostnames")
      )
    }
    return HTTPRule.all(of: route).lazy.compactMap(\.unsimulated).first.map {
      .failure(Problem("UnsupportedValue", $0 + " is not simulated"))
    } ?? .success(matching)
  }

  package func listeners(serving route: APIObject) -> [Listener] {
    route.spec.items("parentRefs").flatMap { (try? attachment(of: route, to: $0)?.get()) ?? [] }
  }

  package func routes(on listener: Listener) -> [APIObject] {
    routes.filter { route in
      listeners(serving: route).contains {
        $0.gateway.key == listener.gateway.key && $0.name == listener.name
      }
    }
  }

  private func allows(_ route: APIObject, _ listener: Listener) -> Bool {
    let allowed = listener.json["allowedRoutes"] ?? .null
    let kinds = allowed.items("kinds").map { $0.string("kind") }
    guard kinds.isEmpty || kinds.contains("HTTPRoute") else { return false }
    switch allowed["namespaces"]?.string("from") {
    case "All": return true
    case "Selector":
      let selector: LabelSelector? = allowed.field("namespaces", "selector")
      let namespace = find(.namespace, ObjectKey(name: route.key.namespace))
      return namespace.flatMap { selector?.matches($0.metadata.labels) } ?? false
    default: return route.key.namespace == listener.gateway.key.namespace
    }
  }

  package func problem(ofBackend backend: JSONValue, in route: APIObject) -> Problem? {
    guard backend["kind"]?.stringValue ?? "Service" == "Service", backend.string("group").isEmpty
    else {
      return Problem("InvalidKind", "the backend \(backend.string("name")) is not a Service")
    }
    let key = Self.key(backend, from: route)
    if let problem = permission(of: route, for: .service, key) { return problem }
    guard let service = find(.service, key)?.service else {
      return Problem("BackendNotFound", "there is no Service \(key.text)")
    }
    let port: Int32 = backend.field("port")
    return service.spec.ports.contains { $0.port == port }
      ? nil : Problem("BackendNotFound", "Service \(key.text) has no port \(port)")
  }

  /// A reference into another namespace needs a ReferenceGrant there.
  private func permission(of user: APIObject, for kind: ResourceKind, _ key: ObjectKey) -> Problem?
  {
    let isGranted = grants.contains { grant in
      grant.key.namespace == key.namespace
        && grant.spec.items("from").contains {
          $0.string("group") == Self.group && $0.string("kind") == user.kind.kind
            && $0.string("namespace") == user.key.namespace
        }
        && grant.spec.items("to").contains {
          $0.string("group").isEmpty && $0.string("kind") == kind.kind
            && $0["name"]?.stringValue ?? key.name == key.name
        }
    }
    guard key.namespace != user.key.namespace, !isGranted else { return nil }
    return Problem(
      "RefNotPermitted",
      "no ReferenceGrant in namespace \(key.namespace) lets this \(user.kind.kind) use \(kind.kind) \(key.name)"
    )
  }

  package static func key(_ reference: JSONValue, from user: APIObject) -> ObjectKey {
    ObjectKey(
      namespace: reference["namespace"]?.stringValue ?? user.key.namespace,
      name: reference.string("name"))
  }

  /// An empty pattern covers every host, and a wildcard any number of labels.
  static func covers(_ pattern: String, _ host: String) -> Bool {
    pattern.isEmpty || pattern == host
      || pattern.hasPrefix("*.") && host.hasSuffix(pattern.dropFirst())
  }
}

extension APIObject {
  /// The `spec` of an object that is stored as JSON.
  package var spec: JSONValue { fields["spec"] ?? .null }
}
