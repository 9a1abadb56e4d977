/// The external program that sent a request, and the API server that it is connected to.
public struct RequestOrigin: Sendable, Equatable {
  /// The client's name in the trace, such as `helm`.
  public var client: String
  /// The API server's host.
  public var master: String
  /// Whether the connection goes through the load balancer.
  public var isBalanced: Bool

  public init(client: String, master: String, isBalanced: Bool) {
    self.client = client
    self.master = master
    self.isBalanced = isBalanced
  }
}

extension APIRequest {
  /// The program that a user's request came from.
  public var clientName: String { options.origin?.client ?? "kubectl" }
}
