/// The host and port of a peer or client URL. The scheme and the port may be left out.
public struct EtcdURL: Sendable {
  public let host: String
  public let port: String?

  public init(_ text: String) {
    var rest: Substring = text[...]
    for scheme in ["https://", "http://"] where rest.hasPrefix(scheme) {
      rest = rest.dropFirst(scheme.count)
    }
    if rest.hasSuffix("/") { rest.removeLast() }
    let colon: String.Index? = rest.hasSuffix("]") ? nil : rest.lastIndex(of: ":")
    port = colon.map { String(rest[$0...].dropFirst()) }
    rest = rest[..<(colon ?? rest.endIndex)]
    // Many runbooks put an IPv4 address in brackets.
    if rest.hasPrefix("["), rest.hasSuffix("]"), !rest.contains(":") {
      rest = rest.dropFirst().dropLast()
    }
    host = String(rest)
  }

  public var isLoopback: Bool { ["127.0.0.1", "localhost", "[::1]"].contains(host) }
}
