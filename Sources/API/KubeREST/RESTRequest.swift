public struct RESTHeader: Sendable, Equatable {
  public var name: String
  public var value: String

  public init(_ name: String, _ value: String) {
    self.name = name
    self.value = value
  }
}

/// An HTTP request to the Kubernetes API, independent of any server or connection.
public struct RESTRequest: Sendable {
  public static let bodyLimit: Int = 3 << 20

  public var method: String
  /// The path and the query, still percent-encoded.
  public var target: String
  public var headers: [RESTHeader]
  public var body: [UInt8]

  public init(method: String, target: String, headers: [RESTHeader] = [], body: [UInt8] = []) {
    self.method = method
    self.target = target
    self.headers = headers
    self.body = body
  }

  /// All values of the header with this lowercase name, separated by commas.
  func header(_ name: String) -> String {
    headers.filter { $0.name.lowercased() == name }.map(\.value).joined(separator: ",")
  }
}
