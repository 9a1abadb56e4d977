/// An API error (`metav1.Status`).
public struct APIStatus: Error, Sendable, Equatable {
  public enum Reason: String, Sendable {
    case unknown = ""
    case unauthorized = "Unauthorized"
    case forbidden = "Forbidden"
    case notFound = "NotFound"
    case alreadyExists = "AlreadyExists"
    case conflict = "Conflict"
    case gone = "Gone"
    case expired = "Expired"
    case invalid = "Invalid"
    case serverTimeout = "ServerTimeout"
    case timeout = "Timeout"
    case tooManyRequests = "TooManyRequests"
    case badRequest = "BadRequest"
    case methodNotAllowed = "MethodNotAllowed"
    case internalError = "InternalError"
    case storageReadError = "StorageReadError"
    case serviceUnavailable = "ServiceUnavailable"
    case unsupportedMediaType = "UnsupportedMediaType"
    case notAcceptable = "NotAcceptable"
    case requestEntityTooLarge = "RequestEntityTooLarge"
  }

  /// One cause of an `Invalid`: a field and what is wrong with it.
  public struct Cause: Sendable, Equatable {
    /// `FieldValueRequired`, `FieldValueInvalid`, …
    public var reason: String
    public var message: String
    public var field: String
    public init(reason: String, message: String, field: String) {
      self.reason = reason
      self.message = message
      self.field = field
    }
  }

  /// What a client has made of a transport error. kubectl words each form differently.
  public indirect enum Wrapping: Sendable, Equatable {
    /// The message names the call that failed, as Go's `url.Error` does.
    case call(host: String, cause: String)
    /// The message says more than that.
    case sentence
  }

  public var code: Int
  public var reason: Reason
  public var message: String
  public var kind: String
  public var name: String
  public var causes: [Cause]
  public var retryAfterSeconds: Int
  /// Continues an expired list at the latest revision.
  public var continueToken: String = ""
  public var wrapping: Wrapping?
  /// What the server compared before it refused. It is for the trace, and no client is sent it.
  public var comparison: Basis.Comparison?

  public init(
    code: Int, reason: Reason, message: String, kind: String = "", name: String = "",
    causes: [Cause] = [], retryAfterSeconds: Int = 0
  ) {
    self.code = code
    self.reason = reason
    self.message = message
    self.kind = kind
    self.name = name
    self.causes = causes
    self.retryAfterSeconds = retryAfterSeconds
  }

  public static func notFound(_ kind: ResourceKind, _ name: String) -> APIStatus {
    APIStatus(
      code: 404, reason: .notFound, message: "\(kind.groupResource) \"\(name)\" not found",
      kind: kind.plural, name: name)
  }

  public static func alreadyExists(_ kind: ResourceKind, _ name: String) -> APIStatus {
    APIStatus(
      code: 409, reason: .alreadyExists,
      message: "\(kind.groupResource) \"\(name)\" already exists", kind: kind.plural, name: name)
  }

  /// A 409 whose message ends with `problem`, usually `objectModified`.
  public static func conflict(_ kind: ResourceKind, _ name: String, _ problem: String) -> APIStatus
  {
    APIStatus(
      code: 409, reason: .conflict,
      message: "Operation cannot be fulfilled on \(kind.groupResource) \"\(name)\": \(problem)",
      kind: kind.plural, name: name)
  }

  /// The message for an update with a stale resource version (`registry.OptimisticLockErrorMsg`).
  public static let objectModified =
    "the object has been modified; please apply your changes to the latest version and try again"

  public static let unknownResource: APIStatus = APIStatus(
    code: 404, reason: .notFound, message: "the server could not find the requested resource")

  public static let namespaceMismatch: APIStatus = badRequest(
    "the namespace of the provided object does not match the namespace sent on the request")

  public static func badRequest(_ message: String) -> APIStatus {
    APIStatus(code: 400, reason: .badRequest, message: message)
  }

  public static func internalError(_ message: String) -> APIStatus {
    APIStatus(
      code: 500, reason: .internalError, message: "Internal error occurred: \(message)")
  }

  /// A transport error: the request did not reach a server, or no response arrived.
  public static func transport(_ message: String) -> APIStatus {
    APIStatus(code: 0, reason: .unknown, message: message)
  }

  /// Whether this is a transport error rather than a server response.
  public var isTransport: Bool { code == 0 }
  public var isNotFound: Bool { reason == .notFound }
  /// Whether the object was not found. A 404 can also mean that a lagging server does not know the
  /// resource yet.
  public var isObjectNotFound: Bool { isNotFound && !name.isEmpty }
  public var isConflict: Bool { reason == .conflict }
  public var isAlreadyExists: Bool { reason == .alreadyExists }
}

extension APIStatus {
  /// The 422 for an object that fails validation (`errors.NewInvalid`):
  /// `Deployment.apps "web" is invalid: [spec.replicas: Invalid value: -1: …, …]`.
  public static func invalid(_ kind: ResourceKind, _ name: String, _ causes: [Cause]) -> APIStatus {
    var texts: [String] = []
    for cause in causes {
      let text = cause.field + ": " + cause.message
      if !texts.contains(text) { texts.append(text) }
    }
    let qualified = kind.group.isEmpty ? kind.kind : kind.kind + "." + kind.group
    var message = "\(qualified) \"\(name)\" is invalid"
    if texts.count == 1 { message += ": " + texts[0] }
    if texts.count > 1 { message += ": [" + texts.joined(separator: ", ") + "]" }
    return APIStatus(
      code: 422, reason: .invalid, message: message, kind: kind.kind, name: name, causes: causes)
  }
}
