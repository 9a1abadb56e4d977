import Basics

/// What a client asks of an API server: the parts of an HTTP request to the Kubernetes API.
public struct APIRequest: Sendable {
  public enum Verb: String, Sendable {
    case get, list, watch, create, update, patch, delete, deletecollection
  }

  public enum Subresource: String, Sendable {
    case approval, status, binding, eviction, scale, finalize, token, log, exec
  }

  // The small fields side by side, and the rare and large ones in boxes: a request is copied at each
  // step of its way.
  public var kind: ResourceKind
  public var verb: Verb
  public var subresource: Subresource?
  /// The first request of a program, which has no connection yet.
  public var dialsAnew = false
  public var namespace = ""
  public var name = ""
  /// The authenticated user, as `system:kube-scheduler`; what audit and traces show.
  public var user = ""
  /// Nil for simulated components and the built-in administrator, which are trusted.
  public var credentials: Credentials?
  /// The body of a create, update, or a binding's target.
  public var body: Body?
  @Shared public var options: Options

  public enum Body: Sendable {
    case object(APIObject)
    /// `pods/binding`: the node to bind to, and the identity the pod must still have.
    indirect case binding(node: String, uid: UID)
    /// A patch: an RFC 7386 merge patch, an RFC 6902 JSON patch, a strategic merge patch, or a
    /// server-side apply configuration.
    indirect case patch(Patch)
    indirect case log(LogOptions)
    indirect case exec(ExecOptions)
    /// `scale`.
    indirect case scale(replicas: Int32, resourceVersion: Int64)
    /// `serviceaccounts/token`: a TokenRequest for a pod.
    indirect case tokenRequest(expirationSeconds: Int64, boundPod: ObjectKey?, podUID: UID)
  }

  public struct Options: Sendable {
    /// List and watch: nil is "most recent", 0 "any", more "at least" (watch: "from").
    public var resourceVersion: Int64?
    public var labelSelector: LabelSelector?
    public var fieldSelector: FieldSelector?
    public var allowWatchBookmarks = false
    /// Watch: whether it starts with the current objects and a bookmark that marks their end.
    public var sendInitialEvents: Bool?
    public var limit = 0
    public var continueToken = ""
    /// Token request: who the token is meant for. Empty means the API server.
    public var audiences: [String] = []
    /// Delete: seconds of grace; nil takes the object's own.
    public var gracePeriodSeconds: Int64?
    /// Delete: `Background`, `Foreground`, `Orphan`; nil takes the default.
    public var propagationPolicy: String?
    /// Delete and update: the identity and revision the object must have.
    public var preconditionUID: UID?
    public var preconditionResourceVersion: Int64?
    /// Set by the API server when it stores the resource as another kind: what the client asked for.
    public var clientKind: ResourceKind?
    public var dryRun = false
    /// Set on the requests of external clients.
    public var origin: RequestOrigin?
    /// Server-side apply and managed fields.
    public var fieldManager = ""
    public var force = false
    /// Patch: what becomes of fields that the API does not know.
    public var fieldValidation = FieldValidation.warn
    public init() {}

    /// Of which most requests have all, in one box.
    fileprivate static let usual = Shared(wrappedValue: Options())
  }

  public enum FieldValidation: String, Sendable {
    /// They are left out, and the answer warns of them.
    case warn = "Warn"
    /// The request is refused.
    case strict = "Strict"
    /// They are left out silently.
    case ignore = "Ignore"
  }

  public init(_ verb: Verb, _ kind: ResourceKind, namespace: String = "", name: String = "") {
    self.verb = verb
    self.kind = kind
    self.namespace = namespace
    self.name = name
    _options = Options.usual
  }

  /// True for the verbs that change something.
  public var isMutating: Bool {
    switch verb {
    case .get, .list, .watch: false
    case .create: !kind.isReview
    case .update, .patch, .delete, .deletecollection: true
    }
  }

  public var key: ObjectKey { ObjectKey(namespace: namespace, name: name) }

  /// The URL path: `/apis/apps/v1/namespaces/default/deployments/web/status`.
  public var path: String {
    var path = kind.group.isEmpty ? "/api/v1" : "/apis/" + kind.apiVersion
    if kind.isNamespaced && !namespace.isEmpty { path += "/namespaces/" + namespace }
    path += "/" + kind.plural
    if !name.isEmpty { path += "/" + name }
    if let subresource { path += "/" + subresource.rawValue }
    return path
  }
}

/// A patch body.
public struct Patch: Sendable {
  public enum Format: Sendable {
    case merge, json, strategicMerge, apply
  }
  public var format: Format
  public var document: JSONValue
  public init(_ format: Format, _ document: JSONValue) {
    self.format = format
    self.document = document
  }
}

/// A field selector: all requirements must hold. The API knows `metadata.name` and
/// `metadata.namespace` for every kind, and a few more for some (pods: `spec.nodeName`,
/// `status.phase`, …; events: `involvedObject.*`, `reason`, …).
public struct FieldSelector: Sendable, Equatable {
  public struct Requirement: Sendable, Equatable {
    public var field: String
    public var isEqual: Bool
    public var value: String
    public init(_ field: String, isEqual: Bool = true, _ value: String) {
      self.field = field
      self.isEqual = isEqual
      self.value = value
    }
  }
  public var requirements: [Requirement]
  public init(_ requirements: [Requirement]) { self.requirements = requirements }

  /// `spec.nodeName=name`: what a kubelet watches its pods with.
  public static func nodeName(_ name: String) -> FieldSelector {
    FieldSelector([Requirement("spec.nodeName", name)])
  }
  /// `metadata.name=name`: one object.
  public static func name(_ name: String) -> FieldSelector {
    FieldSelector([Requirement("metadata.name", name)])
  }
}

/// What an API server answers.
public enum APIResponse: Sendable {
  case object(APIObject)
  /// A list, with the revision it is consistent at.
  case list([APIObject], resourceVersion: Int64, continueToken: String)
  /// A failure, or the success without an object that a delete of a gone object has.
  indirect case status(APIStatus)
  /// `serviceaccounts/token`.
  case token(String, expiration: Timestamp)
  /// `pods/log` and `pods/exec`.
  indirect case output(ContainerOutput)
  /// An answer with `Warning` headers.
  indirect case warned([String], APIResponse)
}

/// One event of a watch.
public struct WatchEvent: Sendable {
  public enum Kind: UInt8, Sendable {
    case added, modified, deleted, bookmark
  }
  public var kind: Kind
  /// For a bookmark, an empty object that carries the revision only.
  public var object: APIObject
  public init(_ kind: Kind, _ object: APIObject) {
    self.kind = kind
    self.object = object
  }
}
