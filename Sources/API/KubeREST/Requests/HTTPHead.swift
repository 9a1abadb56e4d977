import KubeAPI

/// The first line and the headers of an HTTP/1 message that is relayed to or from a pod.
public struct HTTPHead: Sendable {
  /// The first line, split at spaces.
  let words: [String]
  let headers: [RESTHeader]
  /// Where the body starts.
  public let length: Int

  /// Nil until the empty line has arrived.
  public init?(_ bytes: [UInt8]) {
    var lines: [String] = []
    var start = 0
    repeat {
      guard let end = bytes[start...].firstIndex(of: UInt8(ascii: "\n")) else { return nil }
      lines.append(String(decoding: bytes[start..<end].prefix { $0 != 13 }, as: UTF8.self))
      start = end + 1
    } while lines.last != ""
    length = start
    words = lines[0].split(separator: " ").map(String.init)
    headers = lines.dropFirst().compactMap { line in
      let parts = line.split(separator: ":", maxSplits: 1)
      return parts.count == 2
        ? RESTHeader(String(parts[0]), String(parts[1].drop { $0 == " " })) : nil
    }
  }

  /// Nil unless this is the head of a request.
  public func request(to port: String) -> RelayedRequest? {
    guard words.count == 3, words[2].hasPrefix("HTTP/1.") else { return nil }
    return RelayedRequest(port: port, method: words[0], path: words[1], headers: headers)
  }
}

extension RelayedRequest {
  /// Leaves out credentials, because the request is recorded.
  init(port: String, method: String, path: String, headers all: [RESTHeader]) {
    self.init()
    (self.port, self.method, self.path) = (port, method, path)
    for header in all.prefix(100) {
      let name = header.name.lowercased()
      if name.hasSuffix("authorization") || name == "cookie" { continue }
      headers[name] = header.value
    }
  }
}

extension RESTResponse {
  /// Reads a whole HTTP response from a pod.
  init(relaying bytes: [UInt8]) {
    guard let head = HTTPHead(bytes), head.words.count > 1, let code = Int(head.words[1]),
      (200..<600).contains(code)
    else {
      self.init(.internalError("error trying to reach service: malformed HTTP response"))
      return
    }
    self.init(status: code, body: Array(bytes[head.length...]))
    isRelayed = true
    headers = head.headers.filter {
      !["connection", "content-length", "transfer-encoding"].contains($0.name.lowercased())
    }
  }
}
