/// The input to an authorizer: a verb on a resource, or on a non-resource URL.
public struct AccessAttributes: Sendable, Equatable {
  public var verb: String
  /// Set only for a non-resource URL, such as `/healthz`.
  public var path: String?
  public var group: String = ""
  public var resource: String = ""
  public var subresource: String = ""
  public var namespace: String = ""
  public var name: String = ""
  /// The `spec.nodeName` that a list or watch is limited to.
  package var nodeName: String = ""

  public init(verb: String, path: String) {
    self.verb = verb
    self.path = path
  }

  public init(
    verb: String, group: String = "", resource: String, subresource: String = "",
    namespace: String = "", name: String = ""
  ) {
    self.verb = verb
    self.group = group
    self.resource = resource
    self.subresource = subresource
    self.namespace = namespace
    self.name = name
  }

  public init(_ request: APIRequest) {
    if let url: String = request.nonResourceURL {
      self.init(verb: request.verb.rawValue, path: String(url.prefix { $0 != "?" }))
      return
    }
    func selected(_ field: String) -> String? {
      request.options.fieldSelector?.requirements.first { $0.field == field && $0.isEqual }?.value
    }
    self.init(
      verb: request.verb.rawValue, group: request.kind.group, resource: request.kind.plural,
      subresource: request.subresource?.rawValue ?? "",
      namespace: request.kind.isNamespaced ? request.namespace : "", name: request.name)
    // A new object's name is in the body, which authorizers do not see.
    if request.verb == .create, request.subresource == nil { name = "" }
    if request.kind == .namespace { namespace = name }
    if request.verb == .list || request.verb == .watch {
      if name.isEmpty { name = selected("metadata.name") ?? "" }
      nodeName = selected("spec.nodeName") ?? ""
    }
  }

  /// Reads the spec of an access review.
  package init(spec: JSONValue) {
    guard let json: JSONValue = spec["resourceAttributes"] else {
      self.init(
        verb: spec.field("nonResourceAttributes", "verb"),
        path: spec.field("nonResourceAttributes", "path"))
      return
    }
    self.init(
      verb: json.string("verb"), group: json.string("group"), resource: json.string("resource"),
      subresource: json.string("subresource"), namespace: json.string("namespace"),
      name: json.string("name"))
  }

  package var spec: JSONValue {
    if let path {
      return .fields(["nonResourceAttributes": JSONValue.fields(["path": path, "verb": verb])])
    }
    let json: JSONValue = .fields([
      "group": group, "name": name, "namespace": namespace, "resource": resource,
      "subresource": subresource, "verb": verb,
    ])
    return .fields(["resourceAttributes": json])
  }

  /// The resource with its subresource, as RBAC rules write it: `pods/log`.
  package var fullResource: String { subresource.isEmpty ? resource : resource + "/" + subresource }

  /// A description such as `list pods in namespace shop`.
  package var text: String {
    if let path { return "\(verb) \(path)" }
    let target: String = name.isEmpty ? fullResource : "\(fullResource) \"\(name)\""
    return "\(verb) \(target) " + (namespace.isEmpty ? "cluster-wide" : "in namespace \(namespace)")
  }
}

extension ResourceKind {
  public static let role: ResourceKind = named("roles")
  public static let roleBinding: ResourceKind = named("rolebindings")
  public static let clusterRole: ResourceKind = named("clusterroles")
  public static let clusterRoleBinding: ResourceKind = named("clusterrolebindings")
  public static let resourceQuota: ResourceKind = named("resourcequotas")
  public static let limitRange: ResourceKind = named("limitranges")
  public static let tokenReview: ResourceKind = named("tokenreviews")
  public static let selfSubjectReview: ResourceKind = named("selfsubjectreviews")
  public static let selfSubjectAccessReview: ResourceKind = named("selfsubjectaccessreviews")
  public static let selfSubjectRulesReview: ResourceKind = named("selfsubjectrulesreviews")

  /// Whether this is a review kind: creating one returns a result and stores nothing.
  public var isReview: Bool {
    guard !isEssential, !isCustom else { return false }
    return group == "authentication.k8s.io" || group == "authorization.k8s.io"
  }
}
