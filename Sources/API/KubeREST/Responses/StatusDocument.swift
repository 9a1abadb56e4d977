import KubeAPI

extension APIStatus {
  public static let bodyTooLarge: APIStatus = tooLarge("limit is \(RESTRequest.bodyLimit)")

  static func tooLarge(_ problem: String) -> APIStatus {
    APIStatus(
      code: 413, reason: .requestEntityTooLarge, message: "Request entity too large: " + problem)
  }

  /// A real server sends this as plain text, and clients then name the resource themselves.
  static let unknownPage: APIStatus = APIStatus(
    code: 404, reason: .notFound, message: "404 page not found")

  static let unsupportedMethod: APIStatus = APIStatus(
    code: 405, reason: .methodNotAllowed,
    message: "the server does not allow this method on the requested resource")

  static func unknownFormat(accepted: [String]) -> APIStatus {
    APIStatus(
      code: 415, reason: .unsupportedMediaType,
      message: "the body of the request was in an unknown format - accepted media types include: "
        + accepted.joined(separator: ", "))
  }

  static func invalidOptions(_ type: String, _ field: String, _ reason: String, _ problem: String)
    -> APIStatus
  {
    APIStatus(
      code: 422, reason: .invalid,
      message: "\(type).meta.k8s.io \"\" is invalid: \(field): \(problem)",
      kind: type, causes: [Cause(reason: reason, message: problem, field: field)])
  }

  static func envelope(isSuccess: Bool, continueToken: String = "") -> JSONValue {
    .fields([
      "kind": "Status", "apiVersion": "v1",
      "metadata": JSONValue.fields(["continue": continueToken.nonEmpty]),
      "status": isSuccess ? "Success" : "Failure",
    ])
  }

  var httpCode: Int { isTransport ? 503 : code }

  package func document(about resource: ResourceKind?) -> JSONValue {
    let group: String? = kind == resource?.plural || kind == resource?.kind ? resource?.group : nil
    let listed: [JSONValue] = causes.map {
      .fields(["reason": $0.reason.nonEmpty, "message": $0.message, "field": $0.field.nonEmpty])
    }
    let retry: Int64? = retryAfterSeconds > 0 ? Int64(retryAfterSeconds) : nil
    let details: JSONValue = .fields([
      "name": name.nonEmpty, "group": group?.nonEmpty, "kind": kind.nonEmpty,
      "causes": listed.nonEmpty, "retryAfterSeconds": retry,
    ])
    let shown: Reason = isTransport ? .serviceUnavailable : reason
    return Self.envelope(isSuccess: httpCode < 300, continueToken: continueToken).adding([
      "message": message.nonEmpty, "reason": shown.rawValue.nonEmpty,
      "details": details == .fields([:]) ? JSONValue.null : details, "code": Int64(httpCode),
    ])
  }
}
