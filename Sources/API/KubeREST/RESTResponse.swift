import KubeAPI

public struct RESTResponse: Sendable {
  public var status: Int
  public var headers: [RESTHeader]
  public var body: [UInt8]
  /// The error that the body describes, if any.
  public private(set) var failure: APIStatus?
  /// The body comes from a pod, and stays as it is.
  var isRelayed: Bool = false

  init(status: Int = 200, type: String = MediaType.json, body: [UInt8]) {
    self.status = status
    self.body = body
    headers = [RESTHeader("Cache-Control", "no-cache, private"), RESTHeader("Content-Type", type)]
  }

  init(status: Int = 200, type: String = MediaType.json, json: JSONValue) {
    self.init(status: status, type: type, body: json.line)
  }

  /// Indents JSON on request, and for the programs whose output people read.
  public mutating func indent(ifWantedBy userAgent: String, target: String) {
    guard !isRelayed, headers.contains(where: { $0.value.hasPrefix(MediaType.json) }),
      let url = try? RequestURL(target)
    else { return }
    let isForPeople = ["curl", "Wget", "Mozilla"].contains(where: userAgent.hasPrefix)
    guard url["pretty"] == nil ? isForPeople : url.flag("pretty"),
      let json = try? JSONParser.parse(body)
    else { return }
    body = json.encoded(pretty: true, indent: 2)
  }

  /// A `Status` object. A transport error, which has no code, becomes a 503.
  /// - Parameter kind: the resource that was requested, whose group the details name.
  public init(_ failure: APIStatus, about kind: ResourceKind? = nil) {
    if failure == .unknownPage {
      self.init(status: 404, type: MediaType.text, body: Array((failure.message + "\n").utf8))
      self.failure = .unknownResource
      return
    }
    self.init(status: failure.httpCode, json: failure.document(about: kind))
    if status >= 300 { self.failure = failure }
    if failure.retryAfterSeconds > 0 {
      headers.append(RESTHeader("Retry-After", String(failure.retryAfterSeconds)))
    }
  }

  /// Adds `Warning` headers, up to the real server's 4,096 characters in all.
  mutating func warn(_ warnings: [String]) {
    var remaining: Int = 4_096
    let isTooLong: Bool = warnings.reduce(0) { $0 + $1.unicodeScalars.count } > remaining
    for warning in warnings where remaining > 0 {
      var text: String = ""
      for scalar in warning.unicodeScalars.prefix(isTooLong ? 256 : remaining) {
        if scalar == "\"" || scalar == "\\" { text += "\\" }
        text.unicodeScalars.append(scalar.value < 0x20 || scalar.value == 0x7F ? " " : scalar)
        remaining -= 1
      }
      headers.append(RESTHeader("Warning", "299 - \"\(text)\""))
    }
  }
}

extension JSONValue {
  /// Compact JSON and a line break.
  var line: [UInt8] {
    var bytes: [UInt8] = encoded()
    bytes.append(UInt8(ascii: "\n"))
    return bytes
  }

  /// This object with more fields after its own, leaving out the null ones.
  func adding(_ pairs: KeyValuePairs<String, any FieldValue>) -> JSONValue {
    adding(contentsOf: .fields(pairs))
  }

  func adding(contentsOf other: JSONValue) -> JSONValue {
    var object: JSONObject = objectValue ?? JSONObject()
    object.fields += other.objectValue?.fields ?? []
    return .object(object)
  }
}

extension Collection {
  var nonEmpty: Self? { isEmpty ? nil : self }
}
