import Basics

/// A request to the Kubernetes API, independent of HTTP encoding.
public struct APIRequest: Sendable {
  public enum Verb: String, Sendable {
    case get, list, watch, create, update, patch, delete, deletecollection
  }

  public enum Subresource: String, Sendable {
    case approval, status, binding, eviction, scale, finalize, token, log, exec
    case attach, portforward, proxy, ephemeralcontainers, resize
  }

  // Small fields are grouped, and rare or large ones are boxed, because requests are copied often.
  public var kind: ResourceKind
  public var verb: Verb
  public var subresource: Subresource?
  /// Set on a program's first request, which opens a new connection.
  public var dialsAnew = false
  public var namespace = ""
  public var name = ""
  /// The authenticated user, such as `system:kube-scheduler`. It appears in audit logs and traces.
  public var user = ""
  /// Nil for simulated components and the built-in administrator, which are trusted.
  public var credentials: Credentials?
  /// The body of a create, update, or a binding's target.
  public var body: Body?
  /// What its sender had in hand. Only the trace reads this.
  public var circumstances: Circumstances? {
    get { boxedCircumstances?.wrappedValue }
    set { boxedCircumstances = newValue.map(Shared.init) }
  }
  private var boxedCircumstances: Shared<Circumstances>?
  @Shared public var options: Options

  public enum Body: Sendable {
    case object(APIObject)
    /// `pods/binding`: the node to bind to, and the UID that the pod must still have.
    indirect case binding(node: String, uid: UID)
    /// A patch: an RFC 7386 merge patch, an RFC 6902 JSON patch, a strategic merge patch, or a
    /// server-side apply configuration.
    indirect case patch(Patch)
    indirect case log(LogOptions)
    indirect case exec(ExecOptions)
    indirect case relayed(RelayedRequest)
    /// `scale`.
    indirect case scale(replicas: Int32, resourceVersion: Int64)
    /// `serviceaccounts/token`: a TokenRequest for a pod.
    indirect case tokenRequest(expirationSeconds: Int64, boundPod: ObjectKey?, podUID: UID)
  }

  public struct Options: Sendable {
    /// List and watch: nil means most recent, 0 means any, and a higher value means at least that
    /// version (for a watch, starting there).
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
    /// Delete: the grace period in seconds; nil uses the object's own.
    public var gracePeriodSeconds: Int64?
    /// Delete: `Background`, `Foreground`, `Orphan`; nil takes the default.
    public var propagationPolicy: String?
    /// Delete and update: the UID and resource version that the object must have.
    public var preconditionUID: UID?
    public var preconditionResourceVersion: Int64?
    /// The kind that the client requested, if the API server stores the resource as another kind.
    public var clientKind: ResourceKind?
    public var dryRun = false
    /// Set on the requests of external clients.
    public var origin: RequestOrigin?
    /// The number of the user's command whose connection carries the request. Zero means the latest
    /// command, or a new one with `dialsAnew`.
    public var command: UInt64 = 0
    /// The URL that the command dials; empty for the load balancer's.
    public var server: String = ""
    /// Server-side apply and managed fields.
    public var fieldManager = ""
    public var force = false
    /// Patch: how unknown fields are handled.
    public var fieldValidation = FieldValidation.warn
    public init() {}

    /// The default options. Most requests share this box.
    fileprivate static let usual = Shared(wrappedValue: Options())
  }

  public enum FieldValidation: String, Sendable {
    /// Unknown fields are dropped with a warning.
    case warn = "Warn"
    /// The request is refused.
    case strict = "Strict"
    /// Unknown fields are dropped silently.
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

  /// Whether it reaches into a pod or a node, instead of reading or writing an object.
  public var isConnection: Bool {
    switch subresource {
    case .exec, .attach, .portforward, .proxy: true
    default: false
    }
  }

  public var key: ObjectKey { ObjectKey(namespace: namespace, name: name) }

  /// The URL path: `/apis/apps/v1/namespaces/default/deployments/web/status`.
  public var path: String {
    if let nonResourceURL { return nonResourceURL }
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

  /// `spec.nodeName=name`, which a kubelet uses to watch its pods.
  public static func nodeName(_ name: String) -> FieldSelector {
    FieldSelector([Requirement("spec.nodeName", name)])
  }
  /// `metadata.name=name`: one object.
  public static func name(_ name: String) -> FieldSelector {
    FieldSelector([Requirement("metadata.name", name)])
  }
}

/// An API server's response.
public enum APIResponse: Sendable {
  case object(APIObject)
  /// A list, with the revision it is consistent at.
  case list([APIObject], resourceVersion: Int64, continueToken: String)
  /// A failure, or the Success status that a delete returns once the object is gone.
  indirect case status(APIStatus)
  /// `serviceaccounts/token`.
  case token(String, expiration: Timestamp)
  /// `pods/log` and `pods/exec`.
  indirect case output(ContainerOutput)
  /// A response with `Warning` headers.
  indirect case warned([String], APIResponse)

  /// The error status; nil for an object, a list or a success status.
  public var refusal: APIStatus? {
    if case .warned(_, let answer) = self { return answer.refusal }
    guard case .status(let status) = self, !(200..<300).contains(status.code) else { return nil }
    return status
  }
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
