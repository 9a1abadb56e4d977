import Basics
import KubeAPI
import KubeREST
import Platform

/// The lines that `-v=6` and above print for each request, in klog's format.
enum RequestLog {
  static let verbosity: Int = 6
  /// From this level on, the request has a line of its own, with its headers.
  static let verbosityOfHeaders: Int = 7
  private static let verbosityOfBodies: Int = 8

  static let notice: String =
    "[orrery] not simulated: headers, and bodies in protobuf or as a Table; those are shown as JSON\n"

  /// - Parameter response: nil for a watch or a stream, which is logged when it is sent.
  static func lines(
    _ request: APIRequest, _ response: APIResponse?, server: String, level: Int, now: Timestamp
  ) -> String {
    let head: String = "I\(time(now)) round_trippers.go]"
    let fields: String = "verb=\"\(method(request.verb))\" url=\"\(url(request, at: server))\""
    let sent = "\(head) \"Request\" \(fields)\n"
    guard let response else { return sent }
    let outcome = "status=\"\(status(request, response))\"\n"
    guard level >= verbosityOfHeaders else { return "\(head) \"Response\" \(fields) \(outcome)" }
    func line(_ label: String, _ body: JSONValue?) -> String {
      guard level >= verbosityOfBodies, let body else { return "" }
      let text = JSONValue.string(truncated(body.text(), at: level)).text()
      return "I\(time(now)) request.go] \"\(label)\" body=\(text)\n"
    }
    return line("Request Body", body(of: request)) + sent + "\(head) \"Response\" \(outcome)"
      + line("Response Body", body(of: response, to: request))
  }

  private static func body(of request: APIRequest) -> JSONValue? {
    switch request.body {
    case .object(let object)?: object.json()
    case .patch(let patch)?: patch.document
    default: nil
    }
  }

  private static func body(of response: APIResponse, to request: APIRequest) -> JSONValue? {
    switch response {
    case .object(let object): return object.json()
    case .list(let objects, let version, _):
      return .fields([
        "kind": request.kind.kind + "List", "apiVersion": request.kind.apiVersion,
        "metadata": JSONValue.fields(["resourceVersion": String(version)]),
        "items": JSONValue.array(objects.map { $0.json() }),
      ])
    case .status(let status): return status.code == 0 ? nil : status.document(about: request.kind)
    case .warned(_, let answer): return body(of: answer, to: request)
    case .token, .output: return nil
    }
  }

  /// client-go keeps 1 KiB of a body at level 8, and 10 KiB at level 9.
  private static func truncated(_ body: String, at level: Int) -> String {
    let limits = [verbosityOfBodies: 1_024, verbosityOfBodies + 1: 10_240]
    let limit = limits[level] ?? .max
    let excess = body.count - min(body.count, limit)
    return excess == 0 ? body : "\(body.prefix(limit)) [truncated \(excess) chars]"
  }

  /// What client-go prints at any verbosity when it can neither watch nor go on from a list.
  static func failedWatch(_ error: String, now: Timestamp) -> String {
    "E\(time(now)) reflector.go] \"Failed to watch\" err=\(JSONValue.string(error).text())"
  }

  private static func time(_ now: Timestamp) -> String {
    let text: Substring = now.rfc3339Micro.dropFirst("2026-".count).dropLast()
    return String(text).replacing("-", with: "").replacing("T", with: " ")
  }

  static func method(_ verb: APIRequest.Verb) -> String {
    switch verb {
    case .get, .list, .watch: "GET"
    case .create: "POST"
    case .update: "PUT"
    case .patch: "PATCH"
    case .delete, .deletecollection: "DELETE"
    }
  }

  static func url(_ request: APIRequest, at server: String, timeout: Span? = nil) -> String {
    let options: APIRequest.Options = request.options
    let parameters: [(name: String, value: String?)] = [
      ("continue", options.continueToken), ("dryRun", options.dryRun ? "All" : nil),
      ("fieldManager", options.fieldManager), ("fieldSelector", options.fieldSelector?.text),
      (
        "fieldValidation", options.fieldValidation == .warn ? nil : options.fieldValidation.rawValue
      ),
      ("labelSelector", options.labelSelector?.text),
      ("limit", options.limit > 0 ? String(options.limit) : nil),
      ("resourceVersion", options.resourceVersion?.description),
      ("timeout", timeout?.brief),
      ("watch", request.verb == .watch ? "true" : nil),
    ]
    var url: URLComponents = URLComponents()
    let items: [URLQueryItem] = parameters.filter { $0.value?.isEmpty == false }.map {
      URLQueryItem(name: $0.name, value: $0.value)
    }
    if !items.isEmpty { url.queryItems = items }
    // A new object is posted to its collection.
    var target: APIRequest = request
    if request.verb == .create, request.subresource == nil { target.name = "" }
    return server + target.path + (url.string ?? "")
  }

  /// Empty if no server responded.
  private static func status(_ request: APIRequest, _ response: APIResponse) -> String {
    var code: Int = request.verb == .create ? 201 : 200
    if case .status(let status) = response { code = Int(status.code) }
    return code == 0 ? "" : "\(code) \(phrases[code, default: "Error"])"
  }

  private static let phrases: [Int: String] = [
    200: "OK", 201: "Created", 400: "Bad Request", 401: "Unauthorized", 403: "Forbidden",
    404: "Not Found",
    405: "Method Not Allowed", 409: "Conflict", 410: "Gone", 413: "Request Entity Too Large",
    415: "Unsupported Media Type",
    422: "Unprocessable Entity", 429: "Too Many Requests", 500: "Internal Server Error",
    503: "Service Unavailable", 504: "Gateway Timeout",
  ]
}
